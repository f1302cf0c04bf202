package judge

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strconv"
	"strings"

	"github.com/anishathalye/porcupine"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// diagnosis explains the first wrong result of a history. A suspicious event is no cause by itself:
// correct services have duplicate entries, and reads without Start. So each explanation must also
// account for the result.
type diagnosis struct {
	explanation
	rule, text   string
	wrong        *operation
	accesses     []access     // to its key
	recentWrites []*operation // the last writes to its key, newest first
	log          []execution  // of the writes to its key
}

// maxRecentWrites limits the number of searches for one explanation.
const maxRecentWrites = 60

// diagnose explains the result at the position end, where the history ends.
func diagnose(h *history, end int) *diagnosis {
	d := &diagnosis{explanation: explanation{history: h, layer: ServiceLayer}, rule: Linearizability}
	d.wrong = h.operations[slices.IndexFunc(h.operations, func(op *operation) bool { return op.returnPos == end })]
	d.accesses = accesses(slices.DeleteFunc(slices.Clone(h.operations), func(op *operation) bool { return op.call.Op.Key != d.wrong.call.Op.Key }), end)
	for _, a := range slices.Backward(d.accesses) {
		if a.op.writes() && len(d.recentWrites) < maxRecentWrites {
			d.recentWrites = append(d.recentWrites, a.op)
		}
	}
	d.log = d.executions()
	for _, explains := range []func() bool{
		d.explainInvalidError, d.explainOldResult, d.explainRepeatedValue, d.explainFalseSuccess, d.explainLocalRead, d.explainDefiniteError, d.explainRepeatedWrite,
		d.explainChangedVersion, d.explainClerkSuccess, d.explainHiddenWrongGroup, d.explainLaterValue, d.explainLostInMove, d.explainMissingEffect, d.explainLostState, d.explainIgnoredVersion,
	} {
		if explains() {
			break
		}
	}
	if d.text == "" {
		d.text = "No order of the operations explains this result: " + d.wrongResultText()
		d.addCircumstances()
	}
	if h.single {
		d.cause = cmp.Or(singleServerCauses[d.cause], d.cause)
	}
	d.addResult(d.wrong)
	d.addShardMoves(d.wrong)
	d.addRaftIrregularities(d.wrong.answeredTry)
	return d
}

// addCircumstances adds the evidence for a result without a cause: the last successful write before it,
// a later one with ErrMaybe, the writes that the log repeats, and the snapshots restored since then.
func (d *diagnosis) addCircumstances() {
	var first *try // the first entry of that write
	since := 0
	undecided := false
	for _, op := range d.recentWrites {
		if op.returnPos > d.wrong.callPos || !op.returned(tape.OK) && (undecided || !op.returned(tape.Maybe)) {
			continue
		}
		d.addOperation(op)
		if entries := d.committedTries(op); len(entries) > 0 {
			first, since = entries[0], entries[0].order()
		}
		undecided = true
		if op.returned(tape.OK) {
			break
		}
	}
	for _, e := range d.executionsBefore(d.wrong) {
		if e.retry && e.order > since {
			d.addOperation(e.op)
		}
	}
	d.addOperation(d.wrong)
	t := d.wrong.answeredTry
	if t == nil || t.incarnation == nil {
		return
	}
	for _, r := range t.incarnation.restores {
		if t.incarnation.order(r.index) >= since {
			d.addSnapshot(t.incarnation, r, first.indexIn(t.incarnation))
		}
	}
	if t.start != nil && !t.repliedPromptly() {
		d.addFateOfEntry(t)
	}
}

// linearizableIf reports whether the history is linearizable after an edit of some operations.
func (d *diagnosis) linearizableIf(edit func(*access), operations ...*operation) bool {
	list := slices.Clone(d.accesses)
	for i := range list {
		if slices.Contains(operations, list[i].op) {
			edit(&list[i])
		}
	}
	return len(operations) > 0 && search(list) == porcupine.Ok
}

// makeUndecided lets a write take effect at any time after its call, or never.
func makeUndecided(a *access) { a.result, a.returnPos = tape.Operation{}, never }

