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
const TruncationRule = "if an entry conflicts with the leader's, a follower removes it and all entries after it (§5.3)"

// Error describes the entry and the rule.
func (t *OldTail) Error() string {
	return fmt.Sprintf("%v has an entry of term %d at index %d, after one of term %d, and its log ends at index %d: %s",
		t.Server, t.Entry.Term, t.Entry.Index, t.After, t.Last, TruncationRule)
}
