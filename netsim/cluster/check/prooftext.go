package check

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/kv"
)

// These functions word the operations of a KeyHistory for the reason of a proof.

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

// outcome returns words for an operation and its result: `C2's Get returned "a"`.
func (h *KeyHistory) outcome(i int) string { return h.name(i) + " " + h.Calls[i].r.result() }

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

// proofOf returns the result of a reduction that is done.
func (h *KeyHistory) proofOf(red *reduction) *proof {
	if red.kept == nil { // even all candidates together may have an order
		return h.describeNeighbors(red.last)
	}
	what := "this together with the other marked operations"
	if len(red.kept) == 1 {
		what = "this"
	}
	last := slices.MaxFunc(red.kept, func(a, b int) int { return cmp.Compare(h.Calls[a].r.ret, h.Calls[b].r.ret) })
	return newProof(red.kept, "%s. No order explains %s, even if each unmarked write may take effect late or never.", h.outcome(last), what)
}

// describeNeighbors describes a failed search without a small proof: the first operation that no order
// explains, and the nearest ones before its return.
func (h *KeyHistory) describeNeighbors(failed int) *proof {
	const maxNeighbors = 6
	end := h.Calls[failed].r.ret
	var neighbors []int
	for i, c := range slices.Backward(h.Calls) {
		isUnfinishedGet := c.r.kind == kv.Get && c.r.ret >= end
		isNeighbor := i != failed && c.r.call < end && !isUnfinishedGet
		if isNeighbor && len(neighbors) < maxNeighbors {
			neighbors = append(neighbors, i)
		}
	}
	return newProof(append(neighbors, failed),
		"%s. The search tried every order of the operations up to there, and none explains this. The nearest ones are marked.", h.outcome(failed))
}
