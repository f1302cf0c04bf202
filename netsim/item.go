package netsim

// item is a future event in the queue: a message, a timer or the end of a write.
type item struct {
	kind Kind
	why  Loss // of a message that will be lost
	copy bool // of a message: it is a duplicate
	live bool // false for a free or a removed item

	node       NodeID // where the event happens
	peer       NodeID // of a message: the sender
	key        int32  // of a timer
	generation uint32 // of a timer or a write: see node.isObsolete

	number  EventID // of a message: its number; of a write: its last sequence number
	cause   EventID
	sent    Time // of a message
	at      Time // time of the event
	due     Time // of a message: the time at which it arrives, or would have arrived
	digest  uint64
	payload any
}

// isMessage reports whether the item is a message, which arrives or is lost.
func (it *item) isMessage() bool { return it.kind == Delivery || it.kind == Lost }

// willArrive reports whether the item is a message in flight that is not lost so far.
func (it *item) willArrive() bool { return it.live && it.kind == Delivery }

// arriveAt sets the time at which a message arrives.
func (it *item) arriveAt(t Time) {
	it.due = t
	it.at = t
}

// loseAt makes a message get lost at a time before its arrival.
func (it *item) loseAt(t Time, why Loss) {
	it.kind = Lost
	it.why = why
	it.at = t
}

func (it *item) flight() Flight {
	return Flight{
		Number: it.number, From: it.peer, To: it.node, Sent: it.sent, Due: it.due,
		Lost: it.why, LostAt: it.at, Copy: it.copy, Cause: it.cause, Payload: it.payload,
	}
}

// choice describes the item, which is at a position of the slab.
func (it *item) choice(position uint32) Choice {
	c := Choice{Kind: it.kind, Node: it.node, Peer: it.peer, Digest: it.digest, position: position}
	switch it.kind {
	case Timer:
		c.Key = uint64(it.key)
	case Written:
		c.Key = uint64(it.number)
	}
	return c
}
