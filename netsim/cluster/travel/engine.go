package travel

import "raftarium/netsim/cluster"

// engine creates cursors and moves them forward, on behalf of the playhead and of all background work. On the
// way it stores new events in their futures, checks replayed ones, settles pending forks and takes checkpoints.
//
// Each event and each skipped step takes one from the caller's budget. The clock moves for free.
type engine struct {
	setup       *setup
	tree        *tree
	checkpoints *checkpointStore
	health      *health
	playhead    *cursor // read-only; other cursors in its future share its plan

	observer    observer
	cloneTested bool // testClone has run
}

// outcome is the reason why a cursor has stopped. After missed and damaged, it must be replaced.
type outcome uint8

const (
	arrived outcome = iota
	paused          // by the budget or a violation
	missed          // the target does not exist, and the cursor has gone too far in finding that out
	damaged         // a machine's Clone has proved unusable, and the cursor is a clone or has one
)

// restoreEvents is the number of events that take about as long as restoring a checkpoint.
const restoreEvents = 256

// nearestCursor returns the cursor with the shortest way to a target in f: c, which may be nil, or a new one.
func (e *engine) nearestCursor(c *cursor, f *Future, t *target) *cursor {
	from := e.checkpoints.latest(f, t.allows)
	if c != nil && c.future == f && e.health.trusts(c) && c.canReach(t) {
		checkpointIsNearer := from != nil && from.event() > c.session.Events()+restoreEvents
		if !checkpointIsNearer {
			return c
		}
	}
	return e.restore(f, from)
}

// restore returns a cursor at a checkpoint, or at the start if from is nil or a wrong copy.
func (e *engine) restore(f *Future, from *checkpoint) *cursor {
	plan := e.playhead.plan
	if f != e.playhead.future {
		plan = e.tree.plan(f)
	}

	if from != nil {
		if s := from.session.Clone(); fingerprint(s) == from.fingerprint {
			c := newCursor(s, f, plan)
			c.isClone = true
			return c
		}
		e.health.wrongClone(from.session.Events())
	}
	s, err := e.setup.newSession()
	if err != nil {
		panic(err) // Open has succeeded with the same arguments
	}
	return newCursor(s, f, plan)
}

// move brings a cursor to a target, and reports whether it has arrived. It restarts the cursor from an earlier
// instant if necessary. If the target does not exist, move changes t to the nearest instant, for the next call.
func (e *engine) move(c *cursor, t *target, budget *int) bool {
	t.Moment = e.setup.clampToRun(t.Moment)
	for {
		result := e.drive(c, t, budget)
		if result == arrived || result == paused {
			return result == arrived
		}
		if result == missed {
			*t = t.corrected(c.moment())
		}
		*c = *e.nearestCursor(nil, c.future, t)
	}
}

// drive makes one attempt of move, and does not change t. If the cursor computes new events, its future then
// ends at the cursor. One that must be replaced extends the future only if notes would otherwise be lost.
func (e *engine) drive(c *cursor, t *target, budget *int) outcome {
	result := e.computeEvents(c, t, budget)
	if result == arrived || result == paused || len(e.observer.notes) > 0 {
		e.observer.advanceEnd(c.future, c)
	}
	return result
}

// computeEvents is the loop of drive. Each round either settles the forks at the cursor, or approaches the target.
// Forks come first, because they decide which future stores the next event.
func (e *engine) computeEvents(c *cursor, t *target, budget *int) outcome {
	s := c.session
	oldViolations := len(s.Judge().Violations())
	unforked := e.tree.unforkedAfter(c.future) // futures from a file whose forks no cursor has reached yet

	for e.health.trusts(c) {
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
			e.forkAtCursor(c, due)
			unforked = e.tree.unforkedAfter(c.future)
			continue
		}

		made := t.approach(s)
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

		isNotable := e.storeEvent(c, t, made)
		switch { // the reasons to replace the cursor come first
		case s.Events() > t.Events:
			return missed
		case !e.health.trusts(c):
			return damaged
		case isNotable && t.stopsIfNotable(s.Events()):
			return arrived
		case t.purpose == playing && len(s.Judge().Violations()) > oldViolations:
			return paused
		}
	}
	return damaged
}

