package probe

import (
	"testing"
	"testing/synctest"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/turn"
	"raftarium/netsim/cluster/recording/tape"
)

// Package build makes the goroutines of the probe take turns, like those of the student. It leaves
// out watchdog.go, and this file, which gives the turns.

// Main makes the run and ends the process. tests has the course's tests by name.
func Main(t *testing.T, tests map[string]func(*testing.T)) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(epoch))
		kick = make(chan struct{}, 1)
		turn.Start(splitMix(thisJob.Seed))
		started.Store(true)
		afterDelay(time.Second, checkForHangs)
		if thisJob.Sharded {
			emit(tape.Event{Kind: tape.Remark, Server: tape.None, Text: job.ShardedRemark})
		}
		go runScheduler()
		defer func() {
			if r := recover(); r != nil {
				panic(r)
			}
			finish(t.Failed())
		}()
		if thisJob.Course {
			tests[thisJob.Test](t)
		} else {
			drive()
		}
	})
}

func wakeScheduler() {
	select {
	case kick <- struct{}{}:
	default:
	}
}

// runScheduler delivers one message at a time, and waits until all goroutines have blocked again. Only
// then does it read states.
func runScheduler() {
	alarm := time.NewTimer(time.Hour)
	for {
		turn.Run()
		mu.Lock()
		clock.Store(int64(now()))
		recordStep()
		select {
		case <-kick:
		default:
		}
		next := timers[0] // patrol is always pending
		if next.at <= now() {
			timers = timers[1:]
			next.fire()
			mu.Unlock()
			continue
		}
		if next.at-now() > 2*baseLatency {
			flush() // a timer of the student may fire next, and panic
		}
		mu.Unlock()
		alarm.Reset(next.at - now())
		turn.Idle(alarm.C, kick)
	}
}
