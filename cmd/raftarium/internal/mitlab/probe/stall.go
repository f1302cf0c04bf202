package probe

import (
	"sync/atomic"
	"time"

	"raftarium/netsim/cluster/recording/tape"
)

// In virtual time, a goroutine runs until it blocks. A real one can lose the processor anywhere,
// and the term or the log can change between its Unlock and its next Lock. Stalls create such
// gaps. They are much longer than real ones, so that a rare failure becomes frequent.

const longestStall = 600 * time.Millisecond

var (
	stallPercent atomic.Int32
	stallRNG     = rng(splitMix(^thisJob.Seed)) // guarded by mu
)

// maybeStall may delay the calling goroutine of l. It never does so within a critical section.
// A test of the service delays only the service.
func (l *incarnation) maybeStall(at site, before string) {
	percent := int(stallPercent.Load())
	if percent == 0 || raceDetectorOn || !l.isRecorded() || l.locksHeld.Load() > 0 || thisJob.Service && !at.inService() {
		return
	}
	mu.Lock()
	if stallRNG.draw(100) >= percent {
		mu.Unlock()
		return
	}
	length, over := time.Millisecond+stallRNG.upTo(stallRNG.upTo(longestStall)), make(chan struct{})
	record := func(passed time.Duration) {
		emit(tape.Event{Kind: tape.Stall, Server: l.id, N: int(passed.Microseconds()), Site: at.String(), Text: before})
	}
	afterStep(func() { record(0) }) // after the state of this step
	afterDelay(length, func() {
		record(length)
		flush() // the goroutine may panic
		close(over)
	})
	mu.Unlock()
	<-over
}
