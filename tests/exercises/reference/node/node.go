package node

import (
	"slices"

	"raftarium/raft"
)

// Node returns this Raft implementation to the simulation.
func Node() raft.Implementation {
	return raft.Implementation{Name: "reference", New: func() raft.Machine { return new(node) }}
}

// node is one Raft server. Each embedded struct holds one exercise's state, and is defined in that exercise's file.
type node struct {
	id      raft.ID
	timing  raft.Timing
	members // the cluster's configuration

	// Every server has this state (Figure 2).
	term   raft.Term
	vote   raft.ID // votedFor: the candidate that received this server's vote in term
	role   raft.Role
	leader raft.ID // the leader of term, if known

	votes []raft.ID // the servers that have voted for this candidate in term

	replication
	persistence
	snapshots
	reads
}

// Step handles one event.
func (n *node) Step(ev raft.Event, out *raft.Effects) {
	switch ev := ev.(type) {
	case *raft.Start:
		*n = node{id: ev.ID, timing: ev.Timing}
		n.setInitialConfig(ev.Servers)
		n.restore(ev, out)
		n.resetElectionTimer(out)
	case *raft.Deliver:
		n.deliver(ev.From, ev.Msg, out)
	case *raft.TimerFired:
		if ev.Key == raft.TimerHeartbeat {
			n.heartbeat(out)
		} else {
			n.startElection(out)
		}
	case *raft.Saved:
		n.handleSaved(ev.Seq, out)
	case *raft.Propose:
		n.propose(ev.Proposals, out)
	case *raft.Compact:
		n.compact(ev)
	case *raft.Read:
		n.handleRead(ev, out)
	case *raft.ChangeMembership:
		n.handleChange(ev, out)
	}
	n.apply(out)
	n.save(out)
}

// deliver handles a message. If the message has a newer term, the server first adopts that term
// ("If RPC request or response contains term T > currentTerm", Figure 2).
func (n *node) deliver(from raft.ID, m raft.Message, out *raft.Effects) {
	if m.MessageTerm() > n.term {
		n.becomeFollower(m.MessageTerm(), raft.None, out)
	}
	switch m := m.(type) {
	case *raft.RequestVote:
		n.handleRequestVote(from, m, out)
	case *raft.RequestVoteReply:
		n.handleRequestVoteReply(from, m, out)
	case *raft.AppendEntries:
		n.handleAppendEntries(from, m, out)
	case *raft.AppendEntriesReply:
		n.handleAppendEntriesReply(from, m, out)
	case *raft.InstallSnapshot:
		n.handleInstallSnapshot(from, m, out)
	}
}

// becomeFollower makes the server a follower in term. leader is None if it's unknown.
func (n *node) becomeFollower(term raft.Term, leader raft.ID, out *raft.Effects) {
	if term > n.term {
		n.term, n.vote = term, raft.None
		n.stateChanged()
	}
	if n.role == raft.Leader {
		out.Timers = append(out.Timers, raft.Timer{Key: raft.TimerHeartbeat, Cancel: true})
		n.resetElectionTimer(out)
		n.failProposals(leader, out)
		n.failReads(leader, out)
		n.failChanges(leader, out)
	}
	n.role, n.leader = raft.Follower, leader
	n.votes = nil
}

// resetElectionTimer restarts the election timer. The simulation chooses a random duration in the
// range.
func (n *node) resetElectionTimer(out *raft.Effects) {
	out.Timers = append(out.Timers, raft.Timer{Key: raft.TimerElection, Min: n.timing.ElectionMin, Max: n.timing.ElectionMax})
}

// setHeartbeatTimer sets the leader's timer for the next heartbeat.
func (n *node) setHeartbeatTimer(out *raft.Effects) {
	out.Timers = append(out.Timers, raft.Timer{Key: raft.TimerHeartbeat, Min: n.timing.Heartbeat, Max: n.timing.Heartbeat})
}

// isIn returns a function that reports whether a server is in list.
func isIn(list []raft.ID) func(raft.ID) bool {
	return func(id raft.ID) bool { return slices.Contains(list, id) }
}
