//go:build !no_snapshots

package node

import (
	"fmt"
	"slices"

	"raftarium/raft"
)

// snapshots contains the snapshot that replaces the beginning of the log (section 7).
type snapshots struct {
	snapshot *raft.Snapshot // nil if there is none; never written
	unsaved  bool           // it must be saved with the next write
}

// first returns the index of the first entry in memory. If the log is empty, it is the index of the
// next entry.
func (n *node) first() raft.Index {
	if n.snapshot == nil {
		return 1
	}
	return n.snapshot.Index + 1
}

// termBefore returns the term of the entry before the first one in memory.
func (n *node) termBefore() raft.Term {
	if n.snapshot == nil {
		return 0
	}
	return n.snapshot.Term
}

// restoreSnapshot restores the snapshot from the disk. The service must receive it before any
// entries.
func (n *node) restoreSnapshot(s *raft.Snapshot, out *raft.Effects) {
	if s != nil {
		n.snapshot, n.commit, n.applied = s, s.Index, s.Index
		out.Applies = append(out.Applies, raft.Apply{Snapshot: s})
	}
}

// compact replaces the log up to an index with the state of the service.
func (n *node) compact(ev *raft.Compact) {
	if ev.Index > n.applied || ev.Index < n.first() {
		return
	}
	n.keep(&raft.Snapshot{Index: ev.Index, Term: n.termAt(ev.Index), Config: n.configAt(ev.Index), Data: ev.State})
}

// keep stores a snapshot and removes the log up to its index.
func (n *node) keep(s *raft.Snapshot) {
	var rest []raft.Entry
	if s.Index < n.last() {
		// Copy the rest, so that the memory of the removed entries can be freed.
		rest = slices.Clone(n.from(s.Index + 1))
	}
	n.snapshot, n.unsaved, n.log = s, true, rest
	if n.changedFrom != 0 {
		n.changedFrom = max(n.changedFrom, n.first())
	}
	n.stateChanged()
}

// unsavedSnapshot returns the snapshot if it is not saved yet.
func (n *node) unsavedSnapshot() *raft.Snapshot {
	if !n.unsaved {
		return nil
	}
	n.unsaved = false
	return n.snapshot
}

// sendSnapshot sends the snapshot to a follower that needs removed entries. The whole snapshot is
// in one message.
func (n *node) sendSnapshot(to raft.ID, out *raft.Effects) {
	s := n.snapshot
	out.Send(to, 0, &raft.InstallSnapshot{
		Term: n.term, LastIndex: s.Index, LastTerm: s.Term, Config: s.Config, Size: uint64(len(s.Data)), Data: s.Data,
	})
}

// installSnapshot handles InstallSnapshot (receiver implementation, Figure 13). Its reply contains
// the index up to which the logs match.
func (n *node) installSnapshot(from raft.ID, m *raft.InstallSnapshot, out *raft.Effects) {
	if m.Term != n.term {
		out.Send(from, 0, &raft.InstallSnapshotReply{Term: n.term})
		return
	}
	n.follow(m.Term, from, out)
	n.resetElectionTimer(out)
	if m.Size != uint64(len(m.Data)) {
		out.Send(from, 0, &raft.InstallSnapshotReply{Term: n.term, LastIndex: m.LastIndex, Offset: m.Offset})
		return
	}
	// Ignore an old snapshot, because the service must not return to an earlier state.
	if m.LastIndex > n.commit {
		if m.LastIndex > n.last() || n.termAt(m.LastIndex) != m.LastTerm {
			n.log = nil // the remaining entries belong to a different log
			n.changedFrom = 0
		}
		n.keep(&raft.Snapshot{Index: m.LastIndex, Term: m.LastTerm, Config: m.Config, Data: m.Data})
		if len(n.log) == 0 {
			n.logChanged(n.first())
		}
		n.commit, n.applied = m.LastIndex, m.LastIndex
		n.configChanged()
		out.Applies = append(out.Applies, raft.Apply{Snapshot: n.snapshot})
	}
	out.SendAppendEntriesReply(from, 0, raft.AppendEntriesReply{Term: n.term, Success: true, Index: m.LastIndex})
}

func (s snapshots) clone() snapshots { return s }

func (s *snapshots) appendState(b []byte) []byte {
	if s.snapshot == nil {
		return append(b, "none|"...)
	}
	b = fmt.Appendf(b, "%d %d %v|", s.snapshot.Index, s.snapshot.Term, s.unsaved)
	return append(s.snapshot.Config.AppendTo(b), s.snapshot.Data...)
}

func (s *snapshots) inspect(st *raft.Status) {
	if s.snapshot != nil {
		st.Snapshot = raft.SnapshotStatus{Index: s.snapshot.Index, Term: s.snapshot.Term, Size: len(s.snapshot.Data)}
	}
}
