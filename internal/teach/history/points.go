package history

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

	previous := Time(0)
	for i := range steps {
		earliest := max(previous, ops[steps[i].Op].Start)
		maxDelay := Never
		for k, later := range steps[i:] {
			deadline := min(ops[later.Op].End, historyEnd)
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
