package check

import (
	"cmp"
	"slices"

	"raftarium/raft"
)

// leadership is a term with the first server that has claimed to lead it. It begins with the first sign of that claim,
// which is usually the server's status. The first message may follow much later, because it waits for the disk. Only
// then does the judge check the election, and set sentAsLeader.
type leadership struct {
	term         raft.Term
	leader       raft.ID
	since        Moment // the first sign
	sentAsLeader bool   // a server has sent messages or committed as the leader of this term
	// committedBefore is the number of entries that were committed before this term or a higher one had a leader.
	// The leader must have these entries.
	committedBefore int
}

// claimLeadership returns the leadership of a term, and reports a violation if its leader is not id. If
// the term had no leader yet, id becomes its leader. did is the action of id for the text of the
// violation, such as "sent AppendEntries".
func (j *Judge) claimLeadership(id raft.ID, term raft.Term, did string) *leadership {
	rec := &j.record
	at, found := rec.findLeadership(term)
	if !found {
		first := leadership{term: term, leader: id, since: j.now, committedBefore: rec.committedBeforeTerm(term)}
		rec.leaderships = slices.Insert(rec.leaderships, at, first)
	}

	lead := &rec.leaderships[at]
	if lead.leader != id {
		v := j.findings.fail(ElectionSafety, id, "%v %s in term %d, which %v leads already", id, did, term, lead.leader)
		v.cite(lead.since, "%v began to lead term %d", lead.leader, term)
	}
	return lead
}

func (rec *record) findLeadership(term raft.Term) (int, bool) {
	return slices.BinarySearchFunc(rec.leaderships, term, func(r leadership, t raft.Term) int { return cmp.Compare(r.term, t) })
}

// committedBeforeTerm returns the number of entries that were committed before the given term or a higher one had a
// leader.
func (rec *record) committedBeforeTerm(term raft.Term) int {
	if at, _ := rec.findLeadership(term); at < len(rec.leaderships) {
		return rec.leaderships[at].committedBefore
	}
	return rec.committed.lastIndex()
}

// Leaders returns the number of terms that have had a leader.
func (j *Judge) Leaders() int { return len(j.record.leaderships) }

// latestLeaderTerm returns the highest term that has had a leader, or 0.
func (rec *record) latestLeaderTerm() raft.Term {
	if n := len(rec.leaderships); n > 0 {
		return rec.leaderships[n-1].term
	}
	return 0
}

// highestLeadership returns the leadership of the highest term, or nil if there is none. It ignores a server that has
// only reported this role in its status.
func (rec *record) highestLeadership() *leadership {
	for k := len(rec.leaderships) - 1; k >= 0; k-- {
		if lead := &rec.leaderships[k]; lead.sentAsLeader {
			return lead
		}
	}
	return nil
}
