package check

import "raftarium/raft"

// Leader Append-Only (Figure 3): a leader never overwrites or deletes entries in its log. A Save that a server requests
// in a term that it leads must leave the existing entries unchanged.
//
// Not detected: a leader that changes its log only in memory, or during the step in which it's elected, before there is
// any evidence that it leads.

// logRewrite describes a Save that may have changed existing entries.
type logRewrite struct {
	from     raft.Index // the Save's From
	oldLast  int        // the requested log's last index before the Save
	oldChain uint64     // the chain hash at oldLast
}

// checkAppendOnly reports a leader that has rewritten its log. s.term and s.requested must already reflect the Save.
func checkAppendOnly(f *findings, committed *committedLog, s *server, r logRewrite) {
	leads := s.sentLeaderTerm == s.term || s.statusLeaderTerm == s.term
	if s.term == 0 || !leads {
		return
	}
	if s.requested.len() < r.oldLast || committed.chainOf(&s.requested, r.oldLast) != r.oldChain {
		f.fail(LeaderAppendOnly, s.id, "%v, leader of term %d, changed its own log from index %d on; the log had ended at index %d",
			s.id, s.term, r.from, r.oldLast).locate(r.from)
	}
}
