package stepsolution

import (
	"slices"

	"raftarium/raft"
)

func (n *node) setElectionTimer(out *raft.Effects) {
	out.SetTimer(raft.TimerElection, n.timing.ElectionMin, n.timing.ElectionMax)
}

func (n *node) timerFired(key raft.TimerKey, out *raft.Effects) {
	switch {
	case key == raft.TimerElection && n.at.has(1, 2):
		n.startElection(out)
	case key == raft.TimerHeartbeat && n.role == raft.Leader:
		n.heartbeat(out)
	}
}

func (n *node) enterTerm(term raft.Term) {
	n.term = term
	n.vote = raft.None
	if n.at.has(1, 11) {
		n.leader = raft.None
	}
}

func (n *node) becomeFollower(out *raft.Effects) {
	if n.role == raft.Leader {
		if n.at.has(1, 10) {
			n.setElectionTimer(out)
		}
		n.loseProposals(out)
		n.loseReads(out)
		n.loseChange(out)
	}
	n.role = raft.Follower
}

func (n *node) startElection(out *raft.Effects) {
	n.setElectionTimer(out)
	if !n.mayCampaign() {
		return
	}
	n.enterTerm(n.term + 1)
	n.role = raft.Candidate
	n.vote = n.id

	if n.at.has(1, 3) {
		request := raft.RequestVote{Term: n.term}
		if n.at.has(2, 10) {
			request.LastIndex = n.lastIndex()
		}
		if n.at.has(2, 11) {
			request.LastTerm = n.termAt(n.lastIndex())
		}
		for _, id := range n.others() {
			out.SendRequestVote(id, 0, request)
		}
	}
	if n.at.has(1, 5) {
		n.voters = []raft.ID{n.id}
	}
	if n.at.has(1, 5) && !n.at.has(3, 6) {
		n.checkVictory(out)
	}
}

func (n *node) requestVote(from raft.ID, m *raft.RequestVote, out *raft.Effects) {
	isFree := n.vote == raft.None || n.vote == from
	isOld := n.at.has(1, 9) && m.Term < n.term
	granted := isFree && !isOld && n.isUpToDate(m)
	if granted {
		n.vote = from
		if n.at.has(1, 6) {
			n.setElectionTimer(out)
		}
	}
	out.Send(from, 0, &raft.RequestVoteReply{Term: n.term, Granted: granted})
}

func (n *node) isUpToDate(m *raft.RequestVote) bool {
	if !n.at.has(2, 10) {
		return true
	}
	if own := n.termAt(n.lastIndex()); n.at.has(2, 11) && m.LastTerm != own {
		return m.LastTerm > own
	}
	return m.LastIndex >= n.lastIndex()
}

func (n *node) requestVoteReply(from raft.ID, m *raft.RequestVoteReply, out *raft.Effects) {
	if !n.at.has(1, 5) || n.role != raft.Candidate || !m.Granted {
		return
	}
	isRepeatedOrOld := m.Term != n.term || slices.Contains(n.voters, from)
	if n.at.has(1, 12) && isRepeatedOrOld {
		return
	}
	n.voters = append(n.voters, from)
	n.checkVictory(out)
}

func (n *node) checkVictory(out *raft.Effects) {
	hasWon := len(n.voters) >= raft.Quorum(len(n.servers))
	if n.at.has(9, 4) {
		hasWon = n.isMajority(func(id raft.ID) bool { return slices.Contains(n.voters, id) })
	}
	if !hasWon {
		return
	}

	n.role = raft.Leader
	n.beginTerm()
	if n.at.has(1, 7) {
		n.leader = n.id
		n.heartbeat(out)
	}
	if n.at.has(1, 8) {
		out.CancelTimer(raft.TimerElection)
	}
}

func (n *node) heartbeat(out *raft.Effects) {
	n.sendToAll(out)
	if n.at.has(1, 8) {
		out.SetTimer(raft.TimerHeartbeat, n.timing.Heartbeat, n.timing.Heartbeat)
	}
}

// followLeader handles what all messages of a leader have in common. It reports whether their term is current.
func (n *node) followLeader(from raft.ID, term raft.Term, out *raft.Effects) bool {
	if n.at.has(1, 9) && term < n.term {
		out.Send(from, 0, &raft.AppendEntriesReply{Term: n.term})
		return false
	}
	n.becomeFollower(out)
	n.leader = from
	n.setElectionTimer(out)
	return true
}
