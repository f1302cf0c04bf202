package secondnode

import (
	"slices"

	"raftarium/raft"
)

// startElection follows the rules for candidates in Figure 2.
func (n *node) startElection(out *raft.Effects) {
	if n.role == raft.Leader {
		return
	}
	n.role, n.leader = raft.Candidate, raft.None
	n.state, n.changed = raft.HardState{Term: n.state.Term + 1, Vote: n.id}, true
	n.votes = make([]bool, len(n.servers))
	n.resetElectionTimer(out)
	for _, id := range n.servers {
		if id != n.id {
			out.SendRequestVote(id, 0, raft.RequestVote{Term: n.state.Term, LastIndex: n.lastIndex(), LastTerm: n.termAt(n.lastIndex())})
		}
	}
}

// saved handles a completed write. A candidate counts its own vote only once that is on disk; otherwise a lone server
// could crash and lead the same term again.
func (n *node) saved(seq raft.SaveSeq, out *raft.Effects) {
	n.durable = seq
	if n.role == raft.Candidate && n.durable == n.saves {
		n.countVote(n.id, out)
	}
	n.advanceCommit()
}

// requestVote handles RequestVote (receiver implementation, Figure 2).
func (n *node) requestVote(from raft.ID, m *raft.RequestVote, out *raft.Effects) {
	// "At least as up-to-date as receiver's log" (§5.4.1).
	lastTerm := n.termAt(n.lastIndex())
	upToDate := m.LastTerm > lastTerm || m.LastTerm == lastTerm && m.LastIndex >= n.lastIndex()
	granted := m.Term == n.state.Term && (n.state.Vote == raft.None || n.state.Vote == from) && upToDate
	if granted {
		if n.state.Vote != from {
			n.state.Vote, n.changed = from, true
		}
		n.resetElectionTimer(out)
	}
	out.SendRequestVoteReply(from, 0, raft.RequestVoteReply{Term: n.state.Term, Granted: granted})
}

func (n *node) requestVoteReply(from raft.ID, m *raft.RequestVoteReply, out *raft.Effects) {
	if n.role == raft.Candidate && m.Term == n.state.Term && m.Granted {
		n.countVote(from, out)
	}
}

// countVote records a vote in this term, and makes the candidate leader once it has a majority.
func (n *node) countVote(from raft.ID, out *raft.Effects) {
	n.votes[slices.Index(n.servers, from)] = true
	count := 0
	for _, v := range n.votes {
		if v {
			count++
		}
	}
	if count < n.quorum() {
		return
	}
	n.role, n.leader = raft.Leader, n.id
	n.next = make([]raft.Index, len(n.servers))
	n.match = make([]raft.Index, len(n.servers))
	for i := range n.next {
		n.next[i] = n.lastIndex() + 1
	}
	out.Timers = append(out.Timers, raft.Timer{Key: raft.TimerElection, Cancel: true})
	// An entry from the leader's own term allows earlier entries to be committed (§8).
	n.appendNew(raft.EntryNoOp, nil)
	n.heartbeat(out)
}
