package probe

import (
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// This file describes the student's mutexes, for the report of a hang and for a warning. Computing takes
// no virtual time. So a goroutine that holds a mutex for any time at all has waited while holding it.

// shortestLongHold is the shortest time of holding a mutex that causes a warning.
const shortestLongHold = 5 * time.Millisecond

// mutexes has the data for these reports. Its own mutex guards it, because taking mu at each Unlock would
// hide races. A goroutine takes no other lock while it holds this one.
var mutexes struct {
	sync.Mutex
	contended []*RWMutex          // all that have ever had a waiter
	longHolds map[string]longHold // by the site of the Lock call
}

// longHold is the longest time for which one line has held a mutex, with the waiters at its end.
type longHold struct {
	duration time.Duration
	waiters  []job.Line
}

// noteContention lists a mutex that has a waiter, once. The caller holds m.mu.
func (m *RWMutex) noteContention() {
	if m.contended {
		return
	}
	m.contended = true
	mutexes.Lock()
	defer mutexes.Unlock()
	mutexes.contended = append(mutexes.contended, m)
}

// noteLongHold notes how long a running server has held the mutex that it is now unlocking. It ignores
// a mutex that neither guards the Raft's state nor has waiters. The caller holds m.mu.
func (m *RWMutex) noteLongHold(holder lockRequest) {
	duration := now() - holder.since
	delaysOthers := m.guardsState || len(m.queue) > 0
	if duration <= 0 || !delaysOthers || !holder.ofRunningServer() {
		return
	}

	at := holder.site.String()
	mutexes.Lock()
	defer mutexes.Unlock()
	if at == "" || duration < shortestLongHold || duration <= mutexes.longHolds[at].duration {
		return
	}
	if mutexes.longHolds == nil {
		mutexes.longHolds = map[string]longHold{}
	}
	mutexes.longHolds[at] = longHold{duration, m.waiters()}
}

// ofRunningServer reports whether the request comes from a server that has not crashed.
func (r lockRequest) ofRunningServer() bool {
	return r.incarnation != nil && !r.incarnation.crashed.Load()
}

// waiters lists the places at which goroutines wait for the mutex. The caller holds m.mu.
func (m *RWMutex) waiters() []job.Line {
	var lines []job.Line
	for _, r := range m.queue {
		lines = append(lines, job.Line{Text: "waiting for it", Site: r.site.studentCalls()})
	}
	return mergeEqualLines(lines)
}

// heldBy reports whether the server with a global ID holds the mutex.
func (m *RWMutex) heldBy(server int) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.ContainsFunc(m.holders, func(r lockRequest) bool {
		return r.incarnation != nil && r.incarnation.globalID == server
	})
}

// heldLocks describes the mutexes for which a running server waits, and which one goroutine has held for
// at least minDuration. All servers run the same code, so it describes only one mutex for each line that
// locks. It prefers the mutex of server, which is a global ID or None.
func heldLocks(minDuration time.Duration, server int) (lines []job.Line) {
	mutexes.Lock()
	contended := mutexes.contended
	mutexes.Unlock()

	var preferred, others []*RWMutex
	for _, m := range contended {
		if m.heldBy(server) {
			preferred = append(preferred, m)
		} else {
			others = append(others, m)
		}
	}

	described := map[site]bool{}
	for _, m := range append(preferred, others...) {
		lines = append(lines, m.describeHolders(minDuration, described)...)
	}
	return lines
}

// describeHolders returns the lines of heldLocks for one mutex. It skips the holders whose sites are
// in described, and adds the sites of the others.
func (m *RWMutex) describeHolders(minDuration time.Duration, described map[site]bool) (lines []job.Line) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !slices.ContainsFunc(m.queue, lockRequest.ofRunningServer) {
		return nil
	}

	for _, holder := range m.holders {
		if now()-holder.since < minDuration || described[holder.site] {
			continue
		}
		calls := holder.site.studentCalls()
		if len(calls) == 0 { // the tester holds it
			continue
		}
		described[holder.site] = true

		who := "a goroutine"
		if holder.incarnation != nil {
			who = job.Name(holder.incarnation.id)
		}
		text := fmt.Sprintf("%s has held a lock since %s", who, job.Time(holder.since))
		lines = append(lines, job.Line{Kind: job.HeldLock, Text: text, Site: calls, NamesServer: holder.incarnation != nil})
		lines = append(lines, m.waiters()...)
	}
	return lines
}

// warnOfLongHolds warns at the end of the run of all lines that have held a mutex for long. The caller holds mu.
func warnOfLongHolds() {
	delaysHandlers := slices.ContainsFunc(thisJob.Steps, func(s job.Step) bool { return s.Op == job.Overtake })
	if delaysHandlers {
		return // a holder may have waited for a handler that the test itself has delayed
	}

	mutexes.Lock()
	defer mutexes.Unlock()
	var lines []string
	for _, at := range slices.Sorted(maps.Keys(mutexes.longHolds)) {
		hold := mutexes.longHolds[at]
		lines = append(lines, fmt.Sprintf("held for up to %v: %s", hold.duration.Round(time.Millisecond), at))
		lines = append(lines, job.Texts(hold.waiters)...)
	}
	if len(lines) > 0 {
		warn("lock held while waiting", "A goroutine holds a lock during an RPC, a sleep or a channel operation.", lines...)
	}
}
