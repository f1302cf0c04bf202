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

// rejectedResult is the whole result of a Get that the witness did not accept.
type rejectedResult struct {
	call   uint64
	result string
}

const (
	// maxRejectedResults is the number of such results that a key keeps.
	maxRejectedResults = 8
	// proofReach is the number of operations before a Get that are compared with its result.
	proofReach = 256
)

// keepRejectedResult keeps the result of a Get for a proof.
func (svc *service) keepRejectedResult(o *operation, result []byte) {
	if k := &svc.model.keys[o.key]; svc.keepsHistory && len(k.rejectedResults) < maxRejectedResults {
		k.rejectedResults = append(slices.Clip(k.rejectedResults), rejectedResult{o.callTick, string(result)})
	}
}

// prove looks for a proof that no order explains an operation, and reports whether it has set one.
func (h *KeyHistory) prove(get int) bool {
	result, known := h.wholeResult(get)
	return known && (h.proveStale(get, result) || h.proveGarbled(get, result))
}

// wholeResult returns the result of an operation, if it is a Get and the judge has kept all of it.
func (h *KeyHistory) wholeResult(i int) (result string, known bool) {
	g := h.Calls[i].r
	result = string(g.tail[:g.tailLen])
	for _, d := range h.service.model.keys[h.key].rejectedResults {
		if d.call == g.call {
			result = d.result
		}
	}
	return result, g.kind == kv.Get && uint64(len(result)) == g.resultDigest.n
}

// setProof stores the operations of a proof, without the index -1, and the sentence that explains it. It
// returns true, so that a rule can return its result.
func (h *KeyHistory) setProof(calls []int, format string, args ...any) bool {
	h.Proof, h.Reason = slices.DeleteFunc(calls, func(i int) bool { return i < 0 }), fmt.Sprintf(format, args...)
	slices.Sort(h.Proof)
	return true
}

// name returns words for an operation: `C1's Append of "a"`.
func (h *KeyHistory) name(i int) string {
	r := h.Calls[i].r
	value := abridged(r.value)
	switch r.kind {
	case kv.CompareAndSwap:
		return fmt.Sprintf("C%d's compare-and-swap from %q to %q", r.client, abridged(r.old), value)
	case kv.Put:
		return fmt.Sprintf("C%d's Put of %q", r.client, value)
	case kv.Append:
		return fmt.Sprintf("C%d's Append of %q", r.client, value)
	}
	return fmt.Sprintf("C%d's Get", r.client)
}

// abridged returns a short value, or the end of a long one.
func abridged(value string) string {
	if short := tailOf(value); short != value {
		return "…" + strings.ToValidUTF8(short, "")
	}
	return value
}

// gapText returns the times of one operation's return and of another's invocation.
func (h *KeyHistory) gapText(first, second int) string {
	a, b := h.Calls[first].r.retAt.Duration().Milliseconds(), h.Calls[second].r.callAt.Duration().Milliseconds()
	if a == b {
		return fmt.Sprintf("both at %d.%03d s", a/1000, a%1000)
	}
	return fmt.Sprintf("at %d.%03d s and %d.%03d s", a/1000, a%1000, b/1000, b%1000)
}

// proveStale looks for a proof that a Get has returned an old value. It finds a write or another Get
// that returned before this Get began, and whose value is missing in the result. A later Put could have
// replaced that value, but the result would then begin with the value of the Put. So proveStale
// considers only the operations that began after the last such Put had returned. A CompareAndSwap
// counts as a Put, unless it has failed.
func (h *KeyHistory) proveStale(get int, result string) bool {
	stale := h.Calls[get].r
	lastPut, lastPutReturn := -1, uint64(0)
	for i, c := range h.Calls {
		if r := c.r; r.replaces() && r.call < stale.ret && r.ret > lastPutReturn && strings.HasPrefix(result, r.value) {
			lastPut, lastPutReturn = i, r.ret
		}
	}
	earlierGet := -1
	for i := get - 1; i >= max(get-proofReach, 0) && h.Calls[i].r.call > lastPutReturn; i-- {
		switch r := h.Calls[i].r; {
		case r.ret > stale.call:
		case r.replaces(), r.kind == kv.Append && !strings.Contains(result, r.value):
			return h.setProof([]int{lastPut, i, get}, "%s returned before %s began (%s), so the Get must see it. But the Get %s, and no later Put explains this.",
				h.name(i), h.name(get), h.gapText(i, get), stale.result())
		case r.kind == kv.Get && earlierGet < 0 && (r.resultDigest.n > stale.resultDigest.n || valueOf(result[:r.resultDigest.n]).digest() != r.resultDigest):
			earlierGet = i
		}
	}
	return earlierGet >= 0 && h.setProof([]int{lastPut, earlierGet, get}, "%s %s. %s began after that (%s) and %s. No write can lead from the first value to the second.",
		h.name(earlierGet), h.Calls[earlierGet].r.result(), h.name(get), h.gapText(earlierGet, get), stale.result())
}

// proveGarbled looks for a proof that the writes cannot produce the result of a Get. It splits the
// result into the values of the writes. With Appends of "a" and then "b", it refutes "ac" for a part
// that nobody wrote, "aab" for a write that appears twice, and "ba" for the order. It gives up if a
// part could come from several writes.
func (h *KeyHistory) proveGarbled(get int, result string) bool {
	read, writers := h.Calls[get].r, map[string][]int{}
	var lengths []int
	for i, c := range h.Calls {
		if r := c.r; !r.reads() && r.call < read.ret && r.value != "" {
			writers[r.value] = append(writers[r.value], i)
			if !slices.Contains(lengths, len(r.value)) {
				lengths = append(lengths, len(r.value))
			}
		}
	}
	used, latest := map[int]bool{}, -1
	for rest := result; rest != ""; {
		var candidates []int
		for _, n := range lengths {
			if n <= len(rest) {
				candidates = append(candidates, writers[rest[:n]]...)
			}
		}
		if len(candidates) != 1 {
			return len(candidates) == 0 && h.setProof([]int{get}, "%s %s. The writes that began before its return cannot make this value.", h.name(get), read.result())
		}
		write := h.Calls[candidates[0]].r
		switch i := candidates[0]; {
		case used[i]:
			return h.setProof([]int{i, get}, "%s %s. This contains %s twice, but an operation takes effect once.", h.name(get), read.result(), h.name(i))
		case latest >= 0 && write.ret < h.Calls[latest].r.call:
			return h.setProof([]int{i, latest, get}, "%s returned before %s began (%s). But the result of %s has them in the opposite order.",
				h.name(i), h.name(latest), h.gapText(i, latest), h.name(get))
		case latest < 0 || write.call > h.Calls[latest].r.call:
			latest = i
		}
		used[candidates[0]], rest = true, rest[len(write.value):]
	}
	return false
}

// describeNeighbors describes a failed search without a small proof: the first operation that no order
// explains, and the nearest ones before its return.
func (h *KeyHistory) describeNeighbors(get int) {
	const neighbours = 6
	g, calls := h.Calls[get].r, []int{get}
	for i, c := range slices.Backward(h.Calls) {
		if i != get && c.r.call < g.ret && len(calls) <= neighbours && (c.r.kind != kv.Get || c.r.ret < g.ret) {
			calls = append(calls, i)
		}
	}
	h.setProof(calls, "%s %s. The search tried every order of the operations up to there, and none explains this. The nearest ones are marked.",
		h.name(get), g.result())
}
