package service

import (
	"fmt"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/sliceutil"
	"raftarium/netsim/cluster/recording/tape"
)

// The probe detects that an operation hangs. This file explains why, and decides whether Raft or the service is at
// fault.

// recentWindow is how close to a failure an event must be to count as ongoing activity.
const recentWindow = 10 * time.Second

// explainWait explains an operation that was still pending at the failure. If it identifies the layer at fault, it also
// removes the other layer's evidence from failure.
func explainWait(h *history, op *operation, failure *judge.Failure) *explanation {
	e := &explanation{history: h}
	e.addOperation(op)
	// In these two cases, package mitlab picks the layer from where the locks and goroutines are.
	if failure.Finding.Rule == job.Deadlock || h.single {
		return e
	}
	e.layer = judge.UnknownLayer
	if len(op.attempts) == 0 {
		return e
	}

	findBlocker(e, op, failure)
	// The blocked goroutines are evidence about the service, and all other lines are about Raft.
	f := failure.Finding
	isGoroutines := func(l job.Line) bool { return l.Kind == job.Goroutines }
	switch e.layer {
	case judge.RaftLayer:
		f.Lines = slices.DeleteFunc(f.Lines, isGoroutines)
		return e
	case judge.ServiceLayer:
		f.Lines = sliceutil.Filter(f.Lines, isGoroutines)
	}
	// Raft has given up on this message, though perhaps only because the service has stopped reading.
	longAgo := failure.At - recentWindow
	if inc := op.lastAttempt().incarnation; inc != nil && len(inc.unsent) > 0 && inc.unsent[0].At < longAgo && !inc.keepsOffering(longAgo) {
		e.addUnsent(inc.unsent[0])
	}
	e.addRaftIrregularities(op.lastAttempt())
	return e
}

// findBlocker traces op from the clerk through Raft to its handler. If it finds where op is stuck, it records in e as
// much of the layer and cause as that reveals.
func findBlocker(e *explanation, op *operation, failure *judge.Failure) {
	longAgo := failure.At - recentWindow

	// The clerk keeps calling a server that it can't reach.
	if undelivered := undeliveredAttempts(op.attempts); len(undelivered) > 1 && undelivered[0].request.At < longAgo {
		e.layer = judge.ServiceLayer
		e.cause = judge.SameServer
		addUndeliveredAttempts(e, op, undelivered)
		return
	}

	// Raft keeps retrying a select on applyCh, so the service has stopped reading.
	for _, t := range op.attempts {
		if t.start != nil && t.incarnation.keepsOffering(longAgo) {
			offer := t.incarnation.firstOffer
			e.layer = judge.ServiceLayer
			e.add(offer, offer.Site, "from now on, Raft on %s keeps trying to send %s on applyCh, but the service doesn't receive it",
				judge.NameOf(offer), describeApplyMsg(offer))
			return
		}
	}

	// Raft delivered the index, but the handler didn't notice.
	last := op.lastAttempt()
	waitedTooLong := last.start != nil && last.reply == nil && last.start.At < longAgo
	if waitedTooLong && last.incarnation.lastIndex >= last.index() {
		e.layer = judge.ServiceLayer
		e.cause = judge.MissedApply
		if last.appliedDuringStall() {
			e.cause = judge.LateWaiter
		}
		e.addFateOfEntry(last)
		return
	}

	// The entry is committed, but does not reach the service. If a goroutine is blocked at Raft's send on applyCh, then
	// the service has stopped reading. Otherwise the layer stays unknown.
	if t := committedButNotApplied(op.attempts, longAgo); t != nil {
		inc := t.incarnation
		e.add(inc.lastAppendEntries, "", "%s is still leader and entry %d is committed, but nothing after index %d has reached applyCh",
			judge.NameOf(inc.boot), t.index(), inc.lastIndex)
		lastSend := inc.ownApplies[inc.lastIndex]
		blockedAtSend := lastSend != nil && hasGoroutineAt(failure.Finding, job.DecodeSite(lastSend.Site))
		if blockedAtSend {
			e.layer = judge.ServiceLayer
		}
		return
	}

	// Raft is still committing, so the service is at fault.
	if e.history.lastApply != nil && e.history.lastApply.At > longAgo {
		e.layer = judge.ServiceLayer
		e.add(e.history.lastApply, "", "Raft is still committing entries: %s applies entry %d", judge.NameOf(e.history.lastApply), e.history.lastApply.N)
		return
	}

	// The leader isn't committing the entry.
	if t := uncommittedAttempt(op.attempts, longAgo); t != nil {
		request := t.incarnation.lastAppendEntries
		e.layer = judge.RaftLayer
		e.add(request, "", "%s is still leader, but hasn't committed entry %d, which it appended at %s; its leaderCommit is %d",
			judge.NameOf(request), t.index(), job.Time(t.start.At), request.Message.Commit)
	}
}

