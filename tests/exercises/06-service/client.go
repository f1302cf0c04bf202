package main

import (
	"fmt"

	"raftarium/kv"
	"raftarium/raft"
)

// Client returns your client implementation to the simulation.
func Client() kv.ClientImplementation {
	return kv.ClientImplementation{Name: "mine", New: func() kv.Client { return new(client) }}
}

// client has at most one outstanding operation. At the start it does not know the leader. The comments
// in this file name the steps of README.md.
type client struct {
	id      kv.ClientID
	servers []raft.ID // the servers that it can send requests to; never write to it
	timing  kv.ClientTiming

	// Step 1: the operation, its sequence number, and the server to ask.
	// Step 3: whether the operation is outstanding.
}

// Step handles one event and appends its effects to out.
func (c *client) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	switch ev := ev.(type) {
	case *kv.ClientStart:
		*c = client{id: ev.ID, servers: ev.Servers, timing: ev.Timing}
	case *kv.Invoke:
		// Steps 1 and 2: send a request for the new operation, and set the timer.
	case *kv.ClientDeliver:
		// Step 3: ignore a reply to a finished operation.
		// Steps 1 and 3: if the status is OK, report the result and cancel the timer.
		// Step 2: after a refusal, shorten the timer.
	case *kv.ClientTimerFired:
		// Step 2: send the same request to the next server.
	}
}

// Clone returns a client that behaves identically from now on.
func (c *client) Clone() kv.Client {
	d := *c
	return &d
}

// AppendState appends all state that can affect later steps.
func (c *client) AppendState(b []byte) []byte {
	return fmt.Appendf(b, "%d %v %v", c.id, c.servers, c.timing)
}

// Inspect reports the state of the client.
func (c *client) Inspect(st *kv.ClientStatus) { *st = kv.ClientStatus{ID: c.id} }
