package service

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/anishathalye/porcupine"

	"raftarium/internal/sliceutil"
	"raftarium/internal/words"
	"raftarium/netsim/cluster/recording/tape"
)

// symptom is a history's first wrong result, with its key's operations and entries. The knownMistakes query it but
// never modify it.
type symptom struct {
	history      *history // ends at the wrong result
	wrong        *operation
	accesses     []access     // all accesses to the key
	recentWrites []*operation // the key's latest writes, newest first; may include wrong
	log          []execution  // the entries of all writes to the key
}

// maxRecentWrites limits how many writes a diagnosis considers, because each can cost a search.
const maxRecentWrites = 60

// newSymptom returns the symptom for the wrong result at tape position end.
func newSymptom(h *history, end int) *symptom {
	s := &symptom{history: h, wrong: h.operationReturningAt(end)}
	s.accesses = accesses(h.operationsOn(s.wrong.call.Op.Key), end)
	for _, a := range slices.Backward(s.accesses) {
		if a.op.isWrite() && len(s.recentWrites) < maxRecentWrites {
			s.recentWrites = append(s.recentWrites, a.op)
		}
	}
	s.log = executions(s.accesses, s.wrong)
	return s
}

// executionsBefore returns the executions that op's result should reflect: those before answeredAttempt's entry, plus
// those without an entry. If that attempt has no committed entry, it returns them all.
func (s *symptom) executionsBefore(op *operation) []execution {
	t := op.answeredAttempt
	if t == nil || !t.isCommitted() {
		return s.log
	}
	return sliceutil.Filter(s.log, func(e execution) bool { return e.order < t.order() || e.order == never })
}

// lastWrite returns the last write that returned OK before s.wrong was called, or nil.
func (s *symptom) lastWrite() *operation {
	for _, op := range s.recentWrites {
		if op.returned(tape.OK) && op.returnPos < s.wrong.callPos {
			return op
		}
	}
	return nil
}

// precedingWrites returns the last write that returned OK before s.wrong was called, and the last one after it that
// returned ErrMaybe. The newer comes first, and either may be missing.
func (s *symptom) precedingWrites() (writes []*operation) {
	for _, op := range s.recentWrites {
		switch {
		case op.returnPos > s.wrong.callPos:
			// It overlaps with the wrong operation.
		case op.returned(tape.OK):
			return append(writes, op)
		case op.returned(tape.Maybe) && len(writes) == 0:
			writes = append(writes, op)
		}
	}
	return writes
}

// linearizableIf reports whether the key's history would be linearizable after applying edit to the given operations.
func (s *symptom) linearizableIf(edit func(*access), operations ...*operation) bool {
	edited := slices.Clone(s.accesses)
	for i := range edited {
		if slices.Contains(operations, edited[i].op) {
			edit(&edited[i])
		}
	}
	return len(operations) > 0 && checkLinearizable(edited) == porcupine.Ok
}

// makeUndecided is an edit that discards a write's result. The write may then take effect at any time after its call,
// or never.
func makeUndecided(a *access) {
	a.result = tape.Operation{}
	a.returnPos = never
}

// findConflictingWrite returns a suspicious recent write whose result makes the history non-linearizable. Unless one is
// plainly a lost Append, it discards the suspects' results cumulatively, newest first, and returns the one at which the
// history becomes linearizable, or nil if it never does.
func (s *symptom) findConflictingWrite(suspicious func(*operation) bool) *operation {
	suspects := sliceutil.Filter(s.recentWrites, suspicious)
	// A lost Append is obvious without a search, and many of them would exhaust its budget.
	if i := slices.IndexFunc(suspects, s.isLostAppend); i >= 0 {
		return suspects[i]
	}
	for i, op := range suspects {
		if s.linearizableIf(makeUndecided, suspects[:i+1]...) {
			return op
		}
	}
	return nil
}

// isLostAppend reports whether op is an Append that returned before s.wrong was called, yet is missing from the result
// although no Put could have overwritten it.
func (s *symptom) isLostAppend(op *operation) bool {
	returnedBefore := op.result != nil && op.returnPos < s.wrong.callPos
	if op.call.Op.Method != tape.Append || !returnedBefore || s.resultHasValueOf(op) {
		return false
	}
	mayReplace := func(a access) bool { return a.call.Method == tape.Put && a.returnPos > op.callPos }
	return !slices.ContainsFunc(s.accesses, mayReplace)
}

// resultHasValueOf reports whether the wrong result contains write's value.
func (s *symptom) resultHasValueOf(write *operation) bool {
	return strings.Contains(s.wrong.result.Op.Value, write.call.Op.Value)
}

// wrongResultText returns a sentence like `C1's Get("k") returned "[1][1]", not "[1]".` It names a correct value
// only if it finds one.
func (s *symptom) wrongResultText() string {
	gotText := s.wrong.resultText()
	want, found := s.correctState()
	if !found {
		return fmt.Sprintf("%v returned %s.", s.wrong, gotText)
	}

	got := s.wrong.result.Op
	if got.Status == tape.OK {
		gotText = valueText(excerpt(got.Value, want.value), got.Version, s.wrong.hasVersionedResult())
	}
	wantText := valueText(excerpt(want.value, got.Value), want.version, want.version > 0)
	return fmt.Sprintf("%v returned %s, not %s.", s.wrong, gotText, wantText)
}

// correctState uses the log order to find a value and version that s.wrong could legally have returned. It prefers to
// leave out trailing Puts that were never confirmed, because the student won't expect them.
func (s *symptom) correctState() (state register, found bool) {
	if !s.wrong.returnsValue() {
		return register{}, false
	}
	all := s.executionsBefore(s.wrong)
	if own := slices.IndexFunc(all, func(e execution) bool { return e.op == s.wrong }); own >= 0 {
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
		if s.linearizableIf(returnState, s.wrong) {
			return state, true
		}
	}
	return register{}, false
}

// excerpt quotes the part of value around its first difference from other.
func excerpt(value, other string) string {
	const context = 24 // bytes on each side
	same := words.CommonPrefixLen(value, other)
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