// hasGoroutineAt reports whether f lists a goroutine at site.
func hasGoroutineAt(f *job.Finding, site job.Site) bool {
	return slices.ContainsFunc(f.Lines, func(l job.Line) bool { return l.Kind == job.Goroutines && l.Site.Contains(site) })
}

// undeliveredAttempts returns the longest suffix of attempts that all went to the same server and never arrived.
func undeliveredAttempts(attempts []*attempt) []*attempt {
	first := len(attempts)
	for first > 0 {
		t := attempts[first-1]
		if t.arrival != nil || t.request.Server != attempts[len(attempts)-1].request.Server {
			break
		}
		first--
	}
	return attempts[first:]
}

// addUndeliveredAttempts adds op's undelivered attempts, and their server's crash if it is down.
func addUndeliveredAttempts(e *explanation, op *operation, attempts []*attempt) {
	first := attempts[0].request
	var crash *tape.Event // nil if the server's latest incarnation is running
	for _, inc := range e.history.incarnations {
		if inc.boot.Server == first.Server {
			crash = inc.crash
		}
	}
	if crash != nil {
		e.add(crash, "", "%s crashes, and stays down", judge.NameOf(crash))
	}

	which := fmt.Sprintf("all %d of its tries", len(attempts))
	if len(attempts) < len(op.attempts) {
		which = fmt.Sprintf("all its tries from try %d on", first.Op.Attempt)
	}
	e.add(first, first.Site, "C%d sends %s to %s, and none arrives", first.Op.Client+1, which, judge.NameOf(first))
}

// committedButNotApplied returns an attempt whose entry another server applied before the given time, but whose own
// server kept leading past that time without applying it. It returns nil if there is none.
func committedButNotApplied(attempts []*attempt, at time.Duration) *attempt {
	for _, t := range attempts {
		committedBefore := t.isCommitted() && t.firstApply().At < at
		if committedBefore && t.incarnation.lastIndex < t.index() && t.incarnation.leadsAfter(at) {
			return t
		}
	}
	return nil
}

// uncommittedAttempt returns an attempt that reached Start by the given time, and whose server kept leading the same term
// past that time with leaderCommit below the attempt's index. It returns nil if there is none.
func uncommittedAttempt(attempts []*attempt, at time.Duration) *attempt {
	for _, t := range attempts {
		startedBefore := t.start != nil && t.start.At <= at
		if !startedBefore || t.firstApply() != nil || !t.incarnation.leadsAfter(at) {
			continue
		}
		request := t.incarnation.lastAppendEntries.Message
		if request.Term == t.start.Op.Term && request.Commit < t.index() {
			return t
		}
	}
	return nil
}

// lateWaiterWarnings returns a warning for the first handler, if any, that missed its entry during our stall after
// Start and was rescued by a timeout and a retry.
func lateWaiterWarnings(h *history) []tape.Finding {
	for _, op := range h.operations {
		retried := op.attempts[:max(len(op.attempts)-1, 0)]
		for _, t := range retried {
			missedEntry := t.appliedDuringStall() && t.isCommitted() && t.reply != nil && t.reply.At-t.stallEnd.At >= judge.LateThreshold
			if !missedEntry {
				continue
			}
			e := &explanation{history: h}
			e.addAttempt(t, nil)
			e.addFateOfEntry(t)
			text := fmt.Sprintf("An entry was applied right after Start, before its handler began to wait, and the handler missed it. So %v needed a retry.", op)
			return []tape.Finding{*judge.NewWarning("late waiter", text, e.lines()...)}
		}
	}
	return nil
}

// Overdue describes the oldest long-pending operation in a run that hit a limit, or returns nil if there is none. It's
// only a hint, because a course test can deliberately make a clerk wait.
func Overdue(events []tape.Event, end time.Duration) []job.Line {
	const long = 20 * time.Second
	h := readHistory(events)
	overdue := sliceutil.Filter(h.operations, func(op *operation) bool { return op.result == nil && end-op.call.At >= long })
	if len(overdue) == 0 {
		return nil
	}
	oldest := overdue[0]

	e := &explanation{history: h}
	e.addOperation(oldest)
	if h.sharded && len(oldest.attempts) > 0 {
		e.addDestination(oldest)
	}
	e.addShardMoves(oldest)
	lines := e.lines()
	for i := range lines {
		lines[i].Event = nil // the recording must not show them as evidence of a violation
	}

	summary := job.Line{Kind: job.Fact, At: end, Text: fmt.Sprintf("%v has not returned", oldest)}
	if len(overdue) > 1 {
		summary.Text += fmt.Sprintf("; it is the oldest of %d such operations", len(overdue))
	}
	return append(lines, summary)
}
