package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/anishathalye/porcupine"

	"raftarium/netsim/cluster/recording/tape"
)

// diagnosis explains the first wrong result of a history. It tries a list of known mistakes, each in a method
// explainX. If its mistake explains the result, such a method sets the text, the cause and perhaps the rule, adds
// the evidence, and returns true. Otherwise it changes nothing. The methods are in these files:
//
//	duplicates.go   a write takes effect twice
//	lostwrites.go   a committed write is missing
//	replies.go      a server replies with a result that is not that of the operation's entry
//	puts.go         a Put with a version returns the wrong error, or the lab's interface is broken
//	shards.go       a mistake that needs several Raft groups
//
// A suspicious event is no cause by itself, because correct services also have duplicate entries, and reads without
// Start. So most methods also test that their mistake accounts for the result. Such a method replays the log with
// this mistake (replay.go), or asks whether the history would be linearizable without a certain result
// (linearizableIf). Two rely on the circumstances of the wrong operation alone: explainOldResult, and
// explainFalseSuccess if that operation has no entry of its own.
type diagnosis struct {
	explanation
	rule string
	text string // the headline of the failure

	wrong        *operation
	accesses     []access     // to its key
	recentWrites []*operation // the last writes to its key, the newest first; wrong may be one of them
	log          []execution  // of all writes to its key
}

// maxRecentWrites limits the number of writes that a diagnosis suspects, because each of them can cost a search.
const maxRecentWrites = 60

