package liveness

import (
	"time"

	"raftarium/raft"
)

// writeTimes has the duration of a write on each server.
type writeTimes [raft.MaxServers]time.Duration

func (w *writeTimes) of(id raft.ID) time.Duration { return w[id-1] }

// slowest returns the longest write of some servers.
func (w *writeTimes) slowest(servers Set) time.Duration {
	var longest time.Duration
	for id := range servers.all() {
		longest = max(longest, w.of(id))
	}
	return longest
}

// diskTracker follows the speed of the disks. A write in progress keeps its duration when its disk
// becomes quick again, so the disk counts as slow until this write ends.
type diskTracker struct {
	times writeTimes
	// inSlowWrite are the servers whose write in progress began on a slower disk.
	inSlowWrite Set
}

// update records the time of a write on each disk. A write in progress keeps its older, longer time.
func (d *diskTracker) update(c *Cluster) {
	d.inSlowWrite = 0
	for id := range firstServers(c.Servers).all() {
		next := min(c.Net.DiskTime(nodeOf(id)), forever)
		_, writing := c.Net.Writing(nodeOf(id))
		if writing && d.times.of(id) > next {
			d.inSlowWrite = d.inSlowWrite.With(id)
		} else {
			d.times[id-1] = next
		}
	}
}

// endWrite records the end of a write, and reports whether it began on a slower disk.
func (d *diskTracker) endWrite(id raft.ID) bool {
	if !d.inSlowWrite.Has(id) {
		return false
	}
	d.times[id-1] = 0 // the next update takes the present speed, even if another write has begun
	return true
}
