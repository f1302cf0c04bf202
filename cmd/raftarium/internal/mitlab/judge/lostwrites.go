package judge

import (
	"fmt"
	"slices"
	"sort"

	"raftarium/netsim/cluster/recording/tape"
)

// This file has the diagnoses of a service whose state lacks a committed write. See diagnosis for their common form.

// resultIsFromState reports whether the result of an operation shows the state of a server. An empty value may also
// come from a refusal or a timeout that the clerk has taken for a success, so it counts only if the reply directly
// follows the apply.
func (op *operation) resultIsFromState() bool {
	t := op.answeredTry
	if t == nil || t.incarnation == nil {
		return false
	}
	return op.result.Op.Value != "" || t.repliedPromptly()
}

// explainMissingEffect finds a committed write without which the wrong result would be correct. The service has
// taken that write for a duplicate, or has lost it in a snapshot.
func (d *diagnosis) explainMissingEffect() bool {
	// Of a write's results, only ErrNoKey surely shows the state. Any other may be the saved result of an earlier
	// request.
	showsState := !d.wrong.writes() || d.wrong.returned(tape.NoKey)
	if !d.wrong.resultIsFromState() || !showsState {
		return false
	}
	missing := d.findConflictingWrite(func(op *operation) bool {
		return op != d.wrong && op.returned(tape.OK) && op.hasEntry() && !d.resultHasValueOf(op)
	})
	if missing == nil {
		missing = d.findSkippedWrite()
	}
	if missing == nil {
		return false
	}

	d.cause = NoEffect
	d.text = d.missingWriteText(missing)
	d.addOperation(missing)
	looksLikeDuplicate := d.addArguments(missing)
	server := d.wrong.answeredTry.incarnation
	entry := missing.acceptedTries()[0]
	inSnapshot := entry.inGroupOf(server) && d.addSnapshotBetween(server, entry.index(), never)
	if inSnapshot && !looksLikeDuplicate {
		d.cause = LostState
	}
	d.addOperation(d.wrong)
	return true
}

// findSkippedWrite returns a write whose entry the server of the wrong result has applied, and without which this
// result fits. Unlike findConflictingWrite, it also finds a write whose effect another server has shown. It returns
// nil if there is none.
func (d *diagnosis) findSkippedWrite() *operation {
	list := d.executionsBefore(d.wrong)
	if d.wrong.resultFits(stateAfter(list)) {
		return nil
	}
	server := d.wrong.answeredTry.incarnation
	for _, op := range d.recentWrites {
		tries := op.committedTries()
		if len(tries) == 0 || !server.hasApplied(tries[0]) {
			continue
		}
		others := filter(list, func(e execution) bool { return e.op != op })
		if d.wrong.resultFits(stateAfter(others)) {
			return op
		}
	}
	return nil
}

// explainLostState finds a restored snapshot whose damage gives the wrong result. Unlike explainMissingEffect, it
// also covers a lost version, and the loss of several writes that earlier Gets have seen.
func (d *diagnosis) explainLostState() bool {
	list := d.executionsBefore(d.wrong)
	if !d.wrong.resultIsFromState() || d.wrong.resultFits(stateAfter(list)) {
		return false
	}

	server := d.wrong.answeredTry.incarnation
	for _, snapshot := range slices.Backward(server.restores) {
		split := sort.Search(len(list), func(i int) bool { return list[i].order > server.order(snapshot.index) })
		inSnapshot, afterSnapshot := list[:split], list[split:]
		lost, found := lastEffective(inSnapshot)
		if !found || !d.wrong.fitsAfterAny(damagedStates(inSnapshot), afterSnapshot) {
			continue
		}

		d.cause = LostState
		d.text = d.missingWriteText(lost.op)
		d.addOperation(lost.op)
		d.addSnapshot(server, snapshot, lost.try.indexIn(server))
		// A lost version can also undo a Put after the snapshot, which then no longer fits.
		otherSuccess := func(e execution) bool { return e.op != lost.op && e.op.returned(tape.OK) }
		if slices.ContainsFunc(afterSnapshot, otherSuccess) {
			d.addLastWrite()
		}
		d.addOperation(d.wrong)
		return true
	}
	return false
}

// missingWriteText returns the headline for a wrong result that lacks the effect of a write.
func (d *diagnosis) missingWriteText(write *operation) string {
	status := "is committed"
	if d.single {
		status = "has returned"
	}
	lacking := "it"
	call := write.call.Op
	if call.Method == tape.PutIf && call.Value != "" && call.Value == d.wrong.result.Op.Value {
		lacking = "its version"
	}
	return fmt.Sprintf("%v %s, but a later result lacks %s: %s", write, status, lacking, d.wrongResultText())
}
