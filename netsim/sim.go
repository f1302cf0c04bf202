package netsim

import (
	"cmp"
	"encoding/binary"
	"math"
	"slices"
	"time"
)

// MaxNodes is the maximum number of nodes of a Sim.
const MaxNodes = 127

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
	Waited  time.Duration // of a timer: its duration
	// For a message, as in Flight.
	due, lostAt Time
	why         Loss
	copy        bool
}

// Lose turns a delivery into a loss.
func (ev *Event) Lose(why Loss, at Time) { ev.Kind, ev.why, ev.lostAt = Lost, why, at }

// Why returns the reason for the loss of a message.
func (ev *Event) Why() Loss { return ev.why }

// Flight describes the message that arrived or was lost.
func (ev *Event) Flight() Flight {
	return Flight{
		Number: ev.Number, From: ev.Peer, To: ev.Node, Sent: ev.Sent, Due: ev.due,
		Lost: ev.why, LostAt: ev.lostAt, Copy: ev.copy, Cause: ev.Cause, Payload: ev.Payload,
	}
}

// Sim is a simulated network with its nodes. It must not be copied; use Clone.
type Sim struct {
	seed     uint64
	fates    base // for the draws of messages
	timing   base // for the draws of timers
	now      Time
	net      Network
	queue    queue
	nodes    []node
	cuts     []Cut
	cutRows  [][2]uint64
	slow     []slowLink
	largest  int // size of the largest message of SendSized, in bytes
	echoes   echoes
	messages EventID
	playback bool // see PlayBack
}

// node is the state of a node.
type node struct {
	epoch  uint32 // number of crashes; events of an earlier epoch are void
	paused bool
	timers []timer
	held   []item // items that became due during the pause
	disk   disk

	hardware hardware
	lines    []line // queues of its links by receiver, as far as SendSized has used them

	histories []history // of its links by receiver, as far as it has sent messages
}

// timer is updated lazily. Setting a running timer again usually changes only its
// deadline. If its reference in the queue becomes due too early, the queue adds it again.
type timer struct {
	armed    bool
	deadline Time
	total    time.Duration
	queuedAt Time   // time of the valid reference in the queue, or never
	gen      uint32 // generation of that reference
	sets     uint64
	cause    EventID
}

// disk performs one write at a time. Requests during a write are combined in the next
// one.
type disk struct {
	busy             bool
	writing, pending uint64 // last sequence numbers
	began, ends      Time   // of the write in progress
	cause            EventID
}

const never Time = math.MaxInt64

// horizon is the time of the last possible event, about 146 years after the start. A
// timer beyond it never expires, so that time cannot overflow.
const horizon Time = math.MaxInt64 / 2

// New returns a network with nodes 1 to nodes, at most MaxNodes. No method accepts other
// nodes.
func New(seed uint64, nodes int, net Network) *Sim {
	nodes = min(nodes, MaxNodes)
	return &Sim{
		seed: seed, fates: domainMessage.base(seed), timing: domainTimer.base(seed),
		net: net, nodes: make([]node, nodes+1), cutRows: make([][2]uint64, nodes+1),
		queue: newQueue(), echoes: newEchoes(),
	}
}

// Now returns the virtual time.
func (s *Sim) Now() Time { return s.now }

// Seed returns the seed of all draws.
func (s *Sim) Seed() uint64 { return s.seed }

// Messages returns the number of messages sent so far, including duplicates.
func (s *Sim) Messages() EventID { return s.messages }

// Pending returns the approximate number of future events: messages, timers and writes.
// It includes some that were cancelled.
func (s *Sim) Pending() int { return s.queue.len() }

// Clone returns a Sim with the same state and behavior. The two share only payloads and lists of
// old messages, which are immutable. Like all other methods, it needs exclusive access to s.
func (s *Sim) Clone() *Sim {
	c := *s
	c.queue = s.queue.clone()
	c.nodes = slices.Clone(s.nodes)
	for i := range c.nodes {
		c.nodes[i].timers = slices.Clone(c.nodes[i].timers)
		c.nodes[i].held = slices.Clone(c.nodes[i].held)
		c.nodes[i].lines = slices.Clone(c.nodes[i].lines)
		c.nodes[i].histories = s.nodes[i].shareHistories()
	}
	c.cuts = slices.Clone(s.cuts)
	c.cutRows = slices.Clone(s.cutRows)
	c.slow = slices.Clone(s.slow)
	c.echoes = s.echoes.clone(s.now)
	return &c
}

