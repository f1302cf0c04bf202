package course

import (
	"raftarium/raft"
	"raftarium/tests/exercises/reference/node"
)

// Raft returns the Raft that a student's service runs on by default.
func Raft() raft.Implementation { return node.Node() }
