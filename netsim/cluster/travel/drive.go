package travel

import "time"

// The longest intervals between calls of Options.Observe.
const (
	observeEvents = 1024
	observeTime   = 250 * time.Millisecond
)

// trip is the state of one call of drive.
type trip struct {
	run    *Run
	cursor *cursor
	target *target
	budget *int // events that the caller may still spend

	// future receives the new events. It is an ancestor of the cursor's future until their fork is found.
	future *Future
	// unforked lists the futures that will fork from it, at moments that are not computed yet.
	unforked []*Future
	// violations is the number of violations at the start.
	violations int
}

// drive moves a cursor forward and subtracts its events from the budget. It records new events
// and checks known ones. If the target does not exist, it changes t to the nearest instant.
func (r *Run) drive(c *cursor, t *target, budget *int) outcome {
	t.At = min(t.At, lastTime)
	if end := r.opt.Recording; end != (Moment{}) {
		t.Events = min(t.Events, end.Events)
		t.At = min(t.At, end.At)
	}

	p := trip{run: r, cursor: c, target: t, budget: budget, violations: len(c.session.Judge().Violations())}
	p.findFuture()
	defer func() {
		if r.usable(c) || len(r.unobservedNotes) > 0 {
			r.observe(c, p.future)
		}
	}()

	for r.usable(c) {
		if result := p.advance(); result != onTheWay {
			return result
		}
	}
	return needsNewCursor
}

// findFuture sets the fields future and unforked.
func (p *trip) findFuture() {
	p.future = p.cursor.future.nearestForked()
	p.unforked = p.run.unforkedFutures(p.future)
}

// advance moves the cursor by at most one event.
func (p *trip) advance() outcome {
	c, t := p.cursor, p.target
	s := c.session
	// After the target's last event, only the clock may still have to move.
	hasAllEvents := s.Events() >= t.Events
	if p.mustStop(hasAllEvents) {
		return arrived
	}
	if *p.budget <= 0 && !hasAllEvents {
		return paused
	}

	ahead := s.Ahead()
	// Move the clock first, because a step or a fork may be due before the next event.
	if hasAllEvents || len(ahead) > 0 || len(p.unforked) > 0 {
		s.Wait(min(t.At, nextForkTime(c, p.unforked)))
		if p.findsFork() {
			p.findFuture()
			return onTheWay
		}
	}

	// The next event is the next step of the plan if that is due, and otherwise the world's own.
	transitions := s.Transitions()
	triggered := s.Triggering()
	actionIsDue := len(ahead) > 0 && s.Due(&ahead[0])
	switch {
	case hasAllEvents && (!actionIsDue || s.Now() == t.At):
		return arrived
	case actionIsDue:
		if !s.Perform() {
			*p.budget-- // a skipped action makes no event, but takes time too
			return onTheWay
		}
		if hasAllEvents {
			// The target's moment ends at this action, and this cursor has now passed it.
			t.At = s.Now()
			c.overshot = true
		}
	case !s.World.Step(t.At):
		return c.idle(t)
	}

	*p.budget--
	return p.afterEvent(actionIsDue || triggered || s.Transitions() != transitions)
}

// mustStop reports whether the cursor is at its target, or cannot get any nearer.
func (p *trip) mustStop(hasAllEvents bool) bool {
	t, s := p.target, p.cursor.session
	atLastEvent := t.atEvent && hasAllEvents
	atFork := t.stopAtFork && p.future == p.cursor.future
	return atLastEvent || atFork || s.Now() > t.At || s.Full() != nil
}

// findsFork reports whether an unforked future forks at the cursor. Forks lie only beyond the known part.
func (p *trip) findsFork() bool {
	if len(p.unforked) == 0 || p.cursor.moment().Before(p.future.end) {
		return false
	}
	return p.run.findForks(p.cursor, p.unforked)
}

// afterEvent records the cursor's last event, and decides whether to stop there. changed says that the
// event was an action, or changed a role or a term.
func (p *trip) afterEvent(changed bool) outcome {
	r, c := p.run, p.cursor
	m := r.record(c, p.future)
	if p.shouldObserve(changed) {
		r.observe(c, p.future)
	}
	if p.shouldKeepCheckpoint() {
		r.takeCheckpoint(c, p.target)
		if c.session.Events() == keepEvery+nearEvery { // the first checkpoint now has events to compare with
			r.observe(c, p.future)
			r.testClone(p.future)
		}
	}

	t := p.target
	switch {
	case !r.usable(c):
		return needsNewCursor
	case t.notable != 0 && c.session.Events() >= t.notable && m&markNotable != 0:
		return arrived
	case t.stopAtViolation && len(c.session.Judge().Violations()) > p.violations:
		return paused
	}
	return onTheWay
}

// shouldObserve reports whether the cursor has new events that Options.Observe must see now.
func (p *trip) shouldObserve(changed bool) bool {
	s, known := p.cursor.session, p.future.end
	if s.Events() <= known.Events {
		return false
	}
	return changed || s.Events() >= known.Events+observeEvents || s.Now().Sub(known.At) >= observeTime
}

// shouldKeepCheckpoint reports whether a checkpoint is due. They are denser just before the target of a
// jump, because the user often steps back from there.
func (p *trip) shouldKeepCheckpoint() bool {
	events := p.cursor.session.Events()
	if events%nearEvery == 0 {
		return true
	}
	return events%stepEvery == 0 && p.run.seek != nil && p.target.Events-events < nearEvery
}

// idle ends a move that has no further event before its target.
func (c *cursor) idle(t *target) outcome {
	if !t.atEvent {
		c.session.Wait(t.At)
		return arrived
	}
	// The search for an event has consumed the timers of paused servers ahead of the clock.
	*t = target{Moment: c.moment()}
	c.overshot = true
	return needsNewCursor
}