// SetTimer sets a timer of a node, and replaces the one with the same key. The duration
// is drawn from the range, which must not be negative, and measured by the node's clock.
// A timer of more than 146 years never expires.
func (s *Sim) SetTimer(n NodeID, key int, r Range, cause EventID) {
	nd := &s.nodes[n]
	for len(nd.timers) <= key {
		nd.timers = append(nd.timers, timer{queuedAt: never})
	}
	t := &nd.timers[key]
	t.sets++
	t.total = r.Min
	if r.Max > r.Min {
		t.total = r.at(s.timing.draw(uint64(n)<<8|uint64(key), uint64(nd.epoch), t.sets))
	}
	if nd.hardware.clock != 0 {
		t.total = nd.hardware.clock.True(t.total)
	}
	t.deadline = never
	if Time(t.total) <= horizon-s.now {
		t.deadline = s.now + Time(t.total)
	}
	t.armed, t.cause = true, cause
	if t.deadline < t.queuedAt {
		s.queueTimer(n, key, t)
	}
}

// queueTimer adds a reference for the timer's deadline, and makes earlier ones void. A
// timer that never expires has no reference.
func (s *Sim) queueTimer(n NodeID, key int, t *timer) {
	t.gen++
	if t.deadline > horizon {
		t.queuedAt = never
		return
	}
	t.queuedAt = t.deadline
	i, it := s.queue.place()
	it.kind, it.node, it.key, it.epoch, it.gen, it.at = Timer, n, int32(key), s.nodes[n].epoch, t.gen, t.deadline
	s.queue.enter(i, it)
}

// CancelTimer cancels a timer, if it runs.
func (s *Sim) CancelTimer(n NodeID, key int) {
	if nd := &s.nodes[n]; key < len(nd.timers) {
		nd.timers[key].armed = false
	}
}

// TimerLeft returns the remaining and the total duration of a timer.
func (s *Sim) TimerLeft(n NodeID, key int) (left, total time.Duration, running bool) {
	nd := &s.nodes[n]
	if key >= len(nd.timers) || !nd.timers[key].armed {
		return 0, 0, false
	}
	t := &nd.timers[key]
	return max(t.deadline.Sub(s.now), 0), t.total, true
}

// Expire makes a running timer expire now. It returns false if the timer does not run.
func (s *Sim) Expire(n NodeID, key int) bool {
	nd := &s.nodes[n]
	if key >= len(nd.timers) || !nd.timers[key].armed {
		return false
	}
	t := &nd.timers[key]
	// The total becomes the time that it actually waited.
	t.total -= max(t.deadline.Sub(s.now), 0)
	t.deadline = s.now
	s.queueTimer(n, key, t)
	return true
}

// Write requests that the disk of a node make all writes up to seq durable. Requests
// during a write are combined in the next one.
func (s *Sim) Write(n NodeID, seq uint64, cause EventID) {
	d := &s.nodes[n].disk
	d.pending, d.cause = seq, cause
	if !d.busy && !s.nodes[n].hardware.full {
		s.startWrite(n)
	}
}

func (s *Sim) startWrite(n NodeID) {
	nd := &s.nodes[n]
	nd.disk.busy, nd.disk.writing, nd.disk.began = true, nd.disk.pending, s.now
	nd.disk.ends = s.now + Time(s.DiskTime(n))
	i, it := s.queue.place()
	it.kind, it.node, it.number, it.epoch = Written, n, EventID(nd.disk.writing), nd.epoch
	it.at, it.cause = nd.disk.ends, nd.disk.cause
	s.queue.enter(i, it)
}

// Crash crashes a node. It discards the node's timers, unfinished writes, and the events
// held during a pause. Messages in flight remain.
func (s *Sim) Crash(n NodeID) {
	nd := &s.nodes[n]
	nd.epoch++
	nd.paused = false
	for i := range nd.timers {
		nd.timers[i] = timer{queuedAt: never, sets: nd.timers[i].sets, gen: nd.timers[i].gen}
	}
	nd.held = nil
	nd.disk = disk{}
}

