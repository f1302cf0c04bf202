package netsim

import "slices"

// A network may duplicate a message, and deliver the copy much later. To simulate that, each directed link
// keeps a history of its recent messages, and [Sim.Resend] sends them again.

// ResendLimit is the maximum number of distinct messages that [Sim.Resend] repeats. Saved runs depend on it, so it must
// never change. It covers three seconds of default heartbeats, enough for several terms, while keeping even the busiest
// cluster's history to a few megabytes.
const ResendLimit = 64

// maxHistoryLength is the length at which a history is pruned of duplicates and old messages. Pruning on every send
// would slow down all runs, although few ever resend. A much higher limit would also be slow, because the histories
// would outgrow the CPU cache.
const maxHistoryLength = 2 * ResendLimit

// history holds a directed link's recent messages, oldest first, including at least the last ResendLimit distinct ones.
// It's copy-on-write: clones share a history only if it's short and has no spare capacity, so the next message forces a
// reallocation.
type history []sentMessage

// sentMessage is a message in a history. Messages with equal digests count as equal.
type sentMessage struct {
	digest  uint64
	payload any
}

// distinct returns the last ResendLimit distinct messages, oldest first, as a slice of buf. It keeps the latest
// occurrence of each.
func (h history) distinct(buf *[ResendLimit]sentMessage) history {
	// seen is a linear-probing hash table that is at most a quarter full. Each slot holds an index into buf plus one,
	// or 0 if empty. Slot numbers are uint8s, so probing wraps around automatically.
	var seen [256]uint8

	// Scan from newest to oldest, filling buf backwards.
	first := len(buf)
	for i := len(h) - 1; i >= 0 && first > 0; i-- {
		slot := uint8(h[i].digest)
		for seen[slot] != 0 && buf[seen[slot]-1].digest != h[i].digest {
			slot++
		}
		if seen[slot] == 0 {
			first--
			buf[first] = h[i]
			seen[slot] = uint8(first + 1)
		}
	}
	return buf[first:]
}

// histories holds the histories of a node's outgoing links, indexed by receiver. It grows on demand.
type histories []history

func (hs histories) to(receiver NodeID) history {
	if int(receiver) >= len(hs) {
		return nil
	}
	return hs[receiver]
}

// record adds a message to its link's history.
func (hs *histories) record(to NodeID, payload any, digest uint64) {
	links := *hs
	if int(to) >= len(links) || len(links[to]) == cap(links[to]) {
		links = links.reserve(to)
		*hs = links
	}

	// Capacity is guaranteed here, so avoid append's growth code.
	n := len(links[to])
	links[to] = links[to][:n+1]
	links[to][n] = sentMessage{digest, payload}
}

// reserve makes space for one more message to the given receiver. Like append, it returns the updated slice.
//
//go:noinline
func (hs histories) reserve(to NodeID) histories {
	if missing := int(to) + 1 - len(hs); missing > 0 {
		hs = append(hs, make(histories, missing)...)
	}

	h := hs[to]
	if len(h) == maxHistoryLength {
		var buf [ResendLimit]sentMessage
		hs[to] = append(h[:0], h.distinct(&buf)...)
	} else {
		capacity := min(4*len(h)+8, maxHistoryLength)
		hs[to] = append(make(history, 0, capacity), h...)
	}
	return hs
}

// share returns copy-on-write histories for a clone. It prunes the originals first, because a long-lived clone keeps
// their messages in memory.
func (hs histories) share() histories {
	for to, h := range hs {
		if len(h) > ResendLimit || len(h) < cap(h) {
			var buf [ResendLimit]sentMessage
			hs[to] = slices.Clip(slices.Clone(h.distinct(&buf)))
		}
	}
	return slices.Clone(hs)
}