// findConflictingWrite returns a suspect with a property whose result alone is in the way of a linearization.
// If several are together, it returns one of them. Otherwise it returns nil.
func (d *diagnosis) findConflictingWrite(has func(*operation) bool) *operation {
	list := slices.DeleteFunc(slices.Clone(d.recentWrites), func(op *operation) bool { return !has(op) })
	if i := slices.IndexFunc(list, d.isLostAppend); i >= 0 { // this needs no search, which many lost Appends would exhaust
		return list[i]
	}
	for i, op := range list {
		if d.linearizableIf(makeUndecided, list[:i+1]...) {
			return op
		}
	}
	return nil
}

// isLostAppend reports whether the wrong result lacks an earlier Append that no Put can have replaced.
func (d *diagnosis) isLostAppend(op *operation) bool {
	return op.call.Op.Method == tape.Append && op.result != nil && op.returnPos < d.wrong.callPos && !strings.Contains(d.wrong.result.Op.Value, op.call.Op.Value) &&
		!slices.ContainsFunc(d.accesses, func(a access) bool { return a.call.Method == tape.Put && a.returnPos > op.callPos })
}

// wrongResultText describes the wrong result. For a value, it adds a correct one: that of the log's order,
// if possible up to the last Put with a version that is known to have succeeded.
func (d *diagnosis) wrongResultText() string {
	text := fmt.Sprintf("%v returned %s", d.wrong, d.wrong.resultText())
	if d.wrong.writes() && !d.wrong.returnsOldValue {
		return text + "."
	}
	list := d.executionsBefore(d.wrong)
	if own := slices.IndexFunc(list, func(e execution) bool { return e.op == d.wrong }); own >= 0 {
		list = list[:own]
	}
	n := len(list)
	for n > 0 && list[n-1].call.Method == tape.PutIf && !list[n-1].succeeded() {
		n--
	}
	states := []register{register{}.replay(list[:n]), register{}.replay(list)}
	i := slices.IndexFunc(states, func(r register) bool {
		return d.linearizableIf(func(a *access) { a.result = tape.Operation{Status: tape.OK, Value: r.value, Version: r.version} }, d.wrong)
	})
	if i < 0 {
		return text + "."
	}
	got, want := d.wrong.result.Op, states[i]
	if got.Status == tape.OK {
		text = fmt.Sprintf("%v returned %s", d.wrong, valueText(excerpt(got.Value, want.value), got.Version, d.wrong.result.Text != ""))
	}
	return text + ", not " + valueText(excerpt(want.value, got.Value), want.version, want.version > 0) + "."
}

// excerpt quotes the part of a value where it begins to differ from another.
func excerpt(value, other string) string {
	const context = 24
	i := 0
	for i < min(len(value), len(other)) && value[i] == other[i] {
		i++
	}
	from, to := max(i-context, 0), min(i+context, len(value))
	text := strconv.Quote(value[from:to])
	if from > 0 {
		text = "…" + text
	}
	if to < len(value) {
		text += "…"
	}
	return text
}

// addLastWrite adds the last write that has succeeded before the wrong operation.
func (d *diagnosis) addLastWrite() {
	for _, op := range d.recentWrites {
		if op.returned(tape.OK) && op.returnPos < d.wrong.callPos {
			if t := op.answeredTry; t != nil && t.start != nil && !d.single {
				d.add(t.start, "", "%v reaches Start on %s: entry %d", op, d.nameOf(t.start), t.index())
			}
			d.addResult(op)
			return
		}
	}
}

