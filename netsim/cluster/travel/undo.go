package travel

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

// Undo seeks the instant before the last action up to the playhead, in a future without this
// action. The future with the action stays. Random faults do not count, nor do note, ask, expect
// and when in a scenario. Undo returns false if there is no action, or no room for another future.
func (r *Run) Undo() bool {
	r.endSeek()
	plan := r.planWithOrigins()
	for index, st := range r.head.session.Performed() { // the newest first
		if r.isUndoable(plan[index]) {
			return r.undoStep(index, Moment{st.Event, st.At})
		}
	}
	return false
}

func (r *Run) isUndoable(st plannedStep) bool {
	_, isWhen := st.Action.(script.When)
	isRandomFault := st.In(r.schedule) // the origin cannot tell, because a future stores some faults as its own steps
	isScenarioAction := !isWhen && !isRandomFault && !script.Commentary(st.Action)
	return st.origin == fromUser || isScenarioAction
}

// undoStep enters a future without one step of the playhead's plan, at the moment before that step.
func (r *Run) undoStep(index int, before Moment) bool {
	old := r.Current()
	next := newFuture(r.stepsWithout(index, before.At))
	switch existing := r.futures.findUndone(old, next.steps, before); {
	case existing != nil:
		next = existing
	case r.checkRoom(r.futures, next) != nil:
		return false
	default:
		next.branchAt(old, before)
		r.futures = append(r.futures, next)
	}
	r.enter(next, before)

	// Undoing twice in a row would leave a future behind in which nothing has happened.
	if old.isEmpty() && old.name == "" && r.futures.latestChild(old) == nil {
		r.futures = r.futures.without(old)
	}
	return true
}

// findUndone finds an existing future for the undoing of the step of old at moment m, or returns nil.
// remaining has the steps without it.
func (t tree) findUndone(old *Future, remaining []script.Step, m Moment) *Future {
	// ActAlone also drops the later steps of the scenario. remaining lacks them, but the parent has them.
	if undoesActAlone := old.alone && old.fork == m; undoesActAlone && old.parent != nil {
		return old.parent
	}
	for _, f := range t {
		if f != old && equalApartFromCommentary(f.steps, remaining, m.At) {
			return f
		}
	}
	return nil
}

// equalApartFromCommentary reports whether steps equals wanted, except that it may also have commentary
// of the scenario from a time on. Such a future is the same run, so Undo returns to a lecture with its notes.
// From 2s on, "1s crash s1, 3s note A, 4s heal" equals "1s crash s1, 4s heal".
func equalApartFromCommentary(steps, wanted []script.Step, from netsim.Time) bool {
	shared := script.SharedSteps(steps, wanted)
	steps, wanted = steps[shared:], wanted[shared:]
	steps = slices.DeleteFunc(slices.Clone(steps), func(st script.Step) bool {
		ofScenario := st.Event == 0 // a step of the user has an event number
		return ofScenario && st.At >= from && script.Commentary(st.Action)
	})
	return len(steps) == len(wanted) && script.SharedSteps(steps, wanted) == len(wanted)
}
