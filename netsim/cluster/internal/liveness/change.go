package liveness

import (
	"time"

	"raftarium/netsim"
)

// Any change to the cluster, meaning a fault or a new environment, restarts the bounds.

// environment holds the conditions that the bounds depend on. They can change without a fault, for example when a slow
// write ends. Each change restarts the bounds, because a wait that began under a long bound must not be measured
// against a short one.
type environment struct {
	links   Topology
	healthy Set
	disks   writeTimes
	delay   time.Duration // longest time for one message and one durable write
	// clientBound is the bound for a client with default links, or 0 if clients needn't be served.
	clientBound time.Duration
	overflowed  bool
}

// lastChange records when the cluster last changed, and when the effects wear off.
//
// Example: if the latency drops from 200 ms to 10 ms at 5 s, then at is 5 s, but settledAt is about 5.2 s because the
// messages in flight are still slow.
type lastChange struct {
	environment environment // in effect since the change
	at          netsim.Time
	settledAt   netsim.Time // never before at
	// electionsDelayedUntil is when old heartbeats and long election timers can no longer delay an election, or 0.
	electionsDelayedUntil netsim.Time
}

// record notes that the cluster has just changed, and that its environment is now env.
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
	c.electionsDelayedUntil = max(o.lastStaleHeartbeat(), o.longTimeoutsEnd())
}
