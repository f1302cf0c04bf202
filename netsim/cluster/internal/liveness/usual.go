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

// usualBound returns the usual bound of a client. It is the sum of three parts, with these defaults:
//
//	timeoutAllowance   2 s      the servers wait for their timers
//	searchTime         2.25 s   the client tries the servers until it finds the leader
//	ioTime             0.25 s   messages and writes; about 4.1 s with a leader and writes of 1 s
//
// takeover is a further wait that does not count, while the leader's writes hang and a quicker majority exists.
func (o *observation) usualBound(c linkedClient, leader *stableLeader) (bound, takeover time.Duration) {
	// Some majority needs no longer than this for any one message or write.
	majorityDelay := o.quickestMajorityDelay(c)
	ioTime := o.ioTime(c, leader, majorityDelay)
	timers := o.usualTimers()
	bound = roundUp(timers.timeoutAllowance() + o.searchTime() + max(ioTime, minIOTime))

	leaderHangs := leader.exists() && leader.timing.disk > majorityDelay && !leader.timing.meetsRequirement()
	if leaderHangs {
		takeover = takeoverTimeouts * timers.longestTimeout()
	}
	return bound, takeover
}

// usualTimers returns the timeouts on right clocks, because a wait that a wrong clock causes is not usual.
func (o *observation) usualTimers() timing { return timing{Timing: o.Config.Timing} }

// roundTripOf returns the time of a request and its reply, if each has a delay and may be reordered.
func (o *observation) roundTripOf(delay time.Duration) time.Duration {
	return timing{network: o.network, latency: delay}.roundTrip()
}

// ioTime returns the time for the messages and writes that serve a client. None of them counts for more than limit.
//
// Example: with messages of 10 ms and writes of 1 s, a round trip to the leader takes 20 ms. A commit takes 2.02 s,
// with a write on each side. An operation needs two of each, which is 4.08 s.
func (o *observation) ioTime(c linkedClient, leader *stableLeader, limit time.Duration) time.Duration {
	commit := leader.timing                            // the slowest link and disk that a commit needs
	commit.latency = o.weightedLatency(commit.latency) // a rare delay counts only with its probability
	if !leader.isAmong(c.reached) || max(commit.latency, commit.disk) > limit {
		return o.ioTimeWithElection(limit) // the client's quickest majority should elect a leader of its own
	}
	toLeader := min(o.weightedLatencyTo(c.Node, leader.id), limit)
	return o.operationTime(o.roundTripOf(toLeader), commit.roundTrip())
}

// ioTimeWithElection returns the time for the messages and writes with which a majority elects a leader and
// serves a client. A majority that is too slow for an election gets no time.
func (o *observation) ioTimeWithElection(majorityDelay time.Duration) time.Duration {
	const electionRoundTrips = 3 // pre-votes, votes, and the new leader's first entry
	roundTrip := o.roundTripOf(majorityDelay)
	if roundTrip > o.usualTimers().shortestTimeout() {
		return 0
	}
	return electionRoundTrips*roundTrip + o.operationTime(roundTrip, roundTrip)
}

// operationTime returns the time of an operation, given that of one round trip to the leader and of one commit.
func (c *Cluster) operationTime(roundTrip, commit time.Duration) time.Duration {
	const requests = 2 // the client may have to register a session first
	commits := time.Duration(requests + c.operationsAhead())
	return requests*roundTrip + commits*min(commit, longestRoundTrip)
}

// electionBound returns the longest time without a leader that allows the verdict Yes, or 0 if a
// leader is linked to a majority. As in the usual bound, wrong clocks earn no time. Neither do slow
// links and disks: an election that outlasts its timeout fails.
func (o *observation) electionBound() time.Duration {
	hasLeader := o.Leader != raft.None && o.isMajority(o.links.Of(o.Leader))
	if hasLeader || o.Recorded {
		return 0
	}
	return max(Bound, electionTimeouts*o.usualTimers().longestTimeout())
}