// Pause pauses a node: its messages and timers wait when they become due.
func (s *Sim) Pause(n NodeID) { s.nodes[n].paused = true }

// Paused reports whether a node is paused.
func (s *Sim) Paused(n NodeID) bool { return s.nodes[n].paused }

// Resume ends a pause. The events that waited happen now, in the order in which they
// became due, and before the node's other messages and timers of this instant. Otherwise a
// read could overtake the timer that has ended a lease.
func (s *Sim) Resume(n NodeID) {
	nd := &s.nodes[n]
	if len(nd.held) > 0 {
		s.holdDue(n)
	}
	nd.paused = false
	for _, it := range nd.held {
		it.at = s.now
		s.queue.push(it)
	}
	nd.held = nil
}

// holdDue moves the due messages and timers of a paused node from the queue to the end of
// its held items. All other items keep their order.
func (s *Sim) holdDue(n NodeID) {
	for _, it := range s.queue.takeUntil(s.now) {
		if it.node == n && s.waits(&it) {
			s.nodes[n].held = append(s.nodes[n].held, it)
		} else {
			s.queue.push(it)
		}
	}
}

// Next executes the next event, if it is due by limit, and advances the time to it. It
// overwrites ev. Paused nodes also have Written events, because a disk continues without
// its process.
func (s *Sim) Next(limit Time, ev *Event) bool {
	i, ok := s.settle(limit)
	if !ok {
		return false
	}
	s.queue.pop()
	it := &s.queue.slab[i]
	s.now = it.at
	s.toEvent(it, ev)
	s.queue.release(i)
	return true
}

// settle removes the items before the next event: void ones, moved timers, and events of
// paused nodes. It returns the position of the event, which stays in the queue, or false
// if none is due by limit.
func (s *Sim) settle(limit Time) (uint32, bool) {
	q := &s.queue
	for r := q.least(); r.at <= limit && r.tail != lastRef.tail; r = q.least() {
		i := r.place()
		// Fast path: most events are messages to a running node.
		if it := &q.slab[i]; it.kind == Delivery && it.live && !s.nodes[it.node].paused || !s.skip(i, it) {
			return i, true
		}
	}
	return 0, false
}

// skip removes the first item if it is no event, and reports whether it did.
func (s *Sim) skip(i uint32, it *item) bool {
	void := !it.live || s.isObsolete(it)
	moved := !void && it.kind == Timer && s.nodes[it.node].timers[it.key].deadline > it.at
	if !void && !moved && !s.waits(it) {
		return false
	}
	n, key := it.node, int(it.key)
	switch {
	case void:
		s.forget(it)
	case !moved:
		s.nodes[n].held = append(s.nodes[n].held, *it)
	}
	s.queue.pop()
	s.queue.release(i)
	if moved {
		s.queueTimer(n, key, &s.nodes[n].timers[key])
	}
	return true
}

// waits reports whether an item must wait until its node resumes.
func (s *Sim) waits(it *item) bool {
	return s.nodes[it.node].paused && it.kind != Lost && it.kind != Written && !s.playback
}

// isObsolete reports whether an item belongs to a crashed process or to an earlier setting of a
// timer.
func (s *Sim) isObsolete(it *item) bool {
	switch it.kind {
	case Written:
		return it.epoch != s.nodes[it.node].epoch
	case Timer:
		nd := &s.nodes[it.node]
		if it.epoch != nd.epoch {
			return true
		}
		t := &nd.timers[it.key]
		return it.gen != t.gen || !t.armed
	}
	return false
}

// forget records that the reference to a stopped timer leaves the queue.
func (s *Sim) forget(it *item) {
	if nd := &s.nodes[it.node]; it.kind == Timer && it.epoch == nd.epoch && it.gen == nd.timers[it.key].gen {
		nd.timers[it.key].queuedAt = never
	}
}

