package spy

import (
	"fmt"

	"raftarium/raft"
)

// OldTail is the error for a log whose terms decrease. The failure report shows the logs around Entry.
type OldTail struct {
	Server raft.ID
	Entry  raft.Entry
	After  raft.Term // the previous entry's term
	Last   raft.Index
}

// FindOldTail returns the first entry whose term is lower than its predecessor's, or nil. That can't happen in a
// correct log, because a leader only appends entries from its own term.
func FindOldTail(id raft.ID, st *raft.Status) *OldTail {
	for i := 1; i < len(st.Log); i++ {
		if before := st.Log[i-1].Term; st.Log[i].Term < before {
			return &OldTail{Server: id, Entry: st.Log[i], After: before, Last: st.Last()}
		}
	}
	return nil
}

// TruncationRule is step 3 of AppendEntries in Figure 2.
const TruncationRule = "when an entry conflicts with the leader's, a follower must remove that entry and all later ones (§5.3)"

// Error describes the entry and the rule.
func (t *OldTail) Error() string {
	return fmt.Sprintf("%v kept an entry from term %d at index %d, after an entry from the later term %d (its log ends at index %d). Terms in a log must never decrease: %s",
		t.Server, t.Entry.Term, t.Entry.Index, t.After, t.Last, TruncationRule)
}
