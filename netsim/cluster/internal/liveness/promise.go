package liveness

import (
	"cmp"
	"time"

	"raftarium/netsim"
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

// promise says that a majority must serve a client within a bound.
type promise struct {
	majority    Set           // healthy, connected and reached by the client, or empty
	bound       time.Duration // 0 if nothing is required
	steadyBound time.Duration // applies in addition while the cluster keeps committing, or 0
	from        netsim.Time   // the bounds start no earlier
	obstacle    string        // why the bound is 0 or long
}

// promises has the facts from which the promise to each client follows.
type promises struct {
	leader          *stableLeader
	change          *lastChange
	possibleLeaders Set    // the voters that are linked to a majority
	obstacle        string // a setting that excuses the waits of all clients, or ""
}

// promiseTo returns the promise that allows for elections, unless that of the present leader is much shorter. Each new
// leader restarts the latter, so it would miss a cluster that keeps changing leaders.
//
// Example: both start together, and the leader's bound is 4.5 s. With elections, the bound is usually 5.5 s, and
// applies. Beside a hanging disk it is 9.4 s, which is over twice as long, so the leader's bound applies.
func (ps *promises) promiseTo(o *observation, c linkedClient) promise {
	general := ps.promiseWithElections(o, c)
	needsFullDisk := ps.leader.timing.disk == forever
	leaderMustServe := ps.leader.isAmong(c.reached) && !needsFullDisk && o.isReliable() && o.starvationObstacle() == ""
	if !leaderMustServe {
		return general
	}

	ofLeader := ps.promiseOfLeader(o, c, general)
	isSoonEnough := general.bound > 0 && general.from.Add(general.bound) < ofLeader.from.Add(2*ofLeader.bound)
	if isSoonEnough {
		return general
	}
	return ofLeader
}

// promiseWithElections returns the promise to a client that may have to wait for an election. It starts when the
// messages from before the last fault have arrived.
func (ps *promises) promiseWithElections(o *observation, c linkedClient) promise {
	p := promise{majority: o.majorityAmong(c.reached.intersect(o.responsive)), from: ps.change.settledAt}
	unreachedLeaders := ps.possibleLeaders.minus(c.reached)
	switch {
	case p.majority.isEmpty():
		p.majority = o.majorityAmong(c.reached.intersect(o.healthy))
		p.obstacle = cmp.Or(o.majorityObstacle(), "it reaches no healthy, connected majority")
	case !unreachedLeaders.isEmpty():
		p.obstacle = "it does not reach " + unreachedLeaders.String() + ", which may lead"
	case o.isolatedMajority.isEmpty() && !o.ResistsDisruption:
		p.obstacle = "unless pre-vote, leader-stickiness and check-quorum are all on, other servers can disturb or block a majority"
	case ps.obstacle != "":
		p.obstacle = ps.obstacle
	case o.isReliable():
		p.from = max(p.from, ps.change.staleHeartbeatsUntil)
		p.bound, p.steadyBound = o.clientBounds(o.latencyBetween(c.Node, ps.possibleLeaders))
	}
	return p
}

// promiseOfLeader turns the promise with elections into one that counts on the present leader.
func (ps *promises) promiseOfLeader(o *observation, c linkedClient, p promise) promise {
	leader := ps.leader
	t := leader.timing.withLatency(o.latencyBetween(c.Node, SetOf(leader.id)))
	p.majority = cmp.Or(p.majority, leader.group.intersect(o.healthy))
	p.from = max(leader.since, ps.change.settledAt)
	p.bound = roundUp(t.timeoutAllowance() + o.work.serviceTime(t))

	// If the leader was elected after the last change, the obstacle of that election still explains a long wait.
	if t.meetsRequirement() { // links and disks are quick
		p.obstacle = ""
	} else if leader.since <= ps.change.at {
		p.obstacle = leader.timing.leaderObstacle()
	}
	return p
}
