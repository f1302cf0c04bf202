package main

import "raftarium/raft"

// Node returns your Raft implementation to the simulation.
//
// This file is the skeleton. This exercise continues an earlier one. Replace this file with your
// solution of 02-replication:
//
//	go run ./tests/exercises/03-persistence start
func Node() raft.Implementation {
	return raft.Implementation{Name: "mine", New: func() raft.Machine { return skeleton{} }}
}

// skeleton is a machine that only reports that the solution is missing.
type skeleton struct{}

// Step reports that the solution is missing.
func (skeleton) Step(raft.Event, *raft.Effects) {
	panic("03-persistence/node.go is still the skeleton: begin with `go run ./tests/exercises/03-persistence start`")
}

// Clone returns the skeleton.
func (skeleton) Clone() raft.Machine { return skeleton{} }

// AppendState appends nothing.
func (skeleton) AppendState(b []byte) []byte { return b }

// Inspect reports an empty state.
func (skeleton) Inspect(st *raft.Status) { st.Reset() }
