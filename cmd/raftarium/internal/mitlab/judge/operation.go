package judge

import (
	"fmt"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// operation is one call of a Clerk's Get, Put or Append.
type operation struct {
	call   *tape.Event
	result *tape.Event // nil until it returns
	// The positions of these two events on the tape. Unlike times, they also order the events of one instant.
	callPos, returnPos int

	tries       []*try // in the order of their requests
	answeredTry *try   // the last try whose reply has reached the clerk before the result, or nil

	shard           int    // of its key, or None
	returnsOldValue bool   // it is an Append of the single server, which returns the value before it
	resultIgnored   bool   // the search for an order ignores its result; see ignoreResultsFrom
	lockSite        string // the line of the student's Lock that has called it; only readLockHistory sets it
}

// String returns a text like `C1's Put("k", "x")`.
func (op *operation) String() string { return job.Describe(op.call.Op) }

// writes reports whether the operation is a Put or an Append.
func (op *operation) writes() bool { return op.call.Op.Method != tape.Get }

// is reports whether the operation has the client and the sequence number of other, which may be nil.
func (op *operation) is(other *tape.Operation) bool {
	return other != nil && other.Client == op.call.Op.Client && other.Seq == op.call.Op.Seq
}

// returned reports whether the operation has returned with a status. In a lab without the type Err, each result is OK.
func (op *operation) returned(s tape.Status) bool {
	return op.result != nil && op.result.Op.Status == s
}

// returnsValue reports whether a successful result of the operation contains a value.
func (op *operation) returnsValue() bool { return !op.writes() || op.returnsOldValue }

// hasVersionedResult reports whether an operation that has returned is from a lab with versions and the type Err.
func (op *operation) hasVersionedResult() bool { return op.result.Text != "" }

// lastTry returns the last try of an operation that has one.
func (op *operation) lastTry() *try { return op.tries[len(op.tries)-1] }

// gotOK reports whether a server has replied OK to a try of the operation, even if the reply was lost.
func (op *operation) gotOK() bool {
	return slices.ContainsFunc(op.tries, func(t *try) bool { return !t.auxiliary && t.replyErrors.ok })
}

// committedTries returns the tries whose entries are committed, one for each entry, in the order of the log.
// A correct service can have several, but lets only the first take effect.
func (op *operation) committedTries() (tries []*try) {
	// If two tries have got the same index, the later entry has replaced the earlier one. So the later try comes first.
	for _, t := range slices.Backward(op.tries) {
		if t.isCommitted() && !t.auxiliary {
			tries = append(tries, t)
		}
	}
	slices.SortStableFunc(tries, func(a, b *try) int { return a.order() - b.order() })
	return slices.CompactFunc(tries, func(a, b *try) bool { return a.order() == b.order() })
}

// hasEntry reports whether the operation has a committed entry.
func (op *operation) hasEntry() bool { return len(op.committedTries()) > 0 }

// acceptedTries is committedTries without the entries that a group has refused with ErrWrongGroup. If the groups
// have refused all entries, it returns them all.
func (op *operation) acceptedTries() []*try {
	committed := op.committedTries()
	if accepted := slices.DeleteFunc(slices.Clone(committed), (*try).wrongGroup); len(accepted) > 0 {
		return accepted
	}
	return committed
}

// importantTries returns the tries that a report shows, in no order: the committed ones, the one with the result,
// and the last. It leaves out some committed ones where an operation can have dozens.
func (op *operation) importantTries() []*try {
	tries := op.committedTries()
	hangs := op.result == nil
	waitsForShard := len(tries) > 1 && tries[0].wrongGroup() && tries[1].wrongGroup()
	if hangs {
		tries = tries[:min(len(tries), 3)]
	} else if waitsForShard {
		first := tries[0]
		tries = filter(tries, func(t *try) bool { return t == first || !t.wrongGroup() })
	}

	if !hangs && op.answeredTry != nil {
		tries = append(tries, op.answeredTry)
	}
	if len(op.tries) > 0 {
		tries = append(tries, op.lastTry())
	}
	return tries
}

// returnsInvalidError reports whether an operation returns an error that the lab does not allow for it.
func (op *operation) returnsInvalidError() bool {
	errorOfPut := op.returned(tape.WrongVersion) || op.returned(tape.Maybe)
	return op.returned(tape.Uninterpreted) || (errorOfPut && !op.writes())
}

// findsMissingKey reports whether a Get returns OK with the state of a key that does not exist: no value and version 0.
// A lab with versions requires ErrNoKey instead.
func (op *operation) findsMissingKey() bool {
	if op.writes() || !op.returned(tape.OK) || !op.hasVersionedResult() {
		return false
	}
	return op.result.Op.Version == 0 && op.result.Op.Value == ""
}

// resultIsFromState reports whether the result of an operation shows the state of a server. An empty value may also
// come from a refusal or a timeout that the clerk has taken for a success, so it counts only if the reply directly
// follows the apply.
func (op *operation) resultIsFromState() bool {
	t := op.answeredTry
	if t == nil || t.incarnation == nil {
		return false
	}
	return op.result.Op.Value != "" || t.repliedPromptly()
}

// resultFits reports whether an operation would have its result if it found the key in a state. It is always false for
// ErrVersion, which nearly every state would explain, so that it is no evidence for any of them.
func (op *operation) resultFits(state register) bool {
	call, result := op.call.Op, op.result.Op
	if call.Method != tape.PutIf {
		return state == register{value: result.Value, version: result.Version}
	}
	switch result.Status {
	case tape.OK:
		return state.version == call.Version
	case tape.NoKey:
		return state.version == 0 && call.Version != 0
	}
	return false
}

// fitsAfterAny reports whether the result of an operation fits if a server begins in one of some states, and then
// correctly executes some entries.
func (op *operation) fitsAfterAny(states []register, list []execution) bool {
	return slices.ContainsFunc(states, func(state register) bool { return op.resultFits(state.replay(list)) })
}

// resultText returns the value that an operation has returned, or else its Err. It is "" for a write in a lab
// without Err.
func (op *operation) resultText() string {
	if op.returnsValue() && op.returned(tape.OK) {
		return valueText(job.Quote(op.result.Op.Value), op.result.Op.Version, op.hasVersionedResult())
	}
	return op.result.Text
}

// valueText appends the version to a quoted value, if the lab has versions.
func valueText(quoted string, version int, versioned bool) string {
	if !versioned {
		return quoted
	}
	return fmt.Sprint(quoted, " with version ", version)
}
