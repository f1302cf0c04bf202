package main

import (
	"fmt"
	"slices"

	"raftarium/raft"
)

// Node returns your Raft implementation to the simulation. The interface shows the name.
func Node() raft.Implementation {
	return raft.Implementation{Name: "mine", New: func() raft.Machine { return new(node) }}
}

// node is one server. The comments in this file name the steps of README.md.
type node struct {
	id      raft.ID
	servers []raft.ID // all servers, including this one; never write to it
	timing  raft.Timing

	// Step 2: the role, the term, and the vote in that term.
	// Steps 5 and 12: the votes that this server has received.
	// Step 7: the leader.
}

// Step handles one event and appends its effects to out.
func (n *node) Step(ev raft.Event, out *raft.Effects) {
	switch ev := ev.(type) {
	case *raft.Start:
		*n = node{id: ev.ID, servers: slices.Clone(ev.Servers), timing: ev.Timing}
		// Step 1: set the election timer.

	case *raft.TimerFired:
		// Steps 2 and 3: if ev.Key is raft.TimerElection, start an election.
		// Step 8: if ev.Key is raft.TimerHeartbeat, send heartbeats.

	case *raft.Deliver:
		// Steps 4, 10 and 11: if the message has a newer term, become a follower in that term.
		switch ev.Msg.(type) {
		case *raft.RequestVote:
			// Steps 4, 6 and 9: grant or refuse the vote.
		case *raft.RequestVoteReply:
			// Steps 5 and 12: count the vote.
		case *raft.AppendEntries:
			// Steps 7 and 9: follow the leader, or refuse an old one.
		case *raft.AppendEntriesReply:
			// Only its term matters until exercise 2.
		}
	}
}

// Clone returns a node that behaves identically from now on. The two must not share memory that
// either of them will write.
func (n *node) Clone() raft.Machine {
	c := *n
	// Step 12: copy the slice of voters.
	return &c
}

// AppendState appends all state that can affect later steps. Nodes with equal bytes must behave
// identically.
func (n *node) AppendState(b []byte) []byte {
	// From step 2 on: add each new field.
	return fmt.Appendf(b, "%d %v %v", n.id, n.servers, n.timing)
}

// Inspect reports the state of the node, for the visualizer and for tests.
func (n *node) Inspect(st *raft.Status) {
	st.Reset()
	st.ID = n.id
	st.Quorum = raft.Quorum(len(n.servers))
	// Step 2: set st.Role, st.Term and st.Vote.
	// Step 7: set st.Leader.
}
