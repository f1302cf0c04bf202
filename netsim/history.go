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

// remember adds a message to the history of its link.
func (s *Sim) remember(from, to NodeID, payload any, digest uint64) {
	links := s.nodes[from].histories
	if int(to) >= len(links) || len(links[to]) == cap(links[to]) {
		links = s.makeRoom(from, to)
	}

	// There is capacity now, so this is append without its code for growth.
	n := len(links[to])
	links[to] = links[to][:n+1]
	links[to][n] = sentMessage{digest, payload}
}

// makeRoom provides capacity for one more message of a link. It returns the sender's histories.
//
//go:noinline
func (s *Sim) makeRoom(from, to NodeID) []history {
	nd := &s.nodes[from]
	if missing := int(to) + 1 - len(nd.histories); missing > 0 {
		nd.histories = append(nd.histories, make([]history, missing)...)
	}

	h := nd.histories[to]
	if len(h) == maxHistoryLength {
		var buf [ResendLimit]sentMessage
		nd.histories[to] = append(h[:0], h.distinct(&buf)...)
	} else {
		capacity := min(4*len(h)+8, maxHistoryLength)
		nd.histories[to] = append(make(history, 0, capacity), h...)
	}
	return nd.histories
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

// shareHistories returns a node's histories for a clone. It shortens them first, because a kept
// clone holds their messages in memory.
func (nd *node) shareHistories() []history {
	for to, h := range nd.histories {
		if len(h) > ResendLimit || len(h) < cap(h) {
			var buf [ResendLimit]sentMessage
			nd.histories[to] = slices.Clip(slices.Clone(h.distinct(&buf)))
		}
	}
	return slices.Clone(nd.histories)
}

// HasSent reports whether a directed link has a message that Resend can repeat.
func (s *Sim) HasSent(from, to NodeID) bool {
	links := s.nodes[from].histories
	return int(to) < len(links) && len(links[to]) > 0
}

// Resend sends copies of the last [ResendLimit] distinct messages of a directed link, including lost
// ones, and returns their number. The copies arrive in the order of the originals, spread over the
// link's latency. They stand for duplicates that were delayed in the network, so a present cut, loss,
// reordering and bandwidth do not affect them. They do not enter the history.
func (s *Sim) Resend(from, to NodeID, cause EventID) int {
	if !s.HasSent(from, to) {
		return 0
	}
	var buf [ResendLimit]sentMessage
	originals := s.nodes[from].histories[to].distinct(&buf)
	latency := s.Latency(from, to)
	gap := Time(max(latency.Max-latency.Min, 0)) / Time(len(originals))
	for i, m := range originals {
		s.messages++
		due := s.now.Add(latency.Min) + Time(i)*gap
		s.queue.push(item{
			kind: Delivery, copy: true, node: to, peer: from, number: s.messages, cause: cause,
			sent: s.now, at: due, due: due, digest: m.digest, payload: m.payload,
		})
	}
	return len(originals)
}
