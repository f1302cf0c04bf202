package travel

// surveyor computes futures in the background, using its own cursor. A future needs this work if it has a pending fork
// or a goal.
type surveyor struct {
	engine *engine
	cursor *cursor // kept between calls; nil until it is needed
}

// reset must be called when a future is deleted, or its steps change. It also frees memory.
func (s *surveyor) reset() { s.cursor = nil }

// complete computes f up to its fork and goal. It returns false if the budget runs out.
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

// reachFork computes f up to its fork, which becomes known when any cursor gets there. It returns false if the budget
// runs out.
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

// moveTo moves the background cursor to target t in f. It returns false if the budget runs out.
func (s *surveyor) moveTo(f *Future, t target, budget *int) bool {
	s.cursor = s.engine.nearestCursor(s.cursor, f, &t)
	return s.engine.move(s.cursor, &t, budget)
}
