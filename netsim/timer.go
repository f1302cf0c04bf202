package netsim

import (
	"slices"
	"time"
)

// timers manages one node's timers and its clock drift.
//
// Followers reset their election timer on every heartbeat, so resetting must be cheap. When a deadline moves later, the
// old item stays in the queue. For example, if it moves from 300 ms to 350 ms, the item still reaches the front at 300
// ms, and Sim.skip reschedules it then. Moving the deadline ahead of the queued item requires a new item immediately.
type timers struct {
	owner NodeID
	byKey []timer
	drift Drift // survives a crash

	draws   domainHash
	crashes uint32 // mixed into each random draw
}

type timer struct {
	armed    bool
	deadline Time          // never, if it would be after maxEventTime
	total    time.Duration // time from being set to the deadline
	cause    EventID       // the event that set it
	timesSet uint64        // mixed into the draw, so that each reset gets a fresh duration

	// A timer can have several items in the queue. Only the one with the current generation is valid.
	generation uint32
	queuedAt   Time // when the valid item is due, or never; at most deadline while armed
}

// left returns the time until the deadline. It is 0 for a timer that is overdue because its node is paused.
func (t *timer) left(now Time) time.Duration { return max(t.deadline.Sub(now), 0) }

// running returns the timer for key, or nil if it isn't running.
func (ts *timers) running(key int) *timer {
	if key >= len(ts.byKey) || !ts.byKey[key].armed {
		return nil
	}
	return &ts.byKey[key]
}

// set starts a timer with a random duration in r.
func (ts *timers) set(q *queue, now Time, key int, r Range, cause EventID) {
	for len(ts.byKey) <= key {
		ts.byKey = append(ts.byKey, timer{queuedAt: never})
	}
	t := &ts.byKey[key]
	t.armed = true
	t.cause = cause
	t.timesSet++

	t.total = r.Min
	if r.Max > r.Min {
		t.total = r.sample(ts.draws.draw(timerID(ts.owner, key), uint64(ts.crashes), t.timesSet))
	}
	if ts.drift != 0 {
		t.total = ts.drift.True(t.total)
	}

	t.deadline = deadlineAfter(now, t.total)
	if t.deadline < t.queuedAt {
		ts.enqueue(q, key)
	}
}

// timerID identifies a timer in a random draw.
func timerID(n NodeID, key int) uint64 { return uint64(n)<<8 | uint64(key) }

// deadlineAfter returns now plus d, or never if that is after the last possible event.
func deadlineAfter(now Time, d time.Duration) Time {
	if Time(d) > maxEventTime-now {
		return never
	}
	return now.Add(d)
}

// cancel stops a timer. Its item stays in the queue, where the next call to set may reuse it.
func (ts *timers) cancel(key int) {
	if key < len(ts.byKey) {
		ts.byKey[key].armed = false
	}
}

// expire moves a timer's deadline to now. It returns false if the timer isn't running.
func (ts *timers) expire(q *queue, now Time, key int) bool {
	t := ts.running(key)
	if t == nil {
		return false
	}
	t.total -= t.left(now) // the time that it actually waited
	t.deadline = now
	ts.enqueue(q, key)
	return true
}

// setDrift changes the clock's speed, and with it the remaining time of each timer.
func (ts *timers) setDrift(q *queue, now Time, d Drift) {
	old := ts.drift
	ts.drift = d
	if old == d {
		return
	}

	for key := range ts.byKey {
		t := &ts.byKey[key]
		oldLeft := t.left(now)
		expiresLater := t.armed && t.deadline < never && oldLeft > 0
		if !expiresLater {
			continue
		}
		newLeft := scaled(oldLeft, old.speed(), d.speed())
		t.deadline = deadlineAfter(now, newLeft)
		if t.deadline == never {
			t.total = newLeft // adding could overflow
			continue
		}

		t.total += newLeft - oldLeft
		if t.deadline < t.queuedAt { // a later deadline keeps its item: see timers
			ts.enqueue(q, key)
		}
	}
}

// crash stops all timers and invalidates their queued items.
func (ts *timers) crash() {
	ts.crashes++
	for key, old := range ts.byKey {
		ts.byKey[key] = timer{queuedAt: never, timesSet: old.timesSet, generation: old.generation + 1}
	}
}

// enqueue schedules an item for the timer's deadline, and invalidates its earlier items. A timer that never expires
// gets no item.
func (ts *timers) enqueue(q *queue, key int) {
	t := &ts.byKey[key]
	t.generation++
	if t.deadline > maxEventTime {
		t.queuedAt = never
		return
	}
	t.queuedAt = t.deadline

	i, it := q.allocate()
	it.kind = Timer
	it.node = ts.owner
	it.key = int32(key)
	it.generation = t.generation
	it.at = t.deadline
	q.schedule(i, it)
}

// isPostponed reports whether a timer's valid item is due before its deadline.
func (ts *timers) isPostponed(it *item) bool { return ts.byKey[it.key].deadline > it.at }

// discard records that an item left the queue without firing. If it was a cancelled timer's valid item, the next call
// to set must enqueue a new one.
func (ts *timers) discard(it *item) {
	if t := &ts.byKey[it.key]; it.generation == t.generation {
		t.queuedAt = never
	}
}

// fire disarms the item's timer, and returns the event that set it and how long it ran.
func (ts *timers) fire(it *item) (cause EventID, waited time.Duration) {
	t := &ts.byKey[it.key]
	t.armed = false
	t.queuedAt = never
	return t.cause, t.total
}

func (ts *timers) clone() timers {
	c := *ts
	c.byKey = slices.Clone(ts.byKey)
	return c
}
