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
	// stuckAfter is how long a call may take before it counts as hung. It allows for six failed RPCs in a row, which
	// take up to 7 s each in the course tests.
	stuckAfter = 45 * time.Second
	// courseLimit is go test's default timeout, which we apply to course tests in virtual time.
	courseLimit = 10 * time.Minute
)

// checkForHangs runs once per virtual second. It's mainly for course tests, because the driver has its own timeouts.
// The caller holds mu.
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
			failWithDeadlock(inc.globalID, "A call to GetState, Start or Snapshot")
		}
	}
	noteBlockedCalls()
	checkClerksForHangs()

	if now() > courseLimit {
		failNow(tape.None, job.Finding{
			Rule:  job.CourseTest,
			Text:  "The test was still running after 10 minutes of virtual time.",
			Lines: append(heldLocks(stuckAfter, tape.None), listGoroutines(blockedGoroutines, tape.None)...),
		})
	}
}

// callOrReportDeadlock runs f, a driver call into the student's code, and fails the run if it hangs. name identifies
// the student's function in the report.
func callOrReportDeadlock(server int, name string, f func()) {
	limit := time.AfterFunc(stuckAfter, func() {
		mu.Lock()
		failWithDeadlock(server, name)
	})
	f()
	limit.Stop()
}

// failWithDeadlock ends the run because a call on the server hasn't returned. A long-held lock alone wouldn't prove a
// deadlock, since it may just be serializing the retries to one peer. The caller holds mu.
func failWithDeadlock(server int, call string) { failNow(server, deadlockFinding(server, call)) }

// deadlockFinding describes a server with a hung call. The caller holds mu.
func deadlockFinding(server int, call string) job.Finding {
	var longCalls []job.Line
	if inc := runningServer(server); inc != nil {
		longCalls = inc.openCalls.long(inc.id)
	}
	_, id := splitGlobalID(server)
	return job.Finding{
		Rule:        job.Deadlock,
		Text:        fmt.Sprintf("%s on %s didn't return within %v.", call, job.Name(id), stuckAfter),
		Lines:       holdersSendsFirst(slices.Concat(heldLocks(time.Second, server), longCalls, listGoroutines(blockedGoroutines, server))),
		NamesServer: true,
	}
}

// checkClerksForHangs fails a course test if an operation has been pending for stuckAfter with no fault to explain it.
// The caller holds mu.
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
		waiting := op.waitingAttempt()
		waitsInMajority := waiting != nil && 2*connectedTo(waiting.server) > clusterSize
		allConnected := op.attempts > 0 && connectedTo(0) == clusterSize
		if waitsInMajority || allConnected {
			failWithStuckOperation(op)
		}
	}
}

// checkSingleForHangs fails a single-server run if an operation or a Lock call hangs. The caller holds mu.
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
	if !serverIsSlow { // a Lock that's waiting for the server isn't at fault
		checkLockCallsForHangs()
	}
}

// failWithStuckOperation ends the run because op has hung, or MakeClerk if op is nil. It reports a deadlock if
// goroutines are waiting for a long-held mutex, and a lack of progress otherwise. The caller holds mu.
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
	f.Text = fmt.Sprintf("%s didn't return within %v, although the clerk could reach %s.", call, stuckAfter, reached)

	server := tape.None
	if waiting := op.waitingAttempt(); waiting != nil {
		server = waiting.server
	}
	held := heldLocks(stuckAfter/2, server)
	if len(held) > 0 {
		f.Rule = job.Deadlock
		f.Section = ""
	}
	if majority := majorityPartition(); f.Rule == job.Progress && !thisJob.Single && majority != 0 {
		f.Wait = newWait(max(now()-stuckAfter, servers.lastFault), majority)
		f.Wait.Unreliable = slices.ContainsFunc(servers.networks, func(n *Network) bool { return n.lossPerMillion > 0 || n.latePercent > 0 })
	}
	f.Lines = holdersSendsFirst(append(held, listGoroutines(blockedGoroutines, server)...))
	failNow(server, f)
}
