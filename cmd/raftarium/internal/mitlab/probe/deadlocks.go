package probe

import (
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// A test can pass even though a server has deadlocked. For example, an election test calls only GetState, which keeps
// working if it takes no lock. The probe therefore notes each server that looks blocked when it crashes or the test
// ends, and waits until its oldest call returns or counts as hung.
//
// One hung call doesn't prove a deadlock: a handler may wait on a channel that a leader never reads, which merely loses
// the reply. The server must also hold a mutex the whole time, or reply to no RPCs at all.

// blockedServer is a server that may have deadlocked.
type blockedServer struct {
	*incarnation
	call    *openCall     // its oldest open call
	since   time.Duration // when the probe noticed it
	finding job.Finding   // with the evidence collected at that time
}

// checkForDeadlocks fails an otherwise passing run if a server deadlocked at any point.
func checkForDeadlocks() {
	mu.Lock()
	defer mu.Unlock()
	for _, inc := range servers.running {
		if inc != nil {
			inc.noteIfBlocked()
		}
	}

	for _, b := range servers.blocked {
		for b.isStillBlocked() && now()-b.call.since < stuckAfter {
			mu.Unlock()
			time.Sleep(pollEvery)
			mu.Lock()
		}
		if b.isStillBlocked() && b.hasDeadlocked() {
			b.finding.AfterPass = thisJob.Course
			failNow(b.globalID, b.finding)
		}
	}
}

// isStillBlocked reports whether a deadlock is still possible. The caller holds mu.
func (b blockedServer) isStillBlocked() bool {
	return slices.Contains(b.openCalls, b.call) && (b.keepsMutex() || b.answersNoRPC())
}

// hasDeadlocked gives the verdict on a server that is still blocked after stuckAfter. The caller holds mu.
func (b blockedServer) hasDeadlocked() bool {
	if !b.crashed.Load() {
		return b.keepsMutex() || b.requestsPileUp()
	}
	// Under the race detector, the probe itself can stop a mutex holder after the crash.
	return !raceDetectorOn && !slices.ContainsFunc(b.oldHolders(), b.mayBeStranded)
}

// keepsMutex reports whether the server has oldHolders. The caller holds mu.
func (b blockedServer) keepsMutex() bool { return len(b.oldHolders()) > 0 }

// oldHolders returns the Lock sites of the server's mutexes that have waiters and have been held since well before
// b.since. The caller holds mu.
func (b blockedServer) oldHolders() (sites []site) {
	mutexes.Lock()
	contended := mutexes.contended
	mutexes.Unlock()

	for _, m := range contended {
		m.mu.Lock()
		for _, holder := range m.holders {
			isOld := holder.since <= b.since-longCall
			if holder.incarnation == b.incarnation && isOld && len(m.queue) > 0 {
				sites = append(sites, holder.site)
			}
		}
		m.mu.Unlock()
	}
	return sites
}

// mayBeStranded reports whether the goroutine that took a mutex at the given site may be waiting for something other
// than a mutex. After a crash that proves nothing, because Kill may have ended the goroutine that it's waiting for. The
// caller holds mu.
func (b blockedServer) mayBeStranded(holder site) bool {
	isHolderFunction := func(c job.Call) bool {
		return slices.ContainsFunc(holder.studentCalls(), func(h job.Call) bool { return h.File == c.File && h.Function == c.Function })
	}
	for _, stack := range allStacks() {
		header, _, _ := strings.Cut(stack, "\n")
		if !strings.Contains(header, b.label) || !blockedGoroutines.includes(header, stack) {
			continue
		}
		calls := job.Stack(stack)
		if slices.ContainsFunc(thisJob.Tree.Site(calls, len(calls)), isHolderFunction) {
			return true
		}
	}
	return false
}

// answersNoRPC reports whether the server is up but no handler has returned since its oldest call began. The caller
// holds mu.
func (b blockedServer) answersNoRPC() bool { return !b.crashed.Load() && b.lastReply <= b.call.since }

// requestsPileUp reports whether more calls got stuck long after the oldest. This rules out a healthy leader, which
// sends no replies simply because it gets no requests. The caller holds mu.
func (b blockedServer) requestsPileUp() bool {
	return slices.ContainsFunc(b.openCalls, func(c *openCall) bool {
		return c.since > b.call.since+stuckAfter/2 && now()-c.since >= longCall
	})
}
