package probe

import (
	"strings"
	"sync/atomic"
	"time"
)

// Some course tests submit commands as fast as they commit, for a fixed time. A solution encodes its whole log for each
// command, which slows the clients down in real time. In virtual time that work is free, so the log would grow far
// longer and the run would need more CPU time than go test. The probe therefore throttles the clients as the log grows.

// pacing tracks the log's growth. mu guards everything but starts.
var pacing struct {
	starts          atomic.Int64 // the tester's Start calls in a churn test
	highestApplied  int          // the highest index that any server has sent on applyCh
	recordedLatency int          // the greatest added latency so far, in ms
}

// Pace is the hook at the end of the Raft's Start. In the course's churn tests, the tester is itself the client and
// sends no RPCs, so Pace makes it sleep, a little longer after each call.
func Pace() {
	if strings.Contains(thisJob.Test, "Churn") && currentServer() == nil {
		time.Sleep(time.Duration(pacing.starts.Add(1)) * 6 * time.Microsecond)
	}
}

// paceLatency returns the extra latency for a client request in a course test. It is at most 50 ms, which is below
// typical clerk timeouts. ofOperation is call.ofOperation, and requests is the network's request count. The caller
// holds mu.
func paceLatency(fromRaft, ofOperation bool, requests int) time.Duration {
	// A shard controller sends a few requests per shard, sequentially, and the course allows 2 s for them all, so we
	// throttle only clerk operations.
	fromController := thisJob.Sharded && !ofOperation
	measuresSpeed := strings.Contains(thisJob.Test, "Speed")
	if !thisJob.Course || fromRaft || fromController || measuresSpeed {
		return 0
	}

	// The single server has no log, but its clients make thousands of requests per second, and every value goes on the
	// tape.
	if thisJob.Single {
		return time.Duration(min(requests, 500)) * 10 * time.Microsecond
	}
	return time.Duration(min(pacing.highestApplied, 500)) * 100 * time.Microsecond
}
