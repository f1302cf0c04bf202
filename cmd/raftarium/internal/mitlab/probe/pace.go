package probe

import (
	"strings"
	"sync/atomic"
	"time"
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
// 50 ms, which is below the usual timeouts of clerks. ofOperation is as in call, and requests counts those of the
// network. The caller holds mu.
func paceLatency(fromRaft, ofOperation bool, requests int) time.Duration {
	// A shard controller sends a few requests for each shard, one after the other, and the course gives it
	// 2 s for all of them. So only the operations of clerks slow down.
	fromController := thisJob.Sharded && !ofOperation
	measuresSpeed := strings.Contains(thisJob.Test, "Speed")
	if !thisJob.Course || fromRaft || fromController || measuresSpeed {
		return 0
	}

	// The single server has no log. But its clients make thousands of requests in a second, and the tape
	// has each value.
	if thisJob.Single {
		return time.Duration(min(requests, 500)) * 10 * time.Microsecond
	}
	return time.Duration(min(pacing.highestApplied, 500)) * 100 * time.Microsecond
}
