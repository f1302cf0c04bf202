package history

import "slices"

// pointsAhead is how many later steps a point leaves space for. That covers every history that can be drawn.
const pointsAhead = 256

// spreadPoints moves the linearization points to round times, distinct where possible, so that a figure shows their
// order. Each step leaves space for the later ones: two operations from 0 to 6 get the points 2 and 4.
func spreadPoints(steps []Step, ops []Op, timeUnit Time) {
	historyEnd := Time(0) // the deadline for pending operations
	for _, o := range ops {
		historyEnd = max(historyEnd, o.Start+timeUnit)
		if !o.Pending() {
			historyEnd = max(historyEnd, o.End)
		}
	}

	deadlines := make([]Time, len(steps)) // each step must also meet the deadlines of the later ones
	deadline := historyEnd
	for i, s := range slices.Backward(steps) {
		deadline = min(deadline, ops[s.Op].End)
		deadlines[i] = deadline
	}

	previous := Time(0)
	for i := range steps {
		earliest := max(previous, ops[steps[i].Op].Start)
		maxDelay := Never
		for k, deadline := range deadlines[i:min(i+pointsAhead, len(steps))] {
			pointsToFit := Time(k + 1)
			maxDelay = min(maxDelay, (deadline-earliest)/(pointsToFit+1))
		}
		steps[i].Point = roundestTime(earliest, earliest+maxDelay, timeUnit)
		previous = steps[i].Point
	}
}

// roundestTime returns the last whole number in (from, to], or else the last tenth, and so on, or else from.
func roundestTime(from, to, timeUnit Time) Time {
	for precision := timeUnit; precision > 0; precision /= 10 {
		if rounded := to / precision * precision; rounded > from {
			return rounded
		}
	}
	return from
}
