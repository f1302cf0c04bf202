package driver

import (
	"fmt"

	"raftarium/netsim/cluster"
)

// NoEntryOfItsTerm explains a stall under a leader with no entry from its own term. It returns "" if there is no
// leader, or the leader's log is empty or has such an entry.
func NoEntryOfItsTerm(v *cluster.View) string {
	leader := v.Leader()
	if leader == nil {
		return ""
	}
	st := &leader.Raft
	if lastTerm := st.LastTerm(); lastTerm == 0 || lastTerm >= st.Term {
		return ""
	}
	return fmt.Sprintf("%v has no entry of term %d, which it leads: a new leader opens its term with one of its own (raft.EntryNoOp, §8), "+
		"because it may not commit the entries of earlier terms without one (§5.4.2)", leader.ID, st.Term)
}
