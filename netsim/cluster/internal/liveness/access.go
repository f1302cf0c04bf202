package liveness

import (
	"cmp"
	"time"

	"raftarium/netsim"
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

// promise says that a majority must serve a client within a bound.
type promise struct {
	majority Set           // healthy, connected and reached by the client, or empty
	bound    time.Duration // 0 if nothing is required
	from     netsim.Time   // the bound starts no earlier
	obstacle string        // why the bound is 0 or long
}

// accessOf returns the bounds of a client. It prefers the promise that allows for elections, unless that of
// the present leader is much shorter. Each new leader restarts the latter, so it would miss a cluster that keeps
// changing leaders.
func (m *Monitor) accessOf(o *observation, c linkedClient, possibleLeaders Set, obstacle string) check.Access {
	p, steady := m.promiseWithElections(o, c, possibleLeaders, obstacle)
	direct, hasLeader := m.promiseOfLeader(o, c, p)
	isSoonEnough := p.bound > 0 && p.from.Add(p.bound) < direct.from.Add(2*direct.bound)
	if hasLeader && !isSoonEnough {
		p = direct
	}

	usual, takeover := o.usualBound(c, &m.leader)
	if p.bound > 0 {
		usual = min(usual, p.bound)
	}

	return check.Access{
		Majority: uint32(o.votersAmong(p.majority)),
		Obstacle: m.withCongestion(o, joinObstacles(o.slowLinkObstacle(c.Client), p.obstacle)),
		// A wait beyond these bounds is a violation.
		Bound: p.bound, SteadyBound: steady, From: p.from,
		// A wait beyond this one only rules out the verdict Yes.
		UsualBound: usual, Takeover: takeover,
	}
}

// promiseWithElections returns the promise to a client that may have to wait for an election. steady is a
// shorter bound that applies while the cluster keeps committing, or 0.
func (m *Monitor) promiseWithElections(o *observation, c linkedClient, possibleLeaders Set, obstacle string) (p promise, steady time.Duration) {
	p = promise{majority: o.majorityAmong(c.reached.intersect(o.responsive)), from: m.settledAt}
	unreachedLeaders := possibleLeaders.minus(c.reached)
	switch {
	case p.majority.isEmpty():
		p.majority = o.majorityAmong(c.reached.intersect(o.healthy))
		p.obstacle = cmp.Or(o.majorityObstacle(), "it reaches no healthy, connected majority")
	case !unreachedLeaders.isEmpty():
		p.obstacle = "it does not reach " + unreachedLeaders.String() + ", which may lead"
	case o.isolatedMajority.isEmpty() && !o.ResistsDisruption:
		p.obstacle = "unless pre-vote, leader-stickiness and check-quorum are all on, other servers can disturb or block a majority"
	case obstacle != "":
		p.obstacle = obstacle
	case o.isReliable():
		p.from = max(m.settledAt, m.staleHeartbeatsUntil)
		p.bound, steady = o.clientBounds(o.latencyBetween(c.Node, possibleLeaders))
	}
	return p, steady
}

// promiseOfLeader returns the promise that counts on the present leader. ok is false unless a leader is linked
// to a majority, and must serve the client.
func (m *Monitor) promiseOfLeader(o *observation, c linkedClient, withElections promise) (p promise, ok bool) {
	leader := &m.leader
	needsFullDisk := leader.timing.disk == forever
	if !leader.isAmong(c.reached) || needsFullDisk || !o.isReliable() || o.starvationObstacle() != "" {
		return promise{}, false
	}

	t := leader.timing.withLatency(o.latencyBetween(c.Node, SetOf(leader.id)))
	p.majority = cmp.Or(withElections.majority, leader.group.intersect(o.healthy))
	p.from = max(leader.since, m.settledAt)
	p.bound = roundUp(t.timeoutAllowance() + o.serviceTime(t))

	switch {
	case t.meetsRequirement(): // links and disks are quick, so there is no obstacle
	case leader.since > m.changedAt: // it was elected after the last fault, so the election explains the wait
		p.obstacle = withElections.obstacle
	default:
		p.obstacle = leader.timing.leaderObstacle()
	}
	return p, true
}
