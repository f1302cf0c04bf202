package stepsolution

import "raftarium/raft"

func (n *node) compact(ev *raft.Compact) {
	if !n.at.has(compactLog) || ev.Index <= n.snapshot.Index {
		return
	}
	s := raft.Snapshot{Index: ev.Index, Term: n.termAt(ev.Index), Data: ev.State}
	if n.at.has(snapshotConfig) {
		s.Config, _ = n.configAt(ev.Index)
	}
	n.log = n.entriesFrom(ev.Index + 1)
	n.snapshot = s
	n.newSnapshot = true
}

func (n *node) restoreSnapshot(s *raft.Snapshot, out *raft.Effects) {
	if n.at.has(startFromSnapshot) && s != nil {
		n.adopt(s, out)
	}
}

// adopt resets the node and its service to snapshot s.
func (n *node) adopt(s *raft.Snapshot, out *raft.Effects) {
	n.snapshot = *s
	n.commit = s.Index
	n.applied = s.Index
	out.Applies = append(out.Applies, raft.Apply{Snapshot: s})
}

func (n *node) sendSnapshot(to raft.ID, out *raft.Effects) {
	s := &n.snapshot
	out.Send(to, 0, &raft.InstallSnapshot{
		Term: n.term, LastIndex: s.Index, LastTerm: s.Term, Config: s.Config, Size: uint64(len(s.Data)), Data: s.Data,
	})
}

func (n *node) installSnapshot(from raft.ID, m *raft.InstallSnapshot, out *raft.Effects) {
	if !n.at.has(installSnapshots) {
		return
	}
	if n.at.has(followSnapshotSender) && !n.followLeader(from, m.Term, out) {
		return
	}
	out.Send(from, 0, &raft.AppendEntriesReply{Term: n.term, Success: true, Index: m.LastIndex})
	if n.at.has(ignoreOldSnapshots) && m.LastIndex <= n.applied {
		return
	}

	if n.at.has(keepEntriesAfterSnapshot) && m.LastIndex <= n.lastIndex() && n.termAt(m.LastIndex) == m.LastTerm {
		n.log = n.entriesFrom(m.LastIndex + 1)
	} else {
		// Wrong on purpose before keepEntriesAfterSnapshot: a log that matches the snapshot is discarded too.
		n.log = nil
		n.changedFrom = m.LastIndex + 1
	}
	s := &raft.Snapshot{Index: m.LastIndex, Term: m.LastTerm, Data: m.Data}
	if n.at.has(snapshotConfig) {
		s.Config = m.Config
	}
	n.adopt(s, out)
	n.newSnapshot = true
	n.readConfig()
}
