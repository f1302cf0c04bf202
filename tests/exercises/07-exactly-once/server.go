package main

import (
	"raftarium/kv"
)

// Server returns your service to the simulation.
//
// This file is the skeleton. This exercise continues an earlier one. Replace this file with your
// solution of 06-service:
//
//	go run ./tests/exercises/07-exactly-once start
func Server() kv.ServerImplementation {
	return kv.ServerImplementation{Name: "mine", New: func() kv.Server { return skeleton{} }}
}

// Client returns your client to the simulation.
func Client() kv.ClientImplementation {
	return kv.ClientImplementation{Name: "mine", New: func() kv.Client { return skeletonClient{} }}
}

const missing = "07-exactly-once/server.go is still the skeleton: begin with `go run ./tests/exercises/07-exactly-once start`"

// skeleton is a server that only reports that the solution is missing.
type skeleton struct{}

// Step reports that the solution is missing.
func (skeleton) Step(kv.ServerEvent, *kv.ServerEffects) { panic(missing) }

// Clone returns the skeleton.
func (skeleton) Clone() kv.Server { return skeleton{} }

// AppendState appends nothing.
func (skeleton) AppendState(b []byte) []byte { return b }

// Inspect reports an empty state.
func (skeleton) Inspect(st *kv.ServerStatus) { st.Reset() }

// skeletonClient is a client that only reports that the solution is missing.
type skeletonClient struct{}

// Step reports that the solution is missing.
func (skeletonClient) Step(kv.ClientEvent, *kv.ClientEffects) { panic(missing) }

// Clone returns the skeleton.
func (skeletonClient) Clone() kv.Client { return skeletonClient{} }

// AppendState appends nothing.
func (skeletonClient) AppendState(b []byte) []byte { return b }

// Inspect reports an empty state.
func (skeletonClient) Inspect(st *kv.ClientStatus) { *st = kv.ClientStatus{} }
