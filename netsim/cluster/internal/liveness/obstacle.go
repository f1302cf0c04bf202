package liveness

import (
	"cmp"
	"fmt"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// An obstacle, as in check.Access.Obstacle, describes a blocker: a fault or setting that can keep a correct cluster
// from serving its clients. It's printed with the verdict "not judged". An empty string means that there is none.

// majorityObstacle describes the lack of a healthy, connected majority.
func (o *observation) majorityObstacle() string {
	if !o.majorityAmong(o.healthy).IsEmpty() {
		return ""
	}
	if o.hasSimpleMajority() {
		return "the healthy and connected servers may be too few to finish a membership change"
	}

	// If enough servers are healthy, one of them may well reach a majority. That guarantees no progress, because its
	// log may be too old to win an election.
	var text string
	full := o.Up.Where(o.hasFullDisk)
	switch {
	case !o.isMajority(o.healthy):
		text = "no majority is healthy and connected"
	case o.Voters.SubsetOf(o.healthy):
		text = "no majority has links between all its members"
	default:
		text = "no healthy majority has links between all its members"
	}
	if !full.IsEmpty() {
		text += fmt.Sprintf(words.ByCount(full.Size(), "; the disk of %s is full", "; the disks of %s are full"), full)
	}
	return text
}

// hasSimpleMajority reports whether more than half of the voters are healthy and connected. During a membership change,
// that may not be a quorum.
func (o *observation) hasSimpleMajority() bool {
	voters := o.Voters.Minus(o.Nonvoters)
	simpleMajority := *o.Cluster
	simpleMajority.Majority = func(set uint32) bool { return Set(set).Intersect(voters).Size() >= raft.Quorum(voters.Size()) }
	return !simpleMajority.connectedMajority(&o.links, o.healthy).IsEmpty()
}

// settingsObstacle describes a network condition or setting that keeps a majority from promptly electing a lasting
// leader, or from serving every client.
func (o *observation) settingsObstacle() string {
	return cmp.Or(o.networkObstacle(), o.starvationObstacle())
}

// networkObstacle describes message loss and unsuitable timeouts.
func (o *observation) networkObstacle() string {
	timeouts := o.timingObstacle()
	if o.network.Loss == 0 {
		return timeouts
	}
	return joinObstacles(o.network.Loss.String()+" of messages are lost", timeouts)
}

// timingObstacle describes timeouts that don't suit the links, disks and clocks. The timing requirement (§5.6) has two
// parts:
//
//   - Elections fit if votes arrive within both the shortest election timeout and the spread of the timeouts. Split
//     votes are common near that limit, so this function requires a margin.
//   - Heartbeats fit if each arrives within the shortest election timeout.
func (o *observation) timingObstacle() string {
	t := o.election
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

// electionObstacle describes timeouts that are too tight for an election. If they're too tight even for the majority
// with the fastest disks, it quotes that majority's figures, since an election doesn't need the slower disks.
func (o *observation) electionObstacle() string {
	t := o.election
	text := fmt.Sprintf("election timeouts of %v..%v are too tight", t.ElectionMin, t.ElectionMax)
	majority := o.votersAmong(o.majorityWithQuickestDisks())
	quickest := o.timingOf(majority)
	if !majority.IsEmpty() && quickest.disk < t.disk && !quickest.electionsFitWithMargin(o.Servers) {
		return fmt.Sprintf("%s for %v while %v (§5.6)", text, majority, quickest)
	}
	return fmt.Sprintf("%s while %v (§5.6)", text, t)
}

// joinObstacles joins two possible causes of a wait. Either may be "".
func joinObstacles(first, second string) string { return words.JoinNonEmpty(", and ", first, second) }

// slowLinkObstacle describes a client's link to the leader, if the client's requests time out on it but not on its
// links to a majority. The usual bound does not allow for such a link.
func (o *observation) slowLinkObstacle(c *Client) string {
	if o.Leader == raft.None || o.uniformLatency > 0 {
		return ""
	}
	near := o.healthy.Where(func(id raft.ID) bool { return o.weightedLatencyTo(c.Node, id) <= kv.DefaultClientTiming.Timeout })
	if near.Has(o.Leader) || !o.healthy.Has(o.Leader) || !o.isMajority(near) {
		return ""
	}
	leader := script.SetOf(o.Leader)
	return fmt.Sprintf("its link to the leader %v takes up to %v", leader, o.latencyBetween(c.Node, leader))
}
