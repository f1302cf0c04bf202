package core

import "raftarium/raft"

// Slow and stalled disks. In the paper, a server either works or stops. A server with a bad
// disk does neither: it sends messages, but stores entries late or never.
//
// A slow disk must not depose a leader, because an election needs two writes and may never
// succeed. Followers therefore reply while they're still writing. But a stalled disk must
// not keep a leader in place when other servers could commit, so a leader without a quorum
// of working disks yields: it remains leader, but goes silent and lets its followers'
// election timers expire.

const (
	// stallChecks is the number of quorum checks after which a write counts as stalled.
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

// replyEarly replies to an accepted AppendEntries without waiting for the write in
// progress. The log matches the leader's through lastNew.
//
// This obeys Figure 2, because the reply acknowledges no entry that a crash could lose. It
// does wait until the term is durable, since it confirms reads and leases, and a restarted
// server abstains from voting only if it has a saved term.
func (n *Node) replyEarly(leader raft.ID, lastNew raft.Index, round uint64, out *raft.Effects) {
	out.SendAppendEntriesReply(leader, n.afterState(), raft.AppendEntriesReply{
		Term: n.term, Success: true, Index: min(lastNew, n.disk.durableUpTo), Round: round,
		ConflictIndex: n.log.last() + 1,
	})
}

func isEarlyReply(m *raft.AppendEntriesReply) bool { return m.Success && m.ConflictIndex != 0 }

// canStore reports whether the leader expects the server in slot to store new entries.
func (n *Node) canStore(slot int) bool {
	if slot == n.self {
		return !n.disk.writeAge.stalled()
	}
	return n.peers[slot].canStore()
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

// mayYield reports whether yielding is enabled. It needs pre-vote and stickiness, which
// ensure that an election starts only if a majority excluding the leader agrees. Otherwise
// one follower could depose the leader, and the slow disks might never elect another.
func (n *Node) mayYield() bool {
	return n.on(yieldWhenStalled) && n.usesPreVote() && n.usesStickiness()
}

// yield silences the leader, provided that the other servers can form a quorum. This is
// safe because it looks like message loss to them. Any lease expires, since only heartbeats
// renew it.
func (n *Node) yield(out *raft.Effects) {
	if n.mayYield() && n.isQuorum(n.otherServers()) {
		n.yieldsLeft = yieldChecks
		setTimer(out, raft.Timer{Key: raft.TimerHeartbeat, Cancel: true})
	}
}

func (n *Node) isYielding() bool { return n.yieldsLeft > 0 }

// keepYielding replaces the quorum check while yielding, when no replies are expected. The
// leader eventually resumes even if the disks still seem stalled, because a follower may
// have restarted or its acknowledgement may have been lost. If they really are stalled, it
// yields again at the next check.
func (n *Node) keepYielding(out *raft.Effects) {
	n.setQuorumTimer(out)
	n.yieldsLeft--
	if !n.isYielding() {
		n.resume(out)
	}
}

// resume stops yielding, and gives the followers a full quorum interval to reply.
func (n *Node) resume(out *raft.Effects) {
	n.yieldsLeft = 0
	n.setQuorumTimer(out)
	n.heartbeat(out)
}

// skipsPreVote reports whether to ignore a pre-vote request or reply because of a slow write.
//
// During the write, the follower couldn't save a vote in time. Stalled followers would
// depose a yielding leader without being able to replace it.
//
// When the write ends, the follower's acknowledgement goes out and the leader may resume.
// But if all disks are slow, their writes end together, and a pre-vote could succeed before
// the heartbeats arrive. The follower therefore restarts its timers once. It isn't told
// when a quiet Save ends, so it does this at the first pre-vote message afterwards.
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

func isPreVote(m raft.Message) bool {
	switch m.(type) {
	case *raft.PreVote, *raft.PreVoteReply:
		return true
	}
	return false
}