// toEvent converts an item to an event and updates the timer or the disk.
func (s *Sim) toEvent(it *item, ev *Event) {
	ev.Kind, ev.Node, ev.Peer, ev.Cause = it.kind, it.node, it.peer, it.cause
	ev.Digest, ev.Payload = it.digest, it.payload
	if it.kind <= Lost {
		ev.Key, ev.Sent, ev.Number = 0, it.sent, it.number
		ev.due, ev.lostAt, ev.why, ev.copy = it.due, it.at, it.why, it.copy
		return
	}
	ev.Sent, ev.Number, ev.why = 0, 0, NotLost
	if it.kind == Timer {
		t := &s.nodes[it.node].timers[it.key]
		t.armed, t.queuedAt = false, never
		ev.Key, ev.Cause, ev.Waited = uint64(it.key), t.cause, t.total
		return
	}
	ev.Key = uint64(it.number)
	d := &s.nodes[it.node].disk
	d.busy = false
	if d.pending > d.writing && !s.nodes[it.node].hardware.full {
		s.startWrite(it.node)
	}
}

// Peek returns the time of the next event, or an earlier one: a postponed timer appears
// at its old time.
func (s *Sim) Peek() (Time, bool) {
	r := s.queue.least()
	return r.at, r.tail != lastRef.tail
}

// AdvanceTo advances the time to t without an event, but not beyond the next event. The
// result does not depend on the number of steps.
func (s *Sim) AdvanceTo(t Time) {
	if i, ok := s.settle(t); ok {
		t = s.queue.slab[i].at
	}
	s.now = max(s.now, t)
}

// Choice is an event that can happen next if the caller chooses the order instead of the
// time.
type Choice struct {
	Kind   Kind
	Node   NodeID
	Peer   NodeID
	Key    uint64
	Digest uint64
	place  uint32
}

// Choices appends all events that can happen next to buf. Their order depends only on the
// events themselves, not on the history of the run.
func (s *Sim) Choices(buf []Choice) []Choice {
	first := len(buf)
	for i := range s.queue.slab {
		it := &s.queue.slab[i]
		if !it.live || s.isObsolete(it) || s.waits(it) {
			continue
		}
		buf = append(buf, it.choice(uint32(i)))
	}
	slices.SortStableFunc(buf[first:], compareChoice)
	return buf
}

func (it *item) choice(place uint32) Choice {
	c := Choice{Kind: it.kind, Node: it.node, Peer: it.peer, Digest: it.digest, place: place}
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
	it := s.queue.slab[c.place]
	s.queue.slab[c.place].live = false
	s.queue.slab[c.place].payload = nil
	s.toEvent(&it, ev)
}

// AppendState appends a canonical encoding of the possible future events: messages in
// flight, running timers, writes, paused nodes, full disks and cut links. It omits the
// time, all durations and the numbers of events, and so also whether a message will be
// lost or duplicated. It also omits the old messages that only Resend uses.
func (s *Sim) AppendState(b []byte) []byte {
	// Events that wait for a paused node count as pending, whether they are due or not:
	// after Resume they can happen in any order.
	var all []Choice
	for i := range s.queue.slab {
		if it := &s.queue.slab[i]; it.live && !s.isObsolete(it) {
			all = append(all, it.choice(0))
		}
	}
	for i := range s.nodes {
		for j := range s.nodes[i].held {
			if it := &s.nodes[i].held[j]; !s.isObsolete(it) {
				all = append(all, it.choice(0))
			}
		}
	}
	slices.SortFunc(all, compareChoice)
	b = binary.AppendUvarint(b, uint64(len(all)))
	for _, c := range all {
		b = append(b, byte(c.Kind), byte(c.Node), byte(c.Peer))
		if c.Kind == Timer {
			b = binary.AppendUvarint(b, c.Key)
		}
		b = binary.LittleEndian.AppendUint64(b, c.Digest)
	}
	for i := range s.nodes {
		n := &s.nodes[i]
		b = append(b, boolByte(n.paused)|boolByte(n.hardware.full)<<1, boolByte(n.disk.pending > n.disk.writing))
	}
	b = binary.AppendUvarint(b, uint64(len(s.cuts)))
	for _, c := range s.cuts {
		b = append(b, byte(c.From), byte(c.To))
	}
	return b
}

func boolByte(v bool) byte { return byte(one(v)) }
