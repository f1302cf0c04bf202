package check

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/raft"
)

// A client must not get a write's result before the write is committed. An early result immediately violates
// "acknowledged means durable". If the write still isn't committed when the run ends, it's lost, which also violates
// "exactly once".

// unappliedWrite is a write that returned before the model executed it.
type unappliedWrite struct {
	client    kv.ClientID
	number    uint32
	op        kv.Op
	returned  Moment
	appliedBy uint32 // bitmask of the servers that had reported executing it
}

// unappliedWrites holds one client's prematurely acknowledged writes until the model executes them.
type unappliedWrites []unappliedWrite

func (list *unappliedWrites) add(o *operation, now Moment, appliedBy uint32) *unappliedWrite {
	*list = append(*list, unappliedWrite{o.client, o.number, o.op, now, appliedBy})
	return &(*list)[len(*list)-1]
}

// remove removes an operation, and reports whether it was there.
func (list *unappliedWrites) remove(number uint32) bool {
	for k := range *list {
		if (*list)[k].number == number {
			*list = slices.Delete(*list, k, k+1)
			return true
		}
	}
	return false
}

// failEarlyResult reports that a write returned before it was committed.
func failEarlyResult(f *findings, committed *committedLog, w *unappliedWrite) {
	f.fail(AckDurable, raft.None, "%s", w.describe(committed, "no server has applied it")).setKey(w.op.Key)
}

// lostWrites returns a violation for each acknowledged write that was never applied, ordered by client. It omits those
// that no verdict has room for, because their client alone has MaxViolations earlier ones.
func lostWrites(all []client, committed *committedLog) (found []Violation) {
	for k := range all {
		writes := all[k].unappliedWrites
		for _, w := range writes[:min(len(writes), MaxViolations)] {
			text := w.describe(committed, "no server ever applied it")
			found = append(found, Violation{Property: ExactlyOnce, At: w.returned.At, Event: w.returned.Event, Key: w.op.Key, Text: text, Missing: true})
		}
	}
	return found
}

// describe returns the violation message. It ends with usualEnding unless some server's execution diverged from the
// committed log.
func (w *unappliedWrite) describe(committed *committedLog, usualEnding string) string {
	lacks := "but the write has no effect in the committed log"
	if committed.diverged { // every server's own log may have committed the write by now
		lacks = "but the write has no effect if each index keeps the entry that was first applied there"
	}

	told := fmt.Sprintf("%v was told that %s is done, ", displayName(w.client), opText(w.op))
	switch {
	case w.appliedBy != 0:
		return told + "and " + words.Set(w.appliedBy) + " applied it, " + lacks
	case committed.diverged:
		return told + lacks
	}
	return told + "but " + usualEnding
}