func (d *diagnosis) explainInvalidError() bool {
	if d.wrong.findsMissingKey() && search(d.accesses) == porcupine.Ok {
		d.rule, d.text = job.Contract, fmt.Sprintf("%v returned OK, but the key does not exist. The lab requires ErrNoKey.", d.wrong)
		d.addOperation(d.wrong)
		return true
	}
	if d.isNeedlessMaybe(d.wrong) {
		d.rule, d.cause = job.Contract, NeedlessMaybe
		d.text = fmt.Sprintf("%v returned ErrMaybe, but its only try got ErrVersion. The lab requires ErrVersion.", d.wrong)
		d.addOperation(d.wrong)
		return true
	}
	if !d.wrong.returnsInvalidError() {
		return false
	}
	allowed := "OK or ErrNoKey"
	if d.wrong.writes() {
		allowed = "OK, ErrNoKey, ErrVersion or ErrMaybe"
	}
	d.rule, d.text = job.Contract, fmt.Sprintf("%v returned the error %q, but the lab allows only %s.", d.wrong, d.wrong.result.Text, allowed)
	d.addOperation(d.wrong)
	return true
}

// explainRepeatedValue finds an Append whose value the result has more often than all writes together.
func (d *diagnosis) explainRepeatedValue() bool {
	for _, a := range d.accesses {
		count := strings.Count(d.wrong.result.Op.Value, a.call.Value)
		if a.call.Method != tape.Append || a.call.Value == "" || count < 2 {
			continue
		}
		written := 0
		for _, other := range d.accesses {
			written += strings.Count(other.call.Value, a.call.Value)
		}
		if written == 1 {
			d.reportDuplicate(a.op, count)
			return true
		}
	}
	return false
}

// explainRepeatedWrite finds a write with two entries whose second execution explains the result.
func (d *diagnosis) explainRepeatedWrite() bool {
	list := d.executionsBefore(d.wrong)
	if d.wrong.resultFits(register{}.replay(list)) {
		return false
	}
	fits := func(repeats func(execution) bool) bool {
		states := replayTwice(list, repeats)
		return slices.ContainsFunc(states[:], d.wrong.resultFits)
	}
	// Either all retries take effect, or only the one that the clerk has accepted.
	explains := func(repeated ...*operation) bool {
		all := func(e execution) bool { return slices.Contains(repeated, e.op) && !e.try.refused() }
		return fits(all) || fits(func(e execution) bool { return all(e) && e.try == e.op.answeredTry })
	}
	retried := slices.DeleteFunc(slices.Clone(d.recentWrites), func(op *operation) bool { return len(d.committedTries(op)) < 2 })
	for i, op := range retried {
		if explains(op) || explains(retried[:i+1]...) {
			d.reportDuplicate(op, 2)
			return true
		}
	}
	return false
}

func (d *diagnosis) reportDuplicate(op *operation, count int) {
	times := "twice"
	if count > 2 {
		times = fmt.Sprint(count, " times")
	}
	d.rule, d.text = ExactlyOnce, fmt.Sprintf("%v took effect %s: %s", op, times, d.wrongResultText())
	d.addOperation(op)
	entries := d.acceptedTries(op)
	if len(entries) < 2 { // a group has both executed and refused an entry
		entries = d.committedTries(op)
	}
	if len(entries) < 2 || d.wrong.answeredTry == nil {
		return
	}
	first, last := entries[0], entries[len(entries)-1]
	if first.request.Text != last.request.Text && first.start.Text != last.start.Text {
		d.cause = ChangedRetry
		return
	}
	if first.indexIn(last.incarnation) == 0 {
		d.cause = AcrossGroups
		return
	}
	// If the reader's server has both entries from a snapshot, any server may have executed them.
	executors := []*incarnation{d.wrong.answeredTry.incarnation}
	if !executors[0].hasApplied(last) {
		executors = d.incarnations
	}
	d.cause = BothEntries
	for _, l := range executors {
		if l.hasApplied(last) && d.addSnapshotBetween(l, first.index(), last.index()) {
			d.cause = AcrossSnapshot
			return
		}
	}
}

// falseSuccessCause returns the reason why the log does not support the result of an operation, or "".
func (d *diagnosis) falseSuccessCause(op *operation) string {
	t := op.answeredTry
	if op.result == nil || op.returned(tape.Maybe) || len(op.tries) == 0 || op.writes() && len(d.committedTries(op)) > 0 {
		return ""
	}
	// A clerk that retries after a reply has not taken this reply for a success.
	if t == nil || t.start == nil || op.tries[len(op.tries)-1].request.At > t.reply.At {
		if op.writes() && op.returned(tape.OK) && !slices.ContainsFunc(op.tries, d.mayHaveEntry) {
			return NoEntry
		}
		return ""
	}
	switch apply := t.incarnation.applies[t.index()]; {
	case apply == nil && t.incarnation.lastIndex < t.index(), apply != nil && apply.At > t.reply.At:
		return EarlyReply
	case t.incarnation.applied[t.index()] != nil && !d.isCommitted(t):
		return OtherCommand
	}
	return ""
}

