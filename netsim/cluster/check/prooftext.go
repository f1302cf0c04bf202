package check

import (
	"fmt"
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
