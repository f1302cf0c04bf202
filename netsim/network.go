package netsim

import (
	"slices"
	"time"
)

// Network holds the properties of all links, except for the latencies set by SetLatency.
type Network struct {
	Latency   Range
	Loss      Ratio // probability that a message is lost
	Duplicate Ratio // probability that a second copy of a message arrives
	// Reorder is the probability that a message takes one to four times the longest
	// latency in addition, so that later messages overtake it.
	Reorder Ratio
	// Detour, if not empty, replaces the range of that additional delay.
	Detour Range
	// Disk is the duration of a durable write, except on the disks set by SetDisk.
	Disk time.Duration
	// Bandwidth limits each directed link, for the messages of SendSized.
	Bandwidth Bandwidth
}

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

// Cut is a directed link that is cut, and the time at which that happened.
type Cut struct {
	From, To NodeID
	Since    Time
}

// slowLink is a link with its own latency.
type slowLink struct {
	from, to NodeID
	latency  Range
}

func compareCut(a, b Cut) int {
	if a.From != b.From {
		return int(a.From - b.From)
	}
	return int(a.To - b.To)
}

// IsCut reports whether the directed link is cut.
func (s *Sim) IsCut(from, to NodeID) bool {
	return len(s.cuts) > 0 && s.cutRows[from][to>>6]>>(to&63)&1 != 0
}

// Cut cuts the directed link, or restores it. A cut also drops the messages in flight
// over the link.
func (s *Sim) Cut(from, to NodeID, cut bool) {
	if s.IsCut(from, to) == cut {
		return
	}
	s.cutRows[from][to>>6] ^= 1 << (to & 63)
	c := Cut{From: from, To: to, Since: s.now}
	i, _ := slices.BinarySearchFunc(s.cuts, c, compareCut)
	if !cut {
		s.cuts = slices.Delete(s.cuts, i, i+1)
		return
	}
	s.cuts = slices.Insert(s.cuts, i, c)
	if lines := s.nodes[from].lines; int(to) < len(lines) {
		lines[to] = line{}
	}
	for j := range s.queue.slab {
		if it := &s.queue.slab[j]; it.live && it.kind == Delivery && it.peer == from && it.node == to && !s.playback {
			s.lose(uint32(j), LostCut, s.now)
		}
	}
}

// Cuts returns the links that are cut, ordered by From and To. The slice belongs to the
// Sim and is valid until the next Cut.
func (s *Sim) Cuts() []Cut { return s.cuts }

// MendAll restores all links.
func (s *Sim) MendAll() {
	for _, c := range s.cuts {
		s.cutRows[c.From][c.To>>6] = 0
	}
	s.cuts = s.cuts[:0]
}

// SetLatency sets the latency of one directed link.
func (s *Sim) SetLatency(from, to NodeID, r Range) {
	for i := range s.slow {
		if l := &s.slow[i]; l.from == from && l.to == to {
			l.latency = r
			return
		}
	}
	s.slow = append(s.slow, slowLink{from, to, r})
}

// SetNetwork replaces the properties of all links. If the latency changes, it also
// replaces the latencies set by SetLatency.
func (s *Sim) SetNetwork(n Network) {
	if n.Latency != s.net.Latency {
		s.slow = s.slow[:0]
	}
	s.net = n
}

// Network returns the properties of all links.
func (s *Sim) Network() Network { return s.net }

// MaxLatency returns the longest latency of any link. It includes Network.Detour and the
// transmission of the largest message so far, but neither the default delay of reordered
// messages nor the wait in a queue.
func (s *Sim) MaxLatency() time.Duration {
	return s.MaxLatencyOf(func(_, _ NodeID) bool { return true })
}

// MaxLatencyOf is MaxLatency for the selected links. Network.Latency always counts.
func (s *Sim) MaxLatencyOf(selects func(from, to NodeID) bool) time.Duration {
	most := s.net.Latency.Max
	for i := range s.slow {
		if l := &s.slow[i]; l.latency.Max > most && selects(l.from, l.to) {
			most = l.latency.Max
		}
	}
	if s.net.Reorder > 0 {
		most += s.net.Detour.Max
	}
	return most + s.net.Bandwidth.Time(s.largest)
}

// Latency returns the latency of a directed link.
func (s *Sim) Latency(from, to NodeID) Range {
	for i := range s.slow {
		if l := &s.slow[i]; l.from == from && l.to == to {
			return l.latency
		}
	}
	return s.net.Latency
}

