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
	case key == raft.TimerElection && n.at.has(becomeCandidate):
		n.startElection(out)
	case key == raft.TimerHeartbeat && n.role == raft.Leader:
		n.heartbeat(out)
	}
}

func (n *node) enterTerm(term raft.Term) {
	n.term = term
	n.vote = raft.None
	if n.at.has(forgetOldLeader) {
		n.leader = raft.None
	}
}

func (n *node) becomeFollower(out *raft.Effects) {
	if n.role == raft.Leader {
		if n.at.has(restartFormerLeadersTimer) {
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

	if n.at.has(askForVotes) {
		request := raft.RequestVote{Term: n.term}
		if n.at.has(compareLogLengths) {
			request.LastIndex = n.lastIndex()
		}
		if n.at.has(compareLastTerms) {
			request.LastTerm = n.termAt(n.lastIndex())
		}
		for _, id := range n.others() {
			out.SendRequestVote(id, 0, request)
		}
	}
	if n.at.has(countVotes) {
		n.voters = []raft.ID{n.id}
	}
	// Wrong on purpose before countOwnCopyWhenDurable: a single server wins before its vote is durable.
	if n.at.has(countVotes) && !n.at.has(countOwnCopyWhenDurable) {
		n.checkVictory(out)
	}
}

func (n *node) requestVote(from raft.ID, m *raft.RequestVote, out *raft.Effects) {
	isFree := n.vote == raft.None || n.vote == from
	isOld := n.at.has(refuseOlderTerms) && m.Term < n.term
	granted := isFree && !isOld && n.isUpToDate(m)
	if granted {
		n.vote = from
		if n.at.has(waitAfterVoting) {
			n.setElectionTimer(out)
		}
	}
	out.Send(from, 0, &raft.RequestVoteReply{Term: n.term, Granted: granted})
}

func (n *node) isUpToDate(m *raft.RequestVote) bool {
	if !n.at.has(compareLogLengths) {
		// Wrong on purpose before compareLogLengths: any log gets the vote.
		return true
	}
	if own := n.termAt(n.lastIndex()); n.at.has(compareLastTerms) && m.LastTerm != own {
		return m.LastTerm > own
	}
	// Wrong on purpose before compareLastTerms: the length decides even if the last terms differ.
	return m.LastIndex >= n.lastIndex()
}

func (n *node) requestVoteReply(from raft.ID, m *raft.RequestVoteReply, out *raft.Effects) {
	if !n.at.has(countVotes) || n.role != raft.Candidate || !m.Granted {
		return
	}
	isRepeatedOrOld := m.Term != n.term || slices.Contains(n.voters, from)
	if n.at.has(countEachVoteOnce) && isRepeatedOrOld {
		return
	}
	// Wrong on purpose before countEachVoteOnce: repeated and old votes count too.
	n.voters = append(n.voters, from)
	n.checkVictory(out)
}

func (n *node) checkVictory(out *raft.Effects) {
	// Wrong on purpose before countOnlyVoters: this ignores configuration changes.
	hasWon := len(n.voters) >= raft.Quorum(len(n.servers))
	if n.at.has(countOnlyVoters) {
		hasWon = n.isMajority(func(id raft.ID) bool { return slices.Contains(n.voters, id) })
	}
	if !hasWon {
		return
	}

	n.role = raft.Leader
	n.beginTerm()
	if n.at.has(announceVictory) {
		n.leader = n.id
		n.heartbeat(out)
	}
	if n.at.has(repeatHeartbeats) {
		out.CancelTimer(raft.TimerElection)
	}
}

func (n *node) heartbeat(out *raft.Effects) {
	n.sendToAll(out)
	if n.at.has(repeatHeartbeats) {
		out.SetTimer(raft.TimerHeartbeat, n.timing.Heartbeat, n.timing.Heartbeat)
	}
}

// followLeader does the work common to all messages from a leader. It returns false if it rejects a stale term.
func (n *node) followLeader(from raft.ID, term raft.Term, out *raft.Effects) bool {
	if n.at.has(refuseOlderTerms) && term < n.term {
		out.Send(from, 0, &raft.AppendEntriesReply{Term: n.term})
		return false
	}
	n.becomeFollower(out)
	n.leader = from
	n.setElectionTimer(out)
	return true
}
