package liveness

import (
	"fmt"
	"time"

	"raftarium/netsim"
)

// timely reports whether a majority can make progress within Bound, once it has had its
// electionTime.
func (c *Cluster) timely() bool { return c.timingHolds() && !c.longTimeouts() }

// timingHolds reports whether the timing requirement holds (§5.6), allowing for clock drift.
func (c *Cluster) timingHolds() bool { return c.electionsFit(c.voting()) && c.heartbeatsFit() }

// electionsFit reports whether votes arrive within the minimum election timeout. The timeouts must
// also vary by more than the time to collect votes, or votes split.
func (c *Cluster) electionsFit(votes time.Duration) bool {
	t := c.Config.Timing
	_, fastest := c.Net.Clocks()
	return votes <= fastest.True(t.ElectionMin) && votes+votes/8 < fastest.True(t.ElectionMax-t.ElectionMin)
}

// heartbeatsFit reports whether heartbeats arrive within the minimum election timeout.
func (c *Cluster) heartbeatsFit() bool {
	slowest, fastest := c.Net.Clocks()
	return slowest.True(c.Config.Timing.Heartbeat)+c.oneWayLatency() <= fastest.True(c.Config.Timing.ElectionMin)
}

// electionTime returns the time within which a correct Raft elects a leader, except in one of
// 10,000 cases. electionsFit must hold. Votes split if two timers expire within the time to collect
// votes. The measured probability is up to 0.7 times the ratio of this time to the range of timeouts.
func (c *Cluster) electionTime() (d time.Duration) {
	_, fastest := c.Net.Clocks()
	spread := fastest.True(c.Config.Timing.ElectionMax - c.Config.Timing.ElectionMin)
	split := int64(c.voting() / (spread/700 + 1)) // in 1,000 elections
	for failures := int64(10_000_000); failures > 1000; failures = failures * split / 1000 {
		d += min(c.longestTimeout(), 10_000*time.Hour) // the limit prevents an overflow
	}
	return d
}

// voting returns the time to collect votes: a round trip and two durable writes.
func (c *Cluster) voting() time.Duration { return 2 * (c.oneWayLatency() + c.Net.MaxDisk()) }

// longestTimeout returns the maximum election timeout on the slowest clock.
func (c *Cluster) longestTimeout() time.Duration {
	slowest, _ := c.Net.Clocks()
	return slowest.True(c.Config.Timing.ElectionMax)
}

// longTimeouts reports whether Bound is too short for four elections.
func (c *Cluster) longTimeouts() bool { return 4*c.longestTimeout() > Bound }

// oneWayLatency estimates the one-way latency that matters for elections. Reordering delays a message by
// up to four times the latency. The estimate weights this delay by its probability, because a
// majority still replies in time if few messages are delayed.
func (c *Cluster) oneWayLatency() time.Duration {
	way, net := c.Net.MaxLatency(), c.Net.Network()
	if net.Detour != (netsim.Range{}) {
		return way // MaxLatency includes an explicit delay
	}
	permille := time.Duration(net.Reorder / (netsim.Always / 1000))
	part := min(way, time.Hour) * permille / 1000
	return way + part + 4*part*permille/1000
}

// slowness explains why the timing requirement does not hold, and suggests election timeouts.
func (c *Cluster) slowness() string {
	t, votes := &c.Config.Timing, c.voting()
	slowest, fastest := c.Net.Clocks()
	needed := max(2*votes, slowest.True(t.Heartbeat)+votes)
	needed += needed / 100 * time.Duration(fastest/netsim.Drift(netsim.Percent(1))) // as the fastest clock counts it
	least := max(t.ElectionMin, roundUp(needed))
	cause := fmt.Sprintf("An election takes two durable writes and a round trip, here up to %v. Election timeouts of %v..%v are too short, or too much alike, for that",
		votes, t.ElectionMin, t.ElectionMax)
	if c.electionsFit(votes) {
		cause = fmt.Sprintf("Election timeouts of %v..%v are too short for heartbeats every %v", t.ElectionMin, t.ElectionMax, t.Heartbeat)
	}
	return fmt.Sprintf("%s. %s (section 5.6); longer ones help: election %v..%v", c.delays(), cause, least, 2*least)
}

// delays describes the slowest link, the slowest disk and the fastest clock.
func (c *Cluster) delays() string {
	text := fmt.Sprintf("messages take up to %v", c.Net.MaxLatency())
	if r := c.Net.Network().Reorder; r > 0 {
		text += fmt.Sprintf(", with an extra delay for %v of them", r)
	}
	text += fmt.Sprintf(", and durable writes up to %v", c.Net.MaxDisk())
	if _, fastest := c.Net.Clocks(); fastest > 0 {
		text += fmt.Sprintf(", with a clock at %v", fastest)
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
