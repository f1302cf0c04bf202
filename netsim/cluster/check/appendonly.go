package check

import "raftarium/raft"

// Leader append-only (Figure 3): a leader never overwrites or deletes entries of its log.
// If a server saves its log in a term that it leads, the Save must not change the
// existing entries.
//
// Not detected: a leader that changes its log only in memory, or in the step in which it
// becomes leader, before any sign that it leads.

// checkAppendOnly checks a Save that may have changed existing entries. The requested log already
// includes the Save. Before it, the log ended at index last, with the chain hash end.
func (j *Judge) checkAppendOnly(id raft.ID, s *server, save *raft.Save, last int, end uint64) {
	term := save.State.Term
	leads := s.sentLeaderTerm == term || s.statusLeaderTerm == term
	if term == 0 || !leads {
		return
	}
	if s.requested.len() < last || j.record.chain(&s.requested, last) != end {
		j.findings.fail(LeaderAppendOnly, id, "%v, which leads term %d, changed its own log from index %d on, where it ended at index %d",
			id, term, save.From, last).locate(save.From)
	}
}
