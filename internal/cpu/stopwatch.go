package cpu

import (
	"regexp"
	"runtime"
	"runtime/metrics"
	"strings"
	"time"
)

// Stopwatch measures the time that counts against a limit: the processor time of this process, and
// the real time in which all its goroutines are blocked. Time in which the process is stopped, or
// waits for a processor or for the operating system, does not count. So a loop and a deadlock reach a
// limit, but correct code on a busy machine does not.
//
// A Stopwatch belongs to one goroutine, which is not part of the measured code.
type Stopwatch struct {
	clock     func() time.Time
	processor func() time.Duration
	activity  func() activity

	total time.Duration // up to the start of the present interval
	// The values of clock and processor at the start of the present interval.
	since     time.Time
	usedSince time.Duration
}

// interval is the real time between two samples of the activity.
const interval = 200 * time.Millisecond

// NewStopwatch returns a Stopwatch that starts now.
func NewStopwatch() *Stopwatch {
	return &Stopwatch{clock: time.Now, processor: Time, activity: currentActivity, since: time.Now(), usedSince: Time()}
}

// Read returns the time that has counted so far. Call it at least ten times a second, because it sees
// blocked goroutines only during a call.
func (s *Stopwatch) Read() time.Duration {
	elapsed := s.clock().Sub(s.since)
	used := s.processor() - s.usedSince
	if elapsed < interval {
		return s.total + used
	}

	state := working
	if used < elapsed/2 {
		state = s.activity()
	}
	switch state {
	case working:
		s.total += used
	case blocked:
		// A longer gap between two calls means that the process did not run.
		s.total += max(used, min(elapsed, 2*interval))
	case inSystemCall:
		// Only the caller has used the processor. An hour of its polling must not reach a limit.
	}

	// The next interval does not include the cost of the sample.
	s.since = s.clock()
	s.usedSince = s.processor()
	return s.total
}

// ClockLimit returns the real time after which a supervisor abandons a process that has not yet reached
// its limit on a [Stopwatch]. The cause is then unknown, so the result must cost no points.
func ClockLimit(limit time.Duration) time.Duration {
	const year = 365 * 24 * time.Hour // keeps the product from overflowing
	return max(10*min(limit, year), 5*time.Minute)
}

// activity is the state of all goroutines except that of the Stopwatch.
type activity int

const (
	working      activity = iota // a goroutine runs, or is ready to run
	inSystemCall                 // none is ready, but one waits for the system, as in a write to a full pipe
	blocked                      // all wait for a channel, a lock, a timer or a socket
)

func currentActivity() activity {
	// The traces of thousands of goroutines are expensive, so this cheaper evidence comes first.
	ready := []metrics.Sample{{Name: "/sched/goroutines/runnable:goroutines"}}
	metrics.Read(ready)
	if ready[0].Value.Uint64() > 0 {
		return working
	}

	for size := 64 << 10; ; size *= 4 {
		traces := make([]byte, size)
		if n := runtime.Stack(traces, true); n < size {
			return activityOf(string(traces[:n]))
		}
	}
}

// The first line of a stack trace has the state of its goroutine. Any state that these patterns do not
// know, such as a wait for the garbage collector, counts as work.
var (
	blockedState    = regexp.MustCompile(`^goroutine [^[]*\[(chan |select|sleep|sync\.|synctest\.|coroutine|IO wait)`)
	systemCallState = regexp.MustCompile(`^goroutine [^[]*\[syscall`)
)

// activityOf reads the stack traces of all goroutines. The first is that of the caller.
func activityOf(traces string) activity {
	state := blocked
	for _, trace := range strings.Split(traces, "\n\n")[1:] {
		switch {
		case blockedState.MatchString(trace):
		case strings.Contains(trace, "\nos/signal.signal_recv("): // this goroutine is always in a system call
		case systemCallState.MatchString(trace):
			state = inSystemCall
		default:
			return working
		}
	}
	return state
}
