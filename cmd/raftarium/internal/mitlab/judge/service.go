package judge

import (
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/recording/tape"
)

// The properties of a service. A result that violates ExactlyOnce also violates Linearizability. The judge names the
// former if it finds the operation that has taken effect twice.
const (
	Linearizability = string(check.Linearizability)
	ExactlyOnce     = string(check.ExactlyOnce)
)

// The layers of a lab: the parts of the student's code that a failure can be blamed on.
const (
	RaftLayer    = "Raft"
	ServiceLayer = "service"
	LockLayer    = "lock"
	UnknownLayer = "Raft or service"
)

// The causes of a service's failure. Each names an observation, and not a mistake in the code.
const (
	ChangedRetry   = "the tries have different arguments"
	BothEntries    = "two entries of one operation both took effect"
	AcrossSnapshot = "two entries of one operation both took effect, with a snapshot restored between them"
	LocalRead      = "a stale result without Start"
	OtherCommand   = "success, but another command is at that index"
	EarlyReply     = "success before the entry is applied"
	NoEntry        = "success without an entry"
	NoEffect       = "an applied entry is missing from the result"
	LostState      = "an applied entry is missing from the result, after a snapshot with it is restored"
	IgnoredVersion = "success, but the key has another version"
	ClerkSuccess   = "the Clerk returns OK, but no reply has said OK"
	NeedlessMaybe  = "ErrMaybe after the ErrVersion of a first try"
	OldResult      = "the result of an entry from before the server's restart"
	DefiniteError  = "a definite error where ErrMaybe is due"
	LateWaiter     = "the entry is applied before its handler waits"
	MissedApply    = "the index is applied, but its handler still waits"
	SameServer     = "the clerk retries only at a server that it cannot reach"
)

// The causes that only the single server has.
const (
	BothTries  = "two tries of one operation both took effect"
	NoArrival  = "success, but no try has reached the server"
	LostWrite  = "a completed write is missing from the result"
	LaterValue = "a retry returns a later value than the first try"
)

// singleServerCauses rewords the causes that speak of entries, because the single server has no log.
var singleServerCauses = map[string]string{BothEntries: BothTries, NoEntry: NoArrival, NoEffect: LostWrite}

