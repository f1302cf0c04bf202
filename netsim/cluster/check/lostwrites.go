package check

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/raft"
)

// A client may get the result of a write only after the write is committed. An earlier result violates "acknowledged
// means durable" at once. If the write is still not committed at the end of the run, it is lost, which also violates
// "exactly once".

// unappliedWrite is a write that returned before the model executed it.
type unappliedWrite struct {
	client    kv.ClientID
	number    uint32
	op        kv.Op
	returned  Moment
	appliedBy uint32 // set of the servers that had reported it as executed
}

// unappliedWrites has such writes of one client, until the model executes them.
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

// failEarlyResult reports a write that has just returned.
func failEarlyResult(f *findings, committed *committedLog, w *unappliedWrite) {
	f.fail(AckDurable, raft.None, "%s", w.describe(committed, "no server has applied it"))
}

// lostWrites returns a violation for each acknowledged write that no server ever applied, but at most room of them.
func lostWrites(all []client, committed *committedLog, room int) (found []Violation) {
	for k := range all {
		for _, w := range all[k].unappliedWrites {
			if len(found) >= room {
				return found
			}
			text := w.describe(committed, "no server ever applied it")
			found = append(found, Violation{Property: ExactlyOnce, At: w.returned.At, Event: w.returned.Event, Text: text})
		}
	}
	return found
}

// describe returns the text of a violation. never is its end in the usual case, in which no server has applied anything
// but the committed log.
func (w *unappliedWrite) describe(committed *committedLog, never string) string {
	const lacks = "but it has no effect in the entries that were applied first"
	told := fmt.Sprintf("%v was told that %s is done, ", displayName(w.client), opText(w.op))
	switch {
	case w.appliedBy != 0:
		return told + "and " + words.Set(w.appliedBy) + " applied it, " + lacks
	case committed.diverged:
		return told + lacks
	}
	return told + "but " + never
}
