//go:build no_snapshots

package node

import "raftarium/raft"

// snapshots is exercise 5. Without it, the log begins at index 1 and is never shortened.
type snapshots struct{}

func (n *node) firstIndex() raft.Index                                              { return 1 }
func (n *node) snapshotTerm() raft.Term                                             { return 0 }
func (n *node) restoreSnapshot(*raft.Snapshot, *raft.Effects)                       {}
func (n *node) compact(*raft.Compact)                                               {}
func (n *node) takeUnsavedSnapshot() *raft.Snapshot                                 { return nil }
func (n *node) sendSnapshot(raft.ID, *raft.Effects)                                 {}
func (n *node) handleInstallSnapshot(raft.ID, *raft.InstallSnapshot, *raft.Effects) {}
func (s snapshots) clone() snapshots                                                { return s }
func (s *snapshots) appendState(b []byte) []byte                                    { return b }
func (s *snapshots) inspect(*raft.Status)                                           {}
