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

// clientWork has the amounts of work on which the wait of each client depends.
type clientWork struct {
	servers int // among which a client looks for the leader
	// operationsAhead is the number of operations that a leader may commit one by one before it turns to a new one.
	operationsAhead int
}

func clientWorkIn(c *Cluster) clientWork {
	w := clientWork{servers: c.Servers}
	if c.Unoptimized {
		w.operationsAhead = len(c.Clients) * max(c.Config.Window, 1)
	}
	return w
}

// bounds returns the time within which a majority with the timing t must serve a client. slowServers are the
// electors whose disks t omits. bound allows for elections. steady applies while entries are committed, and is 0
// if a slow leader may commit them. With the default settings:
//
//	                      without a leader  search  round trips  sum
//	bound                 3 s               2.25 s  0.25 s       5.5 s
//	steady                2 s               2.25 s  0.25 s       4.5 s
//	bound, a disk hangs   3 s + 3.9 s       2.25 s  0.25 s       9.4 s
func (w clientWork) bounds(t timing, slowServers Set, disks *writeTimes) (bound, steady time.Duration) {
	leaderless := max(Bound, electionTimeouts*t.longestTimeout())
	if slowServers.isEmpty() {
		return roundUp(leaderless + w.serviceTime(t)), roundUp(Bound + w.serviceTime(t))
	}

	// Any slow server may be the leader, or be needed by it. The leader then either yields, or goes
	// on at the speed of this disk.
	leaderless += takeoverTimeouts * t.longestTimeout()
	for id := range slowServers.all() {
		mustYield := disks.of(id) >= leaderless
		if !mustYield {
			t = t.withDisk(disks.of(id))
		}
	}
	return roundUp(leaderless + w.serviceTime(t)), 0
}

// serviceTime returns the time in which a client finds an existing leader and gets its result.
func (w clientWork) serviceTime(t timing) time.Duration {
	const ownRoundTrips = 12 // the leader repairs a log or sends a snapshot, and commits
	roundTrips := time.Duration(ownRoundTrips + w.operationsAhead)
	return w.searchTime() + roundTrips*min(t.roundTrip(), longestRoundTrip)
}

// searchTime returns the time in which a client finds an existing leader.
func (w clientWork) searchTime() time.Duration {
	const requestsPerServer = 3 // stale hints can lead the client to a server again
	return time.Duration(requestsPerServer*w.servers) * kv.DefaultClientTiming.Timeout
}

// operationTime returns the time of an operation, given that of one round trip to the leader and of one commit.
func (w clientWork) operationTime(roundTrip, commit time.Duration) time.Duration {
	const requests = 2 // the client may have to register a session first
	commits := time.Duration(requests + w.operationsAhead)
	return requests*roundTrip + commits*min(commit, longestRoundTrip)
}
