package core

import (
	"slices"

	"raftarium/raft"
)

// sharing lets servers in one process share memory. It has no effect on their behavior.
type sharing struct {
	logEnd     raft.Index          // end of the log's shared part, see StartShared
	lastAppend *raft.AppendEntries // the last one that this leader sent
}

func (s *sharing) forgetAppend() { s.lastAppend = nil }

// StartShared handles a Start without a Snapshot. The log consists of ev.Log and rest
// after it. The node keeps both slices without a copy, and several servers share the
// memory of ev.Log. So the cost of a start does not depend on the length of the log.
// configs contains the configuration entries of both slices, in order.
func (n *Node) StartShared(ev *raft.Start, rest, configs []raft.Entry, out *raft.Effects) {
	own := *ev
	own.Log, own.Snapshot = nil, nil
	n.start(&own, out)
	if n.id == raft.None {
		return
	}
	for _, entries := range [...][]raft.Entry{ev.Log, rest} {
		if len(entries) > 0 {
			n.log.beginPiece(slices.Clip(entries))
		}
	}
	n.shared.logEnd = raft.Index(len(ev.Log))
	n.noteConfigs(configs)
	n.adoptLatestConfig()
	n.disk.requestedUpTo, n.disk.durableUpTo = n.log.last(), n.log.last()
}

// nextApply returns the last index of the next Apply. One slice across the end of the
// shared log would need a copy.
func (n *Node) nextApply() raft.Index {
	if n.applied < n.shared.logEnd {
		return min(n.commit, n.shared.logEnd)
	}
	return n.commit
}

// sendShared sends a copy of m. Followers share equal messages, which are immutable.
func (n *Node) sendShared(to raft.ID, m *raft.AppendEntries, out *raft.Effects) {
	if last := n.shared.lastAppend; last != nil && last.Term == m.Term && last.PrevIndex == m.PrevIndex &&
		last.Commit == m.Commit && last.Round == m.Round && sameEntries(last.Entries, m.Entries) {
		out.Send(to, n.afterState(), last)
		return
	}
	n.shared.lastAppend = out.NewAppendEntries(to, n.afterState())
	*n.shared.lastAppend = *m
}

// sameEntries reports whether two slices contain the same entries in the same memory.
func sameEntries(a, b []raft.Entry) bool {
	return len(a) == len(b) && (len(a) == 0 || &a[0] == &b[0])
}
