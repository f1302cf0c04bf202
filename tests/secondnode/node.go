package secondnode

import (
	"slices"

	"raftarium/raft"
)

// Implementation returns this Raft for use in a simulation.
func Implementation() raft.Implementation {
	return raft.Implementation{Name: "second", New: func() raft.Machine { return new(node) }}
}

// node is a server as described in Figure 2.
type node struct {
	id      raft.ID
	servers []raft.ID // all servers, sorted by ID; read-only
	timing  raft.Timing

	// Persistent state.
	state raft.HardState
	log   []raft.Entry // log[0] has index 1; elements are never modified in place

	// Volatile state on all servers.
	role    raft.Role
	leader  raft.ID
	commit  raft.Index
	applied raft.Index

	// Volatile state on candidates and leaders, indexed like servers.
	votes []bool
	next  []raft.Index
	match []raft.Index

	// Disk state: unsaved changes, the last Save requested, the last durable Save, and the Save that wrote each entry.
	changed     bool
	changedFrom raft.Index // the first changed entry, 0 if there is none
	saves       raft.SaveSeq
	durable     raft.SaveSeq
	savedBy     []raft.SaveSeq

	// pending lists the accepted proposals not yet applied, in index order.
	pending []pendingProposal
}

type pendingProposal struct {
	handle raft.Handle
	index  raft.Index
}

// Step handles one event. It saves all changes before their effects become visible to others.
func (n *node) Step(ev raft.Event, out *raft.Effects) {
	switch ev := ev.(type) {
	case *raft.Start:
		n.start(ev, out)
	case *raft.Deliver:
		n.deliver(ev.From, ev.Msg, out)
	case *raft.TimerFired:
		if ev.Key == raft.TimerHeartbeat {
			n.heartbeat(out)
		} else {
			n.startElection(out)
		}
	case *raft.Saved:
		n.saved(ev.Seq, out)
	case *raft.Propose:
		n.propose(ev.Proposals, out)
	}
	n.apply(out)
	n.save(out)
}

func (n *node) start(ev *raft.Start, out *raft.Effects) {
	*n = node{
		id: ev.ID, servers: slices.Clone(ev.Servers), timing: ev.Timing,
		state: ev.State, log: slices.Clip(ev.Log), savedBy: make([]raft.SaveSeq, len(ev.Log)),
	}
	n.resetElectionTimer(out)
}

func (n *node) deliver(from raft.ID, m raft.Message, out *raft.Effects) {
	if m.MessageTerm() > n.state.Term {
		n.becomeFollower(m.MessageTerm(), raft.None, out)
	}
	switch m := m.(type) {
	case *raft.RequestVote:
		n.requestVote(from, m, out)
	case *raft.RequestVoteReply:
		n.requestVoteReply(from, m, out)
	case *raft.AppendEntries:
		n.appendEntries(from, m, out)
	case *raft.AppendEntriesReply:
		n.appendEntriesReply(from, m, out)
	}
}

// becomeFollower makes the server a follower in term ("If RPC request or response contains term T > currentTerm",
// Figure 2).
func (n *node) becomeFollower(term raft.Term, leader raft.ID, out *raft.Effects) {
	if term > n.state.Term {
		n.state, n.changed = raft.HardState{Term: term}, true
	}
	if n.role == raft.Leader {
		out.Timers = append(out.Timers, raft.Timer{Key: raft.TimerHeartbeat, Cancel: true})
		n.resetElectionTimer(out)
		for _, w := range n.pending {
			out.Answers = append(out.Answers, raft.Answer{Handle: w.handle, Outcome: raft.Lost, Leader: leader})
		}
		n.pending = nil
	}
	n.role, n.leader = raft.Follower, leader
}

func (n *node) resetElectionTimer(out *raft.Effects) {
	out.Timers = append(out.Timers, raft.Timer{
		Key: raft.TimerElection, Min: n.timing.ElectionMin, Max: n.timing.ElectionMax,
	})
}

// propose appends commands to the leader's log.
func (n *node) propose(proposals []raft.Proposal, out *raft.Effects) {
	for _, p := range proposals {
		a := raft.Answer{Handle: p.Handle, Outcome: raft.NotLeader, Leader: n.leader}
		if n.role == raft.Leader {
			a = raft.Answer{Handle: p.Handle, Outcome: raft.Accepted, Index: n.appendNew(raft.EntryCommand, p.Data), Term: n.state.Term}
			n.pending = append(n.pending, pendingProposal{p.Handle, a.Index})
		}
		out.Answers = append(out.Answers, a)
	}
	if n.role == raft.Leader {
		n.replicate(out)
	}
}

// apply passes newly committed entries to the service ("If commitIndex > lastApplied", Figure 2).
func (n *node) apply(out *raft.Effects) {
	if n.commit > n.applied {
		out.Applies = append(out.Applies, raft.Apply{Entries: n.log[n.applied:n.commit:n.commit]})
		n.applied = n.commit
		n.pending = slices.DeleteFunc(n.pending, func(w pendingProposal) bool { return w.index <= n.applied })
	}
}

// save requests a single write for all changes, and makes the step's messages, applied entries and answers wait for all
// writes so far ("Updated on stable storage before responding").
func (n *node) save(out *raft.Effects) {
	if n.changed || n.changedFrom != 0 {
		n.saves++
		s := raft.Save{Seq: n.saves, State: n.state, From: n.changedFrom}
		if s.From != 0 {
			s.Entries = n.log[s.From-1 : len(n.log) : len(n.log)]
			for i := s.From - 1; i < n.lastIndex(); i++ {
				n.savedBy[i] = n.saves
			}
		}
		out.Saves = append(out.Saves, s)
		n.changed, n.changedFrom = false, 0
	}
	for i := range out.Applies {
		out.Applies[i].After = n.saves
	}
	for i := range out.Answers {
		out.Answers[i].After = n.saves
	}
	for i := range out.Sends {
		out.Sends[i].After = n.saves
	}
}

func (n *node) lastIndex() raft.Index { return raft.Index(len(n.log)) }

// termAt returns the term of the entry at i, or 0 for index 0.
func (n *node) termAt(i raft.Index) raft.Term {
	if i == 0 {
		return 0
	}
	return n.log[i-1].Term
}

// appendToLog appends entries and marks them as unsaved.
func (n *node) appendToLog(entries ...raft.Entry) {
	if n.changedFrom == 0 {
		n.changedFrom = n.lastIndex() + 1
	}
	n.log = append(n.log, entries...)
	n.savedBy = append(n.savedBy, make([]raft.SaveSeq, len(entries))...)
}

// truncate removes the entries from index i on.
func (n *node) truncate(i raft.Index) {
	// Messages and clones may still refer to the removed entries, so force the next append to reallocate.
	n.log = slices.Clip(n.log[:i-1])
	n.savedBy = n.savedBy[:i-1]
	if n.changedFrom == 0 || n.changedFrom > i {
		n.changedFrom = i
	}
}

// quorum returns the number of servers in a majority.
func (n *node) quorum() int { return raft.Quorum(len(n.servers)) }
