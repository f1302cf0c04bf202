package travel

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

// This file computes futures in the background, with a cursor of its own. A future that needs such work
// has a goal: the moment up to which it is to be computed. The goal becomes nil when it is reached.

// initialGoal returns the goal of a future from a file, or nil if its end is not stated.
func (r *Run) initialGoal(saved script.Future) *Moment {
	end := Moment{saved.Events, saved.Until}
	if r.Recorded() {
		end = r.opt.Recording
	}
	switch {
	case end.Events != 0: // "until 3s event 900"
		return &end
	case end.At != 0: // "until 3s"
		return new(afterAllEventsAt(end.At))
	}
	return nil
}

// Extend lets Survey compute the current future up to a time.
func (r *Run) Extend(to netsim.Time) { r.ExtendFuture(r.Current(), to) }

// ExtendFuture is Extend for any future of the run.
func (r *Run) ExtendFuture(f *Future, to netsim.Time) {
	if to > f.Until() && !r.Recorded() {
		f.goal = new(afterAllEventsAt(min(to, lastTime)))
	}
}

// Preview is like Extend. It includes each future of a file that states no end for it, unless the run
// has already been computed up to its fork.
func (r *Run) Preview(to netsim.Time) {
	for _, f := range r.futures {
		if !f.forkIsKnown() && f.goal == nil {
			r.ExtendFuture(f, to)
		}
	}
	r.Extend(to)
}

// Survey does the background work of a run: it computes the futures up to their saved ends, or up to
// the times from [Run.Extend]. It begins with the current future, computes at most the given number
// of events, and reports whether all futures are complete. The playhead stays.
func (r *Run) Survey(events int) (done bool) {
	if !r.complete(r.Current(), &events) {
		return false
	}
	for _, f := range r.futures {
		if !r.complete(f, &events) {
			return false
		}
	}
	r.survey = nil
	return true
}

// complete computes a future up to its fork and its goal. It reports whether the budget sufficed.
func (r *Run) complete(f *Future, budget *int) bool {
	if !r.reachFork(f, budget) {
		return false
	}
	for f.goal != nil {
		if done := r.surveyTo(f, target{Moment: *f.goal}, budget); !done {
			return false
		}

		// With other machines than those of the file, "until 3s event 900" may end at 2s. The time then counts.
		endedEarly := !f.goal.isTimeOnly() && r.survey.session.Now() < f.goal.At
		if endedEarly {
			f.goal = new(afterAllEventsAt(f.goal.At))
		} else {
			f.goal = nil
		}
	}
	return true
}

// reachFork computes a future up to its fork, and reports whether the budget sufficed. The fork of a future
// from a file becomes known when any cursor gets there.
func (r *Run) reachFork(f *Future, budget *int) bool {
	if f.forkIsKnown() {
		return true
	}
	toFork := target{Moment: afterAllEventsAt(lastTime), stopAtFork: true}
	if done := r.surveyTo(f, toFork, budget); !done {
		return false
	}
	if !f.forkIsKnown() { // the run ends before the fork, so f branches at that end
		f.branchAt(f.nearestForked(), f.End())
	}
	return true
}

// surveyTo moves the background cursor to a target in f, and reports whether the budget sufficed.
func (r *Run) surveyTo(f *Future, t target, budget *int) bool {
	r.survey = r.nearestCursor(r.survey, f, &t)
	return r.move(r.survey, &t, budget)
}
