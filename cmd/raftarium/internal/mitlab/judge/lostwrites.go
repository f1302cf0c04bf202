package judge

import (
	"fmt"
	"slices"
	"sort"

	"raftarium/netsim/cluster/recording/tape"
)

// This file has the knownMistakes of a service whose state lacks a committed write.

// explainMissingEffect finds a committed write without which the wrong result would be correct. The service has
// taken that write for a duplicate, or has lost it in a snapshot.
func explainMissingEffect(s *symptom) *diagnosis {
	// Of a write's results, only ErrNoKey surely shows the state. Any other may be the saved result of an earlier
	// request.
	showsState := !s.wrong.writes() || s.wrong.returned(tape.NoKey)
	if !s.wrong.resultIsFromState() || !showsState {
		return nil
	}
	missing := s.findConflictingWrite(func(op *operation) bool {
		return op != s.wrong && op.returned(tape.OK) && op.hasEntry() && !s.resultHasValueOf(op)
	})
	if missing == nil {
		missing = findSkippedWrite(s)
	}
	if missing == nil {
		return nil
	}

	d := newDiagnosis(s, NoEffect, missingWriteText(s, missing))
	d.addOperation(missing)
	looksLikeDuplicate := d.addArguments(missing)
	server := s.wrong.answeredTry.incarnation
	entry := missing.acceptedTries()[0]
	inSnapshot := entry.inGroupOf(server) && d.addSnapshotBetween(server, entry.index(), never)
	if inSnapshot && !looksLikeDuplicate {
		d.cause = LostState
	}
	d.addOperation(s.wrong)
	return d
}

// findSkippedWrite returns a write whose entry the server of the wrong result has applied, and without which this
// result fits. Unlike findConflictingWrite, it also finds a write whose effect another server has shown. It returns
// nil if there is none.
func findSkippedWrite(s *symptom) *operation {
	list := s.executionsBefore(s.wrong)
	if s.wrong.resultFits(stateAfter(list)) {
		return nil
	}
	server := s.wrong.answeredTry.incarnation
	for _, op := range s.recentWrites {
		tries := op.committedTries()
		if len(tries) == 0 || !server.hasApplied(tries[0]) {
			continue
		}
		others := filter(list, func(e execution) bool { return e.op != op })
		if s.wrong.resultFits(stateAfter(others)) {
			return op
		}
	}
	return nil
}

// explainLostState finds a restored snapshot whose damage gives the wrong result. Unlike explainMissingEffect, it
// also covers a lost version, and the loss of several writes that earlier Gets have seen.
func explainLostState(s *symptom) *diagnosis {
	list := s.executionsBefore(s.wrong)
	if !s.wrong.resultIsFromState() || s.wrong.resultFits(stateAfter(list)) {
		return nil
	}

	server := s.wrong.answeredTry.incarnation
	for _, snapshot := range slices.Backward(server.restores) {
		split := sort.Search(len(list), func(i int) bool { return list[i].order > server.order(snapshot.index) })
		inSnapshot, afterSnapshot := list[:split], list[split:]
		lost, found := lastEffective(inSnapshot)
		if !found || !s.wrong.fitsAfterAny(damagedStates(inSnapshot), afterSnapshot) {
			continue
		}

		d := newDiagnosis(s, LostState, missingWriteText(s, lost.op))
		d.addOperation(lost.op)
		d.addSnapshot(server, snapshot, lost.try.indexIn(server))
		// A lost version can also undo a Put after the snapshot, which then no longer fits.
		otherSuccess := func(e execution) bool { return e.op != lost.op && e.op.returned(tape.OK) }
		if slices.ContainsFunc(afterSnapshot, otherSuccess) {
			d.addWriteInShort(s.lastWrite())
		}
		d.addOperation(s.wrong)
		return d
	}
	return nil
}

// missingWriteText returns the headline for a wrong result that lacks the effect of a write.
func missingWriteText(s *symptom, write *operation) string {
	status := "is committed"
	if s.history.single {
		status = "has returned"
	}
	lacking := "it"
	call := write.call.Op
	if call.Method == tape.PutIf && call.Value != "" && call.Value == s.wrong.result.Op.Value {
		lacking = "its version"
	}
	return fmt.Sprintf("%v %s, but a later result lacks %s: %s", write, status, lacking, s.wrongResultText())
}
