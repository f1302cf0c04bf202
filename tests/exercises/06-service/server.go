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
// applies the committed entries and sends the replies. The comments in this file name the steps of
// README.md.
type server struct {
	id      raft.ID
	applied raft.Index

	// Step 4: the handle of the last proposal.
	// Step 5: the keys and their values.
	// Step 6: the waiting requests.
	// Step 10: the limit of the log, and the bytes since the last snapshot.
}

// Step handles one event and appends its effects to out.
func (s *server) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	switch ev := ev.(type) {
	case *kv.ServerStart:
		*s = server{id: ev.ID}
	case *kv.ServerDeliver:
		// Steps 4 and 6: propose the command of the request, and remember the request.
	case *kv.Answered:
		// Steps 6 and 8: record the index of an accepted request, or tell its client of a refusal.
	case *kv.Applied:
		// Steps 5 and 7: perform and report each command.
		// Steps 6 and 9: reply to the request that waits for each index.
		s.applied = ev.Entries[len(ev.Entries)-1].Index
		// Step 10: offer the state if the log has reached its limit.
	case *kv.Restored:
		// Step 10: replace the state with one that this or another server has offered.
	}
}

// Clone returns a server that behaves identically from now on. The two must not share memory that
// either of them will write.
func (s *server) Clone() kv.Server {
	c := *s
	// Steps 5 and 6: copy the map and the list.
	return &c
}

// AppendState appends all state that can affect later steps.
func (s *server) AppendState(b []byte) []byte { return fmt.Appendf(b, "%d %d", s.id, s.applied) }

// Inspect reports the state of the server, for the visualizer and for tests.
func (s *server) Inspect(st *kv.ServerStatus) {
	st.Reset()
	st.Applied = s.applied
	// Step 5: set st.Keys.
}
