package core

import (
	"slices"

	"raftarium/raft"
)

// sharing lets servers in one process share memory, without affecting their behaviour.
type sharing struct {
	logEnd     raft.Index          // last index of the shared prefix; see StartShared
	lastAppend *raft.AppendEntries // the most recent append, kept for reuse
}

func (s *sharing) forgetAppend() { s.lastAppend = nil }

// StartShared handles a Start that has no Snapshot, at a cost independent of the log's
// length. The log is ev.Log followed by rest. Neither slice is copied, so several servers
// can share ev.Log. configs must list the configuration entries of both slices, in order.
func (n *Node) StartShared(ev *raft.Start, rest, configs []raft.Entry, out *raft.Effects) {
	own := *ev
	own.Log, own.Snapshot = nil, nil
	n.start(&own, out)
	if n.id == raft.None {
		return
	}
	for _, entries := range [...][]raft.Entry{ev.Log, rest} {
		if len(entries) > 0 {
			n.log.beginSegment(slices.Clip(entries))
		}
	}
	n.shared.logEnd = raft.Index(len(ev.Log))
	n.recordConfigs(configs)
	n.adoptLatestConfig()
	n.disk.requestedUpTo, n.disk.durableUpTo = n.log.last(), n.log.last()
}

// nextApplyEnd returns the last index of the next Apply. It stops at the end of the shared
// prefix, because crossing it would need a copy.
func (n *Node) nextApplyEnd() raft.Index {
	if n.applied < n.shared.logEnd {
		return min(n.commit, n.shared.logEnd)
	}
	return n.commit
}

// sendShared sends a copy of m, reusing the previous message if it's identical. Messages
// are immutable.
func (n *Node) sendShared(to raft.ID, m *raft.AppendEntries, out *raft.Effects) {
	if last := n.shared.lastAppend; last != nil && last.Term == m.Term && last.PrevIndex == m.PrevIndex &&
		last.Commit == m.Commit && last.Round == m.Round && sameEntries(last.Entries, m.Entries) {
		out.Send(to, n.afterState(), last)
		return
	}
	n.shared.lastAppend = out.NewAppendEntries(to, n.afterState())
	*n.shared.lastAppend = *m
}

// sameEntries compares slices by address and length.
func sameEntries(a, b []raft.Entry) bool {
	return len(a) == len(b) && (len(a) == 0 || &a[0] == &b[0])
}
