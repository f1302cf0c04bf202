package liveness

import (
	"cmp"

	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// This file decides which clients must be served, and how soon. A wait beyond this client bound is a violation.
// The reply "expired" does not end a wait. A client has the bound only while all of these conditions hold:
//
//   - It reaches the present leader, or else a healthy majority and every other server that could
//     become leader. Servers do not forward requests.
//   - If it must wait for an election, no other server can disturb the majority. Either they are cut
//     off, or pre-vote, leader-stickiness and check-quorum are on.
//   - Other clients cannot starve it. The setting "sessions" is unset or at least the number of
//     clients, and the setting "uncommitted" is unset.
//
// A healthy server runs and has room on its disk. It is responsive unless its disk is so slow that the Raft must
// work around it. An obstacle is a text that says why there is no bound, or "".

// linkedClient is a client with the servers that are linked to it.
type linkedClient struct {
	*Client
	reached Set
}

// setAccess tells the judge which majority each client reaches, and how soon it must be served.
// obstacle is that of the settings, which applies to all clients.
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
			common = m.accessOf(o, linkedClient{c, reached}, possibleLeaders, obstacle)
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

// accessOf returns the bounds of a client. It prefers the bound that allows for elections, unless that of
// the present leader is much shorter. Each new leader restarts the latter, so it would miss a cluster that keeps
// changing leaders.
func (m *Monitor) accessOf(o *observation, c linkedClient, possibleLeaders Set, obstacle string) check.Access {
	a := m.accessToMajority(o, c, possibleLeaders, obstacle)
	if direct, ok := m.accessToLeader(o, c, a); ok {
		isSimilar := a.Bound > 0 && a.From.Add(a.Bound) < direct.From.Add(2*direct.Bound)
		if !isSimilar {
			a = direct
		}
	}

	a.UsualBound, a.Takeover = o.usualBound(c, &m.leader)
	if a.Bound > 0 {
		a.UsualBound = min(a.UsualBound, a.Bound)
	}

	a.Obstacle = m.withCongestion(o, joinObstacles(o.slowLinkObstacle(c.Client), a.Obstacle))
	a.Majority = uint32(o.votersAmong(Set(a.Majority)))
	return a
}

// accessToMajority returns the bounds of a client that may have to wait for an election, or the
// obstacle to such bounds.
func (m *Monitor) accessToMajority(o *observation, c linkedClient, possibleLeaders Set, obstacle string) check.Access {
	majority := o.majorityAmong(c.reached.intersect(o.responsive))
	unreachedLeaders := possibleLeaders.minus(c.reached)
	a := check.Access{Majority: uint32(majority), From: m.settledAt}
	switch {
	case majority.isEmpty():
		a.Majority = uint32(o.majorityAmong(c.reached.intersect(o.healthy)))
		a.Obstacle = cmp.Or(o.majorityObstacle(), "it reaches no healthy, connected majority")
	case !unreachedLeaders.isEmpty():
		a.Obstacle = "it does not reach " + unreachedLeaders.String() + ", which may lead"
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

// accessToLeader returns a copy of withElections whose bound counts on the stable leader. ok is false unless
// there is such a leader, and it must serve the client.
func (m *Monitor) accessToLeader(o *observation, c linkedClient, withElections check.Access) (a check.Access, ok bool) {
	leader := &m.leader
	reachesLeader := leader.exists() && c.reached.Has(leader.id)
	needsFullDisk := leader.timing.disk == forever
	if !reachesLeader || needsFullDisk || !o.isReliable() || o.starvationObstacle() != "" {
		return check.Access{}, false
	}

	t := leader.timing.withLatency(o.latencyBetween(c.Node, SetOf(leader.id)))
	a = withElections
	a.Majority = cmp.Or(a.Majority, uint32(leader.group.intersect(o.healthy)))
	a.From = max(leader.since, m.settledAt)
	a.Bound = roundUp(t.timeoutAllowance() + o.serviceTime(t))

	electedSinceLastFault := leader.since > m.changedAt
	switch {
	case t.meetsRequirement():
		a.Obstacle = ""
	case !electedSinceLastFault: // otherwise the obstacle to the election explains the wait better
		a.Obstacle = leader.timing.leaderObstacle()
	}
	return a, true
}
