package judge

import (
	"fmt"
	"slices"

	"github.com/anishathalye/porcupine"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// This file has the diagnoses for the labs since 2025. See diagnosis for their common form. In these labs, a Put
// names the version that the key must have, and its Clerk returns one of these values:
//
//	OK           the Put has taken effect
//	ErrVersion   it has not, because the key has another version
//	ErrNoKey     it has not, because the key does not exist
//	ErrMaybe     a retry has got ErrVersion, so an earlier try may have taken effect

// explainInvalidError finds a result that the lab's interface forbids, even if it is linearizable.
func (d *diagnosis) explainInvalidError() bool {
	op := d.wrong
	switch {
	// If the history is not linearizable, the key should exist, and the real mistake is a lost write.
	case op.findsMissingKey() && search(d.accesses) == porcupine.Ok:
		d.text = fmt.Sprintf("%v returned OK, but the key does not exist. The lab requires ErrNoKey.", op)
	case d.isNeedlessMaybe(op):
		d.cause = NeedlessMaybe
		d.text = fmt.Sprintf("%v returned ErrMaybe, but its only try got ErrVersion. The lab requires ErrVersion.", op)
	case op.returnsInvalidError():
		allowed := "OK or ErrNoKey"
		if op.writes() {
			allowed = "OK, ErrNoKey, ErrVersion or ErrMaybe"
		}
		d.text = fmt.Sprintf("%v returned the error %q, but the lab allows only %s.", op, op.result.Text, allowed)
	default:
		return false
	}
	d.rule = job.Contract
	d.addOperation(op)
	return true
}

// explainDefiniteError finds a Put that returns ErrVersion although an earlier try has taken effect. It should
// return ErrMaybe.
func (d *diagnosis) explainDefiniteError() bool {
	op := d.findConflictingWrite(func(op *operation) bool {
		return op.returned(tape.WrongVersion) && d.earlierTryTookEffect(op)
	})
	if op == nil {
		return false
	}
	d.cause = DefiniteError
	d.text = fmt.Sprintf("%v returned ErrVersion, which means that it had no effect. But an earlier try took effect.", op)
	d.addOperation(op)
	return true
}

// earlierTryTookEffect reports whether the first entry of a Put is from another try than the answered one, and
// precedes the entries of all other recent Puts with the same version.
func (d *diagnosis) earlierTryTookEffect(op *operation) bool {
	tries := op.acceptedTries()
	if len(tries) == 0 || tries[0] == op.answeredTry {
		return false
	}
	comesFirst := func(rival *operation) bool {
		rivalTries := rival.committedTries()
		return rival.call.Op.Version == op.call.Op.Version && len(rivalTries) > 0 && rivalTries[0].order() < tries[0].order()
	}
	return !slices.ContainsFunc(d.recentWrites, comesFirst)
}

// logBeforeFirstEntry returns the executions before the first entry of a write.
func (d *diagnosis) logBeforeFirstEntry(write *operation) []execution {
	first := slices.IndexFunc(d.log, func(e execution) bool { return e.op == write })
	return d.log[:first]
}

// versionAt returns the version that the key has before the first entry of a write.
func (d *diagnosis) versionAt(write *operation) int {
	return stateAfter(d.logBeforeFirstEntry(write)).version
}

// findPutWithWrongVersion returns a Put whose OK is to blame for the wrong result, because the key has another
// version at its first entry. It returns nil if there is none. The next three diagnoses tell why such a Put has
// returned OK.
func (d *diagnosis) findPutWithWrongVersion() *operation {
	return d.findConflictingWrite(func(op *operation) bool {
		successfulPut := op.call.Op.Method == tape.PutIf && op.returned(tape.OK)
		return successfulPut && op.hasEntry() && d.versionAt(op) != op.call.Op.Version
	})
}

// explainChangedVersion finds a Put that succeeds only because the Clerk has retried it with another version.
func (d *diagnosis) explainChangedVersion() bool {
	op := d.findPutWithWrongVersion()
	if op == nil || op.answeredTry == nil || op.answeredTry.refused() {
		return false
	}
	first := op.tries[0]
	firstVersion := first.arguments().version
	retryVersion := op.answeredTry.arguments().version
	if firstVersion == "" || retryVersion == "" || firstVersion == retryVersion {
		return false
	}
	d.cause = ChangedRetry
	d.text = fmt.Sprintf("%v returned OK, but for a retry with version %s.", op, retryVersion)
	d.addOperation(op)
	d.add(first.request, "", "%v has version %s", first, firstVersion)
	return true
}

// explainClerkSuccess finds a Put for which the Clerk returns OK, although the servers have rightly refused it.
func (d *diagnosis) explainClerkSuccess() bool {
	op := d.findPutWithWrongVersion()
	if op == nil || op.answeredTry == nil || !op.answeredTry.refused() || op.gotOK() {
		return false
	}
	d.cause = ClerkSuccess
	d.text = fmt.Sprintf("%v returned OK, but %s has refused it: the key had version %d.", op, d.nameOf(op.answeredTry.reply), d.versionAt(op))
	d.addPutAndPredecessor(op)
	return true
}

// explainIgnoredVersion finds a Put that a server has accepted, although the key has another version at its entry.
func (d *diagnosis) explainIgnoredVersion() bool {
	op := d.findPutWithWrongVersion()
	if op == nil {
		return false
	}
	d.text = fmt.Sprintf("%v returned OK, but the key had version %d.", op, d.versionAt(op))
	predecessor := d.addPutAndPredecessor(op)
	// After the move of a shard, the server may have rightly compared with a version that the move has damaged.
	moved := predecessor != nil && d.mayHaveMovedBetween(op, predecessor, op.acceptedTries()[0])
	if !moved {
		d.cause = IgnoredVersion
	}
	return true
}

// addPutAndPredecessor adds a Put, and the write that has made the version which the key has at its entry. It
// returns the committed try of that write, or nil.
func (d *diagnosis) addPutAndPredecessor(put *operation) *try {
	predecessor, found := lastEffective(d.logBeforeFirstEntry(put))
	if found {
		d.addOperation(predecessor.op)
	}
	d.addOperation(put)
	return predecessor.try
}
