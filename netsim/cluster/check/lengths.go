package check

import (
	"github.com/anishathalye/porcupine"

	"raftarium/internal/searchwork"
	"raftarium/kv"
)

// An orderSearch can merge unobserved values only if it knows the text of every result. Without that, we can still use
// the results' lengths, which are always kept. Appends commute if only lengths count, so a burst of them leads to one
// state instead of one for each order.
//
// Any order that explains the results also explains their lengths. So if no order explains the lengths, the history is
// not linearizable. The converse is false, so finding such an order proves nothing.

// anyLength is the length of a value after a CompareAndSwap, whose outcome depends on more than lengths.
const anyLength = ^uint64(0)

// refuteByLengths reports whether no order of ops explains the lengths of their results. It uses at most the given
// number of Porcupine's steps, and returns how many.
func refuteByLengths(ops []*historyOp, steps int, pacer *searchwork.Pacer) (refuted bool, used int) {
	result, used := runPorcupine(ops, invocationTick, stepLength, steps, pacer)
	return result == porcupine.Illegal, used
}

// stepLength is like [historyOp.step], but its states hold only a length.
func stepLength(r *historyOp, state any) (bool, any) {
	length := state.(valueHash).n
	switch {
	case r.kind == kv.Get:
		return r.pending() || length == anyLength || length == r.resultDigest.n, state
	case r.kind == kv.Put:
		return true, valueHash{n: uint64(len(r.value))}
	case r.kind == kv.CompareAndSwap, length == anyLength:
		return true, valueHash{n: anyLength}
	}
	return true, valueHash{n: length + uint64(len(r.value))}
}
