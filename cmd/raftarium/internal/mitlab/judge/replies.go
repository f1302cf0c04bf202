package judge

import (
	"fmt"
	"slices"

	"raftarium/netsim/cluster/recording/tape"
)

// A handler must wait until its own entry is applied, and reply with the result of that entry. This file has the
// diagnoses of a service that replies with something else. See diagnosis for their common form.

// explainFalseSuccess finds an operation that has returned although its entry was not applied. That is either an
// earlier write, which the wrong result lacks, or the wrong operation itself.
func (d *diagnosis) explainFalseSuccess() bool {
	op := d.findConflictingWrite(func(op *operation) bool { return d.falseSuccessCause(op) != "" })
	switch {
	case op != nil && op != d.wrong:
		d.text = fmt.Sprintf("%v returned, but has not taken effect: %s", op, d.wrongResultText())
	case d.falseSuccessCause(d.wrong) != "":
		op = d.wrong
		d.text = "An operation has a result that is not from its own entry: " + d.wrongResultText()
		d.addLastWrite()
	default:
		return false
	}

	d.cause = d.falseSuccessCause(op)
	d.addOperation(op)
	if d.cause == NoEntry {
		d.addArguments(op)
	} else {
		d.addFateOfEntry(op.answeredTry)
	}
	return true
}

// falseSuccessCause returns the reason why the log does not support the result of an operation: NoEntry, EarlyReply or
// OtherCommand. It returns "" if the log supports it, or may do so.
func (d *diagnosis) falseSuccessCause(op *operation) string {
	claimsResult := op.result != nil && !op.returned(tape.Maybe)
	committedWrite := op.writes() && op.hasEntry()
	if !claimsResult || len(op.tries) == 0 || committedWrite {
		return ""
	}

	// If the clerk has sent another try after a reply, it has not taken its result from that reply.
	t := op.answeredTry
	resultFromStartedTry := t != nil && t.start != nil && op.lastTry().request.At <= t.reply.At
	if !resultFromStartedTry {
		if op.writes() && op.returned(tape.OK) && !slices.ContainsFunc(op.tries, d.mayHaveEntry) {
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
func (d *diagnosis) explainLocalRead() bool {
	t := d.wrong.answeredTry
	getWithoutEntry := !d.wrong.writes() && t != nil && t.start == nil && !d.wrong.hasEntry()
	if !getWithoutEntry {
		return false
	}
	// A stale value was correct at an earlier time.
	callAtStart := func(a *access) { a.callPos = 0 }
	if !d.linearizableIf(callAtStart, d.wrong) {
		return false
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
	mayHaveWaitedForEntry := d.mayHaveEntry(t) && t.reply.At > t.arrival.At
	if !slices.ContainsFunc(d.recentWrites, missingOnServer) || mayHaveWaitedForEntry {
		return false
	}

	d.cause = LocalRead
	d.text = "A read is stale: " + d.wrongResultText()
	d.addLastWrite()
	d.addOperation(d.wrong)
	if applied > 0 {
		d.add(t.arrival, "", "the last entry that %s has applied is %d", d.nameOf(t.reply), applied)
	}
	return true
}

// explainOldResult finds a server that identifies its entries by a counter, which begins again after a restart.
// When the server applies its old entries again, one of them has the number that a new handler waits for. That
// handler gets the old result.
func (d *diagnosis) explainOldResult() bool {
	t := d.wrong.answeredTry
	if t == nil || t.start == nil {
		return false
	}
	for _, op := range d.operations {
		for _, old := range op.committedTries() {
			if !t.mayHaveResultOf(old) {
				continue
			}
			apply := t.incarnation.ownApplies[old.indexIn(t.incarnation)]
			d.cause = OldResult
			d.text = fmt.Sprintf("An operation has the result of %v: %s", op, d.wrongResultText())
			d.addOperation(op)
			d.add(t.incarnation.boot, "", "%s restarts", d.nameOf(t.start))
			d.add(apply, "", "%s applies entry %d again: its command is {%s}, and that of entry %d is {%s}",
				d.nameOf(apply), apply.N, apply.Text, t.index(), t.start.Text)
			d.addOperation(d.wrong)
			return true
		}
	}
	return false
}

// mayHaveResultOf reports whether the handler of t may have mistaken the entry of the committed try old for its own.
func (t *try) mayHaveResultOf(old *try) bool {
	beforeRestart := old.start.Server == t.start.Server && old.incarnation != t.incarnation
	sameNumber := old.nthArrival == t.nthArrival || old.nthStart == t.nthStart
	apply := t.incarnation.ownApplies[old.indexIn(t.incarnation)]
	appliedWhileWaiting := apply != nil && t.start.At <= apply.At && apply.At <= t.reply.At
	sameReply := old.reply != nil && old.reply.Text == t.reply.Text
	return beforeRestart && sameNumber && appliedWhileWaiting && sameReply
}
