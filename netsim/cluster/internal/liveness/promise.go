package liveness

import (
	"cmp"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

// This file decides which clients must be served, and how soon. Waiting longer than this client bound is a violation,
// and an "expired" reply doesn't end the wait. The bound applies only while all of these hold:
//
//   - The client can reach the current leader, or else a healthy majority plus every other server that could become
//     leader. Servers don't forward requests.
//   - If it has to wait for an election, no other server can disrupt the majority: either they're cut off, or pre-vote,
//     leader-stickiness and check-quorum are on.
//   - Other clients can't starve it: "sessions" is unset or at least the number of clients, and "uncommitted" is unset.
//
// See observation for the meaning of healthy and responsive.

// promise says that a majority must serve a client within a bound.
type promise struct {
	majority    Set           // a healthy, connected majority that the client can reach, or empty
	bound       time.Duration // 0 if nothing is required
	steadyBound time.Duration // an additional bound while the cluster keeps committing, or 0
	from        netsim.Time   // earliest time at which the bounds start
	obstacle    string        // why the bound is 0 or long
}

// promiseInputs holds the state from which each client's promise is derived.
type promiseInputs struct {
	leader          *stableLeader
	change          *lastChange
	possibleLeaders Set    // the voters that are linked to a majority
	obstacle        string // a setting that excuses every client's wait, or ""
}

// promiseTo returns the promise that allows for elections, unless relying on the current leader gives a much shorter
// one. The latter restarts with each new leader, so it would miss a cluster that keeps changing leaders.
//
// Example: both start together, and the leader's bound is 4.5 s. The bound with elections is normally 5.5 s, so it's
// used. With a hanging disk it's 9.4 s, more than twice the leader's, so the leader's bound is used instead.
func (in *promiseInputs) promiseTo(o *observation, c linkedClient) promise {
	general := in.promiseWithElections(o, c)
	needsFullDisk := in.leader.timing.disk == forever
	leaderMustServe := in.leader.isAmong(c.reached) && !needsFullDisk && o.isReliable() && o.starvationObstacle() == ""
	if !leaderMustServe {
		return general
	}

	ofLeader := in.promiseWithLeader(o, c, general)
	isSoonEnough := general.bound > 0 && general.from.Add(general.bound) < ofLeader.from.Add(2*ofLeader.bound)
	if isSoonEnough {
		return general
	}
	return ofLeader
}

// promiseWithElections returns the promise to a client that may have to wait for an election. It starts when the
// messages from before the last fault have arrived.
func (in *promiseInputs) promiseWithElections(o *observation, c linkedClient) promise {
	p := promise{majority: o.majorityAmong(c.reached.Intersect(o.responsive)), from: in.change.settledAt}
	unreachedLeaders := in.possibleLeaders.Minus(c.reached)
	switch {
	case p.majority.IsEmpty():
		p.majority = o.majorityAmong(c.reached.Intersect(o.healthy))
		p.obstacle = cmp.Or(o.majorityObstacle(), "it cannot reach a healthy, connected majority")
	case !unreachedLeaders.IsEmpty():
		p.obstacle = "it cannot reach " + unreachedLeaders.String() + ", which may be the leader"
	case o.isolatedMajority.IsEmpty() && !o.ResistsDisruption:
		p.obstacle = "unless pre-vote, leader-stickiness and check-quorum are all on, other servers can disrupt or block a majority"
	case in.obstacle != "":
		p.obstacle = in.obstacle
	case o.isReliable():
		p.from = max(p.from, in.change.electionsDelayedUntil)
		p.bound, p.steadyBound = o.clientBounds(o.latencyBetween(c.Node, in.possibleLeaders))
	}
	return p
}

// promiseWithLeader adapts p, a promise that allows for elections, to rely on the current leader instead.
func (in *promiseInputs) promiseWithLeader(o *observation, c linkedClient, p promise) promise {
	leader := in.leader
	t := leader.timing.withLatency(o.latencyBetween(c.Node, script.SetOf(leader.id)))
	p.majority = cmp.Or(p.majority, leader.group.Intersect(o.healthy))
	p.from = max(leader.since, in.change.settledAt)
	p.bound = roundUp(t.timeoutAllowance() + o.work.serviceTime(t))

	// If the leader was elected after the last change, whatever delayed that election still explains a long wait.
	if t.meetsRequirement() { // links and disks are fast enough
		p.obstacle = ""
	} else if leader.since <= in.change.at {
		p.obstacle = leader.timing.leaderObstacle()
	}
	return p
}