// forkAtCursor attaches the result of dueForks at the moment of the cursor.
func (e *engine) forkAtCursor(c *cursor, due []*Future) {
	for _, f := range due {
		parent := f.nearestForked()
		e.observer.advanceEnd(parent, c) // a fork must not lie after the end of the parent
		f.branchAt(parent, c.moment())
		e.observer.advanceEnd(f, c) // f ends there already, so this only tells Options.Observe of it
	}
}

// storeEvent stores the event that a cursor has just made on its way to t, and may take a checkpoint.
// Both can reveal a wrong Clone, after which the run no longer trusts the cursor.
func (e *engine) storeEvent(c *cursor, t *target, made approachResult) (isNotable bool) {
	m := e.markEvent(c)
	e.observer.afterEvent(c, made == significantEvent)

	if event := c.session.Events(); isCheckpointEvent(event, t) {
		e.takeCheckpoint(c, t)
		if event == cloneTestEvent {
			e.observer.advanceEnd(c.future, c) // the test replays only up to the end
			e.testClone(c.future.nearestForked())
		}
	}
	return m&markNotable != 0
}

// storeStart stores event 1, which a new session has computed by itself, like any new event.
func (e *engine) storeStart(c *cursor) {
	c.nextNote = 0 // its notes are new too
	e.markEvent(c)
	e.observer.advanceEnd(c.future, c)
}

// storeAction appends the last event of a cursor, an action, to f, and puts the cursor into f. f must end just
// before that event, and its steps must include the action.
func (e *engine) storeAction(c *cursor, f *Future) {
	isNewFuture := f != c.future
	taken := c.session.Taken() + 1 // the session has counted only the steps of its old plan
	c.follow(f, e.tree.plan(f), taken)
	e.markEvent(c)
	e.observer.advanceEnd(f, c)

	if isNewFuture {
		e.detachFromCheckpoints(c)
	}
	e.checkpoints.trim()
}

// markEvent handles the event that a cursor has just computed. It adds the mark of a new event to
// its future, and compares that of a known one.
func (e *engine) markEvent(c *cursor) mark {
	notes := c.finishEvent()
	m := newMark(c.session.Digest(), notes)
	event := c.session.Events()
	owner := c.future.owner(event)

	switch {
	case event > owner.lastMarked():
		owner.addMark(m, c.isClone)
		e.observer.collect(notes)
	case *owner.markOf(event) != m:
		e.health.blameMismatch(event, c.touchedByClone() || owner.dependsOnClone(event))
		if !c.touchedByClone() {
			*owner.markOf(event) = m // this cursor continues, so its events count from now on
		}
	}
	return m
}

// takeCheckpoint runs after each event that isCheckpointEvent selects, and takes a checkpoint if one is due.
func (e *engine) takeCheckpoint(c *cursor, t *target) {
	if !e.health.allowsClones() {
		return
	}
	c.trail.to = c.session.Events()
	lasting := e.checkpoints.wantsLasting(c)
	if !lasting && !e.checkpoints.wantsNearby(c, t) {
		return
	}

	c.hasClones = true
	cp := newCheckpoint(c, e.health.timedClone)
	switch {
	case !e.health.allowsClones(): // this clone was too slow, so the run has just given up all checkpoints
	case lasting:
		e.checkpoints.addLasting(c.future, cp)
	default:
		e.checkpoints.addNearby(cp)
	}
}

// detachFromCheckpoints is for a cursor that has started a new future. The checkpoints that it has left in the
// old one share their logs with its session. If it continued to fill those logs, they would keep the new
// future's entries in memory. So it continues on a clone, but only after Clone has been tested.
func (e *engine) detachFromCheckpoints(c *cursor) {
	c.trail = newTrail(c.session.Events())
	if c.hasClones && e.cloneTested {
		c.session = c.session.Clone()
		c.isClone = true
	}
}

// testClone replays some events from the first checkpoint, once. So a wrong Clone shows before a clone
// computes new events, which have no marks to compare with.
func (e *engine) testClone(f *Future) {
	if e.cloneTested {
		return
	}
	first := e.checkpoints.latest(f, func(s *cluster.Session) bool { return s.Events() <= lastingEvery })
	if first == nil {
		return
	}
	e.cloneTested = true

	c := e.restore(f, first)
	if !c.isClone {
		return // restore has found a wrong fingerprint, and has called wrongClone
	}
	t := eventTarget(min(first.event()+nearEvery, f.End().Events))
	e.drive(c, &t, new(unlimited)) // calls blameMismatch for an event that differs
}
