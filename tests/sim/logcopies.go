package sim

import (
	"slices"

	"raftarium/raft"
)

// logCopies holds an append-only copy of each server's log, which successive views share. A condition in
// [Cluster.Until] may take a view after every event, so copying whole logs would take quadratic time.
type logCopies map[raft.ID][]raft.Entry

// detach replaces the slices that [raft.Status] may share with a machine, whose next step could overwrite them.
func (l logCopies) detach(st *raft.Status, id raft.ID) {
	st.Config.Voters = slices.Clone(st.Config.Voters)
	st.Config.Outgoing = slices.Clone(st.Config.Outgoing)
	st.Config.Learners = slices.Clone(st.Config.Learners)

	copied := l[id]
	if !isPrefix(copied, st.Log) {
		copied = nil
	}
	l[id] = append(copied, st.Log[len(copied):]...)
	st.Log = slices.Clip(l[id])
}

// isPrefix reports whether log begins with old. By the Log Matching property, it's enough to compare old's last entry.
func isPrefix(old, log []raft.Entry) bool {
	last := len(old) - 1
	return last >= 0 && last < len(log) && old[last].Index == log[last].Index && old[last].Term == log[last].Term
}
