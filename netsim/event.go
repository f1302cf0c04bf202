package netsim

import (
	"cmp"
	"time"
)

// Kind is the type of an event.
type Kind uint8

// The kinds of events.
const (
	Delivery Kind = iota + 1 // a message arrives at Node from Peer
	Lost                     // a message from Peer to Node is lost
	Timer                    // the timer Key of Node expires
	Written                  // the disk of Node has made all writes up to Key durable
)

// String returns the name of the kind in traces.
func (k Kind) String() string {
	return [...]string{"none", "delivery", "lost", "timer", "written", "other"}[min(k, Written+1)]
}

// Event is an event that happens now.
type Event struct {
	Kind    Kind
	Node    NodeID
	Peer    NodeID        // of a message: the sender
	Key     uint64        // of a timer: its key; of Written: the sequence number
	Cause   EventID       // event that sent the message, set the timer or requested the write
	Digest  uint64        // of a message
	Payload any           // of a message
	Sent    Time          // of a message
	Number  EventID       // of a message
	Waited  time.Duration // of a timer: its duration; other events leave it unchanged

	// The remaining fields describe a message, like those of Flight.
	due    Time
	lostAt Time
	why    Loss
	copy   bool
}

// Lose turns a delivery into a loss.
func (ev *Event) Lose(why Loss, at Time) {
	ev.Kind = Lost
	ev.why = why
	ev.lostAt = at
}

// Why returns the reason for the loss of a message.
func (ev *Event) Why() Loss { return ev.why }

// Flight describes the message that arrived or was lost.
func (ev *Event) Flight() Flight {
	return Flight{
		Number: ev.Number, From: ev.Peer, To: ev.Node, Sent: ev.Sent, Due: ev.due,
		Lost: ev.why, LostAt: ev.lostAt, Copy: ev.copy, Cause: ev.Cause, Payload: ev.Payload,
	}
}

// Choice is an event that can happen next if the caller chooses the order instead of the
// time.
type Choice struct {
	Kind   Kind
	Node   NodeID
	Peer   NodeID
	Key    uint64
	Digest uint64

	position uint32 // of its item in the queue's slab
}

func compareChoice(a, b Choice) int {
	return cmp.Or(
		cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Node, b.Node), cmp.Compare(a.Peer, b.Peer),
		cmp.Compare(a.Key, b.Key), cmp.Compare(a.Digest, b.Digest),
	)
}
