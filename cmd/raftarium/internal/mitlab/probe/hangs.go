package probe

import (
	"fmt"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// This file reports calls that do not return while virtual time passes. If virtual time itself stops,
// the watchdog ends the run.

const (
	// stuckAfter is the time after which an unfinished call counts as a hang. It is longer than six
	// failed RPCs in a row, which take up to 7 s each in the course's tests.
	stuckAfter = 45 * time.Second
	// courseLimit is the limit of a course test in virtual time, as go test has it in real time.
	courseLimit = 10 * time.Minute
)

// checkForHangs runs once in each virtual second. It mainly watches the tests of the course, because
// the driver limits its own waits. The caller holds mu.
func checkForHangs() {
	afterDelay(time.Second, checkForHangs)
	if recorder.finished {
		return
	}
	if thisJob.Single && oneServiceRuns() {
		checkSingleForHangs()
	}
	if !thisJob.Course {
		return
	}

	for _, inc := range servers.running {
		if inc != nil && inc.serviceCalls > 0 && now()-inc.lastProgress > stuckAfter {
			failWithDeadlock(inc.globalID, "A call of GetState, Start or Snapshot")
		}
	}
	noteBlockedCalls()
	checkClerksForHangs()

	if now() > courseLimit {
		failNow(tape.None, job.Finding{
			Rule:  job.CourseTest,
			Text:  "The test has not ended after 10 minutes of virtual time.",
			Lines: append(heldLocks(stuckAfter, tape.None), listGoroutines(blockedGoroutines, tape.None)...),
		})
	}
}

// callOrReportDeadlock lets the driver call the student's code through f, and ends the run if f does not
// return. name is the name of the student's function, for the report.
func callOrReportDeadlock(server int, name string, f func()) {
	limit := time.AfterFunc(stuckAfter, func() {
		mu.Lock()
		failWithDeadlock(server, name)
	})
	f()
	limit.Stop()
}

// failWithDeadlock ends the run because a call on a server has not returned. Only such a call proves
// a deadlock. A lock that is held for long does not, because it may only serialize the retries to one
// peer. The caller holds mu.
func failWithDeadlock(server int, call string) { failNow(server, deadlockFinding(server, call)) }

// deadlockFinding describes a server on which a call does not return. The caller holds mu.
func deadlockFinding(server int, call string) job.Finding {
	var longCalls []job.Line
	if inc := runningServer(server); inc != nil {
		longCalls = inc.openCalls.long(inc.id)
	}
	_, id := splitGlobalID(server)
	return job.Finding{
		Rule:        job.Deadlock,
		Text:        fmt.Sprintf("%s on %s has not returned for %v.", call, job.Name(id), stuckAfter),
		Lines:       slices.Concat(heldLocks(time.Second, server), longCalls, listGoroutines(blockedGoroutines, server)),
		NamesServer: true,
	}
}

// checkClerksForHangs ends a course test if an operation has not returned for long, although no fault
// has been in its way during that time. The caller holds mu.
func checkClerksForHangs() {
	if thisJob.Sharded || !oneServiceRuns() { // with shards, an operation may also wait for a shard to move
		return
	}
	clusterSize := len(servers.running)
	for _, op := range clerks.pending {
		undisturbedSince := max(op.began, op.lastUnreachable, servers.lastFault)
		if now()-undisturbedSince <= stuckAfter {
			continue
		}
		waiting := op.waitingTry()
		waitsInMajority := waiting != nil && 2*connectedTo(waiting.server) > clusterSize
		allConnected := op.tries > 0 && connectedTo(0) == clusterSize
		if waitsInMajority || allConnected {
			failWithStuckOperation(op)
		}
	}
}

// checkSingleForHangs ends a run of the single server if an operation or a call of a Lock hangs.
// The caller holds mu.
func checkSingleForHangs() {
	serverIsSlow := false
	for _, op := range clerks.pending {
		if now()-max(op.began, servers.lastFault) > stuckAfter {
			failWithStuckOperation(op)
		}
		if now()-op.began > stuckAfter/2 {
			serverIsSlow = true
		}
	}
	if !serverIsSlow { // a Lock that waits for the server is not at fault
		checkLockCallsForHangs()
	}
}

// failWithStuckOperation ends the run because an operation does not return. op is nil if MakeClerk
// does not return. The failure is a deadlock if goroutines have long waited for a mutex, and otherwise
// a lack of progress. The caller holds mu.
func failWithStuckOperation(op *operation) {
	f := job.Finding{Rule: job.Progress, Section: job.ClientSection}
	call := "MakeClerk"
	if op != nil {
		call = job.Describe(&op.call)
		f.Stuck = &op.call
	}
	reached := "a connected majority"
	if thisJob.Single {
		reached = "its server"
	}
	f.Text = fmt.Sprintf("%s has not returned for %v, although the clerk reaches %s.", call, stuckAfter, reached)

	server := tape.None
	if waiting := op.waitingTry(); waiting != nil {
		server = waiting.server
	}
	held := heldLocks(stuckAfter/2, server)
	if len(held) > 0 {
		f.Rule = job.Deadlock
		f.Section = ""
	}
	f.Lines = append(held, listGoroutines(blockedGoroutines, server)...)
	failNow(server, f)
}
