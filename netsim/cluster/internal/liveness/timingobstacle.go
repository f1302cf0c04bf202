package liveness

import (
	"fmt"

	"raftarium/raft"
)

// This file words the ways in which a cluster misses the timing requirement (§5.6), which has two parts:
//
//   - Elections fit if the votes arrive before the shortest election timeout, and sooner than the timeouts
//     differ. Votes often split at this limit, so the texts here demand a margin.
//   - Heartbeats fit if each arrives before the shortest election timeout.
//
// A timing prints as "messages take up to 10ms, and durable writes up to 200µs".

// timingObstacle describes timeouts that do not fit the links, disks and clocks.
func (o *observation) timingObstacle() string {
	t := o.election // of the servers that can take part in an election
	tooTight := !t.electionsFitWithMargin(o.Servers)
	switch {
	case tooTight && t.withAllClocksSlow().electionsFitWithMargin(o.Servers):
		return t.slowClockObstacle()
	case tooTight:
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
	if !majority.isEmpty() && quickest.disk < t.disk && !quickest.electionsFitWithMargin(o.Servers) {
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

// withAllClocksSlow returns the timing if all clocks are as slow as the slowest, unless one is fast. A timing
// has the range of its clocks' errors, which always includes 0: -50%..0 becomes -50%..-50%, and -50%..+10% stays.
func (t timing) withAllClocksSlow() timing {
	if noneIsFast := t.fastestClock == 0; noneIsFast {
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
