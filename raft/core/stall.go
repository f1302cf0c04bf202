package core

import "raftarium/raft"

// Slow and hanging disks. The paper knows only servers that work and servers that stop. A
// server with a bad disk does neither: it sends messages, but stores entries late or never.
//
// A slow disk must not depose a leader, because an election needs two writes and may never
// succeed. So followers reply while they write. A hanging disk must not keep a leader in
// office, because other servers may be able to commit. So a leader without a quorum of
// working disks yields: it stays leader, but lets the election timers of its followers expire.

const (
	// stallChecks is the number of quorum checks after which a write counts as hanging.
	stallChecks = 10
	// yieldChecks is the number of quorum intervals for which a leader yields. All election
	// timers expire in the first one.
	yieldChecks = 3
)

// writeAge is the age of an unfinished write in quorum checks, or 0 if there is none.
type writeAge uint8

func (a *writeAge) begin()        { *a = max(*a, 1) }
func (a *writeAge) grow()         { *a = min(*a+1, stallChecks) }
func (a *writeAge) stalled() bool { return *a == stallChecks }

// replyEarly answers an accepted AppendEntries without waiting for the write in progress.
// The log matches the leader's up to lastNew.
//
// The reply obeys Figure 2, because it reveals only durable state. It acknowledges no
// entry that a crash can lose. It also waits for the term, because it confirms reads and
// leases: after a restart, only a server that knows of a term abstains from voting.
func (n *Node) replyEarly(leader raft.ID, lastNew raft.Index, round uint64, out *raft.Effects) {
	out.SendAppendEntriesReply(leader, n.afterState(), raft.AppendEntriesReply{
		Term: n.term, Success: true, Index: min(lastNew, n.disk.durableUpTo), Round: round,
		ConflictIndex: n.log.last() + 1,
	})
}

// isEarlyReply reports whether a reply comes from replyEarly.
func isEarlyReply(m *raft.AppendEntriesReply) bool { return m.Success && m.ConflictIndex != 0 }

// canStore reports whether a leader expects the server at a place to store new entries.
func (n *Node) canStore(place int) bool {
	if place == n.self {
		return !n.disk.writeAge.stalled()
	}
	return n.peers[place].canStore()
}

// quorumCanStore reports whether a leader expects to commit new entries.
func (n *Node) quorumCanStore() bool {
	var set uint32
	for i := range n.peers {
		if n.canStore(i) {
			set |= setOf(i)
		}
	}
	return n.isQuorum(set)
}

// mayYield reports whether leaders yield at all. Pre-vote and stickiness ensure that only a
// majority without the leader starts an election. Otherwise a single follower would depose
// it, and the slow disks might never elect another one.
func (n *Node) mayYield() bool {
	return n.on(yieldWhenStalled) && n.usesPreVote() && n.usesStickiness()
}

// yield makes a leader send nothing to its followers, if the other servers can be a quorum.
// To them, this is the same as lost messages, so it is safe. The leader's lease expires,
// because only a new round of heartbeats extends it.
func (n *Node) yield(out *raft.Effects) {
	if n.mayYield() && n.isQuorum(n.otherServers()) {
		n.yieldsLeft = yieldChecks
		setTimer(out, raft.Timer{Key: raft.TimerHeartbeat, Cancel: true})
	}
}

// isYielding reports whether this leader sends nothing, so that another server can replace it.
func (n *Node) isYielding() bool { return n.yieldsLeft > 0 }

// keepYielding replaces the quorum check, because no replies are due. In the end, the leader
// resumes even if the disks seem to hang: a follower may have restarted, or its
// acknowledgement may be lost. If they still hang, the next check makes it yield again.
func (n *Node) keepYielding(out *raft.Effects) {
	n.setQuorumTimer(out)
	n.yieldsLeft--
	if !n.isYielding() {
		n.resume(out)
	}
}

// resume makes a leader send again. Its followers get a whole interval for their replies.
func (n *Node) resume(out *raft.Effects) {
	n.yieldsLeft = 0
	n.setQuorumTimer(out)
	n.heartbeat(out)
}

// skipsPreVote reports whether a follower ignores a message of a pre-vote because of a slow write.
//
// During the write, it cannot store a vote in time. Stalled followers would depose a leader that
// yields, and could not replace it.
//
// At the end of the write, its acknowledgement leaves, and a leader that yields may resume. If all
// disks are slow, the writes end together, and a pre-vote could succeed before the heartbeats
// arrive. So the follower waits for its leader once more. No event reports the end of a quiet
// Save: the first pre-vote after it starts the wait.
func (n *Node) skipsPreVote(ev *raft.Deliver, out *raft.Effects) bool {
	slowWrite := ev.DiskSlow || n.repliedEarly
	if !slowWrite || !isPreVote(ev.Msg) || !n.mayYield() {
		return false
	}
	if !ev.DiskSlow {
		n.repliedEarly, n.preVotes = false, 0
		n.heardFromLeader(out)
		n.setElectionTimer(out)
	}
	return true
}

// isPreVote reports whether a message is the request or the reply of a pre-vote.
func isPreVote(m raft.Message) bool {
	switch m.(type) {
	case *raft.PreVote, *raft.PreVoteReply:
		return true
	}
	return false
}
