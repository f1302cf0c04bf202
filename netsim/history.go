package netsim

import "slices"

// A network may duplicate a message, and deliver the copy much later. To simulate that, each directed link
// keeps a history of its recent messages, and [Sim.Resend] sends them again.

// ResendLimit is the number of distinct messages that [Sim.Resend] repeats at most. Saved runs depend
// on it, so it must never change. It covers three seconds of default heartbeats, which is enough for
// several terms, and keeps the history of the busiest cluster at a few megabytes.
const ResendLimit = 64

// maxHistoryLength is the length at which a history drops its duplicates and its oldest messages.
// Doing so for each message would slow down all runs, although few of them resend anything. A much
// higher limit would slow them down too, because the histories of all links then outgrow the
// processor's cache.
const maxHistoryLength = 2 * ResendLimit

// history has the recent messages of a directed link, oldest first. It contains at least the last
// ResendLimit distinct ones. Clones share a history only if it is short and has no spare capacity, so
// that the next message moves it to new memory.
type history []sentMessage

// sentMessage is a message in a history. Messages with equal digests count as equal.
type sentMessage struct {
	digest  uint64
	payload any
}

// distinct returns the last ResendLimit distinct messages, oldest first, in the memory of buf. Of
// equal messages, the last one counts.
func (h history) distinct(buf *[ResendLimit]sentMessage) history {
	// seen is a hash table with linear probing. A slot has a position in buf plus one, or 0. Its
	// index is a uint8, so the probing wraps around by itself. At most a quarter of the slots are used.
	var seen [256]uint8

	// Go from the newest message to the oldest, and fill buf from its end.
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

// histories has the history of each link from one node, by receiver. It grows on demand.
type histories []history

// to returns the history of the link to a receiver.
func (hs histories) to(receiver NodeID) history {
	if int(receiver) >= len(hs) {
		return nil
	}
	return hs[receiver]
}

// remember adds a message to the history of its link.
func (hs *histories) remember(to NodeID, payload any, digest uint64) {
	links := *hs
	if int(to) >= len(links) || len(links[to]) == cap(links[to]) {
		links = links.withRoom(to)
		*hs = links
	}

	// There is capacity now, so this is append without its code for growth.
	n := len(links[to])
	links[to] = links[to][:n+1]
	links[to][n] = sentMessage{digest, payload}
}

// withRoom provides capacity for one more message to a receiver. Like append, it returns the updated list.
//
//go:noinline
func (hs histories) withRoom(to NodeID) histories {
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

// share returns the histories for a clone. It shortens the originals first, because a kept
// clone holds their messages in memory.
func (hs histories) share() histories {
	for to, h := range hs {
		if len(h) > ResendLimit || len(h) < cap(h) {
			var buf [ResendLimit]sentMessage
			hs[to] = slices.Clip(slices.Clone(h.distinct(&buf)))
		}
	}
	return slices.Clone(hs)
}
