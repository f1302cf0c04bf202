package liveness

import (
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// Each change of the cluster restarts the bounds. A change is a fault or a new environment.

// environment contains the circumstances on which the bounds depend. They can change without a
// fault, for example when a slow write ends. Each change restarts the bounds, because a wait that
// began under a long bound must not be measured against a short one.
type environment struct {
	links   Topology
	healthy Set
	disks   writeTimes
	delay   time.Duration // longest time for one message and one durable write
	// clientBound is that of a client with ordinary links, or 0 if no client must be served.
	clientBound time.Duration
	overflowed  bool
}

// environment returns the present circumstances. With an obstacle in the settings, no client must be served.
func (o *observation) environment(obstacle string) environment {
	env := environment{
		links:      o.links,
		healthy:    o.healthy,
		disks:      o.disks,
		delay:      o.election.oneWay() + o.election.disk,
		overflowed: o.Overflowed,
	}
	if obstacle == "" {
		env.clientBound, _ = o.clientBounds(0)
	}
	return env
}

// lastChange has the time of the last change, and the times at which its effects end.
//
// Example: the latency falls from 200 ms to 10 ms at 5 s. Then at is 5 s, and settledAt is about 5.2 s, because the
// messages in flight are still slow.
type lastChange struct {
	environment environment // since the change
	at          netsim.Time
	settledAt   netsim.Time // never before at
	// staleHeartbeatsUntil is the time until which heartbeats from before the change can prevent an election, or 0.
	staleHeartbeatsUntil netsim.Time
}

// record records a change that happens now, and leaves the cluster in env.
func (c *lastChange) record(o *observation, env environment) {
	var oldDelay time.Duration
	if env != c.environment {
		// Messages and writes in progress keep their old delay. After an election timeout, the servers
		// no longer wait for them.
		oldDelay = min(c.environment.delay, o.election.longestTimeout())
	}
	c.environment = env
	c.at = o.now
	c.settledAt = max(c.settledAt, o.now.Add(oldDelay))
	c.staleHeartbeatsUntil = o.lastStaleHeartbeat()
}

// lastStaleHeartbeat returns the time until which delayed messages of a leader can prevent an
// election, or 0 if a majority awaits no such message.
//
// Example: S1 sends heartbeats with a latency of 5 s and crashes, and the latency returns to 10 ms.
// The heartbeats keep arriving for 5 s, and each of them resets an election timer.
func (o *observation) lastStaleHeartbeat() netsim.Time {
	var last netsim.Time
	unaffected := o.electors
	usualArrival := o.now.Add(o.election.latency)
	for f := range o.Net.Flights {
		arrivesLate := f.Due > usualArrival && f.Lost == netsim.NotLost
		if arrivesLate && o.electors.hasNode(f.To) && isFromLeader(f.Payload, o.Term) {
			last = max(last, f.Due)
			unaffected = unaffected.without(raft.ID(f.To))
		}
	}
	if o.isMajority(unaffected) {
		return 0
	}
	return last
}

// isFromLeader reports whether a message comes from a leader of the given term or a later one.
func isFromLeader(payload any, term raft.Term) bool {
	switch m := payload.(type) {
	case *raft.AppendEntries:
		return m.Term >= term
	case *raft.InstallSnapshot:
		return m.Term >= term
	}
	return false
}
