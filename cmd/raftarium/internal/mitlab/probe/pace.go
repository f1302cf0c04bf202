package probe

import (
	"strings"
	"sync/atomic"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// Some tests of the course submit commands as fast as they commit, for a fixed time. A solution encodes its
// whole log for each command. In real time, this work slows the clients down. In virtual time it is free, so
// the log would grow far longer, and the run would need more processor time than go test. Therefore the probe
// slows the clients down as the log grows.

// pacing measures the growth of the log. mu guards it, except for starts.
var pacing struct {
	starts          atomic.Int64 // number of the tester's calls of Start in a churn test
	highestApplied  int          // the highest index that any server has sent on applyCh
	recordedLatency int          // the greatest added latency so far, in ms
}

// Pace is the hook at the end of the Raft's Start. In the course's churn tests, the tester itself is the
// client and sends no RPCs. So Pace lets it sleep, a little longer after each call.
func Pace() {
	if strings.Contains(thisJob.Test, "Churn") && currentServer() == nil {
		time.Sleep(time.Duration(pacing.starts.Add(1)) * 6 * time.Microsecond)
	}
}

// paceLatency returns the latency that slows down a client's request in a test of the course. It is at most
// 50 ms, which is below the usual timeouts of clerks. The caller holds mu.
func (c *call) paceLatency() time.Duration {
	fromRaft := c.sender != nil
	// A shard controller sends a few requests for each shard, one after the other, and the course gives it
	// 2 s for all of them. So only the operations of clerks slow down.
	fromController := thisJob.Sharded && !c.ofOperation
	measuresSpeed := strings.Contains(thisJob.Test, "Speed")
	if !thisJob.Course || fromRaft || fromController || measuresSpeed {
		return 0
	}

	// The single server has no log. But its clients make thousands of requests in a second, and the tape
	// has each value.
	if thisJob.Single {
		return time.Duration(min(c.net.requests, 500)) * 10 * time.Microsecond
	}
	return time.Duration(min(pacing.highestApplied, 500)) * 100 * time.Microsecond
}

// addedLatency returns all latency by which the probe slows a request down. In a test of the course, it
// records each new maximum, because the delay may make that test miss a deadline. The caller holds mu.
func (c *call) addedLatency() time.Duration {
	added := c.paceLatency() + c.try.backoff()
	if ms := int(added.Milliseconds()); thisJob.Course && ms > pacing.recordedLatency {
		pacing.recordedLatency = ms
		emit(tape.Event{Kind: tape.Remark, Server: tape.None, N: ms, Text: job.LatencyRemark})
	}
	return added
}
