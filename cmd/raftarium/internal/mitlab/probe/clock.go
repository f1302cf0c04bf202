package probe

import (
	"sync/atomic"
	"time"
)

// This file adapts the student's code to virtual time, which stands still while any goroutine runs.

// Now replaces time.Now. Packages are initialized outside the bubble, so until the run starts, Now
// returns the time of that start.
func Now() time.Time {
	if !scheduler.started.Load() {
		return epoch
	}
	return time.Now()
}

// lastStamp is the last result of DistinctNow, in ns.
var lastStamp atomic.Int64

// DistinctNow replaces time.Now where a service reads its nanoseconds, and never returns the same time twice.
// Services often use the nanoseconds as an ID, because a real clock moves between two readings.
func DistinctNow() time.Time {
	t := Now()
	lastStamp.Store(max(lastStamp.Load()+1, t.UnixNano()))
	return time.Unix(0, lastStamp.Load())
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

// The number of iterations that a Loop may make at one instant begins at mostIterations. It shrinks by an
// eighth with each forced sleep, down to fewestIterations.
const (
	mostIterations   = 4096
	fewestIterations = 2
)

// Loop watches one execution of a for statement that has at most a condition. A loop that polls without
// sleeping works in real time, but would stop virtual time. So Loop forces it to sleep after many iterations
// at one instant, and then after fewer and fewer, which saves processor time.
type Loop struct {
	iterations int           // at the instant at
	allowed    int           // iterations before the next forced sleep; 0 in a new Loop
	at         time.Duration // the virtual time of the last iteration
}

// Turn is the hook after each iteration, and has nothing to do with package turn. stacks.go has the name of this
// method.
func (l *Loop) Turn() {
	if t := now(); t != l.at || l.allowed == 0 { // the loop is new, or has let time pass by itself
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

// warnOfBusyLoop warns of the loop at a site. The site is "" if the loop is not in the student's files.
func warnOfBusyLoop(at string) {
	if at == "" {
		return
	}
	mu.Lock()
	defer mu.Unlock()
	warn("busy loop", "A loop never sleeps or blocks. It was slowed down, so that virtual time can pass.", at)
}