// Send sends a message and returns its number. A duplicate has a number of its own. Equal
// payloads must have equal digests: the fate of a message depends on the seed, the link,
// the digest and the time, and for equal messages over one link at one instant also on
// their order. The payload is shared without a copy, and must not be modified afterwards.
//
//go:noinline
func (s *Sim) Send(from, to NodeID, payload any, digest uint64, cause EventID) EventID {
	s.messages++
	number := s.messages
	s.remember(from, to, payload, digest)
	lat := s.Latency(from, to)
	i, it := s.queue.place()
	it.kind, it.why, it.copy = Delivery, NotLost, false
	it.node, it.peer, it.number, it.cause = to, from, number, cause
	it.sent, it.digest, it.payload = s.now, digest, payload
	if smooth := s.isReliable(); smooth && lat.Max <= lat.Min {
		it.due = s.now + Time(lat.Min) // nothing is random
	} else {
		fate := s.fate(from, to, digest)
		if !smooth {
			s.sendWithFaults(i, it, s.now, lat, fate)
			return number
		}
		it.due = s.now + Time(lat.at(fate))
	}
	it.at = it.due
	s.queue.enter(i, it)
	return number
}

// fate draws the random bits for a message that is sent now. The instant tells equal messages
// apart: a counter for each of them would grow with the run, and clones would copy it.
func (s *Sim) fate(from, to NodeID, digest uint64) uint64 {
	key := s.fates.key(uint64(from)<<32|uint64(to), digest)
	return key.draw(uint64(s.now)<<8 + s.echoes.count(uint64(key), s.now))
}

// isReliable reports whether every message arrives exactly once, without an additional delay.
func (s *Sim) isReliable() bool {
	return len(s.cuts) == 0 && s.net.Loss|s.net.Duplicate|s.net.Reorder == 0
}

// sendWithFaults sends a message through a network with cuts, loss, duplication or reordering. Its
// latency counts from the time leaves.
func (s *Sim) sendWithFaults(i uint32, it *item, leaves Time, lat Range, fate uint64) {
	it.due = leaves + Time(s.travel(lat, fate))
	it.at = it.due
	switch {
	case s.IsCut(it.peer, it.node):
		it.kind, it.why = Lost, LostCut
		it.at = s.now + (it.due-s.now)/2
	case s.net.Loss > 0 && s.net.Loss.Hit(Mix(fate, 1)):
		// The message is lost between one fifth and four fifths of its way.
		it.kind, it.why = Lost, LostRandomly
		way := uint64(it.due - s.now)
		it.at = s.now + Time(way/5+Below(Mix(fate, 2), way*3/5+1))
	}
	s.queue.enter(i, it)
	if s.net.Duplicate > 0 && it.kind == Delivery && s.net.Duplicate.Hit(Mix(fate, 3)) {
		second := *it
		s.messages++
		second.number, second.copy = s.messages, true
		second.due = leaves + Time(s.travel(lat, Mix(fate, 4)))
		second.at = second.due
		s.queue.push(second)
	}
}

// travel returns the latency of a message, including the additional delay of a reordered
// one.
func (s *Sim) travel(lat Range, fate uint64) time.Duration {
	d := lat.at(fate)
	if s.net.Reorder > 0 && s.net.Reorder.Hit(Mix(fate, 5)) {
		detour := s.net.Detour
		if detour == (Range{}) {
			detour.Min = max(lat.Max, time.Millisecond)
			detour.Max = 4 * detour.Min
		}
		d += detour.at(Mix(fate, 6))
	}
	return d
}

// lose drops a message in flight at a time.
func (s *Sim) lose(i uint32, why Loss, at Time) {
	it := s.queue.slab[i]
	// The old reference stays in the queue and leads to a dead item.
	s.queue.slab[i].live = false
	s.queue.slab[i].payload = nil
	it.kind, it.why, it.at = Lost, why, at
	s.queue.push(it)
}

// Drop drops a message in flight. It returns false if there is none with this number.
func (s *Sim) Drop(number EventID) bool {
	for i := range s.queue.slab {
		if it := &s.queue.slab[i]; it.live && it.kind == Delivery && it.number == number {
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
		if it := &s.queue.slab[i]; it.live && it.kind == Delivery && it.payload == payload {
			s.lose(uint32(i), LostDropped, s.now+max(it.due-s.now, 0)/2)
			found = true
		}
	}
	return found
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

// Flights yields the messages in flight, in no particular order. The Sim must not change
// during the loop. InFlight returns a list that stays valid.
func (s *Sim) Flights(yield func(Flight) bool) {
	for i := range s.queue.slab {
		it := &s.queue.slab[i]
		if it.live && (it.kind == Delivery || it.kind == Lost) && !yield(it.flight()) {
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
	slices.SortFunc(buf[first:], func(a, b Flight) int {
		if a.Number < b.Number {
			return -1
		}
		return 1
	})
	return buf
}

func (it *item) flight() Flight {
	return Flight{
		Number: it.number, From: it.peer, To: it.node, Sent: it.sent, Due: it.due,
		Lost: it.why, LostAt: it.at, Copy: it.copy, Cause: it.cause, Payload: it.payload,
	}
}

// Undelivered yields the payloads of all messages that can still arrive, including those that
// wait at a paused node.
func (s *Sim) Undelivered(yield func(any) bool) {
	for i := range s.queue.slab {
		if it := &s.queue.slab[i]; it.live && it.kind == Delivery && !yield(it.payload) {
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
		if it := &s.queue.slab[i]; it.live && it.kind == Delivery && it.number == number {
			return true
		}
	}
	return false
}
