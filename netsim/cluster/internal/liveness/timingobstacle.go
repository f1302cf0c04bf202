package liveness

import (
	"fmt"
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// This file words the ways in which a cluster misses the timing requirement (§5.6), which has two parts:
//
//   - Elections fit if the votes arrive before the shortest election timeout, and sooner than the timeouts
//     differ. They fit well if this holds with a margin.
//   - Heartbeats fit if each arrives before the shortest election timeout.
//
// A timing prints as "messages take up to 10ms, and durable writes up to 200µs".

// timingObstacle describes timeouts that do not fit the links, disks and clocks.
func (o *observation) timingObstacle() string {
	t := o.election
	switch {
	case !t.electionsFitWell(o.Servers) && t.withAllClocksSlow().electionsFitWell(o.Servers):
		return t.slowClockObstacle()
	case !t.electionsFitWell(o.Servers):
		return o.electionObstacle()
	case !t.heartbeatsFit():
		return t.heartbeatObstacle()
	}
	return ""
}

// electionObstacle describes timeouts that are too tight for an election. If that holds even for the
// majority with the quickest disks, it gives this majority's figures, because an election needs no
// slower disk.
func (o *observation) electionObstacle() string {
	t := o.election
	text := fmt.Sprintf("election timeouts of %v..%v are too tight", t.ElectionMin, t.ElectionMax)
	majority := o.votersAmong(o.majorityWithQuickestDisks())
	quickest := o.timingOf(majority)
	if !majority.isEmpty() && quickest.disk < t.disk && !quickest.electionsFitWell(o.Servers) {
		return fmt.Sprintf("%s for %v while %v (§5.6)", text, majority, quickest)
	}
	return fmt.Sprintf("%s while %v (§5.6)", text, t)
}

// majorityWithQuickestDisks returns the healthy, connected majority whose slowest disk is the
// quickest, or the empty set.
func (o *observation) majorityWithQuickestDisks() Set {
	var quickest Set
	for next := o.majorityAmong(o.healthy); !next.isEmpty(); {
		quickest = next
		limit := o.disks.slowest(quickest)
		next = o.majorityAmong(o.healthy.where(func(id raft.ID) bool { return o.disks.of(id) < limit }))
	}
	return quickest
}

// withAllClocksSlow returns the timing if all clocks are as slow as the slowest, unless one is fast. The range
// of a timing's clocks always includes 0, so a fastestClock of 0 means only that no clock is fast.
func (t timing) withAllClocksSlow() timing {
	if t.fastestClock == 0 {
		t.fastestClock = t.slowestClock
	}
	return t
}

// slowClockObstacle gives the figures of a timing that fits if all clocks are slow, and blames none of
// them. Slow clocks make heartbeats rare, but they also make timeouts long instead of tight.
func (t timing) slowClockObstacle() string {
	return fmt.Sprintf("a slow clock stretches heartbeats of %v and election timeouts of %v..%v, while %v (§5.6)",
		t.Heartbeat, t.ElectionMin, t.ElectionMax, t)
}

// heartbeatObstacle describes heartbeats that arrive too late to prevent an election.
func (t timing) heartbeatObstacle() string {
	if t.withAllClocksSlow().heartbeatsFit() {
		return t.slowClockObstacle()
	}
	return fmt.Sprintf("heartbeats every %v are too rare for election timeouts from %v%s (§5.6)", t.Heartbeat, t.ElectionMin, t.describeClocks())
}

// leaderObstacle names what delays or endangers a leader with this timing.
func (t timing) leaderObstacle() string {
	switch {
	case t.roundTrip() > t.shortestTimeout():
		return "in the leader's fastest majority, " + t.String()
	case !t.heartbeatsFit():
		return t.heartbeatObstacle()
	}
	return ""
}

// timeoutAdvice explains why the timing requirement does not hold for a number of voters, and suggests
// election timeouts.
func (t timing) timeoutAdvice(voters int) string {
	voteTime := t.roundTrip()
	suggested := t.suggestedTimeout()

	timeouts := fmt.Sprintf("Election timeouts of %v..%v", t.ElectionMin, t.ElectionMax)
	if t.fastestClock > 0 {
		timeouts += fmt.Sprintf(", which last %v..%v on the fastest clock,",
			t.shortestTimeout().Round(time.Microsecond), t.onFastestClock(t.ElectionMax).Round(time.Microsecond))
	}
	var cause string
	switch {
	case t.electionsFit(voteTime):
		cause = fmt.Sprintf("%s are too short for heartbeats every %v", timeouts, t.Heartbeat)
	case voters == 1:
		cause = fmt.Sprintf("A sole voter waits up to %v for the write of its vote. %s are too short for that", t.disk, timeouts)
	default:
		cause = fmt.Sprintf("A candidate or a leader waits up to %v for a reply: a round trip and two durable writes. %s are too short, or too much alike, for that",
			voteTime, timeouts)
	}
	return fmt.Sprintf("%v. %s (section 5.6); longer ones help: election %v..%v", t, cause, suggested, 2*suggested)
}

// suggestedTimeout returns a minimum election timeout that suits the timing. With messages of 200 ms and no
// time for writes, a vote takes 400 ms, and the result is 800 ms.
func (t timing) suggestedTimeout() time.Duration {
	forElection := 2 * t.roundTrip()
	forHeartbeat := t.onSlowestClock(t.Heartbeat) + t.roundTrip()
	needed := max(forElection, forHeartbeat)

	// A timer on a fast clock expires early, so it must be longer by the same percentage.
	percentFast := time.Duration(t.fastestClock / netsim.Drift(netsim.Percent(1)))
	needed += needed / 100 * percentFast
	return max(t.ElectionMin, roundUp(needed))
}
