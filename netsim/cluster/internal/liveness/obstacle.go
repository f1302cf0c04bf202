package liveness

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/kv"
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
	near := o.healthy.where(func(id raft.ID) bool { return o.weightedLatencyTo(c.Node, id) <= kv.DefaultClientTiming.Timeout })
	if near.Has(o.Leader) || !o.healthy.Has(o.Leader) || !o.isMajority(near) {
		return ""
	}
	leader := SetOf(o.Leader)
	return fmt.Sprintf("its link to the leader %v takes up to %v", leader, o.latencyBetween(c.Node, leader))
}
