package travel

import (
	"raftarium/internal/searchwork"
	"raftarium/netsim/cluster"
)

// engine creates cursors and moves them forward for the playhead and all background work. Along the way it stores new
// events in their futures, verifies replayed events, resolves pending forks and takes checkpoints.
//
// Each event or skipped step costs one unit of the caller's budget, or more if the checkers search in it. Moving the
// clock is free.
type engine struct {
	setup       *setup
	tree        *tree
	checkpoints *checkpointStore
	health      *health
	playhead    *cursor // read-only; other cursors in its future share its plan

	observer    observer
	cloneTested bool // testClone has run
}

// outcome says why a cursor stopped. After overshot or untrusted, the cursor must be replaced.
type outcome uint8

const (
	arrived   outcome = iota
	paused            // by the budget or a violation
	overshot          // the target doesn't exist, and the cursor went too far in finding out
	untrusted         // a machine's Clone proved unusable, and the cursor is or has a clone
)

// restoreEvents is the number of events that take about as long as restoring a checkpoint.
const restoreEvents = 256

// nearestCursor returns the cursor that can reach target t in f soonest: either c, which may be nil, or a new one.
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

// restore returns a cursor at checkpoint from, or at the start of the run if from is nil or clones incorrectly.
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
		panic(err) // Open already succeeded with the same arguments
	}
	return newCursor(s, f, plan)
}

// move advances c towards t, restarting it from an earlier position if necessary, and reports whether it arrived. If
// the target doesn't exist, move updates t to the nearest position for later calls.
func (e *engine) move(c *cursor, t *target, budget *int) bool {
	t.Moment = e.setup.clampToRun(t.Moment)
	for {
		result := e.drive(c, t, budget)
		if result == arrived || result == paused {
			return result == arrived
		}
		if result == overshot {
			*t = t.corrected(c.position())
		}
		*c = *e.nearestCursor(nil, c.future, t)
	}
}

// drive makes a single attempt for move, without changing t. If c computes new events, its future's end advances to c.
// A cursor that must be replaced extends the future only if notes would otherwise be lost.
func (e *engine) drive(c *cursor, t *target, budget *int) outcome {
	result := e.computeEvents(c, t, budget)
	if result == arrived || result == paused || len(e.observer.notes) > 0 {
		e.observer.advanceEnd(c.future, c)
	}
	return result
}

// computeEvents is drive's main loop. Each iteration either resolves the forks at the cursor or approaches the target.
// Forks come first, because they decide which future stores the next event.
func (e *engine) computeEvents(c *cursor, t *target, budget *int) outcome {
	s := c.session
	oldViolations := countViolations(s)
	unforked := e.tree.unforkedAfter(c.future) // futures from a file whose forks no cursor has reached yet

	for e.health.trusts(c) {
		if c.mustStop(t) {
			return arrived
		}
		needsEvents := s.Events() < t.Events
		if needsEvents && *budget <= 0 {
			return paused
		}

		// The target, a step or a fork may come before the next event. Wait moves the clock without passing any event.
		if !needsEvents || len(s.Ahead()) > 0 || len(unforked) > 0 {
			s.Wait(min(t.At, nextForkTime(s, unforked)))
		}
		if due := dueForks(c, unforked); len(due) > 0 {
			e.forkAtCursor(c, due)
			unforked = e.tree.unforkedAfter(c.future)
			continue
		}

		var progress approachResult
		cost := searchwork.Cost(s.Judge(), func() { progress = t.approach(s) })
		switch progress {
		case nothingLeft:
			return arrived
		case noSuchEvent: // looking for it consumed paused servers' timers ahead of the clock
			return overshot
		}
		*budget -= cost
		if progress == skippedStep {
			continue
		}

		isNotable := e.storeEvent(c, t, progress)
		switch { // the reasons to replace the cursor come first
		case s.Events() > t.Events:
			return overshot
		case !e.health.trusts(c):
			return untrusted
		case isNotable && t.stopsIfNotable(s.Events()):
			return arrived
		case t.purpose == playing && countViolations(s) != oldViolations:
			return paused
		}
	}
	return untrusted
}

// countViolations returns a value that changes whenever a view of s gains a violation.
func countViolations(s *cluster.Session) [2]int {
	return [2]int{len(s.Judge().Violations()), len(s.Judge().WrongResults())}
}

// forkAtCursor attaches the futures returned by dueForks at c's position.
func (e *engine) forkAtCursor(c *cursor, due []*Future) {
	for _, f := range due {
		parent := f.nearestForked()
		e.observer.advanceEnd(parent, c) // a fork must not lie beyond the parent's end
		f.branchAt(parent, c.position())
		e.observer.advanceEnd(f, c) // f already ends here, so this only notifies Options.Observe
	}
}

// storeEvent stores the event that c just computed on its way to t, and may take a checkpoint. Either can expose a
// faulty Clone, after which c is no longer trusted.
func (e *engine) storeEvent(c *cursor, t *target, progress approachResult) (isNotable bool) {
	m := e.markEvent(c)
	e.observer.afterEvent(c, progress == significantEvent)

	if event := c.session.Events(); isCheckpointEvent(event, t) {
		e.takeCheckpoint(c, t)
		if event == cloneTestEvent {
			e.observer.advanceEnd(c.future, c) // the test replays only up to the end
			e.testClone(c.future.nearestForked())
		}
	}
	return m&markNotable != 0
}

// storeStart stores event 1, which a session computes when it is opened.
func (e *engine) storeStart(c *cursor) {
	c.nextNote = 0 // its notes are new too
	e.markEvent(c)
	e.observer.advanceEnd(c.future, c)
}

// storeAction appends c's last event, an action, to f and moves c into f. f must end just before that event, and its
// steps must include the action.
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

// markEvent computes the mark for c's last event. It stores the mark if the event is new, and verifies it otherwise.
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
			*owner.markOf(event) = m // this cursor carries on, so its events are now the reference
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
	case !e.health.allowsClones(): // this clone was too slow, so checkpoints were just disabled
	case lasting:
		e.checkpoints.addLasting(c.future, cp)
	default:
		e.checkpoints.addNearby(cp)
	}
}

// detachFromCheckpoints is called when c starts a new future. The checkpoints it left in the old future share their
// logs with its session, so appending to those logs would pin the new future's entries in memory. c therefore continues
// on a clone, provided that Clone has been tested.
func (e *engine) detachFromCheckpoints(c *cursor) {
	c.trail = newTrail(c.session.Events())
	if c.hasClones && e.cloneTested {
		c.session = c.session.Clone()
		c.isClone = true
	}
}

// testClone replays some events from the first checkpoint, once per run. This exposes a faulty Clone before a clone
// computes new events, which have no marks to check against.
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
		return // restore found a fingerprint mismatch and called wrongClone
	}
	t := eventTarget(min(first.event()+nearEvery, f.End().Events))
	budget := 2 * nearEvery // enough for all those events, unless the checkers search in them
	e.drive(c, &t, &budget) // calls blameMismatch for an event that differs
}
