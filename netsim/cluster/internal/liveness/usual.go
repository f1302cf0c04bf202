package liveness

import (
	"time"

	"raftarium/raft"
)

// This file computes the usual times for a client's wait and for an election. Exceeding them isn't a violation, but
// rules out the verdict Yes for progress.
//
// A fault must not excuse a stall that it didn't cause, so the allowance is based on the fastest majority that the
// client can reach. For example, suppose that a leader with a hanging disk blocks three healthy servers for 44 s, and
// the fifth server has a slow disk. The three are a majority on their own, so the slow disk is ignored, and the run
// doesn't get a Yes.

// minIOTime is the minimum that the usual bound allows for messages and writes.
const minIOTime = 250 * time.Millisecond

// usualTimers returns the timeouts without clock drift, because a wait caused by drift isn't usual.
func usualTimers(c *Cluster) timing { return timing{Timing: c.Config.Timing} }

// usualWait computes a client's usual bound.
type usualWait struct {
	timers    timing // see usualTimers
	work      clientWork
	latencies *latencies
	leader    *stableLeader
}

// bound returns a client's usual bound, given the result of quickestMajorityDelay. It's the sum of three parts, with
// these defaults:
//
//	timeoutAllowance   2 s      the servers wait for their timers
//	searchTime         2.25 s   the client tries servers until it finds the leader
//	ioTime             0.25 s   messages and writes; about 4.1 s with a leader and 1 s writes
//
// takeover is extra time that is excused while the leader's writes are hanging and a faster majority exists.
func (u *usualWait) bound(c linkedClient, majorityDelay time.Duration) (bound, takeover time.Duration) {
	ioTime := u.ioTime(c, majorityDelay)
	bound = roundUp(u.timers.timeoutAllowance() + u.work.searchTime() + max(ioTime, minIOTime))

	leaderHangs := u.leader.exists() && u.leader.timing.disk > majorityDelay && !u.leader.timing.meetsRequirement()
	if leaderHangs {
		takeover = takeoverTimeouts * u.timers.longestTimeout()
	}
	return bound, takeover
}

// roundTripOf returns the round-trip time for the given one-way delay, allowing for reordering.
func (u *usualWait) roundTripOf(delay time.Duration) time.Duration {
	return timing{network: u.latencies.network, latency: delay}.roundTrip()
}

// ioTime returns the time for the messages and writes needed to serve a client, counting at most limit for each.
//
// Example: with a 10 ms latency and 1 s writes, a round trip to the leader takes 20 ms, and a commit, with a write on
// each side, takes 2.02 s. An operation needs two of each, or 4.08 s.
func (u *usualWait) ioTime(c linkedClient, limit time.Duration) time.Duration {
	commit := u.leader.timing                                    // the slowest link and disk that a commit needs
	commit.latency = u.latencies.weightedLatency(commit.latency) // discount rare delays
	if !u.leader.isAmong(c.reached) || max(commit.latency, commit.disk) > limit {
		return u.ioTimeWithElection(limit) // the client's quickest majority should elect a leader of its own
	}
	toLeader := min(u.latencies.weightedLatencyTo(c.Node, u.leader.id), limit)
	return u.work.operationTime(u.roundTripOf(toLeader), commit.roundTrip())
}

// ioTimeWithElection is like ioTime, for a majority that must first elect a leader. It returns 0 if the majority is too
// slow to do so.
func (u *usualWait) ioTimeWithElection(majorityDelay time.Duration) time.Duration {
	const electionRoundTrips = 3 // pre-votes, votes, and the new leader's first entry
	roundTrip := u.roundTripOf(majorityDelay)
	if roundTrip > u.timers.shortestTimeout() {
		return 0
	}
	return electionRoundTrips*roundTrip + u.work.operationTime(roundTrip, roundTrip)
}

// electionBound returns how long the cluster may be leaderless and still get the verdict Yes, or 0 if a leader is
// linked to a majority or the run is a recording. It makes no allowance for clock drift, nor for slow links and disks,
// since an election that outlasts its timeout fails anyway.
func electionBound(c *Cluster, links *Topology) time.Duration {
	hasLeader := c.Leader != raft.None && c.isMajority(links.Of(c.Leader))
	if hasLeader || c.Recorded {
		return 0
	}
	return max(Bound, electionTimeouts*usualTimers(c).longestTimeout())
}
