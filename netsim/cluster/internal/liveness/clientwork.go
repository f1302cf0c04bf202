package liveness

import (
	"time"

	"raftarium/kv"
)

// This file computes the longest time that a correct cluster may need to serve a client.

const (
	// electionTimeouts is how many election timeouts to allow for an old leader to step down and for several elections
	// to fail.
	electionTimeouts = 10
	// takeoverTimeouts is how many election timeouts to allow for a leader to notice that its writes are hanging (ten),
	// and for a successor to be elected (three).
	takeoverTimeouts = 13
	// maxRoundTrip caps a round trip, so that multiples of it can't overflow.
	maxRoundTrip = 100 * time.Hour
)

// clientWork describes how much work serving one client can involve.
type clientWork struct {
	servers int // how many servers a client may have to try
	// operationsAhead is how many operations a leader may commit, one at a time, before it gets to a new one.
	operationsAhead int
}

func newClientWork(c *Cluster) clientWork {
	w := clientWork{servers: c.Servers}
	if c.Unoptimized {
		w.operationsAhead = len(c.Clients) * max(c.Config.Window, 1)
	}
	return w
}

// bounds returns how soon a majority with timing t must serve a client. slowServers are the electors whose disks t
// leaves out. bound allows for elections. steady applies while entries are being committed, and is 0 if a slow leader
// might be committing them. With the default settings:
//
//	                      without a leader  search  round trips  sum
//	bound                 3 s               2.25 s  0.25 s       5.5 s
//	steady                2 s               2.25 s  0.25 s       4.5 s
//	bound, a disk hangs   3 s + 3.9 s       2.25 s  0.25 s       9.4 s
func (w clientWork) bounds(t timing, slowServers Set, disks *writeTimes) (bound, steady time.Duration) {
	leaderless := max(Bound, electionTimeouts*t.longestTimeout())
	if slowServers.IsEmpty() {
		return roundUp(leaderless + w.serviceTime(t)), roundUp(Bound + w.serviceTime(t))
	}

	// Any slow server might be the leader, or be needed for its majority. The leader then either yields or carries on
	// at that disk's speed.
	leaderless += takeoverTimeouts * t.longestTimeout()
	for id := range slowServers.All() {
		mustYield := disks.of(id) >= leaderless
		if !mustYield {
			t = t.withDisk(disks.of(id))
		}
	}
	return roundUp(leaderless + w.serviceTime(t)), 0
}

// serviceTime returns how long a client may take to find an existing leader and get its result.
func (w clientWork) serviceTime(t timing) time.Duration {
	const ownRoundTrips = 12 // enough to repair a log or send a snapshot, and then commit
	roundTrips := time.Duration(ownRoundTrips + w.operationsAhead)
	return w.searchTime() + roundTrips*min(t.roundTrip(), maxRoundTrip)
}

// searchTime returns how long a client may take to find an existing leader.
func (w clientWork) searchTime() time.Duration {
	const requestsPerServer = 3 // stale hints can send the client back to the same server
	return time.Duration(requestsPerServer*w.servers) * kv.DefaultClientTiming.Timeout
}

// operationTime returns how long an operation takes, given the durations of a round trip to the leader and of a commit.
func (w clientWork) operationTime(roundTrip, commit time.Duration) time.Duration {
	const requests = 2 // the client may have to register a session first
	commits := time.Duration(requests + w.operationsAhead)
	return requests*roundTrip + commits*min(commit, maxRoundTrip)
}
