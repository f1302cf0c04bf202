package liveness

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/words"
	"raftarium/raft"
)

// An obstacle is a fault or a setting that can keep a correct cluster from serving its clients. The
// verdict "not judged" prints it. Each function that names one returns "" if there is none.

// Obstacle names a present fault or setting that can keep a correct cluster from serving its
// clients, or returns "".
func (m *Monitor) Obstacle(c *Cluster) string {
	o := observe(c, &m.disks.times)
	hasWaitedLong := func(client Client) bool { return client.Waited >= Bound }
	if !slices.ContainsFunc(c.Clients, hasWaitedLong) {
		// No client starves, so the settings that allow starvation are no obstacle.
		return cmp.Or(o.majorityObstacle(), o.networkObstacle())
	}
	return cmp.Or(o.majorityObstacle(), o.settingsObstacle())
}

// majorityObstacle describes the lack of a healthy, connected majority.
func (o *observation) majorityObstacle() string {
	if !o.majorityAmong(o.healthy).isEmpty() {
		return ""
	}
	if o.hasMajorityOfPresentVoters() {
		return "the healthy and connected servers may not suffice to finish a change of membership"
	}
	text := "no majority is healthy and connected"
	full := o.Up.where(o.hasFullDisk)
	if !full.isEmpty() {
		text += fmt.Sprintf(words.ByCount(full.size(), "; the disk of %s is full", "; the disks of %s are full"), full)
	}
	return text
}

// hasMajorityOfPresentVoters reports whether more than half of the voters are healthy and connected. During a
// change of membership, that need not be a majority.
func (o *observation) hasMajorityOfPresentVoters() bool {
	voters := o.Voters.minus(o.Nonvoters)
	simpleMajority := *o.Cluster
	simpleMajority.Majority = func(set uint32) bool { return Set(set).intersect(voters).size() >= raft.Quorum(voters.size()) }
	return !simpleMajority.connectedMajority(&o.links, o.healthy).isEmpty()
}

// settingsObstacle names the property of the network or the setting that keeps a majority from
// electing a lasting leader soon, or from serving every client.
func (o *observation) settingsObstacle() string {
	return cmp.Or(o.networkObstacle(), o.starvationObstacle())
}

// networkObstacle names lost messages, and timeouts that do not fit.
func (o *observation) networkObstacle() string {
	timeouts := o.timingObstacle()
	if o.network.Loss == 0 {
		return timeouts
	}
	return joinObstacles(o.network.Loss.String()+" of messages are lost", timeouts)
}

// joinObstacles joins two obstacles, of which either may be the reason for a wait. Each may be "".
func joinObstacles(first, second string) string {
	if first == "" || second == "" {
		return first + second
	}
	return first + ", and " + second
}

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

// starvationObstacle names the setting with which one client can lose against the others every time.
func (c *Cluster) starvationObstacle() string {
	switch {
	case c.Config.Sessions != 0 && c.Config.Sessions < len(c.Clients):
		return "there are more clients than sessions, so that they can evict each other"
	case c.Config.Uncommitted != 0:
		return "the leader has a limit of uncommitted bytes, and keeps no queue"
	}
	return ""
}

// slowLinkObstacle names a client's link to the leader, if the client's requests time out on it but
// not on its links to a majority. The usual bound does not allow for such a link.
func (o *observation) slowLinkObstacle(c *Client) string {
	if o.Leader == raft.None || o.uniformLatency > 0 {
		return ""
	}
	near := o.healthy.where(func(id raft.ID) bool { return o.usualLatency(c.Node, id) <= kv.DefaultClientTiming.Timeout })
	if near.Has(o.Leader) || !o.healthy.Has(o.Leader) || !o.isMajority(near) {
		return ""
	}
	leader := SetOf(o.Leader)
	return fmt.Sprintf("its link to the leader %v takes up to %v", leader, o.latencyBetween(c.Node, leader))
}

// timeoutAdvice explains why the timing requirement does not hold for a number of voters, and suggests
// election timeouts.
func (t timing) timeoutAdvice(voters int) string {
	voteTime := t.roundTrip()
	needed := max(2*voteTime, t.onSlowestClock(t.Heartbeat)+voteTime)
	percentFast := time.Duration(t.fastestClock / netsim.Drift(netsim.Percent(1)))
	needed += needed / 100 * percentFast // as the fastest clock counts it
	suggested := max(t.ElectionMin, roundUp(needed))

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
