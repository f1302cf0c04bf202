package liveness

import (
	"cmp"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// This file decides which clients must be served, and how soon. check/internal/progress/clients.go checks it.

const (
	// electionTimeouts is the number of election timeouts in which an old leader steps down and
	// several elections fail.
	electionTimeouts = 10
	// takeoverTimeouts is the number of election timeouts in which a leader notices that its writes
	// hang (ten), and lets other servers elect a successor (three).
	takeoverTimeouts = 13
	// longestRoundTrip prevents an overflow in multiples of a round trip.
	longestRoundTrip = 100 * time.Hour
)

// setAccess tells the judge which majority each client reaches, and how soon it must be served.
// obstacle is the result of settingsObstacle.
func (m *Monitor) setAccess(o *observation, j Judge, obstacle string) {
	possibleLeaders := o.Voters.where(func(id raft.ID) bool { return o.isMajority(o.links.Of(id)) })
	var previousReached Set
	var common check.Access // of all clients in a row that reach the same servers
	for i := range o.Clients {
		c := &o.Clients[i]
		reached := linkedTo(o.Net, c.Node, firstServers(o.Servers))
		// Most clients have the same links, and the search for a majority is costly.
		sameAsPrevious := i > 0 && reached == previousReached && o.uniformLatency > 0
		if !sameAsPrevious {
			common = m.accessToMajority(o, c, reached, possibleLeaders, obstacle)
			m.applyLeaderBound(o, c, reached, &common)
			m.setUsualBound(o, c, reached, &common)
			common.Obstacle = m.withCongestion(o, joinObstacles(o.slowLinkObstacle(c), common.Obstacle))
			common.Majority = uint32(o.votersAmong(Set(common.Majority)))
			previousReached = reached
		}

		a := common
		a.Distant = !o.isNear(c)
		if c.Stopped {
			a.Bound = 0
			a.SteadyBound = 0
		}
		j.SetAccess(c.ID, a)
	}
}

// accessToMajority returns the bounds of a client that may have to wait for an election, or the
// obstacle to such bounds. reached are the servers that are linked to the client.
func (m *Monitor) accessToMajority(o *observation, c *Client, reached, possibleLeaders Set, obstacle string) check.Access {
	majority := o.majorityAmong(reached.intersect(o.responsive))
	a := check.Access{Majority: uint32(majority), From: m.settledAt}
	switch {
	case majority.isEmpty():
		a.Majority = uint32(o.majorityAmong(reached.intersect(o.healthy)))
		a.Obstacle = cmp.Or(o.majorityObstacle(), "it reaches no healthy, connected majority")
	case !possibleLeaders.subsetOf(reached): // servers do not forward requests
		a.Obstacle = "it does not reach " + possibleLeaders.minus(reached).String() + ", which may lead"
	case o.isolatedMajority.isEmpty() && !o.ResistsDisruption:
		a.Obstacle = "unless pre-vote, leader-stickiness and check-quorum are all on, other servers can disturb or block a majority"
	case obstacle != "":
		a.Obstacle = obstacle
	case o.isReliable():
		a.From = max(a.From, m.staleHeartbeatsUntil)
		a.Bound, a.SteadyBound = o.clientBounds(o.latencyBetween(c.Node, possibleLeaders))
	}
	return a
}

// applyLeaderBound gives a client that reaches the stable leader a bound without elections, if it
// has no bound or a much longer one.
func (m *Monitor) applyLeaderBound(o *observation, c *Client, reached Set, a *check.Access) {
	leader := &m.leader
	reachesLeader := leader.exists() && reached.Has(leader.id)
	if !reachesLeader || !o.isReliable() || o.starvationObstacle() != "" {
		return
	}

	t := leader.timing.withLatency(o.latencyBetween(c.Node, SetOf(leader.id)))
	needsFullDisk := t.disk == forever
	from := max(leader.since, m.settledAt)
	bound := roundUp(t.timeoutAllowance() + o.serviceTime(t))
	// Each new leader restarts this bound, so it would miss a cluster that keeps changing leaders.
	// The bound with elections does not, and stays unless it is much longer.
	hasSimilarBound := a.Bound > 0 && a.From.Add(a.Bound) < from.Add(2*bound)
	if needsFullDisk || hasSimilarBound {
		return
	}

	a.Majority = cmp.Or(a.Majority, uint32(leader.group.intersect(o.healthy)))
	a.From = from
	a.Bound = bound
	electedSinceLastFault := leader.since > m.changedAt
	switch {
	case t.meetsRequirement():
		a.Obstacle = ""
	case !electedSinceLastFault: // otherwise the obstacle to the election explains the wait better
		a.Obstacle = leader.timing.leaderObstacle()
	}
}

// clientBounds returns the time within which a majority must serve a client whose links have the
// given latency. bound allows for elections. steady applies while entries are committed, and is 0
// if a slow leader may commit them.
func (o *observation) clientBounds(latency time.Duration) (bound, steady time.Duration) {
	t := o.election.withLatency(latency)
	leaderless := max(Bound, electionTimeouts*t.longestTimeout())
	slowServers := o.electors.intersect(o.healthy).minus(o.responsive)
	if slowServers.isEmpty() {
		return roundUp(leaderless + o.serviceTime(t)), roundUp(Bound + o.serviceTime(t))
	}
	// Any slow server may be the leader, or be needed by it. The leader then either yields, or goes
	// on at the speed of this disk.
	leaderless += takeoverTimeouts * t.longestTimeout()
	for id := range slowServers.all() {
		mustYield := o.disks.of(id) >= leaderless
		if !mustYield {
			t = t.withDisk(o.disks.of(id))
		}
	}
	return roundUp(leaderless + o.serviceTime(t)), 0
}

// serviceTime returns the time in which a client finds an existing leader and gets its result.
func (c *Cluster) serviceTime(t timing) time.Duration {
	const ownRoundTrips = 12 // the leader repairs a log or sends a snapshot, and commits
	roundTrips := time.Duration(ownRoundTrips + c.operationsAhead())
	return c.searchTime() + roundTrips*min(t.roundTrip(), longestRoundTrip)
}

// searchTime returns the time in which a client finds an existing leader.
func (c *Cluster) searchTime() time.Duration {
	const requestsPerServer = 3 // stale hints can lead the client to a server again
	return time.Duration(requestsPerServer*c.Servers) * kv.DefaultClientTiming.Timeout
}

// operationsAhead returns the number of operations that a leader may commit one by one before it
// turns to a new one.
func (c *Cluster) operationsAhead() int {
	if !c.Unoptimized {
		return 0
	}
	return len(c.Clients) * max(c.Config.Window, 1)
}
