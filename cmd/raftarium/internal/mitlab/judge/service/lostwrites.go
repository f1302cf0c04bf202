package service

import (
	"fmt"
	"slices"
	"sort"

	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/sliceutil"
	"raftarium/netsim/cluster/recording/tape"
)

// This file holds the knownMistakes for a service whose state is missing a committed write.

// explainMissingEffect looks for a committed write whose absence would explain the wrong result. The service either
// mistook it for a duplicate or lost it in a snapshot.
func explainMissingEffect(s *symptom) *diagnosis {
	// ErrNoKey is the only write result that reliably reflects the state. Any other could be an earlier request's
	// cached result.
	showsState := !s.wrong.isWrite() || s.wrong.returned(tape.NoKey)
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

	d := newDiagnosis(s, judge.NoEffect, missingWriteText(s, missing))
	d.addOperation(missing)
	looksLikeDuplicate := d.addArguments(missing)
	server := s.wrong.answeredAttempt.incarnation
	entry := missing.acceptedAttempts()[0]
	inSnapshot := entry.inGroupOf(server) && d.addSnapshotBetween(server, entry.index(), never)
	if inSnapshot && !looksLikeDuplicate {
		d.cause = judge.LostState
	}
	d.addOperation(s.wrong)
	return d
}

// findSkippedWrite returns a write that the replying server applied but whose absence would explain the result, or nil.
// Unlike findConflictingWrite, it also finds a write whose effect was seen on another server.
func findSkippedWrite(s *symptom) *operation {
	list := s.executionsBefore(s.wrong)
	if s.wrong.resultFits(stateAfter(list)) {
		return nil
	}
	server := s.wrong.answeredAttempt.incarnation
	for _, op := range s.recentWrites {
		attempts := op.committedAttempts()
		if len(attempts) == 0 || !server.hasApplied(attempts[0]) {
			continue
		}
		others := sliceutil.Filter(list, func(e execution) bool { return e.op != op })
		if s.wrong.resultFits(stateAfter(others)) {
			return op
		}
	}
	return nil
}

// explainLostState looks for a restored snapshot that, if faulty, would explain the wrong result. Unlike
// explainMissingEffect, it also covers a lost version, and several lost writes that earlier Gets saw.
func explainLostState(s *symptom) *diagnosis {
	list := s.executionsBefore(s.wrong)
	if !s.wrong.resultIsFromState() || s.wrong.resultFits(stateAfter(list)) {
		return nil
	}

	server := s.wrong.answeredAttempt.incarnation
	for _, snapshot := range slices.Backward(server.restores) {
		split := sort.Search(len(list), func(i int) bool { return list[i].order > server.order(snapshot.index) })
		inSnapshot, afterSnapshot := list[:split], list[split:]
		lost, found := lastEffective(inSnapshot)
		if !found || !s.wrong.fitsAfterAny(corruptedStates(inSnapshot), afterSnapshot) {
			continue
		}

		d := newDiagnosis(s, judge.LostState, missingWriteText(s, lost.op))
		d.addOperation(lost.op)
		d.addSnapshot(server, snapshot, lost.attempt.indexIn(server))
		// A lost version can also undo a Put after the snapshot, whose version no longer matches.
		otherSuccess := func(e execution) bool { return e.op != lost.op && e.op.returned(tape.OK) }
		if slices.ContainsFunc(afterSnapshot, otherSuccess) {
			d.addWriteSummary(s.lastWrite())
		}
		d.addOperation(s.wrong)
		return d
	}
	return nil
}

// missingWriteText returns the headline for a result that doesn't reflect write.
func missingWriteText(s *symptom, write *operation) string {
	status := "was committed"
	if s.history.single {
		status = "returned"
	}
	lacking := "that write"
	call := write.call.Op
	if call.Method == tape.PutIf && call.Value != "" && call.Value == s.wrong.result.Op.Value {
		lacking = "its version"
	}
	return fmt.Sprintf("%v %s, but a later result lacks %s: %s", write, status, lacking, s.wrongResultText())
}
