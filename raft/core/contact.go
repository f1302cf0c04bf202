package core

import "raftarium/raft"

// Contact between a leader and its followers. Timers enforce two rules: a follower that
// hears from its leader does not vote for another server, and a leader that hears from no
// quorum steps down.

// heardFromLeader records a message from the current leader.
func (n *Node) heardFromLeader(out *raft.Effects) {
	n.heardLeader = true
	setTimer(out, fixedTimer(raft.TimerStickiness, n.timing.ElectionMin))
}

// ignoresVoteRequests reports whether this server ignores vote requests: "if a server receives a
// RequestVote request within the minimum election timeout of hearing from a current
// leader, it does not update its term or grant its vote" (dissertation, 4.2.3). A leader
// always hears from itself.
func (n *Node) ignoresVoteRequests() bool {
	return (n.heardLeader || n.role == raft.Leader) && n.usesStickiness()
}

// usesStickiness reports whether servers stick to their leader at all. Leases depend on this too.
func (n *Node) usesStickiness() bool { return n.on(leaderStickiness) }

// abstainFromVoting makes a restarted server behave as if it had just heard from a leader, because
// it cannot know whether it did before the crash. Its vote could otherwise depose a
// leader that still holds a lease. A server in term 0 has never heard from one.
func (n *Node) abstainFromVoting(out *raft.Effects) {
	if n.term > 0 && n.on(abstainAfterRestart) {
		n.heardFromLeader(out)
	}
}

// recordReply records a reply from a follower in this leader's term.
func (n *Node) recordReply(from int, term raft.Term, round uint64, out *raft.Effects) {
	if term != n.term {
		return
	}
	p := &n.peers[from]
	p.active = true
	if round > p.round && round <= n.reads.round {
		p.round = round
		n.confirmRounds(out)
	}
}

// checkQuorum checks that a quorum still replies: "a leader steps down if an election
// timeout elapses without a successful round of heartbeats to a majority of its cluster"
// (dissertation, 6.2). Its clients then look for another leader.
//
// Only servers that can store entries count. Otherwise a leader that cannot commit would
// keep its followers from electing one that can. A single voter has no such successor.
func (n *Node) checkQuorum(diskFull bool, out *raft.Effects) {
	active := setOf(n.self)
	if diskFull && n.disk.durableSeq < n.disk.lastSeq && !n.isQuorum(active) {
		active = 0
	}
	for i := range n.peers {
		p := &n.peers[i]
		if p.active {
			active |= setOf(i)
		}
		p.newCatchUpRound(n.log.last())
	}
	if !n.isQuorum(active) && n.on(checkQuorum) {
		n.becomeFollower(raft.None, out)
		return
	}
	n.setQuorumTimer(out)
	if n.disk.durableSeq < n.disk.lastSeq {
		n.disk.writeAge.grow()
	}
	if n.isQuorum(active) && !n.quorumCanStore() {
		n.yield(out)
	}
}

// holdRepliesUntilSaved makes the replies of a follower with a full disk wait for all its Saves, so that
// its leader does not count it towards a quorum.
func (n *Node) holdRepliesUntilSaved(replies []raft.Send) {
	if n.role != raft.Follower {
		return
	}
	for i := range replies {
		replies[i].After = n.afterSave(n.disk.lastSeq)
	}
}

func (n *Node) setQuorumTimer(out *raft.Effects) {
	setTimer(out, fixedTimer(raft.TimerQuorum, n.timing.ElectionMax))
}
