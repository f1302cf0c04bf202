package travel

// This file moves a cursor, which is a running simulation, forward to a target. Each event and each skipped
// step takes one from the caller's budget. The clock moves for free.

// outcome is the reason why a cursor has stopped. After missed and damaged, it must be replaced.
type outcome uint8

const (
	arrived outcome = iota
	paused          // by the budget or a violation
	missed          // the target does not exist, and the cursor has gone too far in finding that out
	damaged         // a machine's Clone has proved unusable, and the cursor is a clone or has one
)

// move brings a cursor to a target, and reports whether it has arrived. It restarts the cursor from an earlier
// instant if necessary. If the target does not exist, move changes t to the nearest instant, for the next call.
func (r *Run) move(c *cursor, t *target, budget *int) bool {
	t.Moment = r.clampToRun(t.Moment)
	for {
		result := r.drive(c, t, budget)
		if result == arrived || result == paused {
			return result == arrived
		}
		if result == missed {
			*t = t.corrected(c.moment())
		}
		*c = *r.nearestCursor(nil, c.future, t)
	}
}

// drive makes one attempt of move, and does not change t. If the cursor computes new events, its future then
// ends at the cursor. One that must be replaced extends the future only if notes would otherwise be lost.
func (r *Run) drive(c *cursor, t *target, budget *int) outcome {
	result := r.computeEvents(c, t, budget)
	if result == arrived || result == paused || len(r.unobservedNotes) > 0 {
		r.advanceEnd(c.future, c)
	}
	return result
}

// computeEvents is the loop of drive. Each round either settles the forks at the cursor, or takes one step.
// Forks come first, because they decide which future stores the next event.
func (r *Run) computeEvents(c *cursor, t *target, budget *int) outcome {
	s := c.session
	oldViolations := len(s.Judge().Violations())
	unforked := r.futures.unforkedAfter(c.future) // futures from a file whose forks no cursor has reached yet

	for r.health.trusts(c) {
		if c.mustStop(t) {
			return arrived
		}
		needsEvents := s.Events() < t.Events
		if needsEvents && *budget <= 0 {
			return paused
		}

		// The target, a step or a fork may come before the next event. Wait moves the clock, and passes no event.
		if !needsEvents || len(s.Ahead()) > 0 || len(unforked) > 0 {
			s.Wait(min(t.At, nextForkTime(s, unforked)))
		}
		if due := dueForks(c, unforked); len(due) > 0 {
			r.forkAtCursor(c, due)
			unforked = r.futures.unforkedAfter(c.future)
			continue
		}

		made := t.step(s)
		switch made {
		case nothingLeft:
			return arrived
		case noSuchEvent: // the search for it has consumed the timers of paused servers ahead of the clock
			return missed
		}
		*budget--
		if made == skippedStep {
			continue
		}

		isNotable := r.storeEvent(c, t, made)
		switch { // the reasons to replace the cursor come first
		case s.Events() > t.Events:
			return missed
		case !r.health.trusts(c):
			return damaged
		case isNotable && t.stopsIfNotable(s.Events()):
			return arrived
		case t.stopAtViolation && len(s.Judge().Violations()) > oldViolations:
			return paused
		}
	}
	return damaged
}
