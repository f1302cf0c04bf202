package probe

import (
	"slices"
	"sync"
	"time"
)

// A goroutine that waits for a real mutex does not count as blocked in a bubble of testing/synctest, so it
// would stop virtual time. The mutexes in this file wait on channels instead. They also know their holders
// and waiters, which mutexreport.go describes.

// RWMutex replaces sync.RWMutex. It serves its waiters in the order of their arrival.
type RWMutex struct {
	mu        sync.Mutex    // guards the next three fields; no goroutine blocks while it holds it
	holders   []lockRequest // one writer, or any number of readers
	queue     []lockRequest // the waiters
	contended bool          // it has had a waiter, and is in mutexes.contended

	guardsState bool // it is a field of a Raft; stateLocks sets this once, after Make
}

// lockRequest is a call of Lock or RLock that waits for a mutex or holds it.
type lockRequest struct {
	write       bool
	incarnation *incarnation  // the server of its goroutine, or nil
	site        site          // of the call
	since       time.Duration // when it got the mutex
	granted     chan struct{} // of a waiter; closed when it gets the mutex
}

// hasWriter reports whether a goroutine holds the write lock. The caller holds m.mu, or is the scheduler
// between two steps.
func (m *RWMutex) hasWriter() bool { return len(m.holders) > 0 && m.holders[0].write }

// available reports whether the present holders allow a further writer or reader. The caller holds m.mu.
func (m *RWMutex) available(write bool) bool {
	if write {
		return len(m.holders) == 0
	}
	return !m.hasWriter()
}

// grant makes a request a holder. The caller holds m.mu.
func (m *RWMutex) grant(r lockRequest) {
	r.since = now()
	m.holders = append(m.holders, r)
	if r.incarnation != nil && !raceDetectorOn {
		if r.incarnation.locksHeld.Add(1) == 1 {
			r.incarnation.firstLock = r.site
		}
	}
}

// acquire takes the write lock or a read lock, and reports whether it has got it. Without wait, it returns
// false instead of blocking. at is the place of the call. stacks.go has the name of this method.
func (m *RWMutex) acquire(write, wait bool, at site) bool {
	r := lockRequest{write: write, incarnation: currentServer(), site: at}
	if m.guardsState || thisJob.Service {
		r.incarnation.maybeStall(at, "Lock")
	}
	r.incarnation.blockIfPausedOrCrashed(m.guardsState)

	m.mu.Lock()
	if len(m.queue) == 0 && m.available(write) {
		m.grant(r)
		m.mu.Unlock()
		return true
	}
	if !wait {
		m.mu.Unlock()
		return false
	}
	r.granted = make(chan struct{})
	m.queue = append(m.queue, r)
	m.noteContention()
	m.mu.Unlock()

	<-r.granted
	return true
}

// release gives up the write lock or a read lock, and passes the mutex on to the next waiters.
func (m *RWMutex) release(write bool) {
	defer delayUntilApplied() // runs last, when this may have been the last mutex of a handler
	m.mu.Lock()
	defer m.mu.Unlock()
	if len(m.holders) == 0 || m.holders[0].write != write {
		panic("sync: unlock of a mutex that is not locked")
	}

	holder := m.removeHolder()
	if holder.incarnation != nil && !raceDetectorOn {
		holder.incarnation.locksHeld.Add(-1)
		holder.incarnation.mayHaveChanged.Store(true)
	}
	m.noteLongHold(holder)

	for len(m.queue) > 0 && m.available(m.queue[0].write) {
		m.grant(m.queue[0])
		close(m.queue[0].granted)
		m.queue = m.queue[1:]
	}
}

// removeHolder removes and returns the holder that is unlocking the mutex. RUnlock does not say which reader
// that is, so it takes the newest one of the calling server, or else the oldest of all. The caller holds m.mu.
func (m *RWMutex) removeHolder() lockRequest {
	i := len(m.holders) - 1
	for i > 0 && m.holders[i].incarnation != currentServer() {
		i--
	}
	holder := m.holders[i]
	m.holders = slices.Delete(m.holders, i, i+1)
	return holder
}

// Lock is as in package sync.
func (m *RWMutex) Lock() { m.acquire(true, true, caller(0)) }

// TryLock is as in package sync.
func (m *RWMutex) TryLock() bool { return m.acquire(true, false, caller(0)) }

// Unlock is as in package sync.
func (m *RWMutex) Unlock() { m.release(true) }

// RLock is as in package sync.
func (m *RWMutex) RLock() { m.acquire(false, true, caller(0)) }

// TryRLock is as in package sync.
func (m *RWMutex) TryRLock() bool { return m.acquire(false, false, caller(0)) }

// RUnlock is as in package sync.
func (m *RWMutex) RUnlock() { m.release(false) }

// RLocker is as in package sync.
func (m *RWMutex) RLocker() sync.Locker { return readLocker{m} }

// readLocker is the result of RLocker.
type readLocker struct{ m *RWMutex }

func (r readLocker) Lock()   { r.m.acquire(false, true, caller(0)) }
func (r readLocker) Unlock() { r.m.release(false) }

// Mutex replaces sync.Mutex. It must have only this field, because stateLocks treats a *Mutex as a *RWMutex.
type Mutex struct{ rw RWMutex }

// Lock is as in package sync.
func (m *Mutex) Lock() { m.rw.acquire(true, true, caller(0)) }

// TryLock is as in package sync.
func (m *Mutex) TryLock() bool { return m.rw.acquire(true, false, caller(0)) }

// Unlock is as in package sync.
func (m *Mutex) Unlock() { m.rw.release(true) }

// Once replaces sync.Once, in which later callers wait for a real mutex.
type Once struct {
	mu   sync.Mutex    // guards done
	done chan struct{} // made by the first call of Do, and closed when its function has returned
}

// Do is as in package sync.
func (o *Once) Do(f func()) {
	o.mu.Lock()
	if done := o.done; done != nil {
		o.mu.Unlock()
		o.wait(done)
		return
	}
	o.done = make(chan struct{})
	o.mu.Unlock()

	defer close(o.done)
	f()
}

// wait blocks until the first call of Do has returned. stacks.go has the name of this method.
func (*Once) wait(done chan struct{}) { <-done }
