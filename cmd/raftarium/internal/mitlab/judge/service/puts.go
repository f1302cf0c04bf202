package service

import (
	"fmt"
	"slices"

	"github.com/anishathalye/porcupine"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/netsim/cluster/recording/tape"
)

// This file holds the knownMistakes for the labs from 2025 on, where a Put specifies the version that the key must
// have. The Clerk returns one of:
//
//	OK           the Put took effect
//	ErrVersion   it didn't, because the key has a different version
//	ErrNoKey     it didn't, because the key doesn't exist
//	ErrMaybe     a retry got ErrVersion, so an earlier attempt may have taken effect

// explainInvalidError finds a result that the lab's interface forbids, even if it is linearizable.
func explainInvalidError(s *symptom) *diagnosis {
	op := s.wrong
	var cause, text string
	switch {
	// If the history is not linearizable, the key should exist, and the real mistake is a lost write.
	case op.returnsOKForMissingKey() && checkLinearizable(s.accesses) == porcupine.Ok:
		text = fmt.Sprintf("%v returned OK, but the key didn't exist. The lab requires ErrNoKey.", op)
	case s.history.isNeedlessMaybe(op):
		cause = judge.NeedlessMaybe
		text = fmt.Sprintf("%v returned ErrMaybe, but its only try got ErrVersion. The lab requires ErrVersion.", op)
	case op.returnsInvalidError():
		allowed := "OK or ErrNoKey"
		if op.isWrite() {
			allowed = "OK, ErrNoKey, ErrVersion or ErrMaybe"
		}
		text = fmt.Sprintf("%v returned the error %q, but the lab allows only %s.", op, op.result.Text, allowed)
	default:
		return nil
	}
	d := newDiagnosis(s, cause, text)
	d.rule = job.Contract
	d.addOperation(op)
	return d
}

// explainDefiniteError detects a Put that returned ErrVersion although an earlier attempt took effect. It should have
// returned ErrMaybe.
func explainDefiniteError(s *symptom) *diagnosis {
	op := s.findConflictingWrite(func(op *operation) bool {
		return op.returned(tape.WrongVersion) && earlierAttemptTookEffect(op, s.recentWrites)
	})
	if op == nil {
		return nil
	}
	text := fmt.Sprintf("%v returned ErrVersion, although an earlier try had taken effect. ErrVersion means that the Put had no effect, so the lab requires ErrMaybe.", op)
	d := newDiagnosis(s, judge.DefiniteError, text)
	d.addOperation(op)
	return d
}

// earlierAttemptTookEffect reports whether op's first entry came from an attempt other than answeredAttempt, and precedes every
// other recent Put with the same version.
func earlierAttemptTookEffect(op *operation, recentWrites []*operation) bool {
	attempts := op.acceptedAttempts()
	if len(attempts) == 0 || attempts[0] == op.answeredAttempt {
		return false
	}
	comesFirst := func(rival *operation) bool {
		rivalAttempts := rival.committedAttempts()
		return rival.call.Op.Version == op.call.Op.Version && len(rivalAttempts) > 0 && rivalAttempts[0].order() < attempts[0].order()
	}
	return !slices.ContainsFunc(recentWrites, comesFirst)
}

// logBeforeFirstEntry returns the prefix of log before write's first entry.
func logBeforeFirstEntry(log []execution, write *operation) []execution {
	first := slices.IndexFunc(log, func(e execution) bool { return e.op == write })
	return log[:first]
}

// versionAt returns the key's version just before write's first entry.
func versionAt(log []execution, write *operation) int {
	return stateAfter(logBeforeFirstEntry(log, write)).version
}

// findPutWithWrongVersion returns a Put whose OK explains the wrong result, because the key had a different version at
// its first entry, or nil. The next three diagnoses work out why such a Put returned OK.
func findPutWithWrongVersion(s *symptom) *operation {
	return s.findConflictingWrite(func(op *operation) bool {
		successfulPut := op.call.Op.Method == tape.PutIf && op.returned(tape.OK)
		return successfulPut && op.hasEntry() && versionAt(s.log, op) != op.call.Op.Version
	})
}

// explainChangedVersion detects a Put that succeeded only because the Clerk retried it with a different version.
func explainChangedVersion(s *symptom) *diagnosis {
	op := findPutWithWrongVersion(s)
	if op == nil || op.answeredAttempt == nil || op.answeredAttempt.refused() {
		return nil
	}
	first := op.attempts[0]
	firstVersion := first.arguments().version
	retryVersion := op.answeredAttempt.arguments().version
	if firstVersion == "" || retryVersion == "" || firstVersion == retryVersion {
		return nil
	}
	d := newDiagnosis(s, judge.ChangedRetry, fmt.Sprintf("%v returned OK, but only after a retry changed the version to %s. A retry must send the same version.", op, retryVersion))
	d.addOperation(op)
	d.add(first.request, "", "%v has version %s", first, firstVersion)
	return d
}

// explainClerkSuccess detects a Clerk that returned OK for a Put that the servers correctly refused.
func explainClerkSuccess(s *symptom) *diagnosis {
	op := findPutWithWrongVersion(s)
	if op == nil || op.answeredAttempt == nil || !op.answeredAttempt.refused() || op.gotOK() {
		return nil
	}
	text := fmt.Sprintf("%v returned OK, but %s had refused it, and the key had version %d.", op, s.history.nameOf(op.answeredAttempt.reply), versionAt(s.log, op))
	d := newDiagnosis(s, judge.ClerkSuccess, text)
	addPutAndPredecessor(&d.explanation, s.log, op)
	return d
}

// explainIgnoredVersion detects a server that accepted a Put with the wrong version.
func explainIgnoredVersion(s *symptom) *diagnosis {
	op := findPutWithWrongVersion(s)
	if op == nil {
		return nil
	}
	d := newDiagnosis(s, "", fmt.Sprintf("%v returned OK, but the key had version %d. A Put must fail unless its version matches.", op, versionAt(s.log, op)))
	predecessor := addPutAndPredecessor(&d.explanation, s.log, op)
	// If the shard moved, the server may have compared correctly against a version that the move corrupted.
	moved := predecessor != nil && s.history.mayHaveMovedBetween(op, predecessor, op.acceptedAttempts()[0])
	if !moved {
		d.cause = judge.IgnoredVersion
	}
	return d
}

// addPutAndPredecessor adds put and the write that produced the version it ran into. It returns that write's committed
// attempt, or nil.
func addPutAndPredecessor(e *explanation, log []execution, put *operation) *attempt {
	predecessor, found := lastEffective(logBeforeFirstEntry(log, put))
	if found {
		e.addOperation(predecessor.op)
	}
	e.addOperation(put)
	return predecessor.attempt
}
