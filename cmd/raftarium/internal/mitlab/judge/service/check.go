package service

import (
	"fmt"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/netsim/cluster/recording/tape"
)

// verdict is the judge.Verdict that the steps of Check write to.
type verdict struct{ *judge.Verdict }

// Check extends judge.Check's verdict to the clerks' operations. It reads events only up to any existing failure, and
// replaces that failure if it finds an earlier wrong result.
//
// Only the operations' calls and results determine whether a service is wrong, except in isNeedlessMaybe. The probe can
// attribute an entry to the wrong attempt, so entries are used only to explain a failure.
func Check(raftVerdict *judge.Verdict, events []tape.Event) {
	v := verdict{raftVerdict}
	h := readHistory(events[:v.EventsUntilFailure])
	wrong, decided := h.firstWrongOnAnyKey()
	if len(h.operations) > 0 {
		v.noteJudged(wrong, decided)
		failed := wrong != nil && v.failAtResult(events, h, wrong)
		if !failed {
			v.examineWaits(h)
		}
	}
	if h.single && wrong == nil { // a lock can only be blamed if its server is correct
		v.checkLocks(events, h)
	}
}

// noteJudged adds the service properties to Judged, or warns that the search gave up. It takes firstWrongOnAnyKey's
// results.
func (v verdict) noteJudged(wrong *operation, decided bool) {
	v.Judged = slices.Compact(append(v.Judged, job.Progress)) // if judge.Check already added it, it's the last element
	if decided {
		v.Judged = append(v.Judged, judge.Linearizability, judge.ExactlyOnce)
	} else if wrong == nil {
		const text = "Too many operations on one key overlapped in a run, so `lab` gave up checking whether their results are linearizable."
		v.Warnings = append(v.Warnings, *judge.NewWarning(judge.HistoryNotJudged, text))
	}
}

// failAtResult makes the wrong result the verdict's failure and returns true. If the rule is tolerated, it adds a
// warning and returns false. Later results go unchecked either way, because the service's state is unknown.
func (v verdict) failAtResult(events []tape.Event, h *history, wrong *operation) bool {
	d := diagnose(readHistory(events[:wrong.returnPos+1]), wrong.returnPos)
	// An Append that returns a later value may also have taken effect twice, which only the next result shows.
	causeIsUncertain := d.rule == judge.Linearizability && (d.cause == "" || d.cause == judge.LaterValue)
	if causeIsUncertain && wrong.isWrite() {
		if later := diagnoseLater(events, h, wrong); later != nil {
			d = later
		}
	}
	f := &job.Finding{Rule: d.rule, Section: job.ClientSection, Text: d.text, Lines: d.lines()}
	if v.Tolerate(f) {
		return false
	}

	// After diagnoseLater, d.wrong is a later operation than wrong.
	v.EventsUntilFailure = d.wrong.returnPos + 1
	v.Failure = &judge.Failure{At: d.wrong.result.At, Server: tape.None, Finding: f}
	if t := d.wrong.answeredAttempt; t != nil {
		v.Failure.Server = t.reply.Server
		v.Group = d.history.groups[t.reply]
	}
	v.adoptCause(&d.explanation)
	return true
}

// examineWaits explains a failure that involves a hung operation. In a run without a failure, it warns about a handler
// that missed its entry.
func (v verdict) examineWaits(h *history) {
	if h.sharded { // a clerk may legitimately wait for a stopped group or a moving shard
		return
	}
	if v.Failure == nil {
		v.Warnings = append(v.Warnings, lateWaiterWarnings(h)...)
		return
	}
	for _, op := range h.operations {
		if op.result == nil && op.is(v.Failure.Finding.Stuck) {
			v.addExplanation(explainWait(h, op, v.Failure))
			return
		}
	}
}

// checkLocks adds the verdict on the lock. h is the history up to any existing failure, and all its results are
// correct.
func (v verdict) checkLocks(events []tape.Event, h *history) {
	locks := readLockHistory(h)
	if slices.ContainsFunc(locks.calls, func(c *lockCall) bool { return c.method == job.AcquireLock }) {
		v.Judged = append(v.Judged, judge.MutualExclusion)
	}

	if locks.secondHolder != nil {
		v.failMutualExclusion(events[:locks.eventsUntilViolation])
	} else if locks.hanging != nil && v.Failure != nil {
		// The probe's text starts with the call, but the probe doesn't know which client made it.
		v.Failure.Finding.Text = fmt.Sprintf("%v's %s", locks.hanging.object, v.Failure.Finding.Text)
		v.addExplanation(locks.explainHang())
	}
}

// failMutualExclusion fails the run with the violation that events end in, unless its rule is tolerated.
func (v verdict) failMutualExclusion(events []tape.Event) {
	locks := readLockHistory(readHistory(events)) // reread, so that the explanation includes no later events
	e := locks.explainSecondHolder()
	f := &job.Finding{
		Rule:  judge.MutualExclusion,
		Text:  fmt.Sprintf("%v returned while %v still held the lock. At most one client may hold it at a time.", locks.secondHolder, locks.holder.object),
		Lines: e.lines(),
	}
	if v.Tolerate(f) {
		return
	}
	v.EventsUntilFailure = len(events)
	v.Failure = &judge.Failure{At: locks.secondHolder.end.At, Server: tape.None, Finding: f}
	v.adoptCause(e)
}

// addExplanation prepends e to the existing failure's evidence.
func (v verdict) addExplanation(e *explanation) {
	v.Failure.Finding.Lines = append(e.lines(), v.Failure.Finding.Lines...)
	v.adoptCause(e)
}

// adoptCause copies the cause, layer and operations from e.
func (v verdict) adoptCause(e *explanation) {
	v.Cause = e.cause
	v.Layer = e.layer
	v.Operations = e.calls
}
