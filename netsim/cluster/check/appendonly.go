package check

import "raftarium/raft"

// Leader append-only (Figure 3): a leader never overwrites or deletes entries of its log.
// If a server saves its log in a term that it leads, the Save must not change the
// existing entries.
//
// Not detected: a leader that changes its log only in memory, or in the step in which it
// becomes leader, before any sign that it leads.

// rewrite describes a Save that may have changed existing entries.
type rewrite struct {
	from     raft.Index // the Save's From
	oldLast  int        // the last index of the requested log before the Save
	oldChain uint64     // the chain hash there
}

// checkAppendOnly checks such a Save. The server's term and its requested log already include it.
func checkAppendOnly(f *findings, committed *committedLog, s *server, r rewrite) {
	leads := s.sentLeaderTerm == s.term || s.statusLeaderTerm == s.term
	if s.term == 0 || !leads {
		return
	}
	if s.requested.len() < r.oldLast || committed.chainOf(&s.requested, r.oldLast) != r.oldChain {
		f.fail(LeaderAppendOnly, s.id, "%v, which leads term %d, changed its own log from index %d on, where it ended at index %d",
			s.id, s.term, r.from, r.oldLast).locate(r.from)
	}
}
