package check

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/kv"
)

// If a history is not linearizable, a reader wants to see a few operations that show why. Such a proof
// is a Get and the operations that contradict its result in every order. Example: C1's Append of "a"
// returned before C2's Get began, the Get returned "", and there is no Put that could have removed the
// "a".
//
// It is not enough to find a few operations that have no valid order among themselves. A correct Get
// that returned "a" has none either, if its write is left out. So each rule in this file considers all
// writes of the key.

// proof shows that a history is not linearizable. In this file, an int that stands for an operation is its index in
// KeyHistory.Calls, and a nil proof means that a rule has found none.
type proof struct {
	calls  []int // in increasing order
	reason string
}

// newProof returns a proof of the given calls, without noCall.
func newProof(calls []int, format string, args ...any) *proof {
	calls = slices.DeleteFunc(calls, func(i int) bool { return i == noCall })
	slices.Sort(calls)
	return &proof{calls: calls, reason: fmt.Sprintf(format, args...)}
}

// prove looks for a proof that no order explains an operation.
func (h *KeyHistory) prove(get int) *proof {
	result, known := h.wholeResult(get)
	if !known {
		return nil
	}
	if p := h.proveStale(get, result); p != nil {
		return p
	}
	return h.proveGarbled(get, result)
}

// wholeResult returns the result of an operation, if it is a Get and the judge has kept all of it.
func (h *KeyHistory) wholeResult(i int) (result string, known bool) {
	g := h.Calls[i].r
	result = string(g.tail[:g.tailLen])
	for _, d := range h.keyState().rejectedResults {
		if d.call == g.call {
			result = d.result
		}
	}
	return result, g.kind == kv.Get && uint64(len(result)) == g.resultDigest.n
}

// proofReach is the number of operations before a Get that are compared with its result.
const proofReach = 256

// proveStale looks for a proof that a Get has returned an old value. It finds a write or another Get
// that returned before this Get began, and whose value is missing in the result. A later Put could have
// replaced that value, but the result would then begin with the value of the Put. So proveStale
// considers only the operations that began after the last such Put had returned. A CompareAndSwap
// counts as a Put, unless it has failed.
func (h *KeyHistory) proveStale(get int, result string) *proof {
	stale := h.Calls[get].r
	lastPut, lastPutReturn := h.lastPutBehind(stale, result)

	earlierGet := noCall // it serves only if no write is missing, which is the simpler proof
	for i := get - 1; i >= max(get-proofReach, 0); i-- {
		r := h.Calls[i].r
		if r.call <= lastPutReturn {
			break
		}
		if r.ret > stale.call {
			continue // it overlaps the Get, which therefore need not see it
		}

		lacksAppend := r.kind == kv.Append && !strings.Contains(result, r.value)
		if lacksAppend || r.replaces() {
			return newProof([]int{lastPut, i, get},
				"%s returned before %s began (%s), so the Get must see it. But the Get %s, and no later Put explains this.",
				h.name(i), h.name(get), h.gapText(i, get), stale.result())
		}
		if r.kind == kv.Get && earlierGet == noCall && !beginsWith(result, r.resultDigest) {
			earlierGet = i
		}
	}

	if earlierGet == noCall {
		return nil
	}
	return newProof([]int{lastPut, earlierGet, get},
		"%s. %s began after that (%s) and %s. No write can lead from the first value to the second.",
		h.outcome(earlierGet), h.name(get), h.gapText(earlierGet, get), stale.result())
}

// lastPutBehind returns the Put that returns last among those that may have written the beginning of a Get's result,
// and the tick of that return. Without such a Put, it returns noCall and 0.
func (h *KeyHistory) lastPutBehind(get *historyOp, result string) (put int, ret uint64) {
	put = noCall
	for i, c := range h.Calls {
		mayBeSeen := c.r.replaces() && c.r.call < get.ret
		if mayBeSeen && c.r.ret > ret && strings.HasPrefix(result, c.r.value) {
			put, ret = i, c.r.ret
		}
	}
	return put, ret
}

// beginsWith reports whether a text begins with the value that has a digest.
func beginsWith(text string, prefix digest) bool {
	return prefix.n <= uint64(len(text)) && valueOf(text[:prefix.n]).digest() == prefix
}

// proveGarbled looks for a proof that the writes cannot produce the result of a Get. It splits the
// result into the values of the writes. With Appends of "a" and then "b", it refutes "ac" for a part
// that nobody wrote, "aab" for a write that appears twice, and "ba" for the order. It gives up if a
// part could come from several writes.
func (h *KeyHistory) proveGarbled(get int, result string) *proof {
	writes := indexWrites(h.Calls, h.Calls[get].r.ret)
	used := map[int]bool{}
	latest := noCall // the used write that began last

	for rest := result; rest != ""; {
		candidates := writes.atStartOf(rest)
		if len(candidates) == 0 {
			return newProof([]int{get}, "%s. The writes that began before its return cannot make this value.", h.outcome(get))
		}
		if len(candidates) > 1 {
			return nil
		}

		i := candidates[0]
		write := &h.Calls[i]
		if used[i] {
			return newProof([]int{i, get}, "%s. This contains %s twice, but an operation takes effect once.", h.outcome(get), h.name(i))
		}
		if latest != noCall && write.Precedes(&h.Calls[latest]) {
			return newProof([]int{i, latest, get}, "%s returned before %s began (%s). But the result of %s has them in the opposite order.",
				h.name(i), h.name(latest), h.gapText(i, latest), h.name(get))
		}

		used[i] = true
		if latest == noCall || write.r.call > h.Calls[latest].r.call {
			latest = i
		}
		rest = rest[len(write.r.value):]
	}
	return nil
}

// writeIndex finds writes by their values.
type writeIndex struct {
	byValue map[string][]int
	lengths []int // of these values, each once
}

// indexWrites returns an index of the writes that began before a tick, and whose value is not empty.
func indexWrites(calls []Call, before uint64) writeIndex {
	index := writeIndex{byValue: map[string][]int{}}
	for i, c := range calls {
		value := c.r.value
		if !c.Writes() || c.r.call >= before || value == "" {
			continue
		}
		index.byValue[value] = append(index.byValue[value], i)
		if !slices.Contains(index.lengths, len(value)) {
			index.lengths = append(index.lengths, len(value))
		}
	}
	return index
}

// atStartOf returns the writes with whose value a text begins.
func (index writeIndex) atStartOf(text string) (writes []int) {
	for _, n := range index.lengths {
		if n <= len(text) {
			writes = append(writes, index.byValue[text[:n]]...)
		}
	}
	return writes
}
