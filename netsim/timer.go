package netsim

import "time"

// timer is a timer of a node.
//
// A follower sets its election timer again at each heartbeat, so this must be cheap. If the new
// deadline is later than the old one, the timer keeps its item in the queue. That item then becomes
// due too early, and skip queues the timer again.
type timer struct {
	armed    bool
	deadline Time
	total    time.Duration // from its setting to its deadline
	cause    EventID       // the event that set it
	timesSet uint64        // makes each setting draw another duration

	// A timer can have several items in the queue. Only the one with its generation is valid.
	generation uint32
	queuedAt   Time // time of the valid item, or never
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
	t.armed = true
	t.cause = cause
	t.timesSet++

	t.total = r.Min
	if r.Max > r.Min {
		t.total = r.at(s.timerDraws.draw(timerID(n, key), uint64(nd.epoch), t.timesSet))
	}
	if nd.hardware.clock != 0 {
		t.total = nd.hardware.clock.True(t.total)
	}

	t.deadline = never
	if Time(t.total) <= maxEventTime-s.now {
		t.deadline = s.now + Time(t.total)
	}
	if t.deadline < t.queuedAt {
		s.queueTimer(n, key, t)
	}
}

// timerID identifies a timer in a random draw.
func timerID(n NodeID, key int) uint64 { return uint64(n)<<8 | uint64(key) }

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

// queueTimer adds an item for the timer's deadline, and makes its earlier items obsolete. A
// timer that never expires has no item.
func (s *Sim) queueTimer(n NodeID, key int, t *timer) {
	t.generation++
	if t.deadline > maxEventTime {
		t.queuedAt = never
		return
	}
	t.queuedAt = t.deadline

	i, it := s.queue.allocate()
	it.kind = Timer
	it.node = n
	it.key = int32(key)
	it.epoch = s.nodes[n].epoch
	it.generation = t.generation
	it.at = t.deadline
	s.queue.enter(i, it)
}

// markTimerUnqueued records that an obsolete item leaves the queue. If it was the valid item of a
// cancelled timer, the next setting of that timer must add a new one.
func (s *Sim) markTimerUnqueued(it *item) {
	nd := &s.nodes[it.node]
	if it.kind != Timer || it.epoch != nd.epoch {
		return
	}
	if t := &nd.timers[it.key]; it.generation == t.generation {
		t.queuedAt = never
	}
}

// fireTimer stops the timer of an item that is due, and describes it in ev.
func (s *Sim) fireTimer(it *item, ev *Event) {
	t := &s.nodes[it.node].timers[it.key]
	t.armed = false
	t.queuedAt = never

	ev.Key = uint64(it.key)
	ev.Cause = t.cause
	ev.Waited = t.total
}
