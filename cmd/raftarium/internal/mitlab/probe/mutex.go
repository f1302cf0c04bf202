package probe

import (
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// stuckAfter is the time after which an unfinished call is a deadlock. It is longer
// than six failed RPCs in a row, which take up to 7 s each in the course's tests.
const stuckAfter = 45 * time.Second

// RWMutex replaces sync.RWMutex. A goroutine that waits for a real mutex stops virtual time. One
// that waits for this one does not.
type RWMutex struct {
	mu          sync.Mutex
	holders     []lockRequest
	queue       []lockRequest
	contended   bool
	guardsState bool // see stateLocks
}

type lockRequest struct {
	write       bool
	incarnation *incarnation
	site        site
	since       time.Duration
	granted     chan struct{}
}

// longHold describes the longest time for which a line held a lock.
type longHold struct {
	duration time.Duration
	waiters  []job.Line
}

// locks has the data for reports. Its mutex is taken last.
var locks struct {
	sync.Mutex
	contended []*RWMutex
	long      map[string]longHold
}

func (m *RWMutex) available(write bool) bool {
	return len(m.holders) == 0 || !write && !m.holders[0].write
}

func (m *RWMutex) grant(c lockRequest) {
	c.since = now()
	m.holders = append(m.holders, c)
	if c.incarnation != nil && !raceDetectorOn {
		c.incarnation.locksHeld.Add(1)
	}
}

func (m *RWMutex) acquire(write, wait bool, at site) bool {
	c := lockRequest{write: write, incarnation: currentServer(), site: at}
	if m.guardsState || thisJob.Service {
		c.incarnation.maybeStall(at, "Lock")
	}
	c.incarnation.blockIfPausedOrCrashed(m.guardsState)
	m.mu.Lock()
	if ok := len(m.queue) == 0 && m.available(write); ok || !wait {
		if ok {
			m.grant(c)
		}
		m.mu.Unlock()
		return ok
	}
	c.granted = make(chan struct{})
	m.queue = append(m.queue, c)
	if !m.contended {
		m.contended = true
		locks.Lock()
		locks.contended = append(locks.contended, m)
		locks.Unlock()
	}
	m.mu.Unlock()
	<-c.granted
	return true
}

func (m *RWMutex) release(write bool) {
	defer delayUntilApplied()
	m.mu.Lock()
	defer m.mu.Unlock()
	if len(m.holders) == 0 || m.holders[0].write != write {
		panic("sync: unlock of a mutex that is not locked")
	}
	// Readers are anonymous. The newest one of this server is the likeliest to leave.
	i := len(m.holders) - 1
	for i > 0 && m.holders[i].incarnation != currentServer() {
		i--
	}
	c := m.holders[i]
	m.holders = slices.Delete(m.holders, i, i+1)
	if c.incarnation != nil && !raceDetectorOn {
		c.incarnation.locksHeld.Add(-1)
		c.incarnation.mayHaveChanged.Store(true)
	}
	if d := now() - c.since; d > 0 && (m.guardsState || len(m.queue) > 0) && c.incarnation != nil && !c.incarnation.crashed.Load() {
		m.noteLongHold(c.site.String(), d)
	}
	for len(m.queue) > 0 && m.available(m.queue[0].write) {
		m.grant(m.queue[0])
		close(m.queue[0].granted)
		m.queue = m.queue[1:]
	}
}

// shortestLongHold is the shortest hold that causes a warning.
const shortestLongHold = 5 * time.Millisecond

func (m *RWMutex) noteLongHold(at string, d time.Duration) {
	locks.Lock()
	defer locks.Unlock()
	if at != "" && d >= shortestLongHold && d > locks.long[at].duration {
		if locks.long == nil {
			locks.long = map[string]longHold{}
		}
		locks.long[at] = longHold{d, m.waiters()}
	}
}

func (m *RWMutex) waiters() []job.Line {
	var lines []job.Line
	for _, c := range m.queue {
		lines = append(lines, job.Line{Text: "waiting for it", Site: c.site.calls()})
	}
	return mergeEqualLines(lines)
}

func (m *RWMutex) heldBy(server int) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.ContainsFunc(m.holders, func(c lockRequest) bool { return c.incarnation != nil && c.incarnation.globalID == server })
}

// heldLocks describes the locks of running servers that have had one holder for some time and
// have waiters. Of those that the same line took, it describes one, preferably that of server.
func heldLocks(least time.Duration, server int) (lines []job.Line) {
	locks.Lock()
	all := locks.contended
	locks.Unlock()
	others := slices.DeleteFunc(slices.Clone(all), func(m *RWMutex) bool { return m.heldBy(server) })
	all = append(slices.DeleteFunc(slices.Clone(all), func(m *RWMutex) bool { return !m.heldBy(server) }), others...)
	seen := map[site]bool{}
	for _, m := range all {
		m.mu.Lock()
		needed := slices.ContainsFunc(m.queue, func(c lockRequest) bool { return c.incarnation != nil && !c.incarnation.crashed.Load() })
		for _, c := range m.holders {
			if !needed || now()-c.since < least || seen[c.site] || len(c.site.calls()) == 0 {
				continue
			}
			seen[c.site] = true
			who := "a goroutine"
			if c.incarnation != nil {
				who = job.Name(c.incarnation.id)
			}
			text := fmt.Sprintf("%s has held a lock since %s", who, job.Time(c.since))
			lines = append(lines, job.Line{Kind: job.HeldLock, Text: text, Site: c.site.calls(), NamesServer: c.incarnation != nil})
			lines = append(lines, m.waiters()...)
		}
		m.mu.Unlock()
	}
	return lines
}

func warnOfLongHolds() {
	if slices.ContainsFunc(thisJob.Steps, func(s job.Step) bool { return s.Op == job.Overtake }) {
		return // a holder may have waited for a handler that the test delays
	}
	locks.Lock()
	defer locks.Unlock()
	var lines []string
	for _, at := range slices.Sorted(maps.Keys(locks.long)) {
		h := locks.long[at]
		lines = append(append(lines, fmt.Sprintf("held for up to %v: %s", h.duration.Round(time.Millisecond), at)), job.Texts(h.waiters)...)
	}
	if len(lines) > 0 {
		warn("lock held while waiting", "A goroutine holds a lock during an RPC, a sleep or a channel operation.", lines...)
	}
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

type readLocker struct{ m *RWMutex }

func (r readLocker) Lock()   { r.m.acquire(false, true, caller(0)) }
func (r readLocker) Unlock() { r.m.release(false) }

// Mutex replaces sync.Mutex.
type Mutex struct{ rw RWMutex }

// Lock is as in package sync.
func (m *Mutex) Lock() { m.rw.acquire(true, true, caller(0)) }

// TryLock is as in package sync.
func (m *Mutex) TryLock() bool { return m.rw.acquire(true, false, caller(0)) }

// Unlock is as in package sync.
func (m *Mutex) Unlock() { m.rw.release(true) }

// Once replaces sync.Once, which contains a real mutex.
type Once struct {
	mu   sync.Mutex
	done chan struct{}
}

// Do is as in package sync.
func (o *Once) Do(f func()) {
	o.mu.Lock()
	if done := o.done; done != nil {
		o.mu.Unlock()
		<-done
		return
	}
	o.done = make(chan struct{})
	o.mu.Unlock()
	defer close(o.done)
	f()
}
