package promise

import "raftarium/raft"

// leadership is a term that another server may lead.
type leadership struct {
	leader raft.ID
	log    log       // at the end of the term
	after  raft.Term // the term from whose leader it has got its older entries
}

// leaderships lists the possible leaders by term. A trial uses some of them. Each server leads again with a log that
// contradicts its earlier one or S1's, so a late request of its earlier term can do harm.
var leaderships = [...]leadership{
	1: {leader: 3, log: "111"},
	2: {leader: 2, log: "11222", after: 1},
	3: {leader: 3, log: "1113", after: 1},
	4: {leader: 2, log: "11144", after: 3},
	5: {leader: 3, log: "111355", after: 3},
}

const (
	lastLeadership = raft.Term(len(leaderships) - 1)
	// base is the beginning that all these leaders have, so each of them may say that it is committed.
	base log = "11"
)

// history is all that has happened in the cluster of a trial, as far as the messages of S1 show it. It allows
// a further request only if one run of a correct cluster could have that request and all earlier ones.
//
// For example, once the leader of term 2 has said that index 5 is committed, term 3 can't have the leader of the
// table, which lacks that entry. And if S1 has heard from that leader first, the leader of term 2 can't say so.
type history struct {
	level Level
	terms [maxTerm + 1]termHistory
	// committed has the entries of which S1 could know that they are committed.
	committed log
}

type termHistory struct {
	leader raft.ID // None while nothing shows that the term has a leader
	log    log     // of the leader
	commit raft.Index

	rivalAsked bool
	rivalLog   log
	// If the voters have replied to S1, no earlier leader has committed more than votersLog.
	votersReplied bool
	votersLog     log
}

// of returns nothing for a term that no trial reaches.
func (h *history) of(term raft.Term) termHistory {
	if term > maxTerm {
		return termHistory{}
	}
	return h.terms[term]
}

// visible returns the part of a log that exists at the level of the trial.
func (h *history) visible(l log) log {
	if h.level == Elections {
		return ""
	}
	return l
}

// plannedLog returns the log of a term in leaderships.
func (h *history) plannedLog(term raft.Term) log { return h.visible(leaderships[term].log) }

// entries returns the request of a planned leader with its entries after prev, up to end.
func (h *history) entries(term raft.Term, prev, end, commit raft.Index) request {
	whole := h.plannedLog(term)
	return request{
		kind: raft.KindAppendEntries, from: leaderships[term].leader, term: term,
		log: whole.upTo(end), prev: min(prev, whole.last()), commit: min(commit, whole.last()),
	}
}

// snapshot returns the request of a planned leader with a snapshot up to an index. To commit more than the base,
// the leader has to commit entries of its own term.
func (h *history) snapshot(term raft.Term, index raft.Index) request {
	whole := h.plannedLog(term)
	r := request{kind: raft.KindInstallSnapshot, from: leaderships[term].leader, term: term, log: whole.upTo(index), commit: base.last()}
	if index > base.last() {
		r.commit = whole.last()
	}
	return r
}

// candidacy returns the request with which a planned leader runs for its term.
func (h *history) candidacy(term raft.Term) request {
	return voteRequest(leaderships[term].leader, term, h.plannedLog(term).before(term))
}

// allows reports whether a correct server could have sent a request.
func (h *history) allows(r request) bool {
	if r.kind != raft.KindRequestVote {
		return h.canHaveLeader(r.term) && h.canCommit(r.term, r.commit)
	}
	return h.canHaveLeader(h.sourceOfLog(r)) && (r.from != rival || h.rivalCanClaim(r))
}

// sourceOfLog returns the term whose leader has given a candidate its log, or 0.
func (h *history) sourceOfLog(r request) raft.Term {
	if r.term <= lastLeadership && r.from == leaderships[r.term].leader {
		return leaderships[r.term].after
	}
	return r.log.lastTerm()
}

// canHaveLeader reports whether a term can have its planned leader, which needs all that earlier terms have committed.
func (h *history) canHaveLeader(term raft.Term) bool {
	if term == 0 {
		return true
	}
	if term > lastLeadership || h.terms[term].leader == self {
		return false
	}
	for k := range term {
		earlier := &h.terms[k]
		if !h.plannedLog(term).startsWith(earlier.log.upTo(earlier.commit)) {
			return false
		}
	}
	return h.canHaveLeader(leaderships[term].after)
}

// canCommit reports whether all later leaders and voters have a planned leader's entries up to an index.
func (h *history) canCommit(term raft.Term, index raft.Index) bool {
	entries := h.plannedLog(term).upTo(index)
	for k := term + 1; k <= maxTerm; k++ {
		later := &h.terms[k]
		leaderLacks := later.leader != raft.None && !later.log.startsWith(entries)
		votersLack := later.votersReplied && !later.votersLog.startsWith(entries)
		if leaderLacks || votersLack {
			return false
		}
	}
	return true
}

// rivalCanClaim reports whether the rival has one log in each term, and never falls behind an earlier one.
func (h *history) rivalCanClaim(r request) bool {
	for k := range h.terms {
		term := raft.Term(k)
		other := &h.terms[k]
		fallsBehind := term <= r.term && other.rivalLog.isAheadOf(r.log)
		isTooEarly := term >= r.term && r.log.isAheadOf(other.rivalLog)
		if other.rivalAsked && (fallsBehind || isTooEarly) {
			return false
		}
	}
	return true
}

// record adds a request that the history allows.
func (h *history) record(r request) {
	if r.kind != raft.KindRequestVote {
		h.addPlannedLeader(r.term)
		h.commit(r.term, r.commit)
		return
	}
	h.addPlannedLeader(h.sourceOfLog(r))
	if r.from == rival {
		h.terms[r.term].rivalAsked = true
		h.terms[r.term].rivalLog = r.log
	}
}

func (h *history) addPlannedLeader(term raft.Term) {
	for ; term != 0; term = leaderships[term].after {
		h.terms[term].leader = leaderships[term].leader
		h.terms[term].log = h.plannedLog(term)
	}
}

// recordOwnLog makes S1 the leader of a term, with its present log.
func (h *history) recordOwnLog(term raft.Term, l log) {
	h.terms[term].leader = self
	h.terms[term].log = l
}

// recordVoters notes that the voters reply to S1 in a term, and returns the entries that they have.
func (h *history) recordVoters(term raft.Term) log {
	t := &h.terms[term]
	if !t.votersReplied {
		t.votersReplied = true
		t.votersLog = longer(h.visible(base), h.committed)
	}
	return t.votersLog
}

// commit records that the leader of a term has committed its entries up to an index.
func (h *history) commit(term raft.Term, index raft.Index) {
	t := &h.terms[term]
	t.commit = max(t.commit, index)
	h.committed = longer(h.committed, t.log.upTo(index))
}

// isLeadersLog reports whether a log is the beginning of some leader's.
func (h *history) isLeadersLog(l log) bool { return h.of(l.lastTerm()).log.startsWith(l) }
