package check

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
)

// Call is an operation in a KeyHistory.
type Call struct {
	// Rank is its place in the linearization, counted from 1, or 0 if it has none. Point is the instant at
	// which it takes effect there. If possible, this is the instant of its first application.
	Rank  int
	Point netsim.Time
	r     *historyOp
}

// Client returns the client of the operation.
func (c *Call) Client() kv.ClientID { return c.r.client }

// Interval returns the times of the invocation and the return. Without a result, the latter is after
// the end of any run.
func (c *Call) Interval() (from, to netsim.Time) { return c.r.callAt, c.r.retAt }

// Writes reports whether the operation can change the value. A Get and a failed CompareAndSwap cannot.
func (c *Call) Writes() bool { return !c.r.reads() }

// Precedes reports whether the operation returned before another was invoked, also within one instant.
func (c *Call) Precedes(next *Call) bool { return c.r.ret < next.r.call }

// preferredPoint returns the time of the first application. Without one, it returns the middle of the interval, or
// its start if it has no end.
func (c *Call) preferredPoint() netsim.Time {
	switch {
	case c.r.appliedAt != 0:
		return c.r.appliedAt
	case c.r.pending():
		return c.r.callAt
	}
	return c.r.callAt + (c.r.retAt-c.r.callAt)/2
}

// placePoints gives each call of a linearization its Point. The points lie within the intervals of their calls, and
// do not decrease along the order. If a read and a write prefer points in the wrong order, the read gives way.
//
// Example: a Put is applied at 8 ms. A Get from 0 ms to 10 ms returns its value, and so follows it in the order. The
// Get prefers 5 ms, but gets 8 ms.
func placePoints(calls []Call, order []int) {
	// Move each point before the points of later writes, and before the returns of all later calls.
	latest := never
	for _, i := range slices.Backward(order) {
		c := &calls[i]
		latest = min(latest, c.r.retAt)
		c.Point = min(latest, c.preferredPoint())
		if c.Writes() {
			latest = c.Point
		}
	}

	// Move each point after its invocation, and after all earlier points.
	var earliest netsim.Time
	for _, i := range order {
		c := &calls[i]
		c.Point = max(c.Point, c.r.callAt, earliest)
		earliest = c.Point
	}
}
