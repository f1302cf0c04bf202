package liveness

import (
	"fmt"
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// forever is the longest duration of a message or a write. The limit prevents overflows.
const forever = 10_000 * time.Hour

// pace has the speeds of the links, disks and clocks of some servers.
type pace struct {
	raft.Timing
	net              netsim.Network
	latency, disk    time.Duration // of the slowest link and the slowest disk
	slowest, fastest netsim.Drift
}

// paceOf returns the pace of a set of servers.
func (s *survey) paceOf(set uint32) pace {
	p := pace{Timing: s.Config.Timing, net: s.Net.Network()}
	p.latency = s.latency(func(from, to netsim.NodeID) bool { return has(set, from) && has(set, to) })
	for i := range members(set) {
		clock := s.Net.Clock(node(i))
		p.disk, p.slowest, p.fastest = max(p.disk, s.disks[i]), min(p.slowest, clock), max(p.fastest, clock)
	}
	return p
}

// latency returns the longest latency of the selected links.
func (s *survey) latency(selects func(from, to netsim.NodeID) bool) time.Duration {
	return min(s.Net.MaxLatencyOf(selects), forever)
}

// latencyTo returns the longest latency between a node and a set of servers.
func (s *survey) latencyTo(n netsim.NodeID, set uint32) time.Duration {
	if s.uniform > 0 {
		return s.uniform
	}
	return s.latency(func(from, to netsim.NodeID) bool { return from == n && has(set, to) || to == n && has(set, from) })
}

// with returns a pace that includes a further link and disk.
func (p pace) with(latency, disk time.Duration) pace {
	p.latency, p.disk = max(p.latency, latency), max(p.disk, disk)
	return p
}

// oneWay estimates the one-way latency that matters for a majority. Reordering delays a message by
// up to four times the latency. The estimate weights this delay by its probability, because a
// majority still replies in time if few messages are delayed.
func (p pace) oneWay() time.Duration {
	if p.net.Detour != (netsim.Range{}) {
		return p.latency // it includes an explicit delay
	}
	permille := time.Duration(p.net.Reorder / (netsim.Always / 1000))
	part := min(p.latency, time.Hour) * permille / 1000
	return p.latency + part + 4*part*permille/1000
}

// voting returns the time to collect votes: a round trip and two durable writes.
func (p pace) voting() time.Duration { return 2 * (p.oneWay() + p.disk) }

// longestTimeout returns the maximum election timeout on the slowest clock.
func (p pace) longestTimeout() time.Duration { return min(p.slowest.True(p.ElectionMax), forever) }

// longTimeouts reports whether Bound is too short for four elections.
func (p pace) longTimeouts() bool { return 4*p.longestTimeout() > Bound }

// timingHolds reports whether the timing requirement holds (§5.6), allowing for clock drift.
func (p pace) timingHolds() bool { return p.electionsFit(p.voting()) && p.heartbeatsFit() }

// electionsFit reports whether votes arrive within the minimum election timeout. The timeouts must
// also vary by more than the time to collect votes, or votes split.
func (p pace) electionsFit(votes time.Duration) bool {
	return votes <= p.fastest.True(p.ElectionMin) && votes+votes/8 < p.fastest.True(p.ElectionMax-p.ElectionMin)
}

// electionsFitWell is electionsFit with a margin, because votes split often at the limit, most of
// all in large clusters.
func (p pace) electionsFitWell(servers int) bool {
	return p.electionsFit(p.voting() / 2 * time.Duration(max(raft.Quorum(servers), 3)))
}

// heartbeatsFit reports whether heartbeats arrive within the minimum election timeout.
func (p pace) heartbeatsFit() bool {
	return p.slowest.True(p.Heartbeat)+p.oneWay() <= p.fastest.True(p.ElectionMin)
}

// electionTime returns the time within which a correct Raft elects a leader, except in one of
// 10,000 cases. electionsFit must hold. Votes split if two timers expire within the time to collect
// votes. The measured probability is up to 0.7 times the ratio of this time to the range of timeouts.
func (p pace) electionTime() (d time.Duration) {
	spread := p.fastest.True(p.ElectionMax - p.ElectionMin)
	split := int64(p.voting() / (spread/700 + 1)) // in 1,000 elections
	for failures := int64(10_000_000); failures > 1000; failures = failures * split / 1000 {
		d += p.longestTimeout()
	}
	return d
}

// timers returns the part of a bound that timers can use up under one leader. It gives up a
// transfer after an election timeout, and may repeat a message only with its heartbeats.
func (p pace) timers() time.Duration {
	return max(Bound, 4*p.longestTimeout(), 4*min(p.slowest.True(p.Heartbeat), forever))
}

// replication returns the time for the messages and writes of one commit, with a margin. A write may
// wait for an earlier one, and a follower's write for the leader's.
func (p pace) replication() time.Duration { return 16*p.oneWay() + 5*p.disk }

// misfit names the part of the timing that keeps a cluster from electing a lasting leader soon, or
// returns "".
func (p pace) misfit(servers int) string {
	switch {
	case !p.electionsFitWell(servers):
		return fmt.Sprintf("election timeouts of %v..%v are too tight while %v (§5.6)", p.ElectionMin, p.ElectionMax, p)
	case !p.heartbeatsFit():
		return fmt.Sprintf("heartbeats every %v are too rare for election timeouts from %v (§5.6)", p.Heartbeat, p.ElectionMin)
	}
	return ""
}

// slowness explains why the timing requirement does not hold, and suggests election timeouts.
func (p pace) slowness() string {
	votes := p.voting()
	needed := max(2*votes, p.slowest.True(p.Heartbeat)+votes)
	needed += needed / 100 * time.Duration(p.fastest/netsim.Drift(netsim.Percent(1))) // as the fastest clock counts it
	least := max(p.ElectionMin, roundUp(needed))
	cause := fmt.Sprintf("An election takes two durable writes and a round trip, here up to %v. Election timeouts of %v..%v are too short, or too much alike, for that",
		votes, p.ElectionMin, p.ElectionMax)
	if p.electionsFit(votes) {
		cause = fmt.Sprintf("Election timeouts of %v..%v are too short for heartbeats every %v", p.ElectionMin, p.ElectionMax, p.Heartbeat)
	}
	return fmt.Sprintf("%v. %s (section 5.6); longer ones help: election %v..%v", p, cause, least, 2*least)
}

// String describes the slowest link, the slowest disk and the fastest clock.
func (p pace) String() string {
	text := fmt.Sprintf("messages take up to %v", p.latency)
	if p.net.Bandwidth > 0 {
		text += fmt.Sprintf(" at a bandwidth of %v", p.net.Bandwidth)
	}
	if p.net.Reorder > 0 {
		text += fmt.Sprintf(", with an extra delay for %v of them", p.net.Reorder)
	}
	if p.disk < forever {
		text += fmt.Sprintf(", and durable writes up to %v", p.disk)
	} else {
		text += ", and a disk is full"
	}
	if p.fastest > 0 {
		text += fmt.Sprintf(", with a clock at %v", p.fastest)
	}
	return text
}

// roundUp rounds a duration up to two significant digits.
func roundUp(d time.Duration) time.Duration {
	unit := time.Duration(1)
	for d > 100*unit {
		unit *= 10
	}
	return (d + unit - 1) / unit * unit
}
