package judge

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim/cluster/recording/tape"
)

// This file has the diagnoses of a service that does not recognize a retry (§8). See diagnosis for their common form.

// explainRepeatedValue finds an Append whose value occurs several times in the wrong result, but only once in all
// writes. This needs no knowledge of the log.
func (d *diagnosis) explainRepeatedValue() bool {
	for _, a := range d.accesses {
		value := a.call.Value
		inResult := strings.Count(d.wrong.result.Op.Value, value)
		if a.call.Method != tape.Append || value == "" || inResult < 2 {
			continue
		}
		inWrites := 0
		for _, other := range d.accesses {
			inWrites += strings.Count(other.call.Value, value)
		}
		if inWrites == 1 {
			d.reportDuplicate(a.op, inResult)
			return true
		}
	}
	return false
}

// explainRepeatedWrite finds a write with several entries, whose repeated execution gives the wrong result. For
// example, the retry of a Put overwrites the later Put of another clerk.
func (d *diagnosis) explainRepeatedWrite() bool {
	list := d.executionsBefore(d.wrong)
	if d.wrong.resultFits(stateAfter(list)) {
		return false
	}
	retried := filter(d.recentWrites, func(op *operation) bool { return len(op.committedTries()) > 1 })
	for i, op := range retried {
		// The service may have repeated only this write, or also all newer ones.
		if d.fitsIfRepeated(list, op) || d.fitsIfRepeated(list, retried[:i+1]...) {
			d.reportDuplicate(op, 2)
			return true
		}
	}
	return false
}

// fitsIfRepeated reports whether the wrong result fits a replay of list in which some writes take effect again. It
// tries both all their retries, and only the retries whose replies the clerks have got.
func (d *diagnosis) fitsIfRepeated(list []execution, writes ...*operation) bool {
	anyRetry := func(e execution) bool { return slices.Contains(writes, e.op) && !e.try.refused() }
	answeredRetry := func(e execution) bool { return anyRetry(e) && e.try == e.op.answeredTry }
	return slices.ContainsFunc(statesWithRepeats(list, anyRetry), d.wrong.resultFits) ||
		slices.ContainsFunc(statesWithRepeats(list, answeredRetry), d.wrong.resultFits)
}

// reportDuplicate completes the diagnosis of a write that has taken effect count times. It sets a cause only if the
// tape has two entries of that write.
func (d *diagnosis) reportDuplicate(op *operation, count int) {
	times := "twice"
	if count > 2 {
		times = fmt.Sprint(count, " times")
	}
	d.rule = ExactlyOnce
	d.text = fmt.Sprintf("%v took effect %s: %s", op, times, d.wrongResultText())
	d.addOperation(op)

	tries := op.acceptedTries()
	if len(tries) < 2 { // a group has executed an entry although it has replied ErrWrongGroup
		tries = op.committedTries()
	}
	if len(tries) < 2 || d.wrong.answeredTry == nil {
		return
	}
	first, last := tries[0], tries[len(tries)-1]
	switch {
	case first.request.Text != last.request.Text && first.start.Text != last.start.Text:
		d.cause = ChangedRetry // the server had no way to recognize the retry
	case !first.inGroupOf(last.incarnation):
		d.cause = AcrossGroups
	case d.addSnapshotBetweenEntries(first, last):
		d.cause = AcrossSnapshot // the snapshot probably lacks the table of duplicates
	default:
		d.cause = BothEntries
	}
}

// addSnapshotBetweenEntries looks for a server that has got the first entry of a write within a snapshot, and has
// then executed the second entry. It adds that snapshot, and reports whether there is one.
func (d *diagnosis) addSnapshotBetweenEntries(first, second *try) bool {
	// The server of the wrong result may have both entries from a snapshot. Any server can then have executed them.
	servers := d.incarnations
	if own := d.wrong.answeredTry.incarnation; own.hasApplied(second) {
		servers = []*incarnation{own}
	}
	for _, inc := range servers {
		if inc.hasApplied(second) && d.addSnapshotBetween(inc, first.index(), second.index()) {
			return true
		}
	}
	return false
}

// explainLaterValue finds an Append of the single server that answers a retry with the present value. It must
// repeat the reply to the first try instead.
func (d *diagnosis) explainLaterValue() bool {
	retriedAppend := d.wrong.returnsOldValue && len(d.wrong.committedTries()) > 1
	if !retriedAppend || !d.wrong.resultFits(stateAfter(d.executionsBefore(d.wrong))) {
		return false
	}
	d.cause = LaterValue
	d.text = "An Append returns a value from after its first try: " + d.wrongResultText()
	d.addOperation(d.wrong)
	return true
}
