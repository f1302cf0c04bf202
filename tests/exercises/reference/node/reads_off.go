//go:build no_reads

package node

import "raftarium/raft"

// reads is exercise 8. Without it, each read needs a log entry.
type reads struct{}

func (n *node) currentRound() uint64                       { return 0 }
func (n *node) handleRead(*raft.Read, *raft.Effects)       {}
func (n *node) recordReply(raft.ID, uint64, *raft.Effects) {}
func (n *node) commitAdvanced(*raft.Effects)               {}
func (n *node) failReads(raft.ID, *raft.Effects)           {}
func (r reads) clone() reads                               { return r }
func (r *reads) appendState(b []byte) []byte               { return b }
func (r *reads) inspect(*raft.Status)                      {}
