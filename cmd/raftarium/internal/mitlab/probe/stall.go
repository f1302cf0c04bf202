package probe

import (
	"sync/atomic"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// In virtual time, a goroutine runs until it blocks. A real one can be preempted anywhere, and the term or the log can
// change between its Unlock and its next Lock. A stall creates such a gap: it delays a goroutine before a Lock or a
// send on applyCh, or the minimal service before it reads that channel. Stalls are much longer than real gaps, so that
// a rare failure becomes frequent. Only our own tests switch them on.

// longestStall caps the random part of a stall, and a handler's delay in delayUntilApplied.
const longestStall = 600 * time.Millisecond

// stallState decides which goroutines stall.
type stallState struct {
	percent atomic.Int32 // the chance of a stall at each opportunity
	random  rng          // guarded by mu
}

var stalls = stallState{random: rng(splitMix(^thisJob.Seed))}

// drawStall decides at random whether one of inc's goroutines stalls, and returns the stall's length, or 0.
func (inc *incarnation) drawStall() time.Duration {
	percent := int(stalls.percent.Load())
	if percent == 0 || raceDetectorOn || !inc.isRecorded() {
		return 0
	}
	mu.Lock()
	defer mu.Unlock()
	if stalls.random.draw(100) >= percent {
		return 0
	}
	return time.Millisecond + stalls.random.upTo(stalls.random.upTo(longestStall)) // two draws favour short stalls
}

// maybeStall randomly delays the calling goroutine before the named action at the given site. inc is its server, and
// may be nil. Nothing stalls while the server holds a mutex, and service tests stall only service code.
func (inc *incarnation) maybeStall(at site, action string) {
	if stalls.percent.Load() == 0 || inc == nil || inc.locksHeld.Load() > 0 {
		return
	}
	if thisJob.Service && !at.inService() {
		return
	}
	if length := inc.drawStall(); length > 0 {
		inc.stall(at, action, length)
	}
}

// maybeStallService randomly delays the minimal service before it reads applyCh again. A real service can be slow
// whatever its Raft is doing, so this stall also happens while a sender holds a mutex.
func (inc *incarnation) maybeStallService() {
	if length := inc.drawStall(); length > 0 {
		inc.serviceSlowUntil = now() + length
		inc.stall(site{}, job.ApplyRead, length)
	}
}

// saveStall is long enough for a heartbeat to carry a new entry, and for a polling applier to notice its commit.
const saveStall = 300 * time.Millisecond

// mayStallSave reports whether the calling goroutine should be delayed if it's about to save. inc may be nil. Nothing
// stalls while the server holds a mutex, and neither do the driver's own calls, such as Start.
func (inc *incarnation) mayStallSave() bool {
	if raceDetectorOn || !inc.isRecorded() || !inc.stallsSaves.Load() || inc.locksHeld.Load() > 0 {
		return false
	}
	mu.Lock()
	defer mu.Unlock()
	return inc.serviceCalls == 0
}

// beforeSave handles a Persister call at the given site. inc may be nil.
//
// Delaying a save that holds a mutex would delay the applier too. So beforeSave only notes where that mutex was locked,
// and beforeLock delays the next goroutine that gets there.
func (inc *incarnation) beforeSave(at site) {
	if inc.isRecorded() && inc.locksHeld.Load() > 0 {
		inc.saveLock = inc.firstLock
	}
	if inc.mayStallSave() {
		inc.stall(at, "saving", saveStall)
	}
}

// beforeLock delays a Lock that led to the server's last save, if its saves are being stalled. inc may be nil.
func (inc *incarnation) beforeLock(at site) {
	if inc.mayStallSave() && at == inc.saveLock {
		inc.stall(at, "Lock", saveStall)
	}
}

// stall delays the calling goroutine before the named action at the given site. stacks.go matches this method by name.
func (inc *incarnation) stall(at site, action string, length time.Duration) {
	mu.Lock()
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
