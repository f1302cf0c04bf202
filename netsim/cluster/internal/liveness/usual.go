package liveness

import (
	"time"

	"raftarium/raft"
)

// This file sets the usual bound: the longest wait of a client that still allows the verdict Yes.
// check/internal/progress/longwait.go checks it. It also sets the election bound, which
// check/internal/progress/leaderless.go checks.
//
// The client bound of access.go cannot serve for this. It must cover all that a correct Raft may do,
// so it grows with the faults of any server that may lead. Such a fault would then excuse a stall
// that it has not caused. The usual bound depends only on the quickest majority of the client.
//
// Example: a leader with a hanging disk blocks three healthy servers for 44 s. The fifth server has a slow disk
// and could become leader, so it extends the client bound, and there is no violation. It does not extend the
// usual bound, because the three are a majority without it. So the run is not judged.
//
// While a client has no client bound, for example because messages are lost, 2 s of continuous waiting beside
// a majority rule out Yes, whatever the links and disks.

// minIOTime is the smallest part of the usual bound for messages and writes.
const minIOTime = 250 * time.Millisecond

// usualBound returns the usual bound of a client. By default it is 4.5 s: 2 s for timers, 2.25 s to find the
// leader, and minIOTime. With a leader and writes of 1 s, it is 8.4 s.
//
// takeover is a further wait that does not count, while the leader's writes hang and a quicker majority exists.
func (o *observation) usualBound(c linkedClient, leader *stableLeader) (bound, takeover time.Duration) {
	majorityDelay := o.quickestMajorityDelay(c)
	ioTime, served := o.ioTimeWithLeader(c, leader, majorityDelay)
	if !served {
		ioTime = o.ioTimeWithElection(majorityDelay)
	}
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

// ioTimeWithLeader returns the time for the messages and writes with which the present leader serves a client.
// ok is false unless the client reaches a leader that is as quick as its quickest majority.
func (o *observation) ioTimeWithLeader(c linkedClient, leader *stableLeader, majorityDelay time.Duration) (ioTime time.Duration, ok bool) {
	replication := leader.timing
	replication.latency = o.weightedLatency(replication.latency)
	isAsQuick := max(replication.latency, replication.disk) <= majorityDelay
	if !leader.exists() || !c.reached.Has(leader.id) || !isAsQuick {
		return 0, false
	}
	clientLatency := min(o.usualLatency(c.Node, leader.id), majorityDelay)
	return o.operationTime(o.roundTripOf(clientLatency), replication.roundTrip()), true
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
