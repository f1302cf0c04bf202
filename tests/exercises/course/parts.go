package course

import (
	"raftarium/raft"
	"raftarium/tests/exercises/reference/node"
)

// Raft returns the Raft below a student's service.
func Raft() raft.Implementation { return node.Node() }
