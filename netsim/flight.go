package netsim

import (
	"cmp"
	"slices"
)

// Loss is the reason why a message did not arrive.
type Loss uint8

// The reasons for the loss of a message.
const (
	NotLost      Loss = iota
	LostRandomly      // by Network.Loss
	LostCut           // the link was cut
	LostDropped       // by a call of Drop or DropOnTheWay
	LostDown          // the receiver was down
)

// String returns "loss", "cut", "dropped" or "down", and "" for NotLost.
func (l Loss) String() string {
	return [...]string{"", "loss", "cut", "dropped", "down"}[l]
}

// Flight is a message in flight.
type Flight struct {
	Number    EventID
	From, To  NodeID
	Sent, Due Time
	// Lost is the reason for the future loss of the message at LostAt, or NotLost. The
	// simulated nodes cannot know it.
	Lost    Loss
	LostAt  Time
	Copy    bool
	Cause   EventID // the event during which it was sent
	Payload any
}

func (it *item) flight() Flight {
	return Flight{
		Number: it.number, From: it.peer, To: it.node, Sent: it.sent, Due: it.due,
		Lost: it.why, LostAt: it.at, Copy: it.copy, Cause: it.cause, Payload: it.payload,
	}
}

// Flights yields the messages in flight, in no particular order. The Sim must not change
// during the loop. InFlight returns a list that stays valid.
func (s *Sim) Flights(yield func(Flight) bool) {
	for i := range s.queue.slab {
		it := &s.queue.slab[i]
		if it.live && it.isMessage() && !yield(it.flight()) {
			return
		}
	}
}

// InFlight appends the messages in flight to buf, in increasing order of their number.
func (s *Sim) InFlight(buf []Flight) []Flight {
	first := len(buf)
	for f := range s.Flights {
		buf = append(buf, f)
	}
	slices.SortFunc(buf[first:], func(a, b Flight) int { return cmp.Compare(a.Number, b.Number) })
	return buf
}

// Undelivered yields the payloads of all messages that can still arrive, including those that
// wait at a paused node.
func (s *Sim) Undelivered(yield func(any) bool) {
	for i := range s.queue.slab {
		if it := &s.queue.slab[i]; it.willArrive() && !yield(it.payload) {
			return
		}
	}
	for i := range s.nodes {
		for _, it := range s.nodes[i].held {
			if it.kind == Delivery && !yield(it.payload) {
				return
			}
		}
	}
}

// InTransit reports whether the message with this number is in flight and can still
// arrive.
func (s *Sim) InTransit(number EventID) bool {
	for i := range s.queue.slab {
		if it := &s.queue.slab[i]; it.willArrive() && it.number == number {
			return true
		}
	}
	return false
}

// Drop drops a message in flight. It returns false if there is none with this number.
func (s *Sim) Drop(number EventID) bool {
	for i := range s.queue.slab {
		if it := &s.queue.slab[i]; it.willArrive() && it.number == number {
			s.lose(uint32(i), LostDropped, s.now)
			return true
		}
	}
	return false
}

// DropOnTheWay drops the messages in flight that carry a payload, which must be a pointer. Each is
// lost after half of its remaining way. It returns false if there is none.
func (s *Sim) DropOnTheWay(payload any) (found bool) {
	for i := range s.queue.slab {
		if it := &s.queue.slab[i]; it.willArrive() && it.payload == payload {
			s.lose(uint32(i), LostDropped, s.now+max(it.due-s.now, 0)/2)
			found = true
		}
	}
	return found
}

// lose replaces the message at a position of the slab by its loss at a time.
func (s *Sim) lose(position uint32, why Loss, at Time) {
	it := s.queue.remove(position)
	it.loseAt(at, why)
	s.queue.push(it)
}
