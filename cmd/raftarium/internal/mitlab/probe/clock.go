package probe

import (
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/turn"
)

// This file adapts the student's code to virtual time, which stands still while any goroutine runs.

// Now replaces time.Now.
func Now() time.Time { return exactNow().Add(turn.Lateness()) }

// Since replaces time.Since.
func Since(t time.Time) time.Duration { return Now().Sub(t) }

// Until replaces time.Until.
func Until(t time.Time) time.Duration { return t.Sub(Now()) }

// exactNow returns the virtual time. Packages are initialized outside the bubble, so it's epoch until the run starts.
func exactNow() time.Time {
	if !scheduler.started.Load() {
		return epoch
	}
	return time.Now()
}

// lastStamp is the last result of DistinctNow, in ns. Goroutines take turns, and an atomic would hide data races.
var lastStamp int64

// DistinctNow replaces time.Now where its nanoseconds may serve as a service's ID or as the seed of an election
// timeout. It never returns the same time twice, because such code relies on a real clock to advance between readings.
//
//go:norace
func DistinctNow() time.Time {
	t := exactNow()
	lastStamp = max(lastStamp+1, t.UnixNano())
	return time.Unix(0, lastStamp)
}

// Sleep replaces time.Sleep. Like a real sleep, it takes a little longer than requested, because code
// relies on time.Since(start) > d afterwards.
func Sleep(d time.Duration) {
	const shortest = 50 * time.Microsecond
	time.Sleep(max(d, shortest) + time.Microsecond)
	currentServer().blockIfPausedOrCrashed(false)
}

// AfterFunc replaces time.AfterFunc, whose goroutine would belong to no server.
func AfterFunc(d time.Duration, f func()) *time.Timer {
	inc := currentServer()
	return time.AfterFunc(d, func() {
		inc.adoptGoroutine()
		inc.blockIfPausedOrCrashed(false)
		f()
	})
}

// GOMAXPROCS replaces runtime.GOMAXPROCS. Goroutines take turns, so more threads would only cost time.
func GOMAXPROCS(int) int { return 1 }

// A Loop may initially run mostIterations times without the clock advancing. Each forced sleep cuts that allowance by
// an eighth, down to fewestIterations.
const (
	mostIterations   = 4096
	fewestIterations = 2
)

// Loop monitors one execution of a for statement that has at most a condition. A loop that polls without sleeping works
// in real time, but would freeze virtual time. Loop forces it to sleep after many iterations without the clock
// advancing, and then ever sooner, to save CPU time.
type Loop struct {
	iterations int           // since the clock last advanced
	allowed    int           // iterations before the next forced sleep; 0 in a new Loop
	at         time.Duration // the virtual time of the last iteration
}

// Turn is the hook after each iteration, and is unrelated to package turn. stacks.go matches this method by name.
func (l *Loop) Turn() {
	if t := now(); t != l.at || l.allowed == 0 { // the loop is new, or let time pass on its own
		*l = Loop{at: t, allowed: mostIterations}
	}
	l.iterations++
	if l.iterations < l.allowed || !scheduler.started.Load() {
		return
	}

	// A long computation needs only a few forced sleeps. A loop that gets this far has had dozens.
	if l.allowed == fewestIterations+1 {
		warnOfBusyLoop(caller(0).String())
	}
	Sleep(time.Millisecond)
	*l = Loop{at: now(), allowed: max(l.allowed*7/8, fewestIterations)}
}

// warnOfBusyLoop warns about the loop at the given site, which is "" outside the student's files.
func warnOfBusyLoop(at string) {
	if at == "" {
		return
	}
	mu.Lock()
	defer mu.Unlock()
	warn("busy loop", "This loop never sleeps or blocks. `lab` slowed it down so that virtual time could pass.", at)
}
