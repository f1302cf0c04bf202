package netsim

import (
	"cmp"
	"encoding/binary"
	"slices"
)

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

// Choices appends all events that can happen next to buf. Their order depends only on the
// events themselves, not on the history of the run.
func (s *Sim) Choices(buf []Choice) []Choice {
	first := len(buf)
	for i := range s.queue.slab {
		it := &s.queue.slab[i]
		if !it.live || s.isObsolete(it) || s.waitsForResume(it) {
			continue
		}
		buf = append(buf, it.choice(uint32(i)))
	}
	slices.SortStableFunc(buf[first:], compareChoice)
	return buf
}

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

func compareChoice(a, b Choice) int {
	return cmp.Or(
		cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Node, b.Node), cmp.Compare(a.Peer, b.Peer),
		cmp.Compare(a.Key, b.Key), cmp.Compare(a.Digest, b.Digest),
	)
}

// Take executes a choice now, without advancing the time. The choice must come from
// Choices in the current state.
func (s *Sim) Take(c Choice, ev *Event) {
	it := s.queue.remove(c.position)
	s.execute(&it, ev)
}

// AppendState appends a canonical encoding of the possible future events: messages in
// flight, running timers, writes, paused nodes, full disks and cut links. It omits the
// time, all durations and the numbers of events, and so also whether a message will be
// lost or duplicated. It also omits the old messages that only Resend uses.
func (s *Sim) AppendState(b []byte) []byte {
	events := s.futureEvents()
	b = binary.AppendUvarint(b, uint64(len(events)))
	for _, c := range events {
		b = append(b, byte(c.Kind), byte(c.Node), byte(c.Peer))
		if c.Kind == Timer {
			b = binary.AppendUvarint(b, c.Key)
		}
		b = binary.LittleEndian.AppendUint64(b, c.Digest)
	}

	for i := range s.nodes {
		nd := &s.nodes[i]
		faults := oneIf(nd.paused) + 2*oneIf(nd.hardware.full)
		b = append(b, byte(faults), byte(oneIf(nd.disk.hasBacklog())))
	}

	b = binary.AppendUvarint(b, uint64(len(s.cuts)))
	for _, c := range s.cuts {
		b = append(b, byte(c.From), byte(c.To))
	}
	return b
}

// futureEvents returns all events that can still happen, in the order of Choices. It includes those that
// wait for a paused node, whether they are due or not, because after Resume they can happen in any order.
func (s *Sim) futureEvents() []Choice {
	var events []Choice
	for i := range s.queue.slab {
		if it := &s.queue.slab[i]; it.live && !s.isObsolete(it) {
			events = append(events, it.choice(0))
		}
	}
	for i := range s.nodes {
		for j := range s.nodes[i].held {
			if it := &s.nodes[i].held[j]; !s.isObsolete(it) {
				events = append(events, it.choice(0))
			}
		}
	}
	slices.SortFunc(events, compareChoice)
	return events
}
