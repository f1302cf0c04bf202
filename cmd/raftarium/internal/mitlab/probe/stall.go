package probe

import (
	"sync/atomic"
	"time"

	"raftarium/netsim/cluster/recording/tape"
)

// In virtual time, a goroutine runs until it blocks. A real one can be preempted anywhere, and the term or the log can
// change between its Unlock and its next Lock. A stall creates such a gap: it delays a goroutine before a Lock or a
// send on applyCh. Stalls are much longer than real gaps, so that a rare failure becomes frequent. Only our own tests
// switch them on.

// longestStall caps the random part of a stall, and a handler's delay in delayUntilApplied.
const longestStall = 600 * time.Millisecond

// stallState decides which goroutines stall.
type stallState struct {
	percent atomic.Int32 // the chance of a stall at each opportunity
	random  rng          // guarded by mu
}

var stalls = stallState{random: rng(splitMix(^thisJob.Seed))}

// maybeStall randomly delays the calling goroutine before the named action at the given site. inc is its server, and
// may be nil. Nothing stalls while the server holds a mutex, and service tests stall only service code. stacks.go
// matches this method by name.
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
	length := time.Millisecond + stalls.random.upTo(stalls.random.upTo(longestStall)) // two draws favour short stalls
	inc.delayedUntil = max(inc.delayedUntil, now()+length)
	over := make(chan struct{})
	// Record one event when the stall starts, and another, with its length, when it ends.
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
