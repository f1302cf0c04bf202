package history

import "sort"

// This file merges the orders of all keys into one linearization, and gives each operation a point in time.

// addSteps adds the order that a search has found for one key, with the earliest possible points. index
// maps the operations of the search to Ops, and now is the initial state of the key.
func (a *Answer) addSteps(s *search, index []int, now state) {
	at := Time(0)
	for _, m := range s.order {
		o := s.ops[m.op].withValue(m.value)
		next, reply := o.apply(now)
		at = max(at, o.Start)
		step := Step{Op: index[m.op], Point: at, Value: next.text(s.versioned)}
		if !o.hasStatedResult() {
			step.Result = o.replyText(now, reply, s.versioned)
		}
		a.Order = append(a.Order, step)
		now = next
	}
}

// mergeOrders turns the orders of the keys into one linearization.
func (a *Answer) mergeOrders() {
	sort.SliceStable(a.Order, func(i, k int) bool { return a.Order[i].Point < a.Order[k].Point })
	// Steps with equal points may now be in the wrong order, such as two operations of one client on
	// different keys. So each place gets the first remaining step that waits for no other.
	for i := range a.Order {
		for k := i; k < len(a.Order); k++ {
			if !a.hasPredecessor(a.Order[i:], k-i) {
				step := a.Order[k]
				copy(a.Order[i+1:], a.Order[i:k])
				a.Order[i] = step
				break
			}
		}
	}
}

// hasPredecessor reports whether another step must come before steps[n].
func (a *Answer) hasPredecessor(steps []Step, n int) bool {
	o := &a.Ops[steps[n].Op]
	for i, s := range steps {
		other := &a.Ops[s.Op]
		earlierOnKey := i < n && other.Key == o.Key
		if other.precedes(o) || earlierOnKey {
			return true
		}
	}
	return false
}

// spreadPoints moves the linearization points to distinct, round times, so that a picture shows their order.
func (a *Answer) spreadPoints() {
	historyEnd := Time(0)
	for _, o := range a.Ops {
		historyEnd = max(historyEnd, o.Start+unit)
		if !o.Pending() {
			historyEnd = max(historyEnd, o.End)
		}
	}

	point := Time(0)
	for i := range a.Order {
		point = max(point, a.Ops[a.Order[i].Op].Start)
		// Each later step needs a point before its own end. So this step takes at most an equal share
		// of the time up to that end. With k+1 points in it, that time has k+2 parts.
		maxDelay := Never
		for k, later := range a.Order[i:] {
			deadline := min(a.Ops[later.Op].End, historyEnd)
			maxDelay = min(maxDelay, (deadline-point)/Time(k+2))
		}
		// Take the roundest time within that share: a whole number if there is one, else tenths, and so
		// on.
		for precision := unit; precision > 0; precision /= 10 {
			if rounded := (point + maxDelay) / precision * precision; rounded > point {
				point = rounded
				break
			}
		}
		a.Order[i].Point = point
	}
}
