//go:build !no_snapshots

package node

import (
	"fmt"
	"slices"

	"raftarium/raft"
)

// snapshots holds the snapshot that replaces the start of the log (§7).
type snapshots struct {
	snapshot *raft.Snapshot // nil if there is none; never modified
	unsaved  bool           // the next Save must include the snapshot
}

// firstIndex returns the index of the first entry in memory. If the log is empty, it is the index of the
// next entry.
func (n *node) firstIndex() raft.Index {
	if n.snapshot == nil {
		return 1
	}
	return n.snapshot.Index + 1
}

// snapshotTerm returns the term of the last entry that the snapshot covers, or 0 if there's no snapshot.
func (n *node) snapshotTerm() raft.Term {
	if n.snapshot == nil {
		return 0
	}
	return n.snapshot.Term
}

// restoreSnapshot restores the snapshot from the disk. The service must receive it before any
// entries.
func (n *node) restoreSnapshot(s *raft.Snapshot, out *raft.Effects) {
	if s != nil {
		n.snapshot = s
		n.commit, n.applied = s.Index, s.Index
		out.Applies = append(out.Applies, raft.Apply{Snapshot: s})
	}
}

// compact replaces the log up to ev.Index with a snapshot of the service's state.
func (n *node) compact(ev *raft.Compact) {
	if ev.Index > n.applied || ev.Index < n.firstIndex() {
		return
	}
	n.storeSnapshot(&raft.Snapshot{Index: ev.Index, Term: n.termAt(ev.Index), Config: n.configAt(ev.Index), Data: ev.State})
}

// storeSnapshot makes s the server's snapshot, and discards the entries that it covers.
func (n *node) storeSnapshot(s *raft.Snapshot) {
	var rest []raft.Entry
	if s.Index < n.lastIndex() {
		// Copy the rest, so that the memory of the removed entries can be freed.
		rest = slices.Clone(n.entriesFrom(s.Index + 1))
	}
	n.log = rest
	n.snapshot = s
	n.unsaved = true
	if n.changedFrom != 0 {
		n.changedFrom = max(n.changedFrom, n.firstIndex())
	}
	n.stateChanged()
}

// takeUnsavedSnapshot returns the snapshot if no Save has included it yet, or else nil. The caller must save it.
func (n *node) takeUnsavedSnapshot() *raft.Snapshot {
	if !n.unsaved {
		return nil
	}
	n.unsaved = false
	return n.snapshot
}

// sendSnapshot sends the whole snapshot, in one message, to a follower that needs entries which the leader has
// discarded.
func (n *node) sendSnapshot(to raft.ID, out *raft.Effects) {
	s := n.snapshot
	out.Send(to, 0, &raft.InstallSnapshot{
		Term: n.term, LastIndex: s.Index, LastTerm: s.Term, Config: s.Config, Size: uint64(len(s.Data)), Data: s.Data,
	})
}

// handleInstallSnapshot installs a leader's snapshot (receiver implementation, Figure 13). It acknowledges the snapshot
// with an AppendEntriesReply, which tells the leader how far their logs now match.
func (n *node) handleInstallSnapshot(from raft.ID, m *raft.InstallSnapshot, out *raft.Effects) {
	if m.Term != n.term {
		out.Send(from, 0, &raft.InstallSnapshotReply{Term: n.term})
		return
	}
	n.becomeFollower(m.Term, from, out)
	n.resetElectionTimer(out)
	if m.Size != uint64(len(m.Data)) {
		out.Send(from, 0, &raft.InstallSnapshotReply{Term: n.term, LastIndex: m.LastIndex, Offset: m.Offset})
		return
	}
	// Acknowledge an old snapshot without installing it, because the service must not return to an earlier state.
	if m.LastIndex > n.commit {
		if m.LastIndex > n.lastIndex() || n.termAt(m.LastIndex) != m.LastTerm {
			n.log = nil // the remaining entries belong to a different log
			n.changedFrom = 0
		}
		n.storeSnapshot(&raft.Snapshot{Index: m.LastIndex, Term: m.LastTerm, Config: m.Config, Data: m.Data})
		if len(n.log) == 0 {
			n.logChanged(n.firstIndex())
		}
		n.commit, n.applied = m.LastIndex, m.LastIndex
		n.updateConfig()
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
