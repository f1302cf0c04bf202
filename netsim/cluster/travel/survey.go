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

// Preview is like Extend, and includes the futures of a file that states no end for them.
func (r *Run) Preview(to netsim.Time) {
	for _, f := range r.futures {
		if !f.forkIsKnown() && f.goal == nil && to > f.Until() {
			f.goal = new(afterAllEventsAt(min(to, lastTime)))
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
		if !r.move(&r.survey, f, &target{Moment: *f.goal}, budget) {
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
