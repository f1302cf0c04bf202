package judge

import (
	"fmt"
	"slices"

	"raftarium/netsim/cluster/recording/tape"
)

// The explanations that only a Put with a version has.

// definiteError finds a Put that returns ErrVersion although an earlier try has taken effect.
func (d *diagnosis) definiteError() bool {
	op := d.culprit(func(op *operation) bool {
		entries := d.accepted(op)
		return op.returned(tape.WrongVersion) && len(entries) > 0 && entries[0] != op.answered && !slices.ContainsFunc(d.suspects, func(rival *operation) bool {
			e := d.entries(rival)
			return rival.call.Op.Version == op.call.Op.Version && len(e) > 0 && e[0].rank() < entries[0].rank()
		})
	})
	if op == nil {
		return false
	}
	d.cause, d.text = DefiniteError, fmt.Sprintf("%v returned ErrVersion, which means that it had no effect. But an earlier try took effect.", op)
	d.story(op)
	return true
}

// versionAt returns the version of the key before the first entry of a write.
func (d *diagnosis) versionAt(op *operation) int {
	return register{}.replay(d.log[:slices.IndexFunc(d.log, func(e execution) bool { return e.op == op })]).version
}

// misversioned returns a Put whose OK is in the way of a linearization, and at whose entry the key
// has another version. It returns nil if there is none.
func (d *diagnosis) misversioned() *operation {
	return d.culprit(func(op *operation) bool {
		return op.call.Op.Method == tape.PutIf && op.returned(tape.OK) && len(d.entries(op)) > 0 && d.versionAt(op) != op.call.Op.Version
	})
}

// changedVersion finds a Put that succeeds only because its retry has another version.
func (d *diagnosis) changedVersion() bool {
	op := d.misversioned()
	if op == nil || op.answered == nil || op.answered.refused() {
		return false
	}
	first, last := op.tries[0].arguments().version, op.answered.arguments().version
	if first == "" || last == "" || first == last {
		return false
	}
	d.cause, d.text = ChangedRetry, fmt.Sprintf("%v returned OK, but for a retry with version %s.", op, last)
	d.story(op)
	d.add(op.tries[0].request, "", "%v has version %s", op.tries[0], first)
	return true
}

// clerkSuccess finds a Put that returns OK, although the servers have rightly refused it.
func (d *diagnosis) clerkSuccess() bool {
	op := d.misversioned()
	if op == nil || op.answered == nil || !op.answered.refused() || slices.ContainsFunc(op.tries, func(t *try) bool { return !t.aside && t.answer.ok }) {
		return false
	}
	d.cause, d.text = ClerkSuccess, fmt.Sprintf("%v returned OK, but %s has refused it: the key had version %d.", op, d.name(op.answered.reply), d.versionAt(op))
	d.versionStory(op)
	return true
}

// ignoredVersion finds a Put that returns OK, although the key has another version at its entry.
func (d *diagnosis) ignoredVersion() bool {
	op := d.misversioned()
	if op == nil {
		return false
	}
	d.text = fmt.Sprintf("%v returned OK, but the key had version %d.", op, d.versionAt(op))
	// The move of a shard may have changed the version that the server has checked.
	if before := d.versionStory(op); before == nil || !d.movesBetween(op, before, d.accepted(op)[0]) {
		d.cause = IgnoredVersion
	}
	return true
}

// versionStory adds a Put, and the write that has made the version at its entry. It returns the
// entry of that write, or nil.
func (d *diagnosis) versionStory(op *operation) *try {
	last, ok := lastEffective(d.log[:slices.IndexFunc(d.log, func(e execution) bool { return e.op == op })])
	if ok {
		d.story(last.op)
	}
	d.story(op)
	return last.entry
}
