package probe

import (
	"sync/atomic"
	"time"

	"raftarium/netsim/cluster/recording/tape"
)

// In virtual time, a goroutine runs until it blocks. A real one can lose the processor anywhere, and the term
// or the log can change between its Unlock and its next Lock. A stall creates such a gap: it delays a goroutine
// before a Lock or a send on applyCh. Stalls are much longer than real gaps, so that a rare failure becomes
// frequent. Only our own tests switch them on.

// longestStall limits the random part of a stall, and the delay of a handler in delayUntilApplied.
const longestStall = 600 * time.Millisecond

// stallState decides which goroutines stall.
type stallState struct {
	percent atomic.Int32 // the chance of a stall at each opportunity
	random  rng          // guarded by mu
}

var stalls = stallState{random: rng(splitMix(^thisJob.Seed))}

// maybeStall delays the calling goroutine at random. inc is its server, and may be nil. at is the place of the
// action that it is about to perform, and action its name. No goroutine stalls while its server holds
// a mutex, and a test of the service stalls only the code of the service. stacks.go has the name of this method.
func (inc *incarnation) maybeStall(at site, action string) {
	percent := int(stalls.percent.Load())
	if percent == 0 || raceDetectorOn || !inc.isRecorded() || inc.locksHeld.Load() > 0 {
		return
	}
	if thisJob.Service && !at.inService() {
		return
	}

	mu.Lock()
	if stalls.random.draw(100) >= percent {
		mu.Unlock()
		return
	}
	length := time.Millisecond + stalls.random.upTo(stalls.random.upTo(longestStall)) // two draws favor short stalls
	inc.delayedUntil = max(inc.delayedUntil, now()+length)
	over := make(chan struct{})
	// The tape gets one event at the start of the stall, and one with its length at the end.
	record := func(passed time.Duration) {
		emit(tape.Event{Kind: tape.Stall, Server: inc.id, N: int(passed.Microseconds()), Site: at.String(), Text: action})
	}
	afterStep(func() { record(0) })
	afterDelay(length, func() {
		record(length)
		flush() // the goroutine may panic
		close(over)
	})
	mu.Unlock()

	<-over
}
