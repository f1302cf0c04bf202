package probe

import (
	"strings"
	"sync/atomic"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// Some tests of the course submit commands as fast as they commit, and a solution encodes its whole
// log for each. In real time, this work slows the clients down. In virtual time it does not, and
// such a test would take longer than in real time. So its clients slow down as the log grows.

var (
	starts          atomic.Int64
	highestApplied  int // guarded by mu
	recordedLatency int // the greatest added latency so far, in ms; guarded by mu
)

// Pace follows a call of Start.
func Pace() {
	if strings.Contains(thisJob.Test, "Churn") && currentServer() == nil {
		time.Sleep(time.Duration(starts.Add(1)) * 6 * time.Microsecond)
	}
}

// paceLatency returns the additional latency of a request. It stays below the usual timeouts of clerks.
func (c *call) paceLatency() time.Duration {
	// A controller sends a few requests for each shard, one after the other, and the course gives it
	// 2 s for all of them. So only the operations of clerks slow down.
	fromController := thisJob.Sharded && !c.ofOperation
	if c.sender != nil || fromController || !thisJob.Course || strings.Contains(thisJob.Test, "Speed") {
		return 0
	}
	if thisJob.Single { // its clients make thousands of requests in a second, and the tape has each value
		return time.Duration(min(c.net.calls, 500)) * 10 * time.Microsecond
	}
	return time.Duration(min(highestApplied, 500)) * 100 * time.Microsecond
}

// addedLatency returns the latency by which we slow a request down. In a test of the course, it
// records each new maximum, because that test may miss a deadline. The caller holds mu.
func (c *call) addedLatency() time.Duration {
	added := c.paceLatency() + c.try.backoff()
	if ms := int(added.Milliseconds()); thisJob.Course && ms > recordedLatency {
		recordedLatency = ms
		emit(tape.Event{Kind: tape.Remark, Server: tape.None, N: ms, Text: job.LatencyRemark})
	}
	return added
}
