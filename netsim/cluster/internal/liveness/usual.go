package liveness

import (
	"time"

	"raftarium/raft"
)

// This file sets the usual times for the wait of a client and for an election. Exceeding one is no violation, but
// it rules out the verdict Yes for progress.
//
// A fault must not excuse a stall that it has not caused, so only the quickest majority of a client earns time.
// Example: a leader with a hanging disk blocks three healthy servers for 44 s, and the fifth server has a slow disk.
// The three are a majority without it, so its disk does not count, and the run gets no Yes.

// minIOTime is the smallest part of the usual bound for messages and writes.
const minIOTime = 250 * time.Millisecond

// usualTimers returns the timeouts on right clocks, because a wait that a wrong clock causes is not usual.
func usualTimers(c *Cluster) timing { return timing{Timing: c.Config.Timing} }

// usualWait derives the usual bound of a client.
type usualWait struct {
	timers    timing // see usualTimers
	work      clientWork
	latencies *latencies
	leader    *stableLeader
}

// bound returns the usual bound of a client. It is the sum of three parts, with these defaults:
//
//	timeoutAllowance   2 s      the servers wait for their timers
//	searchTime         2.25 s   the client tries the servers until it finds the leader
//	ioTime             0.25 s   messages and writes; about 4.1 s with a leader and writes of 1 s
//
// takeover is a further wait that does not count, while the leader's writes hang and a quicker majority exists.
// Some majority needs no longer than majorityDelay for any one message or write.
func (u *usualWait) bound(c linkedClient, majorityDelay time.Duration) (bound, takeover time.Duration) {
	ioTime := u.ioTime(c, majorityDelay)
	bound = roundUp(u.timers.timeoutAllowance() + u.work.searchTime() + max(ioTime, minIOTime))

	leaderHangs := u.leader.exists() && u.leader.timing.disk > majorityDelay && !u.leader.timing.meetsRequirement()
	if leaderHangs {
		takeover = takeoverTimeouts * u.timers.longestTimeout()
	}
	return bound, takeover
}

// roundTripOf returns the time of a request and its reply, if each has a delay and may be reordered.
func (u *usualWait) roundTripOf(delay time.Duration) time.Duration {
	return timing{network: u.latencies.network, latency: delay}.roundTrip()
}

// ioTime returns the time for the messages and writes that serve a client. None of them counts for more than limit.
//
// Example: with messages of 10 ms and writes of 1 s, a round trip to the leader takes 20 ms. A commit takes 2.02 s,
// with a write on each side. An operation needs two of each, which is 4.08 s.
func (u *usualWait) ioTime(c linkedClient, limit time.Duration) time.Duration {
	commit := u.leader.timing                                    // the slowest link and disk that a commit needs
	commit.latency = u.latencies.weightedLatency(commit.latency) // a rare delay counts only with its probability
	if !u.leader.isAmong(c.reached) || max(commit.latency, commit.disk) > limit {
		return u.ioTimeWithElection(limit) // the client's quickest majority should elect a leader of its own
	}
	toLeader := min(u.latencies.weightedLatencyTo(c.Node, u.leader.id), limit)
	return u.work.operationTime(u.roundTripOf(toLeader), commit.roundTrip())
}

// ioTimeWithElection returns the time for the messages and writes with which a majority elects a leader and
// serves a client. A majority that is too slow for an election gets no time.
func (u *usualWait) ioTimeWithElection(majorityDelay time.Duration) time.Duration {
	const electionRoundTrips = 3 // pre-votes, votes, and the new leader's first entry
	roundTrip := u.roundTripOf(majorityDelay)
	if roundTrip > u.timers.shortestTimeout() {
		return 0
	}
	return electionRoundTrips*roundTrip + u.work.operationTime(roundTrip, roundTrip)
}

// electionBound returns the longest time without a leader that allows the verdict Yes, or 0 if a
// leader is linked to a majority. As in the usual bound, wrong clocks earn no time. Neither do slow
// links and disks: an election that outlasts its timeout fails.
func electionBound(c *Cluster, links *Topology) time.Duration {
	hasLeader := c.Leader != raft.None && c.isMajority(links.Of(c.Leader))
	if hasLeader || c.Recorded {
		return 0
	}
	return max(Bound, electionTimeouts*usualTimers(c).longestTimeout())
}
