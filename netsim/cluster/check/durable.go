package check

import (
	"sort"

	"raftarium/raft"
)

// Acknowledged means durable (Figure 2: "updated on stable storage before responding").
// The checks:
//
//   - When a successful AppendEntriesReply is sent, the sender's disk must hold the log up
//     to Index, and that log must equal the leader's.
//   - When a granted vote is sent, the voter's disk must hold the vote.
//   - When an index is applied for the first time, a majority of disks must hold the log
//     up to there, and must keep it.
//   - A disk that held a committed entry, in the term that committed it or later, must not
//     lose or replace it.
//   - When a client receives the result of a write, some server must have applied the
//     write.
//
// A server may have stored a committed entry in an earlier term than the one that
// committed it. Such a server did not acknowledge the entry. It may lose the entry for a
// while, through a delayed message from a leader that was elected without it.
//
// If a server's disk has a later term than its message, an acknowledged entry may since
// have been overwritten. The message is not checked. A snapshot counts as the entries
// that it covers.
//
// Not detected: a disk that loses data which it reported as durable, before the next
// start. An After that is higher than necessary does no harm and is not reported.

// checkAckIsDurable checks a successful AppendEntriesReply from id.
func (j *Judge) checkAckIsDurable(id raft.ID, s *server, to raft.ID, m *raft.AppendEntriesReply) {
	if s.state.Term > m.Term || m.Index == 0 {
		return
	}
	if s.state.Term < m.Term {
		j.fail(AckDurable, id, "%v acknowledged entries in term %d, but its disk knows only term %d", id, m.Term, s.state.Term)
	}
	if m.Index > raft.Index(s.durable.len()) {
		j.fail(AckDurable, id, "%v acknowledged index %d in term %d, but its durable log ends at index %d", id, m.Index, m.Term, s.durable.len()).locate(m.Index)
		return
	}
	if to < 1 || int(to) > len(j.servers) {
		return
	}
	l := &j.servers[to-1]
	if l.leaderTerm != m.Term || l.term > m.Term {
		return // it no longer leads, and its log may have changed
	}
	at := int(m.Index)
	if !j.matchesLeaderLog(l, at, &s.durable) {
		j.fail(AckDurable, id, "%v acknowledged index %d to %v in term %d, but its log up to there is not that of the leader", id, at, to, m.Term).locate(m.Index)
	}
}

// matchesLeaderLog reports whether a log equals that of a leader up to index at. A leader may
// send entries before it requests their Save (dissertation 10.2.1). Log matching checks
// those that it has sent.
func (j *Judge) matchesLeaderLog(l *server, at int, log *hashedLog) bool {
	if n := l.requested.len(); n < at && at <= l.sentUpTo {
		at = n
	}
	return at <= min(l.requested.len(), log.len()) && j.chain(&l.requested, at) == j.chain(log, at)
}

// checkVoteIsDurable checks a granted vote from id.
func (j *Judge) checkVoteIsDurable(id raft.ID, s *server, to raft.ID, m *raft.RequestVoteReply) {
	if s.state.Term > m.Term || s.state.Term == m.Term && s.state.Vote == to {
		return
	}
	j.fail(AckDurable, id, "%v granted %v its vote in term %d, but its disk knows term %d and a vote for %v",
		id, to, m.Term, s.state.Term, s.state.Vote)
}

// checkOnMajority checks the first application, by id, of the entries up to index at.
func (j *Judge) checkOnMajority(id raft.ID, at int) {
	set := j.durableOn(at)
	if c, ok := j.committable(id, at, set); !ok {
		if own := &j.servers[id-1].requested; own.len() >= at && !j.hasCommitted(own, at) { // the entry itself may be on all disks
			j.fail(AckDurable, id, "%v applied index %d (term %d), but the committed log up to there is complete on %s, fewer than a majority",
				id, at, j.appliedFirst(at).term, c.countText(set)).locate(raft.Index(at))
			return
		}
		j.fail(AckDurable, id, "%v applied index %d (term %d), which is durable on %s, fewer than a majority",
			id, at, j.appliedFirst(at).term, c.countText(set)).locate(raft.Index(at))
	}
}

// durableOn returns the set of servers whose disks hold the first at committed entries.
func (j *Judge) durableOn(at int) (set uint32) {
	for k := range j.servers {
		if j.hasCommitted(&j.servers[k].durable, at) {
			set |= 1 << k
		}
	}
	return set
}

// committedOnDisk returns the number of committed entries on a server's disk.
func (j *Judge) committedOnDisk(s *server) int {
	n := min(s.durable.len(), j.committed.n)
	if j.hasCommitted(&s.durable, n) {
		return n
	}
	return sort.Search(n, func(k int) bool { return !j.hasCommitted(&s.durable, k+1) })
}

// checkDiskKeepsCommitted checks a change of a disk. Before the change, in the given term, the disk
// held the first held committed entries.
func (j *Judge) checkDiskKeepsCommitted(id raft.ID, s *server, term raft.Term, held int) {
	if j.hasCommitted(&s.durable, held) {
		return
	}
	what, miss := "overwrote", j.firstMissing(&s.durable, held)
	if miss > s.durable.len() {
		what = "dropped"
	}
	set := j.durableOn(held)
	switch c, kept := j.survivesElections(held, set); {
	case term >= j.latestCommitTerm(miss):
		j.citeFirstApply(miss, j.fail(AckDurable, id, "%v %s the committed entry at index %d (applied first: %v) on its disk",
			id, what, miss, j.appliedFirst(miss)).locate(raft.Index(miss)))
	case !kept:
		j.citeFirstApply(miss, j.fail(AckDurable, id, "%v %s the committed entries from index %d on, on its disk, and index %d is left on %s, fewer than a majority",
			id, what, miss, held, c.countText(set)).locate(raft.Index(miss)))
	}
}

// latestCommitTerm returns the highest term that can have committed the entry at index at: the
// last term with a leader when the entry was first applied.
func (j *Judge) latestCommitTerm(at int) raft.Term {
	k := sort.Search(len(j.leaderships), func(k int) bool { return j.leaderships[k].committedBefore >= at })
	if k == 0 {
		return 0
	}
	return j.leaderships[k-1].term
}
