package service

import (
	"fmt"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/sliceutil"
	"raftarium/netsim/cluster/recording/tape"
)

// operation is one call to a Clerk's Get, Put or Append.
type operation struct {
	call   *tape.Event
	result *tape.Event // nil until it returns
	// The tape positions of call and result. Unlike times, they also order simultaneous events.
	callPos, returnPos int

	attempts        []*attempt // its attempts, in the order sent
	answeredAttempt *attempt   // the last attempt whose reply reached the clerk before it returned, or nil

	shard           int    // its key's shard, or None
	returnsOldValue bool   // a single-server Append, which returns the previous value
	resultIgnored   bool   // the search ignores its result; see ignoreResultsFrom
	lockSite        string // where the student's Lock called it; set only by readLockHistory
}

// String formats op like `C1's Put("k", "x")`.
func (op *operation) String() string { return job.Describe(op.call.Op) }

// isWrite reports whether op is a Put or an Append.
func (op *operation) isWrite() bool { return op.call.Op.Method != tape.Get }

// is reports whether op has the same client and sequence number as other, which may be nil.
func (op *operation) is(other *tape.Operation) bool {
	return other != nil && other.Client == op.call.Op.Client && other.Seq == op.call.Op.Seq
}

// returned reports whether op has returned with status s. In a lab without Err, every result is OK.
func (op *operation) returned(s tape.Status) bool {
	return op.result != nil && op.result.Op.Status == s
}

// returnsValue reports whether op returns a value on success.
func (op *operation) returnsValue() bool { return !op.isWrite() || op.returnsOldValue }

// hasVersionedResult reports whether op, which must have returned, is from a lab with versions and Err.
func (op *operation) hasVersionedResult() bool { return op.result.Text != "" }

// lastAttempt returns op's last attempt. There must be at least one.
func (op *operation) lastAttempt() *attempt { return op.attempts[len(op.attempts)-1] }

// gotOK reports whether a server replied OK to any attempt, even if the reply was lost.
func (op *operation) gotOK() bool {
	return slices.ContainsFunc(op.attempts, func(t *attempt) bool { return !t.auxiliary && t.replyErrors.ok })
}

// committedAttempts returns one attempt per committed entry, in log order. A correct service can have several, but only
// the first takes effect.
func (op *operation) committedAttempts() (attempts []*attempt) {
	// If two attempts got the same index, the later one replaced the earlier, so list it first.
	for _, t := range slices.Backward(op.attempts) {
		if t.isCommitted() && !t.auxiliary {
			attempts = append(attempts, t)
		}
	}
	slices.SortStableFunc(attempts, func(a, b *attempt) int { return a.order() - b.order() })
	return slices.CompactFunc(attempts, func(a, b *attempt) bool { return a.order() == b.order() })
}

// hasEntry reports whether the operation has a committed entry.
func (op *operation) hasEntry() bool { return len(op.committedAttempts()) > 0 }

// acceptedAttempts is committedAttempts minus those refused with ErrWrongGroup. If all were refused, it returns them all.
func (op *operation) acceptedAttempts() []*attempt {
	committed := op.committedAttempts()
	if accepted := slices.DeleteFunc(slices.Clone(committed), (*attempt).wrongGroup); len(accepted) > 0 {
		return accepted
	}
	return committed
}

// importantAttempts returns the attempts worth reporting, in no particular order: the committed ones, the one that
// produced the result, and the last. It trims the committed ones in cases where there can be dozens.
func (op *operation) importantAttempts() []*attempt {
	attempts := op.committedAttempts()
	hangs := op.result == nil
	waitsForShard := len(attempts) > 1 && attempts[0].wrongGroup() && attempts[1].wrongGroup()
	if hangs {
		attempts = attempts[:min(len(attempts), 3)]
	} else if waitsForShard {
		first := attempts[0]
		attempts = sliceutil.Filter(attempts, func(t *attempt) bool { return t == first || !t.wrongGroup() })
	}

	if !hangs && op.answeredAttempt != nil {
		attempts = append(attempts, op.answeredAttempt)
	}
	if len(op.attempts) > 0 {
		attempts = append(attempts, op.lastAttempt())
	}
	return attempts
}

// returnsInvalidError reports whether op returned an error that the lab doesn't allow for its method.
func (op *operation) returnsInvalidError() bool {
	isPutError := op.returned(tape.WrongVersion) || op.returned(tape.Maybe)
	return op.returned(tape.Uninterpreted) || (isPutError && !op.isWrite())
}

// returnsOKForMissingKey reports whether a Get returned OK with no value and version 0, which describes a missing key.
// A lab with versions requires ErrNoKey instead.
func (op *operation) returnsOKForMissingKey() bool {
	if op.isWrite() || !op.returned(tape.OK) || !op.hasVersionedResult() {
		return false
	}
	return op.result.Op.Version == 0 && op.result.Op.Value == ""
}

// resultIsFromState reports whether op's result reflects a server's state. An empty value could also be a refusal or
// timeout that the clerk mistook for success, so it counts only if the reply came right after the apply.
func (op *operation) resultIsFromState() bool {
	t := op.answeredAttempt
	if t == nil || t.incarnation == nil {
		return false
	}
	return op.result.Op.Value != "" || t.repliedPromptly()
}

// resultFits reports whether op's result is consistent with finding the key in the given state. It's always false for
// ErrVersion, which nearly any state would explain, and which therefore isn't evidence for any.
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

// fitsAfterAny reports whether op's result fits after correctly replaying list from any of the given states.
func (op *operation) fitsAfterAny(states []register, list []execution) bool {
	return slices.ContainsFunc(states, func(state register) bool { return op.resultFits(state.replay(list)) })
}

// resultText formats op's returned value, or else its Err. It is "" for a write in a lab without Err.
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
