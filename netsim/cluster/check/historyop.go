package check

import (
	"fmt"
	"strconv"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
)

// historyOp is an operation in the history, which the searches for a linearization read. A long run has
// very many, so it does not keep the whole result of a Get: a hash serves for comparisons, and the last
// bytes for messages.
type historyOp struct {
	client  kv.ClientID
	number  uint32
	key     int32
	kind    kv.Kind
	tailLen uint8 // number of bytes used in tail
	// swapped is the result of a CompareAndSwap: the client's, or the model's if it is pending.
	swapped    bool
	value, old string
	// call and ret are ticks of the judge, which order the events.
	call, ret     uint64
	callAt, retAt netsim.Time
	event         netsim.EventID // event of the return
	resultDigest  digest         // result of a read
	tail          [tailSize]byte // end of a read's result
	appliedTick   uint64         // see operation
	appliedAt     netsim.Time
}

const tailSize = 24

// noReturn is the ret of an operation without a result, and never is its retAt.
const (
	noReturn             = 1<<63 - 1
	never    netsim.Time = noReturn
)

func (r *historyOp) pending() bool { return r.ret == noReturn }

// reads reports whether the operation leaves the value unchanged in every order: it is a Get, or a
// CompareAndSwap that has failed.
func (r *historyOp) reads() bool {
	comparisonFailed := r.kind == kv.CompareAndSwap && !r.swapped && !r.pending()
	return r.kind == kv.Get || comparisonFailed
}

// replaces reports whether the operation may replace the whole value.
func (r *historyOp) replaces() bool { return r.kind != kv.Append && !r.reads() }

// applied reports whether the operation took effect in the log. A failed comparison does not count.
func (r *historyOp) applied() bool {
	return r.appliedTick != 0 && (r.kind != kv.CompareAndSwap || r.swapped)
}

// op returns the operation on a key of this name.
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

// operation returns the public form of a record, on a key of this name.
func (r *historyOp) operation(key string) Operation {
	return Operation{
		Client: r.client, Op: r.op(key), Call: r.callAt, Return: r.retAt, Pending: r.pending(),
		ResultLen: r.resultDigest.n, ResultTail: string(r.tail[:r.tailLen]), Swapped: r.swapped && !r.pending(),
	}
}

// step executes the operation on a state of type valueHash. It reports whether this gives the client's
// result, and returns the next state.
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

// startInLogOrder returns the tick at which a write was applied, if it was outstanding then, and
// otherwise the tick of the invocation. Porcupine tries operations in the order of their start, so these
// ticks save it most of its steps. They only shorten the operations, so an order that fits them also
// fits the real history, even if the witness has a bug.
func (r *historyOp) startInLogOrder() uint64 {
	appliedInTime := r.call < r.appliedTick && r.appliedTick < r.ret
	if appliedInTime && !r.reads() {
		return r.appliedTick
	}
	return r.call
}

// result describes the result of an operation.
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

// tailOf returns the last bytes of s.
func tailOf(s string) string { return s[max(len(s)-tailSize, 0):] }