// CheckService adds the verdict on the clerks' operations to that of Check. It reads the events only up to an existing
// failure, and replaces that failure if a result is wrong before it.
//
// Only the calls and results of operations decide whether a service is wrong, except in isNeedlessMaybe. The probe
// can trace an entry to the wrong try, so entries only explain a failure.
func (v *Verdict) CheckService(events []tape.Event) {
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

// noteJudged adds the properties of a service to Judged, or warns that the search has given up. Its arguments are the
// results of firstWrongOnAnyKey.
func (v *Verdict) noteJudged(wrong *operation, decided bool) {
	v.Judged = slices.Compact(append(v.Judged, job.Progress)) // if Check has added it, it is the last one
	if decided {
		v.Judged = append(v.Judged, Linearizability, ExactlyOnce)
	} else if wrong == nil {
		v.Warnings = append(v.Warnings, tape.Finding{
			Rule:    "history not judged",
			Text:    "A run has too many concurrent operations on one key. The search for their order has reached its limit.",
			Warning: true,
		})
	}
}

// firstWrongOnAnyKey returns the operation that first returns a wrong result, on any key, or nil. decided is false
// if the search for some key has reached its limit. Operations on different keys are independent, so it checks each
// key by itself.
func (h *history) firstWrongOnAnyKey() (first *operation, decided bool) {
	consider := func(op *operation) {
		if op != nil && (first == nil || op.returnPos < first.returnPos) {
			first = op
		}
	}

	byKey := map[string][]*operation{}
	for _, op := range h.operations {
		byKey[op.call.Op.Key] = append(byKey[op.call.Op.Key], op)
		breaksInterface := op.returnsInvalidError() || op.findsMissingKey() || h.isNeedlessMaybe(op)
		if breaksInterface {
			consider(op)
		}
	}

	decided = true
	for _, operations := range byKey {
		if logOrderFits(operations) {
			continue
		}
		wrong, keyDecided := firstWrong(operations)
		consider(wrong)
		decided = decided && keyDecided
	}
	return first, decided
}

// returnsInvalidError reports whether an operation returns an error that the lab does not allow for it.
func (op *operation) returnsInvalidError() bool {
	errorOfPut := op.returned(tape.WrongVersion) || op.returned(tape.Maybe)
	return op.returned(tape.Uninterpreted) || (errorOfPut && !op.writes())
}

// findsMissingKey reports whether a Get returns OK with the state of a key that does not exist: no value and version 0.
// A lab with versions requires ErrNoKey instead.
func (op *operation) findsMissingKey() bool {
	if op.writes() || !op.returned(tape.OK) || !op.hasVersionedResult() {
		return false
	}
	return op.result.Op.Version == 0 && op.result.Op.Value == ""
}

// isNeedlessMaybe reports whether a Put returns ErrMaybe although its only try has got ErrVersion. Such a Put has
// surely had no effect, and the lab requires ErrVersion. With shards the tape can lack tries, so the judge cannot
// tell.
func (h *history) isNeedlessMaybe(op *operation) bool {
	if h.sharded || !op.returned(tape.Maybe) {
		return false
	}
	return len(op.tries) == 1 && op.answeredTry != nil && op.answeredTry.replyErrors.errVersion
}

// failAtResult makes a wrong result the failure, and reports whether it has done so. If the rule is tolerated,
// there is only a warning. Later results are not judged even then, because the state of the service is unknown.
func (v *Verdict) failAtResult(events []tape.Event, h *history, wrong *operation) bool {
	d := diagnose(readHistory(events[:wrong.returnPos+1]), wrong.returnPos)
	// An Append that returns a later value may also have taken effect twice, which only the next result shows.
	causeIsUncertain := d.rule == Linearizability && (d.cause == "" || d.cause == LaterValue)
	if causeIsUncertain && wrong.writes() {
		if later := h.diagnoseLater(events, wrong); later != nil {
			d = later
		}
	}
	f := &job.Finding{Rule: d.rule, Section: job.ClientSection, Text: d.text, Lines: d.lines()}
	if v.tolerate(f) {
		return false
	}

	// After diagnoseLater, d.wrong is a later operation than wrong.
	v.EventsUntilFailure = d.wrong.returnPos + 1
	v.Failure = &Failure{At: d.wrong.result.At, Server: tape.None, Finding: f}
	if t := d.wrong.answeredTry; t != nil {
		v.Failure.Server = t.reply.Server
		v.Group = d.groups[t.reply]
	}
	v.adoptCause(&d.explanation)
	return true
}

// diagnoseLater looks for the cause of a write's wrong result in the next wrong result on its key. For example, a wrong
// ErrVersion only says that the key has some other version, but the Get that usually follows reveals which one.
// It returns nil if it finds no cause.
func (h *history) diagnoseLater(events []tape.Event, first *operation) *diagnosis {
	next, _ := firstWrong(h.ignoreResultsFrom(first))
	if next == nil || next == first {
		return nil
	}

	// A diagnosis needs a history that ends at its result. That history has its own copy of each operation.
	shorter := readHistory(events[:next.returnPos+1])
	first = shorter.operationReturningAt(first.returnPos)
	shorter.ignoreResultsFrom(first)
	d := diagnose(shorter, next.returnPos)
	if d.cause == "" {
		return nil
	}
	d.addResult(first)
	return d
}

// ignoreResultsFrom lets the search ignore some results of writes on the key of first, from the result of first on: the
// errors of Puts, and the old values that Appends return. It returns all operations on this key.
func (h *history) ignoreResultsFrom(first *operation) []*operation {
	operations := h.operationsOn(first.call.Op.Key)
	for _, op := range operations {
		saysMoreThanOK := !op.returned(tape.OK) || op.returnsOldValue
		op.resultIgnored = op.writes() && op.returnPos >= first.returnPos && saysMoreThanOK
	}
	return operations
}

// addExplanation puts an explanation before the evidence of the existing failure.
func (v *Verdict) addExplanation(e *explanation) {
	v.Failure.Finding.Lines = append(e.lines(), v.Failure.Finding.Lines...)
	v.adoptCause(e)
}

// adoptCause takes the cause, the layer and the operations of the failure from its explanation.
func (v *Verdict) adoptCause(e *explanation) {
	v.Cause = e.cause
	v.Layer = e.layer
	v.Operations = e.calls
}
