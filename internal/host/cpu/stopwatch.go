package cpu

import (
	"regexp"
	"runtime"
	"runtime/metrics"
	"strings"
	"time"
)

// Stopwatch measures the time that counts towards a limit: this process's CPU time, plus wall-clock time during which
// all its goroutines are blocked. Time spent suspended, or waiting for a CPU or the operating system, doesn't count.
// Infinite loops and deadlocks therefore hit the limit, but correct code on a busy machine doesn't.
//
// A Stopwatch must be used by a single goroutine outside the code being measured.
type Stopwatch struct {
	clock     func() time.Time
	processor func() time.Duration
	activity  func() activity

	total time.Duration // time counted before the current interval
	// The values of clock and processor at the start of the current interval.
	since     time.Time
	usedSince time.Duration
}

// interval is the wall-clock time between activity samples.
const interval = 200 * time.Millisecond

// NewStopwatch returns a Stopwatch that starts now.
func NewStopwatch() *Stopwatch {
	return &Stopwatch{clock: time.Now, processor: Time, activity: currentActivity, since: time.Now(), usedSince: Time()}
}

// Read returns the time counted so far. Call it at least ten times a second, because it only detects blocked goroutines
// when called.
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
		// A longer gap between calls means that the process wasn't running.
		s.total += max(used, min(elapsed, 2*interval))
	case inSystemCall:
		// Only our own polling used the CPU, and even an hour of that mustn't hit a limit.
	}

	// Exclude the cost of sampling from the next interval.
	s.since = s.clock()
	s.usedSince = s.processor()
	return s.total
}

// ClockLimit returns the wall-clock time after which a supervisor should give up on a process that still hasn't reached
// its [Stopwatch] limit. The cause is unknown in that case, so the student must not lose points.
func ClockLimit(limit time.Duration) time.Duration {
	const year = 365 * 24 * time.Hour // keeps the product from overflowing
	return max(10*min(limit, year), 5*time.Minute)
}

// activity summarizes the state of all goroutines except the Stopwatch's.
type activity int

const (
	working      activity = iota // some goroutine is running or runnable
	inSystemCall                 // none is runnable, but one is in a system call, such as writing to a full pipe
	blocked                      // all are waiting on a channel, lock, timer or socket
)

func currentActivity() activity {
	// Dumping thousands of goroutine stacks is expensive, so try this cheaper check first.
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

// These patterns match the goroutine state in a stack trace's first line. Any other state, such as waiting for the
// garbage collector, counts as working.
var (
	blockedState    = regexp.MustCompile(`^goroutine [^[]*\[(chan |select|sleep|sync\.|synctest\.|coroutine|IO wait)`)
	systemCallState = regexp.MustCompile(`^goroutine [^[]*\[syscall`)
)

// activityOf classifies a dump of all goroutine stacks, skipping the first, which is the caller's.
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
