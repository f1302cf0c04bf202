package liveness

import (
	"time"

	"raftarium/raft"
)

// writeTimes holds each server's write latency, indexed by ID-1.
type writeTimes [raft.MaxServers]time.Duration

func (w *writeTimes) of(id raft.ID) time.Duration { return w[id-1] }

// slowest returns the highest write latency among servers.
func (w *writeTimes) slowest(servers Set) time.Duration {
	var longest time.Duration
	for id := range servers.All() {
		longest = max(longest, w.of(id))
	}
	return longest
}

// diskTracker tracks disk speeds. Speeding up a disk doesn't affect the write in progress, so the disk counts as slow
// until that write ends.
type diskTracker struct {
	times writeTimes
	// inSlowWrite holds the servers whose current write began while their disk was slower.
	inSlowWrite Set
}

// update refreshes each disk's write latency, unless a slower write is still in progress.
func (d *diskTracker) update(c *Cluster) {
	d.inSlowWrite = 0
	for id := range firstServers(c.Servers).All() {
		next := min(c.Net.DiskTime(nodeOf(id)), forever)
		_, writing := c.Net.Writing(nodeOf(id))
		if writing && d.times.of(id) > next {
			d.inSlowWrite = d.inSlowWrite.With(id)
		} else {
			d.times[id-1] = next
		}
	}
}

// endWrite records the end of a write, and reports whether it began while the disk was slower.
func (d *diskTracker) endWrite(id raft.ID) bool {
	if !d.inSlowWrite.Has(id) {
		return false
	}
	d.times[id-1] = 0 // make the next update use the current speed, even if another write has begun
	return true
}
