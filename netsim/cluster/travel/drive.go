package travel

import "time"

// This file has the loop that moves a cursor, which is a running simulation, forward to a target. Each
// event either performs a step of the cursor's plan, or is the world's own, such as a delivery or a timer.
//
// A cursor cannot go back, and sometimes learns only by passing its target that the target does not exist.
// For example, the target is {40 events, 2s}, but a step at 1.5s becomes event 41. The last instant with 40
// events is then {40, 1.5s}. drive corrects the target to that, and asks its caller for a new cursor.

// The longest intervals between calls of Options.Observe.
const (
	observeEvents = 1024
	observeTime   = 250 * time.Millisecond
)

// trip is the state of one call of drive.
type trip struct {
	run    *Run
	cursor *cursor
	target *target // belongs to the caller; corrected for the next cursor whenever cursor.overshot is set
	budget *int    // events that the caller may still spend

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
	if r.Recorded() {
		t.Moment = t.atMost(r.opt.Recording)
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

func (p *trip) findFuture() {
	p.future = p.cursor.future.nearestForked()
	p.unforked = p.run.unforkedFutures(p.future)
}

// advance moves the cursor by at most one event.
// Of the things that are due at the cursor, a fork comes first, then a step of the plan, then an event of the world.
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
	// Move the clock first, because a step or a fork may be due before the next event. Wait passes no event.
	if hasAllEvents || len(ahead) > 0 || len(p.unforked) > 0 {
		s.Wait(min(t.At, nextForkTime(c, p.unforked)))
		if due := p.dueForks(); len(due) > 0 {
			p.run.forkAtCursor(c, due)
			p.findFuture()
			return onTheWay
		}
	}

	stepIsDue := len(ahead) > 0 && s.Due(&ahead[0])
	atTarget := hasAllEvents && s.Now() == t.At
	if stepIsDue && !atTarget { // even with all events, because the session may skip the step, and the clock then goes on
		return p.performStep()
	}
	if hasAllEvents {
		return arrived
	}
	return p.stepWorld()
}

// performStep performs the next step of the plan. The session skips a step that does not fit, such as the
// crash of a server that is down. That makes no event, but counts against the budget.
func (p *trip) performStep() outcome {
	s := p.cursor.session
	passesTarget := s.Events() >= p.target.Events
	*p.budget--
	if performed := s.Perform(); !performed {
		return onTheWay
	}
	if passesTarget { // afterEvent still records the event, and then returns needsNewCursor
		p.target.At = s.Now()
		p.cursor.overshot = true
	}
	const significant = true // like every action
	return p.afterEvent(significant)
}

// stepWorld computes the world's next event, if there is one up to the time of the target.
func (p *trip) stepWorld() outcome {
	s := p.cursor.session
	transitions := s.Transitions()
	isAction := s.Triggering() // of a "when" whose fact holds
	if stepped := s.World.Step(p.target.At); stepped {
		*p.budget--
		return p.afterEvent(isAction || s.Transitions() != transitions)
	}

	if p.target.atEvent {
		// That event never comes. The search for it has consumed the timers of paused servers ahead of the clock.
		*p.target = target{Moment: p.cursor.moment()}
		p.cursor.overshot = true
		return needsNewCursor
	}
	s.Wait(p.target.At)
	return arrived
}

// mustStop reports whether the cursor is at its target, or cannot get any nearer.
func (p *trip) mustStop(hasAllEvents bool) bool {
	t, s := p.target, p.cursor.session
	atLastEvent := t.atEvent && hasAllEvents
	atFork := t.stopAtFork && p.future == p.cursor.future
	return atLastEvent || atFork || s.Now() > t.At || s.Full() != nil
}

// dueForks returns the futures that fork at the cursor.
func (p *trip) dueForks() (due []*Future) {
	for _, f := range p.unforked {
		isReplaying := p.cursor.moment().Before(p.future.end) // all forks in that part are known
		if !isReplaying && f.pending.isDue(p.cursor) {
			due = append(due, f)
		}
	}
	return due
}

// afterEvent records the cursor's last event, and decides whether to stop there. An event is significant
// if it is an action, or changes a role or a term.
func (p *trip) afterEvent(significant bool) outcome {
	r, c := p.run, p.cursor
	m := r.record(c, p.future)
	if p.shouldObserve(significant) {
		r.observe(c, p.future)
	}
	if r.isCheckpointEvent(c.session.Events(), p.target) {
		r.takeCheckpoint(c, p.target)
		if c.session.Events() == cloneTestEvent {
			r.observe(c, p.future)
			r.testClone(p.future)
		}
	}

	t := p.target
	switch {
	case !r.usable(c):
		return needsNewCursor
	case t.stopsIfNotable(c.session.Events()) && m&markNotable != 0:
		return arrived
	case t.stopAtViolation && len(c.session.Judge().Violations()) > p.violations:
		return paused
	}
	return onTheWay
}

// shouldObserve reports whether the cursor has new events that Options.Observe must see now.
func (p *trip) shouldObserve(significant bool) bool {
	s, known := p.cursor.session, p.future.end
	if s.Events() <= known.Events {
		return false
	}
	return significant || s.Events() >= known.Events+observeEvents || s.Now().Sub(known.At) >= observeTime
}
