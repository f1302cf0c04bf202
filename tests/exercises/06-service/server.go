package main

import (
	"fmt"

	"raftarium/kv"
	"raftarium/raft"
)

// Server returns your service implementation to the simulation.
func Server() kv.ServerImplementation {
	return kv.ServerImplementation{Name: "mine", New: func() kv.Server { return new(server) }}
}

// server is the service on one server. It proposes the commands of clients to the Raft node,
// applies the committed entries and sends the replies. Add the state that it needs: the keys and
// their values, and the open requests.
type server struct {
	id      raft.ID
	applied raft.Index
}

// Step handles one event and appends its effects to out.
func (s *server) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	switch ev := ev.(type) {
	case *kv.ServerStart:
		*s = server{id: ev.ID}
	case *kv.ServerDeliver:
		// A client's request: propose its command, with a new handle. The data must be
		// ev.Req.Command.AppendTo(nil), because the checkers read the log with kv.DecodeCommand.
	case *kv.Answered:
		// The node's answer to a proposal: accepted at an index, or refused.
	case *kv.Applied:
		// Committed entries, in order: apply them, and reply to the requests that wait for them.
		s.applied = ev.Entries[len(ev.Entries)-1].Index
	case *kv.Restored:
		// A state that Compacts produced on this or another server: replace the present state.
	}
}

// Clone returns a server that behaves identically from now on. The two must not share memory that
// either of them will write.
func (s *server) Clone() kv.Server {
	c := *s
	return &c
}

// AppendState appends all state that can affect later steps.
func (s *server) AppendState(b []byte) []byte { return fmt.Appendf(b, "%d %d", s.id, s.applied) }

// Inspect reports the state of the server, for the visualizer and for tests.
func (s *server) Inspect(st *kv.ServerStatus) {
	st.Reset()
	st.Applied = s.applied
}
