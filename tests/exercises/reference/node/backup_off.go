//go:build no_backup

package node

import "raftarium/raft"

// describeConflict is exercise 4. Without it, a refusal contains no further information.
func (n *node) describeConflict(raft.Index) (raft.Term, raft.Index) { return 0, 0 }

// backUp returns the next index that a leader tries after a refusal: the previous one.
func (n *node) backUp(next raft.Index, _ *raft.AppendEntriesReply) raft.Index { return next - 1 }
