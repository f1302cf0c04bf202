package liveness

import (
	"time"

	"raftarium/kv"
)

// This file computes the longest time that a correct cluster may need to serve a client.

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

// clientBounds returns the time within which a majority must serve a client whose links have the
// given latency. bound allows for elections. steady applies while entries are committed, and is 0
// if a slow leader may commit them. With the default settings:
//
//	                      without a leader  search  round trips  sum
//	bound                 3 s               2.25 s  0.25 s       5.5 s
//	steady                2 s               2.25 s  0.25 s       4.5 s
//	bound, a disk hangs   3 s + 3.9 s       2.25 s  0.25 s       9.4 s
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
