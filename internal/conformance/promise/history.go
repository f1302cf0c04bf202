package promise

import "raftarium/raft"

// plannedTerm describes a term that a server other than S1 may lead.
type plannedTerm struct {
	leader raft.ID
	log    log       // the leader's log at the end of the term
	parent raft.Term // the term whose leader supplied the older entries
}

// plannedTerms lists the possible leaders by term; a trial uses a subset. S2 and S3 each lead again with a log that
// conflicts with its earlier log or with S1's, so a late request from its earlier term can do harm.
var plannedTerms = [...]plannedTerm{
	1: {leader: 3, log: "111"},
	2: {leader: 2, log: "11222", parent: 1},
	3: {leader: 3, log: "1113", parent: 1},
	4: {leader: 2, log: "11144", parent: 3},
	5: {leader: 3, log: "111355", parent: 3},
}

const (
	lastPlannedTerm = raft.Term(len(plannedTerms) - 1)
	// base is the prefix that all planned leaders share, so any of them may declare it committed.
	base log = "11"
)

// history records what has happened in a trial's cluster, as far as S1's messages reveal. It allows a new request only
// if a single run of a correct cluster could produce that request and all the earlier ones.
//
// For example, once term 2's leader has declared index 5 committed, term 3's planned leader can't be elected, because
// it lacks that entry. Conversely, if S1 hears from term 3's leader first, term 2's leader can't commit index 5.
type history struct {
	level Level
	terms [maxTerm + 1]termHistory
	// committed holds the entries that S1 could know to be committed.
	committed log
}

type termHistory struct {
	leader raft.ID // None until there is evidence of a leader
	log    log     // the leader's log
	commit raft.Index

	rivalAsked bool
	rivalLog   log
	// Once the voters have replied to S1, no earlier leader can have committed more than votersLog.
	votersReplied bool
	votersLog     log
}

// forTerm returns a term's history, or the zero value beyond maxTerm.
func (h *history) forTerm(term raft.Term) termHistory {
	if term > maxTerm {
		return termHistory{}
	}
	return h.terms[term]
}

// visible returns l, or an empty log at the Elections level.
func (h *history) visible(l log) log {
	if h.level == Elections {
		return ""
	}
	return l
}

func (h *history) plannedLog(term raft.Term) log { return h.visible(plannedTerms[term].log) }

// entries returns a planned leader's AppendEntries for the index range (prev, end]. The indexes are clamped to its log.
//
// A heartbeat with PrevIndex 0 commits nothing. In some designs, such as etcd's, the leader limits such a heartbeat's
// Commit to the entries that this follower has acknowledged, so the follower can trust it.
func (h *history) entries(term raft.Term, prev, end, commit raft.Index) request {
	whole := h.plannedLog(term)
	if end == 0 {
		commit = 0
	}
	return request{
		kind: raft.KindAppendEntries, from: plannedTerms[term].leader, term: term,
		log: whole.upTo(end), prev: min(prev, whole.last()), commit: min(commit, whole.last()),
	}
}

// snapshot returns a planned leader's InstallSnapshot up to index. To commit anything beyond base, the leader must
// commit entries from its own term.
func (h *history) snapshot(term raft.Term, index raft.Index) request {
	whole := h.plannedLog(term)
	r := request{kind: raft.KindInstallSnapshot, from: plannedTerms[term].leader, term: term, log: whole.upTo(index), commit: base.last()}
	if index > base.last() {
		r.commit = whole.last()
	}
	return r
}

// candidacy returns a planned leader's RequestVote.
func (h *history) candidacy(term raft.Term) request {
	return voteRequest(plannedTerms[term].leader, term, h.plannedLog(term).before(term))
}

// allows reports whether a correct server could have sent r.
func (h *history) allows(r request) bool {
	if r.kind != raft.KindRequestVote {
		return h.canHaveLeader(r.term) && h.canCommit(r.term, r.commit)
	}
	return h.canHaveLeader(h.sourceOfLog(r)) && (r.from != rival || h.rivalCanClaim(r))
}

// sourceOfLog returns the term whose leader supplied the candidate's log, or 0.
func (h *history) sourceOfLog(r request) raft.Term {
	if r.term <= lastPlannedTerm && r.from == plannedTerms[r.term].leader {
		return plannedTerms[r.term].parent
	}
	return r.log.lastTerm()
}

// canHaveLeader reports whether term's planned leader can be elected. It must hold every entry committed in earlier
// terms.
func (h *history) canHaveLeader(term raft.Term) bool {
	if term == 0 {
		return true
	}
	if term > lastPlannedTerm || h.terms[term].leader == self {
		return false
	}
	for k := range term {
		earlier := &h.terms[k]
		if !h.plannedLog(term).hasPrefix(earlier.log.upTo(earlier.commit)) {
			return false
		}
	}
	return h.canHaveLeader(plannedTerms[term].parent)
}

// canCommit reports whether all later leaders and voters have a planned leader's entries up to index.
func (h *history) canCommit(term raft.Term, index raft.Index) bool {
	entries := h.plannedLog(term).upTo(index)
	for k := term + 1; k <= maxTerm; k++ {
		later := &h.terms[k]
		leaderLacks := later.leader != raft.None && !later.log.hasPrefix(entries)
		votersLack := later.votersReplied && !later.votersLog.hasPrefix(entries)
		if leaderLacks || votersLack {
			return false
		}
	}
	return true
}

// rivalCanClaim reports whether r is consistent with the rival's other requests: it has one log per term, which never
// becomes less up to date.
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

// record adds r, which must be allowed, to the history.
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
	for ; term != 0; term = plannedTerms[term].parent {
		h.terms[term].leader = plannedTerms[term].leader
		h.terms[term].log = h.plannedLog(term)
	}
}

// recordOwnLog records that S1 leads term with log l.
func (h *history) recordOwnLog(term raft.Term, l log) {
	h.terms[term].leader = self
	h.terms[term].log = l
}

// recordVoters records that the voters reply to S1 in term, and returns their log.
func (h *history) recordVoters(term raft.Term) log {
	t := &h.terms[term]
	if !t.votersReplied {
		t.votersReplied = true
		t.votersLog = longer(h.visible(base), h.committed)
	}
	return t.votersLog
}

// commit records that term's leader has committed up to index.
func (h *history) commit(term raft.Term, index raft.Index) {
	t := &h.terms[term]
	t.commit = max(t.commit, index)
	h.committed = longer(h.committed, t.log.upTo(index))
}

// isLeadersLog reports whether l is a prefix of some leader's log.
func (h *history) isLeadersLog(l log) bool { return h.forTerm(l.lastTerm()).log.hasPrefix(l) }
