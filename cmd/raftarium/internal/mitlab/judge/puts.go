package judge

import (
	"fmt"
	"slices"

	"raftarium/netsim/cluster/recording/tape"
)

// The explanations that only a Put with a version has.

// explainDefiniteError finds a Put that returns ErrVersion although an earlier try has taken effect.
func (d *diagnosis) explainDefiniteError() bool {
	op := d.findConflictingWrite(func(op *operation) bool {
		entries := d.acceptedTries(op)
		return op.returned(tape.WrongVersion) && len(entries) > 0 && entries[0] != op.answeredTry && !slices.ContainsFunc(d.recentWrites, func(rival *operation) bool {
			e := d.committedTries(rival)
			return rival.call.Op.Version == op.call.Op.Version && len(e) > 0 && e[0].order() < entries[0].order()
		})
	})
	if op == nil {
		return false
	}
	d.cause, d.text = DefiniteError, fmt.Sprintf("%v returned ErrVersion, which means that it had no effect. But an earlier try took effect.", op)
	d.addOperation(op)
	return true
}

// versionAt returns the version of the key before the first entry of a write.
func (d *diagnosis) versionAt(op *operation) int {
	return register{}.replay(d.log[:slices.IndexFunc(d.log, func(e execution) bool { return e.op == op })]).version
}

// findPutWithWrongVersion returns a Put whose OK is in the way of a linearization, and at whose entry the key
// has another version. It returns nil if there is none.
func (d *diagnosis) findPutWithWrongVersion() *operation {
	return d.findConflictingWrite(func(op *operation) bool {
		return op.call.Op.Method == tape.PutIf && op.returned(tape.OK) && len(d.committedTries(op)) > 0 && d.versionAt(op) != op.call.Op.Version
	})
}

// explainChangedVersion finds a Put that succeeds only because its retry has another version.
func (d *diagnosis) explainChangedVersion() bool {
	op := d.findPutWithWrongVersion()
	if op == nil || op.answeredTry == nil || op.answeredTry.refused() {
		return false
	}
	first, last := op.tries[0].arguments().version, op.answeredTry.arguments().version
	if first == "" || last == "" || first == last {
		return false
	}
	d.cause, d.text = ChangedRetry, fmt.Sprintf("%v returned OK, but for a retry with version %s.", op, last)
	d.addOperation(op)
	d.add(op.tries[0].request, "", "%v has version %s", op.tries[0], first)
	return true
}

// explainClerkSuccess finds a Put that returns OK, although the servers have rightly refused it.
func (d *diagnosis) explainClerkSuccess() bool {
	op := d.findPutWithWrongVersion()
	if op == nil || op.answeredTry == nil || !op.answeredTry.refused() || slices.ContainsFunc(op.tries, func(t *try) bool { return !t.auxiliary && t.replyErrors.ok }) {
		return false
	}
	d.cause, d.text = ClerkSuccess, fmt.Sprintf("%v returned OK, but %s has refused it: the key had version %d.", op, d.nameOf(op.answeredTry.reply), d.versionAt(op))
	d.addPutAndPredecessor(op)
	return true
}

// explainIgnoredVersion finds a Put that returns OK, although the key has another version at its entry.
func (d *diagnosis) explainIgnoredVersion() bool {
	op := d.findPutWithWrongVersion()
	if op == nil {
		return false
	}
	d.text = fmt.Sprintf("%v returned OK, but the key had version %d.", op, d.versionAt(op))
	// The move of a shard may have changed the version that the server has checked.
	if before := d.addPutAndPredecessor(op); before == nil || !d.mayHaveMovedBetween(op, before, d.acceptedTries(op)[0]) {
		d.cause = IgnoredVersion
	}
	return true
}

// addPutAndPredecessor adds a Put, and the write that has made the version at its entry. It returns the
// entry of that write, or nil.
func (d *diagnosis) addPutAndPredecessor(op *operation) *try {
	last, ok := lastEffective(d.log[:slices.IndexFunc(d.log, func(e execution) bool { return e.op == op })])
	if ok {
		d.addOperation(last.op)
	}
	d.addOperation(op)
	return last.try
}