// explainFalseSuccess finds an operation that has returned although its entry was not applied.
func (d *diagnosis) explainFalseSuccess() bool {
	op := d.findConflictingWrite(func(op *operation) bool { return d.falseSuccessCause(op) != "" })
	switch {
	case op != nil && op != d.wrong:
		d.text = fmt.Sprintf("%v returned, but has not taken effect: %s", op, d.wrongResultText())
	case d.falseSuccessCause(d.wrong) != "":
		op, d.text = d.wrong, "An operation has a result that is not from its own entry: "+d.wrongResultText()
		d.addLastWrite()
	default:
		return false
	}
	d.addOperation(op)
	if d.cause = d.falseSuccessCause(op); d.cause == NoEntry {
		d.addArguments(op)
	} else {
		d.addFateOfEntry(op.answeredTry)
	}
	return true
}

// explainLocalRead finds a Get without an entry whose result was correct at an earlier time, at a server
// that lacks a completed write.
func (d *diagnosis) explainLocalRead() bool {
	t := d.wrong.answeredTry
	if d.wrong.writes() || t == nil || t.start != nil || len(d.committedTries(d.wrong)) > 0 || !d.linearizableIf(func(a *access) { a.callPos = 0 }, d.wrong) {
		return false
	}
	applied := 0
	for index, e := range t.incarnation.applies {
		if e.At < t.reply.At {
			applied = max(applied, index)
		}
	}
	lacks := func(op *operation) bool {
		e := d.committedTries(op)
		return len(e) > 0 && e[0].indexIn(t.incarnation) > applied
	}
	if !slices.ContainsFunc(d.recentWrites, lacks) || d.mayHaveEntry(t) && t.reply.At > t.arrival.At {
		return false
	}
	d.cause, d.text = LocalRead, "A read is stale: "+d.wrongResultText()
	d.addLastWrite()
	d.addOperation(d.wrong)
	if applied > 0 {
		d.add(t.arrival, "", "the last entry that %s has applied is %d", d.nameOf(t.reply), applied)
	}
	return true
}

// explainLaterValue finds an Append that returns the value at its retry, and not that before its first try.
func (d *diagnosis) explainLaterValue() bool {
	if !d.wrong.returnsOldValue || len(d.committedTries(d.wrong)) < 2 || !d.wrong.resultFits(register{}.replay(d.executionsBefore(d.wrong))) {
		return false
	}
	d.cause, d.text = LaterValue, "An Append returns a value from after its first try: "+d.wrongResultText()
	d.addOperation(d.wrong)
	return true
}

// missingWriteText describes a result without the effect of a write.
func (d *diagnosis) missingWriteText(op *operation) string {
	state := "is committed"
	if d.single {
		state = "has returned"
	}
	part := "it"
	if call := op.call.Op; call.Method == tape.PutIf && call.Value == d.wrong.result.Op.Value && call.Value != "" {
		part = "its version"
	}
	return fmt.Sprintf("%v %s, but a later result lacks %s: %s", op, state, part, d.wrongResultText())
}

// resultIsFromState reports whether the result of an operation comes from the state of a server. An empty one can also
// be that of a refusal or a timeout, which the clerk has taken for a success.
func (op *operation) resultIsFromState() bool {
	t := op.answeredTry
	return t != nil && t.incarnation != nil && (op.result.Op.Value != "" || t.repliedPromptly())
}

