package judge

import (
	"fmt"
	"slices"

	"github.com/anishathalye/porcupine"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// This file has the knownMistakes for the labs since 2025. In these labs, a Put names the version that the key must
// have, and its Clerk returns one of these values:
//
//	OK           the Put has taken effect
//	ErrVersion   it has not, because the key has another version
//	ErrNoKey     it has not, because the key does not exist
//	ErrMaybe     a retry has got ErrVersion, so an earlier try may have taken effect

// explainInvalidError finds a result that the lab's interface forbids, even if it is linearizable.
func explainInvalidError(s *symptom) *diagnosis {
	op := s.wrong
	var cause, text string
	switch {
	// If the history is not linearizable, the key should exist, and the real mistake is a lost write.
	case op.findsMissingKey() && search(s.accesses) == porcupine.Ok:
		text = fmt.Sprintf("%v returned OK, but the key does not exist. The lab requires ErrNoKey.", op)
	case s.history.isNeedlessMaybe(op):
		cause = NeedlessMaybe
		text = fmt.Sprintf("%v returned ErrMaybe, but its only try got ErrVersion. The lab requires ErrVersion.", op)
	case op.returnsInvalidError():
		allowed := "OK or ErrNoKey"
		if op.writes() {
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

// explainDefiniteError finds a Put that returns ErrVersion although an earlier try has taken effect. It should
// return ErrMaybe.
func explainDefiniteError(s *symptom) *diagnosis {
	op := s.findConflictingWrite(func(op *operation) bool {
		return op.returned(tape.WrongVersion) && earlierTryTookEffect(op, s.recentWrites)
	})
	if op == nil {
		return nil
	}
	text := fmt.Sprintf("%v returned ErrVersion, which means that it had no effect. But an earlier try took effect.", op)
	d := newDiagnosis(s, DefiniteError, text)
	d.addOperation(op)
	return d
}

// earlierTryTookEffect reports whether the first entry of a Put is from another try than the answered one, and
// precedes the entries of all other recent Puts with the same version.
func earlierTryTookEffect(op *operation, recentWrites []*operation) bool {
	tries := op.acceptedTries()
	if len(tries) == 0 || tries[0] == op.answeredTry {
		return false
	}
	comesFirst := func(rival *operation) bool {
		rivalTries := rival.committedTries()
		return rival.call.Op.Version == op.call.Op.Version && len(rivalTries) > 0 && rivalTries[0].order() < tries[0].order()
	}
	return !slices.ContainsFunc(recentWrites, comesFirst)
}

// logBeforeFirstEntry returns the executions before the first entry of a write.
func logBeforeFirstEntry(log []execution, write *operation) []execution {
	first := slices.IndexFunc(log, func(e execution) bool { return e.op == write })
	return log[:first]
}

// versionAt returns the version that the key has before the first entry of a write.
func versionAt(log []execution, write *operation) int {
	return stateAfter(logBeforeFirstEntry(log, write)).version
}

// findPutWithWrongVersion returns a Put whose OK is to blame for the wrong result, because the key has another
// version at its first entry. It returns nil if there is none. The next three diagnoses tell why such a Put has
// returned OK.
func findPutWithWrongVersion(s *symptom) *operation {
	return s.findConflictingWrite(func(op *operation) bool {
		successfulPut := op.call.Op.Method == tape.PutIf && op.returned(tape.OK)
		return successfulPut && op.hasEntry() && versionAt(s.log, op) != op.call.Op.Version
	})
}

// explainChangedVersion finds a Put that succeeds only because the Clerk has retried it with another version.
func explainChangedVersion(s *symptom) *diagnosis {
	op := findPutWithWrongVersion(s)
	if op == nil || op.answeredTry == nil || op.answeredTry.refused() {
		return nil
	}
	first := op.tries[0]
	firstVersion := first.arguments().version
	retryVersion := op.answeredTry.arguments().version
	if firstVersion == "" || retryVersion == "" || firstVersion == retryVersion {
		return nil
	}
	d := newDiagnosis(s, ChangedRetry, fmt.Sprintf("%v returned OK, but for a retry with version %s.", op, retryVersion))
	d.addOperation(op)
	d.add(first.request, "", "%v has version %s", first, firstVersion)
	return d
}

// explainClerkSuccess finds a Put for which the Clerk returns OK, although the servers have rightly refused it.
func explainClerkSuccess(s *symptom) *diagnosis {
	op := findPutWithWrongVersion(s)
	if op == nil || op.answeredTry == nil || !op.answeredTry.refused() || op.gotOK() {
		return nil
	}
	text := fmt.Sprintf("%v returned OK, but %s has refused it: the key had version %d.", op, s.history.nameOf(op.answeredTry.reply), versionAt(s.log, op))
	d := newDiagnosis(s, ClerkSuccess, text)
	addPutAndPredecessor(&d.explanation, s.log, op)
	return d
}

// explainIgnoredVersion finds a Put that a server has accepted, although the key has another version at its entry.
func explainIgnoredVersion(s *symptom) *diagnosis {
	op := findPutWithWrongVersion(s)
	if op == nil {
		return nil
	}
	d := newDiagnosis(s, "", fmt.Sprintf("%v returned OK, but the key had version %d.", op, versionAt(s.log, op)))
	predecessor := addPutAndPredecessor(&d.explanation, s.log, op)
	// After the move of a shard, the server may have rightly compared with a version that the move has damaged.
	moved := predecessor != nil && s.history.mayHaveMovedBetween(op, predecessor, op.acceptedTries()[0])
	if !moved {
		d.cause = IgnoredVersion
	}
	return d
}

// addPutAndPredecessor adds a Put, and the write that has made the version which the key has at its entry. It
// returns the committed try of that write, or nil.
func addPutAndPredecessor(e *explanation, log []execution, put *operation) *try {
	predecessor, found := lastEffective(logBeforeFirstEntry(log, put))
	if found {
		e.addOperation(predecessor.op)
	}
	e.addOperation(put)
	return predecessor.try
}
