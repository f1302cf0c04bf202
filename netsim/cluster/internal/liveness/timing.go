package liveness

import (
	"fmt"
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// forever caps message and write durations, to prevent overflow.
const forever = 10_000 * time.Hour

// timing holds both sides of the timing requirement (§5.6) for a set of servers: their timeouts, and the speeds of
// their links, disks and clocks.
type timing struct {
	raft.Timing
	network                    netsim.Network
	latency                    time.Duration // the slowest link's latency
	disk                       time.Duration // the slowest disk's write latency
	slowestClock, fastestClock netsim.Drift
}

// withLatency returns t with its latency raised to at least the given value.
func (t timing) withLatency(latency time.Duration) timing {
	t.latency = max(t.latency, latency)
	return t
}

// withDisk returns t with its write latency raised to at least the given value.
func (t timing) withDisk(write time.Duration) timing {
	t.disk = max(t.disk, write)
	return t
}

// withClock returns t with its drift range widened to include drift.
func (t timing) withClock(drift netsim.Drift) timing {
	t.slowestClock = min(t.slowestClock, drift)
	t.fastestClock = max(t.fastestClock, drift)
	return t
}

// withAllClocksSlow returns t as if every clock were as slow as the slowest, unless some clock is fast. The drift range
// otherwise always includes 0: -50%..0 becomes -50%..-50%, while -50%..+10% is unchanged.
func (t timing) withAllClocksSlow() timing {
	if noneIsFast := t.fastestClock == 0; noneIsFast {
		t.fastestClock = t.slowestClock
	}
	return t
}

// onSlowestClock returns the longest true duration of a timer.
func (t timing) onSlowestClock(d time.Duration) time.Duration { return t.slowestClock.True(d) }

// onFastestClock returns the shortest true duration of a timer.
func (t timing) onFastestClock(d time.Duration) time.Duration { return t.fastestClock.True(d) }

// longestTimeout returns the maximum election timeout on the slowest clock.
func (t timing) longestTimeout() time.Duration { return min(t.onSlowestClock(t.ElectionMax), forever) }

// shortestTimeout returns the minimum election timeout on the fastest clock.
func (t timing) shortestTimeout() time.Duration { return t.onFastestClock(t.ElectionMin) }

// timeoutSpread returns the width of the range of election timeouts on the fastest clock.
func (t timing) timeoutSpread() time.Duration { return t.onFastestClock(t.ElectionMax - t.ElectionMin) }

// hasLongTimeouts reports whether Bound is too short for four elections.
func (t timing) hasLongTimeouts() bool { return 4*t.longestTimeout() > Bound }

// oneWay estimates the one-way latency that matters for a majority. Reordering delays a message by
// up to four times the latency. The estimate weights this delay by its probability, because a
// majority still replies in time if few messages are delayed.
func (t timing) oneWay() time.Duration {
	if t.network.Detour != (netsim.Range{}) {
		return t.latency // already includes the explicit reordering delay
	}
	permille := reorderedPermille(t.network)
	weighted := min(t.latency, time.Hour) * permille / 1000
	return t.latency + weighted + 4*weighted*permille/1000
}

// reorderedPermille returns the reordering probability in thousandths, typed so that it can multiply durations.
func reorderedPermille(n netsim.Network) time.Duration {
	return time.Duration(n.Reorder / (netsim.Always / 1000))
}

// roundTrip returns the time for a request and its reply, with a durable write on each side. This is how long a
// candidate needs to collect votes.
func (t timing) roundTrip() time.Duration { return 2 * (t.oneWay() + t.disk) }

// commitTime returns the time for the messages and writes of one commit, with a margin. A write may
// wait for an earlier one, and a follower's write for the leader's.
func (t timing) commitTime() time.Duration { return 16*t.oneWay() + 5*t.disk }

// timeoutAllowance returns the part of a bound reserved for a single leader's timers. A leader takes an election
// timeout to abort a transfer, and might retransmit only on heartbeats.
func (t timing) timeoutAllowance() time.Duration {
	heartbeat := min(t.onSlowestClock(t.Heartbeat), forever)
	return max(Bound, 4*t.longestTimeout(), 4*heartbeat)
}

// meetsRequirement reports whether the timing requirement holds (§5.6), allowing for clock drift.
func (t timing) meetsRequirement() bool { return t.electionsFit(t.roundTrip()) && t.heartbeatsFit() }

// electionsFit reports whether an election can succeed if its votes take the given time.
func (t timing) electionsFit(voteTime time.Duration) bool {
	arriveBeforeTimeout := voteTime <= t.shortestTimeout()
	// Otherwise a second candidate starts before the first has its votes, and the votes split.
	timeoutsDifferEnough := voteTime+voteTime/8 < t.timeoutSpread()
	return arriveBeforeTimeout && timeoutsDifferEnough
}

// electionsFitWithMargin is electionsFit with a margin, because votes split often at the limit. The
// margin grows with the cluster, which has more timers that can expire together.
func (t timing) electionsFitWithMargin(servers int) bool {
	margin := time.Duration(max(raft.Quorum(servers), 3))
	return t.electionsFit(t.roundTrip() / 2 * margin)
}

// heartbeatsFit reports whether heartbeats arrive within the minimum election timeout.
func (t timing) heartbeatsFit() bool {
	return t.onSlowestClock(t.Heartbeat)+t.oneWay() <= t.shortestTimeout()
}

// electionTime returns how long a correct Raft needs to elect a leader in 99.99% of cases, given how many of the voters
// are available. The timing requirement must hold.
//
// Each split vote costs a timeout. With the default settings, 9.3% of elections split, and four splits in a row are
// rare enough, so the result is 1.2 s.
func (t timing) electionTime(available, voters int) time.Duration {
	const (
		cases     = 10_000_000
		tolerated = cases / 10_000
	)
	split := t.splitVotePermille(available, voters)
	var total time.Duration
	for leaderless := int64(cases); leaderless > tolerated && total < forever; leaderless = leaderless * split / 1000 {
		total += t.longestTimeout()
	}
	return total
}

// splitVotePermille estimates the probability of a split vote, in thousandths.
//
// Votes split if two timers expire within one round trip. With voters to spare, the measured probability is at most 0.7
// times the ratio of the round trip to the timeout spread.
//
// A bare majority needs every vote, so a single rival spoils the election: no other timer may expire while the first
// candidate's request is in flight. With 13 of 25 servers and the default settings, about 60% of elections fail this
// way. Each spare voter offsets one rival.
func (t timing) splitVotePermille(available, voters int) int64 {
	// The factors 700 and 1000 scale to thousandths, and the extra nanosecond prevents division by zero.
	withSpareVoters := int64(t.roundTrip() / (t.timeoutSpread()/700 + 1))

	quorum := raft.Quorum(voters)
	spare := max(available-quorum, 0)
	rivalPermille := int64(t.roundTrip() / 2 / (t.timeoutSpread()/1000 + 1))
	unopposedPermille := int64(1000)
	for range quorum - spare {
		unopposedPermille = unopposedPermille * (1000 - rivalPermille) / 1000
	}
	return min(max(withSpareVoters, 1000-unopposedPermille), 999)
}

// linksSustainLeader reports whether heartbeats and their replies always arrive in time, assuming that they don't wait
// for the disk.
func (t timing) linksSustainLeader() bool {
	t.disk = 0
	threeHeartbeats := 3*t.onSlowestClock(t.Heartbeat) + t.roundTrip()
	passesQuorumChecks := threeHeartbeats < t.onFastestClock(t.ElectionMax)
	return t.meetsRequirement() && passesQuorumChecks
}

// settlingTime returns how long a disruption can continue to threaten a leader. With election timeouts of up to 300 ms
// and 700 ms writes, it's 2.3 s.
func (t timing) settlingTime() time.Duration {
	const (
		timeouts = 3 // covers running election timers and quorum checks, with a margin
		writes   = 2 // saving the term may have to wait for an earlier write
	)
	return timeouts*t.longestTimeout() + writes*t.disk
}

// suggestedTimeout returns a minimum election timeout that suits the timing. With a 200 ms latency and instant writes,
// a vote takes 400 ms, and the result is 800 ms.
func (t timing) suggestedTimeout() time.Duration {
	forElection := 2 * t.roundTrip()
	forHeartbeat := t.onSlowestClock(t.Heartbeat) + t.roundTrip()
	needed := max(forElection, forHeartbeat)

	// A timer on a fast clock expires early, so it must be longer by the same percentage. fastestClock is
	// in parts per million, and 0 if no clock is fast.
	percentFast := time.Duration(t.fastestClock / netsim.Drift(netsim.Percent(1)))
	needed += needed / 100 * percentFast
	return max(t.ElectionMin, roundUp(needed))
}

// String describes the slowest link, the slowest disk and any clock drift, as in "messages take up to 10ms, and durable
// writes up to 200µs".
func (t timing) String() string {
	text := fmt.Sprintf("messages take up to %v", t.latency)
	if t.network.Bandwidth > 0 {
		text += fmt.Sprintf(" at a bandwidth of %v", t.network.Bandwidth)
	}
	if t.network.Reorder > 0 {
		text += fmt.Sprintf(", with an extra delay for %v of them", t.network.Reorder)
	}
	if t.disk < forever {
		text += fmt.Sprintf(", and durable writes up to %v", t.disk)
	} else {
		text += ", and a disk is full"
	}
	return text + t.describeClocks()
}

// describeClocks returns a clause about the slowest and the fastest clock, or "" if there is no drift.
func (t timing) describeClocks() string {
	switch {
	case t.slowestClock < 0 && t.fastestClock > 0:
		return fmt.Sprintf(", with clocks at %v and %v", t.slowestClock, t.fastestClock)
	case t.slowestClock < 0:
		return fmt.Sprintf(", with a clock at %v", t.slowestClock)
	case t.fastestClock > 0:
		return fmt.Sprintf(", with a clock at %v", t.fastestClock)
	}
	return ""
}

// timeoutAdvice explains why the timing requirement does not hold for the given number of voters, and suggests election
// timeouts if they are at fault. The result is never empty.
func (t timing) timeoutAdvice(voters int) string {
	voteTime := t.roundTrip()
	suggested := t.suggestedTimeout()

	timeouts := fmt.Sprintf("Election timeouts of %v..%v", t.ElectionMin, t.ElectionMax)
	if t.fastestClock > 0 {
		timeouts += fmt.Sprintf(", which last %v..%v on the fastest clock,",
			t.shortestTimeout().Round(time.Microsecond), t.onFastestClock(t.ElectionMax).Round(time.Microsecond))
	}
	wait := fmt.Sprintf("A candidate or a leader waits up to %v for a reply: a round trip and two durable writes", voteTime)

	var cause string
	remedy := "longer timeouts"
	switch {
	case t.electionsFit(voteTime): // so the heartbeats are at fault
		cause = fmt.Sprintf("%s are too short for heartbeats every %v", timeouts, t.Heartbeat)
	case voters == 1 && t.disk < t.shortestTimeout():
		return t.String() // a sole voter needs no replies and has no rivals, so its timeouts aren't at fault
	case voters == 1:
		cause = fmt.Sprintf("A sole voter waits up to %v for its vote to be saved. %s are too short for that", t.disk, timeouts)
	case voteTime > t.shortestTimeout():
		cause = fmt.Sprintf("%s. %s are too short for that", wait, timeouts)
	default:
		cause = fmt.Sprintf("%s. %s are long enough for that, but their range is too narrow, "+
			"so servers can time out together and split the vote", wait, timeouts)
		remedy = "a wider range"
	}
	return fmt.Sprintf("%v. %s (§5.6); try %s: election %v..%v", t, cause, remedy, suggested, 2*suggested)
}

// slowClockObstacle describes a timing that would fit if all clocks were equally slow. It quotes the figures without
// blaming any, because slow clocks make heartbeats less frequent but also lengthen the timeouts.
func (t timing) slowClockObstacle() string {
	return fmt.Sprintf("a slow clock stretches heartbeats of %v and election timeouts of %v..%v, while %v (§5.6)",
		t.Heartbeat, t.ElectionMin, t.ElectionMax, t)
}

// heartbeatObstacle describes heartbeats that arrive too late to prevent an election.
func (t timing) heartbeatObstacle() string {
	if t.withAllClocksSlow().heartbeatsFit() {
		return t.slowClockObstacle()
	}
	return fmt.Sprintf("heartbeats every %v are too infrequent for a minimum election timeout of %v%s (§5.6)", t.Heartbeat, t.ElectionMin, t.describeClocks())
}

// leaderObstacle describes what delays or threatens a leader with this timing, or returns "".
func (t timing) leaderObstacle() string {
	switch {
	case t.roundTrip() > t.shortestTimeout():
		return "in the leader's fastest majority, " + t.String()
	case !t.heartbeatsFit():
		return t.heartbeatObstacle()
	}
	return ""
}

// roundUp rounds a duration up to two significant digits, because verdicts print the bounds.
func roundUp(d time.Duration) time.Duration {
	unit := time.Duration(1)
	for d > 100*unit {
		unit *= 10
	}
	return (d + unit - 1) / unit * unit
}
