package scene

import "raftarium/raft"

// Subject has the things that a sentence or an answer is about. Each has a quiet mark in the accent
// colour, which moves nothing. A zero field marks nothing.
type Subject struct {
	// Server has a ring.
	Server raft.ID
	// Operation is a Thing of that kind. Its letter stands out.
	Operation Thing
	// Index is the column of the logs that has a frame.
	Index raft.Index
	// Copies and Voters are the numbers in the column's badge: "3 of 5". Without Voters there is no badge.
	Copies, Voters int
}
