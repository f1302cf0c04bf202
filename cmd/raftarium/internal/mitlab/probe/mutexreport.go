package probe

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// This file describes the student's mutexes for hang reports and warnings. Computation takes no virtual time, so a
// goroutine that holds a mutex for any time at all must have blocked while holding it.

// shortestLongHold is how long a mutex must be held to trigger a warning.
const shortestLongHold = 5 * time.Millisecond

// mutexes holds the data for these reports. It has its own mutex, because taking mu on every Unlock would hide races.
// No other lock is taken while this one is held.
var mutexes struct {
	sync.Mutex
	contended []*RWMutex          // every mutex that has ever had a waiter
	longHolds map[string]longHold // keyed by Lock call site
}

// longHold records the longest time that one Lock site held a mutex, and who was waiting when it was released.
type longHold struct {
	duration time.Duration
	waiters  []job.Line
}

// noteContention adds m to mutexes.contended, unless it's already there. The caller holds m.mu.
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
	if holder.since < holder.incarnation.serviceSlowUntil { // it may have waited for a service that the test itself delayed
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

// waiters lists where goroutines are waiting for m. The caller holds m.mu.
func (m *RWMutex) waiters() []job.Line {
	var lines []job.Line
	for _, r := range m.queue {
		lines = append(lines, job.Line{Text: "waiting for that lock", Site: r.site.studentCalls()})
	}
	return mergeEqualLines(lines)
}

// heldBy reports whether the server with the given global ID holds m.
func (m *RWMutex) heldBy(server int) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.ContainsFunc(m.holders, func(r lockRequest) bool {
		return r.incarnation != nil && r.incarnation.globalID == server
	})
}

// heldLocks describes the mutexes that a running server is waiting for and that one goroutine has held for at least
// minDuration. All servers run the same code, so it lists only one mutex per Lock site, preferring one held by server,
// which is a global ID or None.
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

// describeHolders returns the heldLocks lines for m. It skips holders whose sites are already in described, and adds
// the sites that it reports.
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

// holdersSendsFirst reorders a hang's evidence. A send that blocks while it holds a lock is the usual cause, and the
// waiters merely follow from it, so such sends come first.
func holdersSendsFirst(lines []job.Line) []job.Line {
	var sites []job.Site
	for _, line := range lines {
		if line.Kind == job.HeldLock {
			sites = append(sites, sendsUnder(line.Site)...)
		}
	}

	var first, rest []job.Line
	for _, line := range lines {
		if line.Sending && slices.ContainsFunc(sites, line.Site.Contains) {
			first = append(first, line)
		} else {
			rest = append(rest, line)
		}
	}
	return append(first, rest...)
}

// sendsUnder returns the sites of the blocked sends inside the function that took a lock. The probe doesn't know which
// goroutine holds a mutex, so it goes by that function. If no goroutine is in it, it's a helper such as rf.lock, and its
// caller counts.
func sendsUnder(lock job.Site) (sends []job.Site) {
	for _, locker := range lock {
		isLocker := func(c job.Call) bool { return c.File == locker.File && c.Function == locker.Function }
		found := false
		for _, stack := range allStacks() {
			frames := job.Stack(stack)
			calls := thisJob.Tree.Site(frames, len(frames))
			if strings.Contains(stack, markMutex) || !slices.ContainsFunc(calls, isLocker) {
				continue
			}
			found = true
			if activityOf(stack) == sending {
				sends = append(sends, thisJob.Tree.Site(frames, reportedCalls))
			}
		}
		if found {
			break
		}
	}
	return sends
}

// warnOfLongHolds warns, at the end of the run, about every line that held a mutex too long. The caller holds mu.
func warnOfLongHolds() {
	delaysHandlers := slices.ContainsFunc(thisJob.Steps, func(s job.Step) bool { return s.Op == job.Overtake })
	if delaysHandlers {
		return // a holder may have waited for a handler that the test itself delayed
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
		warn("lock held while waiting", "A goroutine held a lock while it waited for an RPC, a sleep or a channel. Other goroutines can't take the lock meanwhile.", lines...)
	}
}
