package probe

import (
	"strings"
	"sync/atomic"
	"time"
)

// Some tests of the course submit commands as fast as they commit, and a solution encodes its whole
// log for each. In real time, this work slows the clients down. In virtual time it does not, and
// such a test would take longer than in real time. So its clients slow down as the log grows.

var (
	starts         atomic.Int64
	highestApplied int // guarded by mu
)

// Pace follows a call of Start.
func Pace() {
	if strings.Contains(task.Test, "Churn") && running() == nil {
		time.Sleep(time.Duration(starts.Add(1)) * 6 * time.Microsecond)
	}
}

// pace returns the additional latency of a request. It stays below the usual timeouts of clerks.
func (e *ClientEnd) pace() time.Duration {
	if e.owner != nil || !task.Course || strings.Contains(task.Test, "Speed") {
		return 0
	}
	if task.Single { // its clients make thousands of requests in a second, and the tape has each value
		return time.Duration(min(e.net.calls, 500)) * 10 * time.Microsecond
	}
	return time.Duration(min(highestApplied, 500)) * 100 * time.Microsecond
}
