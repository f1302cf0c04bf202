package travel

import (
	"slices"

	"raftarium/netsim/cluster/script"
)

// Undo seeks the instant before the last action up to the playhead, in a future without this
// action. The future with the action stays. Random faults do not count, nor do note, ask, expect
// and when in a scenario. Undo returns false if there is no action, or no room for another future.
func (r *Run) Undo() bool {
	r.endSeek()
	plan := r.planWithOrigins()
	for place, st := range r.head.session.Performed() { // the newest first
		_, isWhen := st.Action.(script.When)
		isScenarioAction := !isWhen && !script.Commentary(st.Action) && !plan[place].In(r.schedule)
		if plan[place].origin == fromUser || isScenarioAction {
			return r.omit(place, Moment{st.Event, st.At})
		}
	}
	return false
}

// omit enters a future without the step at a place of the plan, which happens at moment m. It takes the first of:
//   - the parent, if ActAlone has made the current future with this step, because the parent has the steps that it dropped
//   - another future that has the remaining steps
//   - a new future that forks at m; omit returns false if there is no room for it
func (r *Run) omit(place int, m Moment) bool {
	old := r.Current()
	next := newFuture(r.stepsWithout(place, m.At))
	existing := slices.IndexFunc(r.futures, func(f *Future) bool {
		return f != old && equalApartFromCommentary(f.steps, next.steps, m)
	})
	undoesActAlone := old.alone && old.fork == m && old.parent != nil
	switch {
	case undoesActAlone:
		next = old.parent
	case existing >= 0:
		next = r.futures[existing]
	case r.checkRoom(r.futures, next) != nil:
		return false
	default:
		next.branchAt(old, m)
		r.futures = append(r.futures, next)
	}
	r.enter(next, m)

	// Several calls in a row leave no empty futures behind. A future is empty if it ends at its fork, and has
	// nothing left to compute. One with a name or a child stays.
	isEmpty := old.end == old.fork && !old.incomplete()
	if isEmpty && old.name == "" && r.futures.latestChild(old) == nil {
		r.futures = r.futures.without(old)
	}
	return true
}

// equalApartFromCommentary reports whether steps equals wanted, except that it may also have commentary
// of the scenario from moment m on. Such a future is the same run, so Undo returns to a lecture with its notes.
func equalApartFromCommentary(steps, wanted []script.Step, m Moment) bool {
	shared := script.SharedSteps(steps, wanted)
	rest := slices.DeleteFunc(slices.Clone(steps[shared:]), func(st script.Step) bool {
		ofScenario := st.Event == 0 // a step of the user has an event number
		return ofScenario && st.At >= m.At && script.Commentary(st.Action)
	})
	return shared+len(rest) == len(wanted) && script.SharedSteps(rest, wanted[shared:]) == len(rest)
}