// diagnose explains the wrong result at the position end of the tape. The history must end there.
func diagnose(h *history, end int) *diagnosis {
	d := newDiagnosis(h, end)
	if !d.explainByKnownMistake() {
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

// newDiagnosis collects the operations and entries that concern the key of the wrong result.
func newDiagnosis(h *history, end int) *diagnosis {
	d := &diagnosis{explanation: explanation{history: h, layer: ServiceLayer}, rule: Linearizability}
	d.wrong = h.operationReturningAt(end)
	d.accesses = accesses(h.operationsOn(d.wrong.call.Op.Key), end)
	for _, a := range slices.Backward(d.accesses) {
		if a.op.writes() && len(d.recentWrites) < maxRecentWrites {
			d.recentWrites = append(d.recentWrites, a.op)
		}
	}
	d.log = d.executions()
	return d
}

// explainByKnownMistake tries the known mistakes until one explains the result, and reports whether one does.
// Several may fit, so those with the most specific evidence come first.
func (d *diagnosis) explainByKnownMistake() bool {
	return d.explainInvalidError() ||
		d.explainOldResult() ||
		d.explainRepeatedValue() ||
		d.explainFalseSuccess() ||
		d.explainLocalRead() ||
		d.explainDefiniteError() ||
		d.explainRepeatedWrite() ||
		d.explainChangedVersion() ||
		d.explainClerkSuccess() ||
		d.explainHiddenWrongGroup() ||
		d.explainLaterValue() ||
		d.explainLostInMove() ||
		d.explainMissingEffect() ||
		d.explainLostState() ||
		d.explainIgnoredVersion()
}

// addCircumstances adds the evidence for a result without a known cause: the writes before it, the writes that the log
// repeats since then, and the snapshots that its server has restored since then.
func (d *diagnosis) addCircumstances() {
	oldest := d.addPrecedingWrites()
	since := 0
	if oldest != nil {
		since = oldest.order()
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
	for _, snapshot := range t.incarnation.restores {
		if t.incarnation.order(snapshot.index) >= since {
			d.addSnapshot(t.incarnation, snapshot, oldest.indexIn(t.incarnation))
		}
	}
	if t.start != nil && !t.repliedPromptly() {
		d.addFateOfEntry(t)
	}
}

// addPrecedingWrites adds the last write that has returned OK before the wrong operation, and the last write after
// it that has returned ErrMaybe. The further evidence begins at the oldest entry of these writes, so it returns the
// try of that entry, or nil.
func (d *diagnosis) addPrecedingWrites() (oldest *try) {
	addedMaybe := false
	for _, op := range d.recentWrites {
		isLastMaybe := op.returned(tape.Maybe) && !addedMaybe
		if op.returnPos > d.wrong.callPos || !(op.returned(tape.OK) || isLastMaybe) {
			continue
		}
		d.addOperation(op)
		if tries := op.committedTries(); len(tries) > 0 {
			oldest = tries[0]
		}
		if op.returned(tape.OK) {
			break
		}
		addedMaybe = true
	}
	return oldest
}

// addLastWrite adds, in short, the last write that has returned OK before the wrong operation.
func (d *diagnosis) addLastWrite() {
	for _, op := range d.recentWrites {
		if !op.returned(tape.OK) || op.returnPos >= d.wrong.callPos {
			continue
		}
		if t := op.answeredTry; t != nil && t.start != nil && !d.single {
			d.add(t.start, "", "%v reaches Start on %s: entry %d", op, d.nameOf(t.start), t.index())
		}
		d.addResult(op)
		return
	}
}

// linearizableIf reports whether the history of the key would be linearizable after an edit of some operations.
func (d *diagnosis) linearizableIf(edit func(*access), operations ...*operation) bool {
	edited := slices.Clone(d.accesses)
	for i := range edited {
		if slices.Contains(operations, edited[i].op) {
			edit(&edited[i])
		}
	}
	return len(operations) > 0 && search(edited) == porcupine.Ok
}

// makeUndecided is an edit that drops the result of a write. The write may then take effect at any time after its
// call, or never.
func makeUndecided(a *access) {
	a.result = tape.Operation{}
	a.returnPos = never
}

// findConflictingWrite returns a recent write that is suspicious, and whose result is to blame: without this
// result, the history would be linearizable. It drops the results of the suspicious writes one after the other, the
// newest first, and returns the write at which the history becomes linearizable. It returns nil if that never
// happens.
func (d *diagnosis) findConflictingWrite(suspicious func(*operation) bool) *operation {
	suspects := filter(d.recentWrites, suspicious)
	// A lost Append is obvious without a search, and many of them would exhaust its budget.
	if i := slices.IndexFunc(suspects, d.isLostAppend); i >= 0 {
		return suspects[i]
	}
	for i, op := range suspects {
		if d.linearizableIf(makeUndecided, suspects[:i+1]...) {
			return op
		}
	}
	return nil
}

// isLostAppend reports whether op is an Append that has returned before the wrong operation, and whose value the
// wrong result lacks, although no Put can have replaced it.
func (d *diagnosis) isLostAppend(op *operation) bool {
	returnedBefore := op.result != nil && op.returnPos < d.wrong.callPos
	if op.call.Op.Method != tape.Append || !returnedBefore || d.resultHasValueOf(op) {
		return false
	}
	mayReplace := func(a access) bool { return a.call.Method == tape.Put && a.returnPos > op.callPos }
	return !slices.ContainsFunc(d.accesses, mayReplace)
}

// resultHasValueOf reports whether the value in the wrong result contains the value of a write.
func (d *diagnosis) resultHasValueOf(write *operation) bool {
	return strings.Contains(d.wrong.result.Op.Value, write.call.Op.Value)
}

// wrongResultText returns a sentence like `C1's Get("k") returned "[1][1]", not "[1]".` It names a correct value
// only if it finds one.
func (d *diagnosis) wrongResultText() string {
	gotText := d.wrong.resultText()
	want, found := d.correctState()
	if !found {
		return fmt.Sprintf("%v returned %s.", d.wrong, gotText)
	}

	got := d.wrong.result.Op
	if got.Status == tape.OK {
		gotText = valueText(excerpt(got.Value, want.value), got.Version, d.wrong.hasVersionedResult())
	}
	wantText := valueText(excerpt(want.value, got.Value), want.version, want.version > 0)
	return fmt.Sprintf("%v returned %s, not %s.", d.wrong, gotText, wantText)
}

// correctState returns a value and a version that the wrong operation could rightly have returned, from the order
// of the log. It prefers the state without the last Puts whose success nobody has confirmed, because the student
// does not expect these.
func (d *diagnosis) correctState() (state register, found bool) {
	if !d.wrong.returnsValue() {
		return register{}, false
	}
	all := d.executionsBefore(d.wrong)
	if own := slices.IndexFunc(all, func(e execution) bool { return e.op == d.wrong }); own >= 0 {
		all = all[:own] // an Append returns the value before its first entry
	}
	confirmed := len(all)
	for confirmed > 0 && all[confirmed-1].call.Method == tape.PutIf && !all[confirmed-1].succeeded() {
		confirmed--
	}

	for _, state := range []register{stateAfter(all[:confirmed]), stateAfter(all)} {
		returnState := func(a *access) {
			a.result = tape.Operation{Status: tape.OK, Value: state.value, Version: state.version}
		}
		if d.linearizableIf(returnState, d.wrong) {
			return state, true
		}
	}
	return register{}, false
}

// excerpt quotes the part of a value around the place where it begins to differ from another value.
func excerpt(value, other string) string {
	const context = 24 // bytes on each side
	same := 0
	for same < min(len(value), len(other)) && value[same] == other[same] {
		same++
	}
	from := max(same-context, 0)
	to := min(same+context, len(value))

	text := strconv.Quote(value[from:to])
	if from > 0 {
		text = "…" + text
	}
	if to < len(value) {
		text += "…"
	}
	return text
}
