package check

import (
	"fmt"
	"strconv"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
)

// historyOp is the record of an operation that the linearizability searches use. Long runs have a great many, so a
// Get's result is reduced to a hash for comparisons and a short suffix for messages.
type historyOp struct {
	client  kv.ClientID
	number  uint32
	key     int32
	kind    kv.Kind
	tailLen uint8 // number of bytes used in tail
	retried bool  // see Judge.Retried
	// swapped is a CompareAndSwap's result as the client saw it or, if it's pending, as the model computed it.
	swapped    bool
	value, old string
	// call and ret are the invocation and return ticks.
	call, ret     uint64
	callAt, retAt netsim.Time
	event         netsim.EventID // the event in which it returned
	resultDigest  digest         // hash of a Get's result
	tail          [tailSize]byte // last bytes of a Get's result
	appliedTick   uint64         // see operation
	appliedAt     netsim.Time
}

const tailSize = 24

// An operation without a result has ret == noReturn and retAt == never.
const (
	noReturn             = 1<<63 - 1
	never    netsim.Time = noReturn
)

func (r *historyOp) pending() bool { return r.ret == noReturn }

// isRead reports whether the operation leaves the value unchanged in every order: it's a Get or a failed
// CompareAndSwap.
func (r *historyOp) isRead() bool {
	comparisonFailed := r.kind == kv.CompareAndSwap && !r.swapped && !r.pending()
	return r.kind == kv.Get || comparisonFailed
}

// overwrites reports whether the operation may replace the whole value.
func (r *historyOp) overwrites() bool { return r.kind != kv.Append && !r.isRead() }

// applied reports whether the operation took effect in the log. A failed comparison does not count.
func (r *historyOp) applied() bool {
	return r.appliedTick != 0 && (r.kind != kv.CompareAndSwap || r.swapped)
}

// op reconstructs the kv.Op, given the key's name.
func (r *historyOp) op(key string) kv.Op {
	return kv.Op{Kind: r.kind, Key: key, Value: r.value, Old: r.old}
}

// setResult copies the result of an operation. read is the digest of a Get's result.
func (r *historyOp) setResult(o *operation, result *kv.Result, read digest) {
	switch o.op.Kind {
	case kv.Get:
		r.resultDigest = read
		end := result.Value[max(len(result.Value)-tailSize, 0):]
		r.tailLen = uint8(copy(r.tail[:], end))
	case kv.CompareAndSwap:
		r.old = o.op.Old
		r.swapped = result.Swapped
	}
}

// setCall copies the fields that do not depend on a result.
func (r *historyOp) setCall(o *operation) {
	r.client = o.client
	r.number = o.number
	r.kind = o.op.Kind
	r.retried = o.retried
	r.key = int32(o.key)
	r.value = o.op.Value
	r.call, r.callAt = o.callTick, o.callAt
	r.appliedTick, r.appliedAt = o.appliedTick, o.appliedAt
}

// pendingRecord returns the record of an operation without a result.
func pendingRecord(o *operation) historyOp {
	r := historyOp{old: o.op.Old, swapped: o.swapped, ret: noReturn, retAt: never}
	r.setCall(o)
	return r
}

// operation converts the record to its exported form, given the key's name.
func (r *historyOp) operation(key string) Operation {
	return Operation{
		Client: r.client, Op: r.op(key), Call: r.callAt, Return: r.retAt, Pending: r.pending(),
		ResultLen: r.resultDigest.n, ResultTail: string(r.tail[:r.tailLen]), Swapped: r.swapped && !r.pending(),
	}
}

// step applies the operation to a valueHash state. It reports whether the outcome matches what the client saw, and
// returns the next state.
func (r *historyOp) step(state any) (bool, any) {
	v := state.(valueHash)
	switch r.kind {
	case kv.Get:
		return r.pending() || v.digest() == r.resultDigest, state
	case kv.CompareAndSwap:
		equal := v.equals(r.old)
		if fits := r.pending() || equal == r.swapped; !fits || !equal {
			return fits, state
		}
		v = valueHash{}
	case kv.Put:
		v = valueHash{}
	}
	v.writeString(r.value)
	return true, v
}

// startInLogOrder returns the tick at which a write was applied, if it was outstanding then, and the invocation tick
// otherwise. Porcupine tries operations in start order, so this hint saves most of its steps. It only narrows the
// intervals, so any order found is valid for the real history too, even if the witness has a bug.
func (r *historyOp) startInLogOrder() uint64 {
	appliedInTime := r.call < r.appliedTick && r.appliedTick < r.ret
	if appliedInTime && !r.isRead() {
		return r.appliedTick
	}
	return r.call
}

// result describes the outcome, such as `returned "a"`.
func (r *historyOp) result() string {
	tail := strconv.Quote(string(r.tail[:r.tailLen]))
	switch {
	case r.pending():
		return "did not return"
	case r.kind == kv.CompareAndSwap:
		return words.SwapResult(r.swapped)
	case r.kind != kv.Get:
		return "returned"
	case r.resultDigest.n > uint64(r.tailLen):
		return fmt.Sprintf("returned %d bytes that end in %s", r.resultDigest.n, tail)
	}
	return "returned " + tail
}

// tailOf returns up to the last tailSize bytes of s.
func tailOf(s string) string { return s[max(len(s)-tailSize, 0):] }
