package probe

import (
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// A test can pass although a server has deadlocked. For example, a test of elections calls only GetState, which
// still answers if it takes no lock. So the probe notes each server that looks blocked at its crash or at the end of the
// test, and then waits until its oldest call returns or counts as a hang.
//
// One such call proves no deadlock of the server: a handler may wait on a channel that a leader never reads, and its
// reply is then only lost. So the server must also keep one mutex for all this time, or answer none of its RPCs.

// blockedServer is a server that may have deadlocked.
type blockedServer struct {
	*incarnation
	call    *openCall     // its oldest one
	since   time.Duration // when the probe noticed it
	finding job.Finding   // with the evidence of that time
}

// checkForDeadlocks ends the run if a server has deadlocked at any time of a test that has otherwise passed.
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

// isStillBlocked reports whether nothing has yet disproved the deadlock. The caller holds mu.
func (b blockedServer) isStillBlocked() bool {
	return slices.Contains(b.openCalls, b.call) && (b.keepsMutex() || b.answersNoRPC())
}

// hasDeadlocked decides about a server that is still blocked when its call counts as a hang. The caller holds mu.
func (b blockedServer) hasDeadlocked() bool {
	if !b.crashed.Load() {
		return b.keepsMutex() || b.requestsPileUp()
	}
	// With the race detector, the probe itself can stop the holder of a mutex after the crash.
	return !raceDetectorOn && !slices.ContainsFunc(b.oldHolders(), b.mayBeStranded)
}

// keepsMutex reports whether the server has oldHolders. The caller holds mu.
func (b blockedServer) keepsMutex() bool { return len(b.oldHolders()) > 0 }

// oldHolders returns the calls of Lock on the server whose mutexes have waiters, and have been held since well before
// the probe noticed the server. The caller holds mu.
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

// mayBeStranded reports whether the goroutine that has locked a mutex at a site may wait for something else than a
// mutex. After a crash, such a wait proves nothing, because Kill may have ended the goroutine that it waits for.
// The caller holds mu.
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

// answersNoRPC reports whether the server runs, and none of its handlers has returned since its oldest call began.
// The caller holds mu.
func (b blockedServer) answersNoRPC() bool { return !b.crashed.Load() && b.lastReply <= b.call.since }

// requestsPileUp reports whether further calls have got stuck long after the oldest one. A leader that works gets no
// requests, and so answers none either. The caller holds mu.
func (b blockedServer) requestsPileUp() bool {
	return slices.ContainsFunc(b.openCalls, func(c *openCall) bool {
		return c.since > b.call.since+stuckAfter/2 && now()-c.since >= longCall
	})
}
