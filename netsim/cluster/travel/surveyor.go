package travel

// surveyor computes futures in the background, with a cursor of its own. A future that needs such work
// has a pending fork or a goal: the moment up to which it is to be computed.
type surveyor struct {
	engine *engine
	cursor *cursor // kept between calls; nil until it is needed
}

// reset must be called when a future is deleted, or its steps change. It also frees memory.
func (s *surveyor) reset() { s.cursor = nil }

// complete computes a future up to its fork and its goal. It reports whether the budget sufficed.
func (s *surveyor) complete(f *Future, budget *int) bool {
	if !s.reachFork(f, budget) {
		return false
	}
	for f.goal != nil {
		if done := s.moveTo(f, target{Moment: *f.goal}, budget); !done {
			return false
		}
		f.settleGoal(s.cursor.session.Now())
	}
	return true
}

// reachFork computes a future up to its fork, and reports whether the budget sufficed. The fork of a future
// from a file becomes known when any cursor gets there.
func (s *surveyor) reachFork(f *Future, budget *int) bool {
	if f.forkIsKnown() {
		return true
	}
	toFork := target{Moment: afterAllEventsAt(lastTime), stopAtFork: true}
	if done := s.moveTo(f, toFork, budget); !done {
		return false
	}
	if !f.forkIsKnown() { // the run ends before the fork, so f branches at that end
		f.branchAt(f.nearestForked(), f.End())
	}
	return true
}

// moveTo moves the background cursor to a target in f, and reports whether the budget sufficed.
func (s *surveyor) moveTo(f *Future, t target, budget *int) bool {
	s.cursor = s.engine.nearestCursor(s.cursor, f, &t)
	return s.engine.move(s.cursor, &t, budget)
}
