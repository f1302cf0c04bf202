package liveness

import (
	"time"

	"raftarium/netsim"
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
