package probe

import (
	"fmt"
	"reflect"
	"runtime/debug"
	"runtime/metrics"
	"sync/atomic"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/host/cpu"
	"raftarium/netsim/cluster/recording/tape"
)

// This file holds the two goroutines that run outside the bubble, in real time. They don't take turns, so package build
// leaves it unchanged. The exemption goes by file name: see build's withoutTurns.

// watchdogState is the state that these goroutines share with the bubble.
type watchdogState struct {
	// endsRun means that the watchdog holds mu, which guards this field, and is recording a failure.
	endsRun bool

	// RealTime sends a function on work, and waits for workDone. The channels are made outside the
	// bubble, so virtual time stops during this wait.
	work     chan func()
	workDone chan struct{}
	working  atomic.Bool // such a function is running
}

var watchdog = watchdogState{work: make(chan func()), workDone: make(chan struct{})}

// runWatchdog ends the run if it exceeds its memory or time limit, or if virtual time stops advancing. Its stopwatch
// discounts machine load.
func runWatchdog() {
	debug.SetMaxStack(16 << 20) // make infinite recursion fail long before memory runs out
	debug.SetGCPercent(400)
	debug.SetMemoryLimit(int64(thisJob.Memory / 2))

	longestStandstill := max(thisJob.Time/3, time.Second)
	stopwatch := cpu.NewStopwatch()
	var virtualTime int64         // as last seen
	var lastAdvance time.Duration // stopwatch reading when virtualTime last changed
	for range time.Tick(50 * time.Millisecond) {
		used := stopwatch.Read()
		if t := scheduler.lastStep.Load(); t != virtualTime || watchdog.working.Load() {
			virtualTime = t
			lastAdvance = used
		}

		switch {
		case memoryInUse() > thisJob.Memory*3/4:
			failFromWatchdog(job.MemoryLimit, fmt.Sprintf("The run was close to its memory limit of %d MB. Use --memory to raise the limit.", thisJob.Memory>>20))
		case used-lastAdvance > longestStandstill:
			failFromWatchdog(job.EndlessLoop, fmt.Sprintf("`lab` waited %v, but virtual time didn't advance.", longestStandstill.Round(time.Second)))
		case used > thisJob.Time:
			failFromWatchdog(job.TimeLimit, fmt.Sprintf("The run didn't end within its time limit of %v. Use --time to raise the limit.", thisJob.Time))
		}
	}
}

// failFromWatchdog fails the run, listing the student's lines that are executing. If virtual time is stuck but no
// student code is running, it isn't an endless loop, so the run is not judged.
func failFromWatchdog(rule, text string) {
	mu.Lock()
	watchdog.endsRun = true
	lines := listGoroutines(runningGoroutines, tape.None)
	if rule == job.EndlessLoop && len(lines) == 0 {
		rule = job.Unsupported
		cause, waiters := explainStandstill()
		text += " None of your code was running." + cause
		lines = waiters
	}
	failNow(tape.None, job.Finding{Rule: rule, Text: text, Lines: lines, InUnrecordedStep: true})
}

// memoryInUse returns the bytes used by heap objects and stacks.
func memoryInUse() uint64 {
	return readMetric("/memory/classes/heap/objects:bytes") + readMetric("/memory/classes/heap/stacks:bytes")
}

func readMetric(name string) uint64 {
	samples := []metrics.Sample{{Name: name}}
	metrics.Read(samples)
	return samples[0].Value.Uint64()
}

// RealTime wraps f to run outside the bubble. The course's linearizability check needs this: its search may only end by
// timing out, which can't happen while the search itself freezes virtual time.
func RealTime[F any](f F) F {
	v := reflect.ValueOf(f)
	return reflect.MakeFunc(v.Type(), func(args []reflect.Value) (results []reflect.Value) {
		watchdog.work <- func() { results = v.Call(args) }
		<-watchdog.workDone
		return results
	}).Interface().(F)
}

// workInRealTime calls the functions that RealTime passes to it.
func workInRealTime() {
	for f := range watchdog.work {
		watchdog.working.Store(true)
		f()
		watchdog.working.Store(false)
		watchdog.workDone <- struct{}{}
	}
}
