package probe

import (
	"slices"
	"sync"
	"time"
)

// testing/synctest doesn't consider a goroutine blocked while it waits for a real mutex, so such a wait would freeze
// virtual time. The mutexes in this file wait on channels instead. They also track their holders and waiters for
// mutexreport.go.

// RWMutex replaces sync.RWMutex. It serves waiters in FIFO order.
type RWMutex struct {
	mu        sync.Mutex    // guards the next three fields; never held while blocking
	holders   []lockRequest // one writer, or any number of readers
	queue     []lockRequest // the waiters
	contended bool          // it has had a waiter, and is in mutexes.contended

	guardsState bool // it is a field of a Raft; stateLocks sets this once, after Make
}

// lockRequest is a Lock or RLock call that is waiting for or holding a mutex.
type lockRequest struct {
	write       bool
	incarnation *incarnation  // the calling goroutine's server, or nil
	site        site          // the call site
	since       time.Duration // when it acquired the mutex
	granted     chan struct{} // only for waiters; closed on acquisition
}

// hasWriter reports whether a goroutine holds the write lock. The caller holds m.mu, or is the scheduler
// between two steps.
func (m *RWMutex) hasWriter() bool { return len(m.holders) > 0 && m.holders[0].write }

// available reports whether the current holders leave m free for a writer or, if write is false, a reader. The caller
// holds m.mu.
func (m *RWMutex) available(write bool) bool {
	if write {
		return len(m.holders) == 0
	}
	return !m.hasWriter()
}

// grant gives r the mutex. The caller holds m.mu.
func (m *RWMutex) grant(r lockRequest) {
	r.since = now()
	m.holders = append(m.holders, r)
	if r.incarnation != nil && !raceDetectorOn {
		if r.incarnation.locksHeld.Add(1) == 1 {
			r.incarnation.firstLock = r.site
		}
	}
}

// acquire takes the write lock or a read lock for the given call site, and reports whether it succeeded. If wait is
// false, it fails instead of blocking. stacks.go matches this method by name.
func (m *RWMutex) acquire(write, wait bool, at site) bool {
	r := lockRequest{write: write, incarnation: currentServer(), site: at}
	if m.guardsState || thisJob.Service {
		r.incarnation.maybeStall(at, "Lock")
	}
	r.incarnation.beforeLock(at)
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
	defer delayUntilApplied() // runs last, since a handler may just have released its last mutex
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

// removeHolder removes and returns the holder that is unlocking the mutex. RUnlock does not say which reader that is,
// so it picks the calling server's newest, or else the oldest overall. The caller holds m.mu.
func (m *RWMutex) removeHolder() lockRequest {
	i := len(m.holders) - 1
	for i > 0 && m.holders[i].incarnation != currentServer() {
		i--
	}
	holder := m.holders[i]
	m.holders = slices.Delete(m.holders, i, i+1)
	return holder
}

// Lock replaces [sync.RWMutex.Lock].
func (m *RWMutex) Lock() { m.acquire(true, true, caller(0)) }

// TryLock replaces [sync.RWMutex.TryLock].
func (m *RWMutex) TryLock() bool { return m.acquire(true, false, caller(0)) }

// Unlock replaces [sync.RWMutex.Unlock].
func (m *RWMutex) Unlock() { m.release(true) }

// RLock replaces [sync.RWMutex.RLock].
func (m *RWMutex) RLock() { m.acquire(false, true, caller(0)) }

// TryRLock replaces [sync.RWMutex.TryRLock].
func (m *RWMutex) TryRLock() bool { return m.acquire(false, false, caller(0)) }

// RUnlock replaces [sync.RWMutex.RUnlock].
func (m *RWMutex) RUnlock() { m.release(false) }

// RLocker replaces [sync.RWMutex.RLocker].
func (m *RWMutex) RLocker() sync.Locker { return readLocker{m} }

type readLocker struct{ m *RWMutex }

func (r readLocker) Lock()   { r.m.acquire(false, true, caller(0)) }
func (r readLocker) Unlock() { r.m.release(false) }

// Mutex replaces sync.Mutex. It must have only this field, because stateLocks treats a *Mutex as a *RWMutex.
type Mutex struct{ rw RWMutex }

// Lock replaces [sync.Mutex.Lock].
func (m *Mutex) Lock() { m.rw.acquire(true, true, caller(0)) }

// TryLock replaces [sync.Mutex.TryLock].
func (m *Mutex) TryLock() bool { return m.rw.acquire(true, false, caller(0)) }

// Unlock replaces [sync.Mutex.Unlock].
func (m *Mutex) Unlock() { m.rw.release(true) }

// Once replaces sync.Once, in which later callers wait for a real mutex.
type Once struct {
	mu   sync.Mutex    // guards done
	done chan struct{} // created by the first Do, and closed when its function returns
}

// Do replaces [sync.Once.Do].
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

// wait blocks until the first Do has returned. stacks.go matches this method by name.
func (*Once) wait(done chan struct{}) { <-done }
