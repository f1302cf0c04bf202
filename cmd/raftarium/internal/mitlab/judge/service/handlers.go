package service

import (
	"fmt"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/netsim/cluster/recording/tape"
)

// A handler must wait until its own entry is applied, and reply with that entry's result. This file holds the
// knownMistakes for a service that replies with something else.

// explainFalseSuccess detects an operation that returned without its entry being applied. It's either an earlier write
// that is missing from the wrong result, or the wrong operation itself.
func explainFalseSuccess(s *symptom) *diagnosis {
	causeOf := func(op *operation) string { return falseSuccessCause(s.history, op) }
	op := s.findConflictingWrite(func(op *operation) bool { return causeOf(op) != "" })
	var d *diagnosis
	switch {
	case op != nil && op != s.wrong:
		d = newDiagnosis(s, causeOf(op), fmt.Sprintf("%v returned without having taken effect: %s", op, s.wrongResultText()))
	case causeOf(s.wrong) != "":
		op = s.wrong
		d = newDiagnosis(s, causeOf(op), "An operation's result didn't come from its own log entry: "+s.wrongResultText())
		d.addWriteSummary(s.lastWrite())
	default:
		return nil
	}

	d.addOperation(op)
	if d.cause == judge.NoEntry {
		d.addArguments(op)
	} else {
		d.addFateOfEntry(op.answeredAttempt)
	}
	return d
}

// falseSuccessCause returns why the log doesn't back up op's result: NoEntry, EarlyReply or OtherCommand. It returns ""
// if the log does, or might.
func falseSuccessCause(h *history, op *operation) string {
	claimsResult := op.result != nil && !op.returned(tape.Maybe)
	committedWrite := op.isWrite() && op.hasEntry()
	if !claimsResult || len(op.attempts) == 0 || committedWrite {
		return ""
	}

	// If the clerk retried after a reply, its result didn't come from that reply.
	t := op.answeredAttempt
	resultFromStartedAttempt := t != nil && t.start != nil && op.lastAttempt().request.At <= t.reply.At
	if !resultFromStartedAttempt {
		if op.isWrite() && op.returned(tape.OK) && !slices.ContainsFunc(op.attempts, h.mayHaveEntry) {
			return judge.NoEntry
		}
		return ""
	}

	apply := t.localApply()
	notYetApplied := apply == nil && t.incarnation.lastIndex < t.index()
	appliedAfterReply := apply != nil && apply.At > t.reply.At
	switch {
	case notYetApplied || appliedAfterReply:
		return judge.EarlyReply
	case t.firstApply() != nil && !t.isCommitted():
		return judge.OtherCommand
	}
	return ""
}

// explainLocalRead detects a Get that a server answered from local state, without a log entry, while missing a
// committed write. A deposed leader can do this (§8).
func explainLocalRead(s *symptom) *diagnosis {
	t := s.wrong.answeredAttempt
	getWithoutEntry := !s.wrong.isWrite() && t != nil && t.start == nil && !s.wrong.hasEntry()
	if !getWithoutEntry {
		return nil
	}
	// To count as stale, the value must have been correct at some earlier time.
	callAtStart := func(a *access) { a.callPos = 0 }
	if !s.linearizableIf(callAtStart, s.wrong) {
		return nil
	}

	applied := 0 // the last index that the server applied before replying
	for index, apply := range t.incarnation.ownApplies {
		if apply.At < t.reply.At {
			applied = max(applied, index)
		}
	}
	missingOnServer := func(write *operation) bool {
		attempts := write.committedAttempts()
		return len(attempts) > 0 && attempts[0].indexIn(t.incarnation) > applied
	}
	mayHaveWaitedForEntry := s.history.mayHaveEntry(t) && t.reply.At > t.arrival.At
	if !slices.ContainsFunc(s.recentWrites, missingOnServer) || mayHaveWaitedForEntry {
		return nil
	}

	d := newDiagnosis(s, judge.LocalRead, "A read returned an outdated value: "+s.wrongResultText())
	d.addWriteSummary(s.lastWrite())
	d.addOperation(s.wrong)
	if applied > 0 {
		d.add(t.arrival, "", "%s has applied entries only up to index %d", s.history.nameOf(t.reply), applied)
	}
	return d
}

// explainOldResult detects a server that identifies its entries with a counter that resets on restart. When it
// reapplies its old entries, one has the number that a new handler is waiting for, so that handler gets the old result.
func explainOldResult(s *symptom) *diagnosis {
	t := s.wrong.answeredAttempt
	if t == nil || t.start == nil {
		return nil
	}
	for _, op := range s.history.operations {
		for _, old := range op.committedAttempts() {
			if !t.mayHaveResultOf(old) {
				continue
			}
			apply := t.incarnation.ownApplies[old.indexIn(t.incarnation)]
			d := newDiagnosis(s, judge.OldResult, fmt.Sprintf("An operation got the result that belongs to %v: %s", op, s.wrongResultText()))
			d.addOperation(op)
			d.add(t.incarnation.boot, "", "%s restarts", s.history.nameOf(t.start))
			d.add(apply, "", "%s applies entry %d again. Its command is {%s}, and entry %d's command is {%s}",
				s.history.nameOf(apply), apply.N, apply.Text, t.index(), t.start.Text)
			d.addOperation(s.wrong)
			return d
		}
	}
	return nil
}
