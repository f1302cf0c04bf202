package history

import "sort"

// This file turns the orders of the single keys into one linearization for the user. The point of a step is the
// instant at which its operation takes effect. ops is always History.Ops, which Step.Op indexes.

// steps returns the order that the search has found, with the earliest possible points. now is the initial state.
func (s *search) steps(now state) (steps []Step) {
	at := Time(0)
	for _, m := range s.order {
		o := s.ops[m.op].withValue(m.value)
		next, reply := o.apply(now)
		at = max(at, o.Start)
		step := Step{Op: o.index, Point: at, Value: next.text(s.versioned)}
		if !o.hasStatedResult() {
			step.Result = o.replyText(now, reply, s.versioned)
		}
		steps = append(steps, step)
		now = next
	}
	return steps
}

// mergeOrders sorts the steps of all keys into one linearization, in place. Those of one key keep their order.
func mergeOrders(steps []Step, ops []Op) {
	sort.SliceStable(steps, func(i, k int) bool { return steps[i].Point < steps[k].Point })
	// Steps with equal points may now be in the wrong order, such as two operations of one client on
	// different keys. So the first step that waits for no other moves to the front of the rest.
	for rest := steps; len(rest) > 0; rest = rest[1:] {
		for i, step := range rest {
			if !hasPredecessor(rest, i, ops) {
				copy(rest[1:], rest[:i])
				rest[0] = step
				break
			}
		}
	}
}

// hasPredecessor reports whether another step must come before steps[n].
func hasPredecessor(steps []Step, n int, ops []Op) bool {
	o := &ops[steps[n].Op]
	for i, s := range steps {
		other := &ops[s.Op]
		earlierOnKey := i < n && other.Key == o.Key
		if other.precedes(o) || earlierOnKey {
			return true
		}
	}
	return false
}

// spreadPoints moves the points to distinct, round times, so that a picture shows their order. Each step leaves
// room for the later ones: if two operations last from 0 to 6, their points 2 and 4 divide that time in three.
func spreadPoints(steps []Step, ops []Op) {
	historyEnd := Time(0) // the deadline of operations without a reply
	for _, o := range ops {
		historyEnd = max(historyEnd, o.Start+unit)
		if !o.Pending() {
			historyEnd = max(historyEnd, o.End)
		}
	}

	previous := Time(0)
	for i := range steps {
		earliest := max(previous, ops[steps[i].Op].Start)
		maxDelay := Never
		for k, later := range steps[i:] {
			deadline := min(ops[later.Op].End, historyEnd)
			pointsToFit := Time(k + 1)
			maxDelay = min(maxDelay, (deadline-earliest)/(pointsToFit+1))
		}
		steps[i].Point = roundestTime(earliest, earliest+maxDelay)
		previous = steps[i].Point
	}
}

// roundestTime returns the last whole number in (from, to], or else the last tenth, and so on, or else from.
func roundestTime(from, to Time) Time {
	for precision := unit; precision > 0; precision /= 10 {
		if rounded := to / precision * precision; rounded > from {
			return rounded
		}
	}
	return from
}
