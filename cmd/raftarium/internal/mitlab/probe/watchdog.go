package probe

import (
	"fmt"
	"reflect"
	"runtime/debug"
	"runtime/metrics"
	"sync/atomic"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/cpu"
	"raftarium/netsim/cluster/recording/tape"
)

// watchdogStops reports that the guard holds mu. It runs outside the bubble and has no virtual clock.
var watchdogStops bool

func readMetric(name string) uint64 {
	s := []metrics.Sample{{Name: name}}
	metrics.Read(s)
	return s[0].Value.Uint64()
}

func memoryInUse() uint64 {
	return readMetric("/memory/classes/heap/objects:bytes") + readMetric("/memory/classes/heap/stacks:bytes")
}

// These channels are made outside the bubble, so that virtual time stops during a wait for them.
var (
	realWork, realDone = make(chan func()), make(chan struct{})
	outside            atomic.Bool
)

func workInRealTime() {
	for f := range realWork {
		outside.Store(true)
		f()
		outside.Store(false)
		realDone <- struct{}{}
	}
}

// RealTime returns a function that calls f outside the bubble. The course's check of
// linearizability needs this: its search may end only by its timeout.
func RealTime[F any](f F) F {
	v := reflect.ValueOf(f)
	return reflect.MakeFunc(v.Type(), func(args []reflect.Value) (results []reflect.Value) {
		realWork <- func() { results = v.Call(args) }
		<-realDone
		return results
	}).Interface().(F)
}

// runWatchdog enforces the limits of time and memory. Its stopwatch ignores the load of the machine.
func runWatchdog() {
	debug.SetMaxStack(16 << 20)
	debug.SetGCPercent(400)
	debug.SetMemoryLimit(int64(thisJob.Memory / 2))
	stop := func(rule, text string) {
		mu.Lock()
		watchdogStops = true
		lines := listGoroutines(true, tape.None)
		if rule == job.EndlessLoop && len(lines) == 0 {
			rule, lines = job.Unsupported, listGoroutines(false, tape.None)
			text += " None of your code is running. Virtual time stops while a goroutine waits for a file, a socket, or a channel or timer in a package variable."
		}
		failNow(tape.None, job.Finding{Rule: rule, Text: text, Lines: lines})
	}

	stopwatch := cpu.NewStopwatch()
	var last int64          // the virtual time
	var moved time.Duration // the reading of the stopwatch at its last change
	for range time.Tick(50 * time.Millisecond) {
		used := stopwatch.Read()
		if c := clock.Load(); c != last || outside.Load() {
			last, moved = c, used
		}
		switch longest := max(thisJob.Time/3, time.Second); {
		case memoryInUse() > thisJob.Memory*3/4:
			stop(job.MemoryLimit, fmt.Sprintf("The run is about to exceed %d MB of memory. --memory allows more.", thisJob.Memory>>20))
		case used-moved > longest:
			stop(job.EndlessLoop, fmt.Sprintf("Virtual time has stood still for %v.", longest.Round(time.Second)))
		case used > thisJob.Time:
			stop(job.TimeLimit, fmt.Sprintf("The run has not ended after %v. --time allows more.", thisJob.Time))
		}
	}
}