// explainMissingEffect finds a committed write without which the result is correct.
func (d *diagnosis) explainMissingEffect() bool {
	// Another result of a write may be the saved one of an earlier request.
	if !d.wrong.resultIsFromState() || d.wrong.writes() && !d.wrong.returned(tape.NoKey) {
		return false
	}
	op := d.findConflictingWrite(func(op *operation) bool {
		return op != d.wrong && op.returned(tape.OK) && len(d.committedTries(op)) > 0 && !strings.Contains(d.wrong.result.Op.Value, op.call.Op.Value)
	})
	if op = cmp.Or(op, d.findSkippedWrite()); op == nil {
		return false
	}
	d.cause, d.text = NoEffect, d.missingWriteText(op)
	d.addOperation(op)
	l, twin := d.wrong.answeredTry.incarnation, d.addArguments(op)
	if index := d.acceptedTries(op)[0].indexIn(l); index > 0 && d.addSnapshotBetween(l, index, never) && !twin {
		d.cause = LostState
	}
	d.addOperation(d.wrong)
	return true
}

// findSkippedWrite returns a write whose entry the server of the wrong result has applied, and without which
// this result fits. Another server may have shown its effect. It returns nil if there is none.
func (d *diagnosis) findSkippedWrite() *operation {
	list := d.executionsBefore(d.wrong)
	if d.wrong.resultFits(register{}.replay(list)) {
		return nil
	}
	for _, op := range d.recentWrites {
		rest := slices.DeleteFunc(slices.Clone(list), func(e execution) bool { return e.op == op })
		if e := d.committedTries(op); len(e) > 0 && d.wrong.answeredTry.incarnation.hasApplied(e[0]) && d.wrong.resultFits(register{}.replay(rest)) {
			return op
		}
	}
	return nil
}

// explainLostState finds a restored snapshot whose damage explains the result. Unlike missingEffect, it
// allows that earlier results have confirmed the lost writes.
func (d *diagnosis) explainLostState() bool {
	list := d.executionsBefore(d.wrong)
	if !d.wrong.resultIsFromState() || d.wrong.resultFits(register{}.replay(list)) {
		return false
	}
	l := d.wrong.answeredTry.incarnation
	for _, r := range slices.Backward(l.restores) {
		n := sort.Search(len(list), func(i int) bool { return list[i].order > l.order(r.index) })
		if n == 0 || !slices.ContainsFunc(damagedStates(list[:n]), func(s register) bool { return d.wrong.resultFits(s.replay(list[n:])) }) {
			continue
		}
		last, ok := lastEffective(list[:n])
		if !ok {
			continue
		}
		d.cause, d.text = LostState, d.missingWriteText(last.op)
		d.addOperation(last.op)
		d.addSnapshot(l, r, last.try.indexIn(l))
		if slices.ContainsFunc(list[n:], func(e execution) bool { return e.op != last.op && e.op.returned(tape.OK) }) {
			d.addLastWrite() // the damage can undo a write after the snapshot
		}
		d.addOperation(d.wrong)
		return true
	}
	return false
}

// explainOldResult finds a handler that replies like one from before a restart, after its server has applied
// the entry of that one again. Both requests have the same number since a start of the server.
func (d *diagnosis) explainOldResult() bool {
	t := d.wrong.answeredTry
	if t == nil || t.start == nil {
		return false
	}
	for _, op := range d.operations {
		for _, old := range d.committedTries(op) {
			apply := t.incarnation.applies[old.indexIn(t.incarnation)]
			if old.incarnation == t.incarnation || old.start.Server != t.start.Server || old.nthArrival != t.nthArrival && old.nthStart != t.nthStart ||
				apply == nil || apply.At < t.start.At || apply.At > t.reply.At || old.reply == nil || old.reply.Text != t.reply.Text {
				continue
			}
			d.cause, d.text = OldResult, fmt.Sprintf("An operation has the result of %v: %s", op, d.wrongResultText())
			d.addOperation(op)
			d.add(t.incarnation.boot, "", "%s restarts", d.nameOf(t.start))
			d.add(apply, "", "%s applies entry %d again: its command is {%s}, and that of entry %d is {%s}", d.nameOf(apply), apply.N, apply.Text, t.index(), t.start.Text)
			d.addOperation(d.wrong)
			return true
		}
	}
	return false
}
