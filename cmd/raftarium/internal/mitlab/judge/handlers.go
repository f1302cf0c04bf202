package judge

import (
	"fmt"
	"slices"

	"raftarium/netsim/cluster/recording/tape"
)

// A handler must wait until its own entry is applied, and reply with the result of that entry. This file has the
// knownMistakes of a service that replies with something else.

// explainFalseSuccess finds an operation that has returned although its entry was not applied. That is either an
// earlier write, which the wrong result lacks, or the wrong operation itself.
func explainFalseSuccess(s *symptom) *diagnosis {
	causeOf := func(op *operation) string { return falseSuccessCause(s.history, op) }
	op := s.findConflictingWrite(func(op *operation) bool { return causeOf(op) != "" })
	var d *diagnosis
	switch {
	case op != nil && op != s.wrong:
		d = newDiagnosis(s, causeOf(op), fmt.Sprintf("%v returned, but has not taken effect: %s", op, s.wrongResultText()))
	case causeOf(s.wrong) != "":
		op = s.wrong
		d = newDiagnosis(s, causeOf(op), "An operation has a result that is not from its own entry: "+s.wrongResultText())
		d.addWriteInShort(s.lastWrite())
	default:
		return nil
	}

	d.addOperation(op)
	if d.cause == NoEntry {
		d.addArguments(op)
	} else {
		d.addFateOfEntry(op.answeredTry)
	}
	return d
}

// falseSuccessCause returns the reason why the log does not support the result of an operation: NoEntry, EarlyReply or
// OtherCommand. It returns "" if the log supports it, or may do so.
func falseSuccessCause(h *history, op *operation) string {
	claimsResult := op.result != nil && !op.returned(tape.Maybe)
	committedWrite := op.writes() && op.hasEntry()
	if !claimsResult || len(op.tries) == 0 || committedWrite {
		return ""
	}

	// If the clerk has sent another try after a reply, it has not taken its result from that reply.
	t := op.answeredTry
	resultFromStartedTry := t != nil && t.start != nil && op.lastTry().request.At <= t.reply.At
	if !resultFromStartedTry {
		if op.writes() && op.returned(tape.OK) && !slices.ContainsFunc(op.tries, h.mayHaveEntry) {
			return NoEntry
		}
		return ""
	}

	apply := t.localApply()
	notYetApplied := apply == nil && t.incarnation.lastIndex < t.index()
	appliedAfterReply := apply != nil && apply.At > t.reply.At
	switch {
	case notYetApplied || appliedAfterReply:
		return EarlyReply
	case t.firstApply() != nil && !t.isCommitted():
		return OtherCommand
	}
	return ""
}

// explainLocalRead finds a Get that a server has answered from its own state, without an entry, although it lacked
// a committed write. A deposed leader does this (§8).
func explainLocalRead(s *symptom) *diagnosis {
	t := s.wrong.answeredTry
	getWithoutEntry := !s.wrong.writes() && t != nil && t.start == nil && !s.wrong.hasEntry()
	if !getWithoutEntry {
		return nil
	}
	// A stale value was correct at an earlier time.
	callAtStart := func(a *access) { a.callPos = 0 }
	if !s.linearizableIf(callAtStart, s.wrong) {
		return nil
	}

	applied := 0 // the server's last index before the reply
	for index, apply := range t.incarnation.ownApplies {
		if apply.At < t.reply.At {
			applied = max(applied, index)
		}
	}
	missingOnServer := func(write *operation) bool {
		tries := write.committedTries()
		return len(tries) > 0 && tries[0].indexIn(t.incarnation) > applied
	}
	mayHaveWaitedForEntry := s.history.mayHaveEntry(t) && t.reply.At > t.arrival.At
	if !slices.ContainsFunc(s.recentWrites, missingOnServer) || mayHaveWaitedForEntry {
		return nil
	}

	d := newDiagnosis(s, LocalRead, "A read is stale: "+s.wrongResultText())
	d.addWriteInShort(s.lastWrite())
	d.addOperation(s.wrong)
	if applied > 0 {
		d.add(t.arrival, "", "the last entry that %s has applied is %d", s.history.nameOf(t.reply), applied)
	}
	return d
}

// explainOldResult finds a server that identifies its entries by a counter, which begins again after a restart.
// When the server applies its old entries again, one of them has the number that a new handler waits for. That
// handler gets the old result.
func explainOldResult(s *symptom) *diagnosis {
	t := s.wrong.answeredTry
	if t == nil || t.start == nil {
		return nil
	}
	for _, op := range s.history.operations {
		for _, old := range op.committedTries() {
			if !t.mayHaveResultOf(old) {
				continue
			}
			apply := t.incarnation.ownApplies[old.indexIn(t.incarnation)]
			d := newDiagnosis(s, OldResult, fmt.Sprintf("An operation has the result of %v: %s", op, s.wrongResultText()))
			d.addOperation(op)
			d.add(t.incarnation.boot, "", "%s restarts", s.history.nameOf(t.start))
			d.add(apply, "", "%s applies entry %d again: its command is {%s}, and that of entry %d is {%s}",
				s.history.nameOf(apply), apply.N, apply.Text, t.index(), t.start.Text)
			d.addOperation(s.wrong)
			return d
		}
	}
	return nil
}
