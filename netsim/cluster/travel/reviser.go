package travel

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

// reviser computes the steps of a future that has one action more or less than the current one. It
// changes nothing in the run. For example, the user goes back to 2s and isolates S3:
//
//	step               origin     in the new future
//	at 1s crash s1     user       stays, like all earlier steps
//	at 2s isolate s3   user       is the new action
//	at 3s restart s1   scenario   stays
//	at 4s note Healed  scenario   is dropped, because it describes another run
//	at 5s crash s2     user       is dropped, because the user has now decided otherwise
//
// A step with Event n waits within its instant until the run has n events, and 0 means the start of the instant.
// A change renumbers all later events. So earlier steps keep their numbers, and later steps lose them.
type reviser struct {
	playhead *cursor       // read-only, and not in a seek
	faults   []script.Step // the random faults of the run
	config   script.Config
}

// origin is the source of a step in a plan.
type origin uint8

const (
	fromRandomFaults origin = iota
	fromScenario
	fromUser
)

type plannedStep struct {
	script.Step
	origin origin
}

func (st plannedStep) isRandom() bool { return st.origin == fromRandomFaults }

// planWithOrigins returns a copy of the playhead's plan, which has the steps of its future and the random faults.
// The faults come last in their instant. So if the plan has three steps at 1s, and the future has two, then
// the third is a random fault.
func (r reviser) planWithOrigins() []plannedStep {
	f := r.playhead.future
	plan := make([]plannedStep, len(r.playhead.plan))
	next := 0 // index in f.steps
	for i, st := range r.playhead.plan {
		plan[i] = plannedStep{st, fromRandomFaults}
		if next < len(f.steps) && f.steps[next].At == st.At {
			plan[i].origin = fromScenario
			if f.byUser[next] {
				plan[i].origin = fromUser
			}
			next++
		}
	}
	return plan
}

// stepsWith returns the steps of a future with a new action at the playhead. That action is the last of earlier.
func (r reviser) stepsWith(a script.Action) (earlier, later []plannedStep) {
	plan := r.planWithOrigins()
	taken := r.playhead.session.Taken()
	now := r.playhead.moment()
	pinFaults(plan, now.At) // a fault that has just happened must stay before the action

	earlier = except(plan[:taken], plannedStep.isRandom)
	// A step from another run may name an event that this run has not reached. It must still precede the action.
	for i := range earlier {
		earlier[i].Event = min(earlier[i].Event, now.Events)
	}
	action := script.Step{At: now.At, Event: now.Events, Action: r.playhead.session.Pin(a)}
	earlier = append(earlier, plannedStep{action, fromUser})

	later = except(plan[taken:], func(st plannedStep) bool { return outdates(a, st.Step) })
	return earlier, r.carryOver(earlier, later)
}

// dropsLaterSteps reports whether an action at the playhead drops commentary, or a later action of the user.
// That can happen even at the end of a future, because a file can have steps after that end.
func (r reviser) dropsLaterSteps(a script.Action) bool {
	later := r.planWithOrigins()[r.playhead.session.Taken():]
	return slices.ContainsFunc(later, func(st plannedStep) bool { return st.origin == fromUser || outdates(a, st.Step) })
}

// lastUndoable finds the last action up to the playhead that Undo can omit. It returns its index in the
// playhead's plan, and the moment before it.
func (r reviser) lastUndoable() (index int, before Moment, ok bool) {
	plan := r.planWithOrigins()
	for index, st := range r.playhead.session.Performed() { // the newest first
		if r.isUndoable(plan[index]) {
			return index, Moment{st.Event, st.At}, true
		}
	}
	return 0, Moment{}, false
}

func (r reviser) isUndoable(st plannedStep) bool {
	_, isWhen := st.Action.(script.When)
	isRandomFault := st.In(r.faults) // the origin cannot tell, because a future stores some faults as its own steps
	isScenarioAction := !isWhen && !isRandomFault && !script.Commentary(st.Action)
	return st.origin == fromUser || isScenarioAction
}

// stepsWithout returns the steps before and after an omitted one. That step has an index in the playhead's
// plan, and was performed at a time.
func (r reviser) stepsWithout(index int, at netsim.Time) (earlier, later []plannedStep) {
	plan := r.planWithOrigins()
	omitted := plan[index]
	if hadFixedPlace := omitted.Event != 0; hadFixedPlace {
		pinFaults(plan, at)
	}

	earlier = except(plan[:index], plannedStep.isRandom)
	later = except(plan[index+1:], func(st plannedStep) bool { return script.Commentary(st.Action) })
	later = r.carryOver(earlier, later)

	// The next step of the same instant takes the place of the omitted one. Without an event, it
	// would move to the start of the instant, before the fork.
	if len(later) > 0 && later[0].At == at {
		later[0].Event = omitted.Event
	}
	return earlier, later
}

// carryOver returns those later steps of the scenario that can follow the earlier ones in a new future.
func (r reviser) carryOver(earlier, later []plannedStep) []plannedStep {
	later = except(later, func(st plannedStep) bool { return st.origin != fromScenario })
	for i := range later {
		later[i].Event = 0 // the number belongs to the old future
	}

	// After "clients 2", a step of C5 would be skipped, and a file with it would not open.
	revised := script.Scenario{Config: r.config, Steps: newFuture(earlier, later).steps}
	for _, misfit := range slices.Backward(revised.Misfits()) {
		if i := misfit - len(earlier); i >= 0 {
			later = slices.Delete(later, i, i+1)
		}
	}
	return later
}

// pinFaults turns the random faults of one instant into steps of the scenario, so that they keep their places.
// A future does not store other random faults, because tree.plan adds them again, at the end of their instants.
func pinFaults(plan []plannedStep, at netsim.Time) {
	for i, st := range plan {
		if st.isRandom() && st.At == at {
			plan[i].origin = fromScenario
		}
	}
}

// newFuture returns a future that has these steps, but no place in the tree yet.
func newFuture(earlier, later []plannedStep) *Future {
	f := new(Future)
	for _, st := range slices.Concat(earlier, later) {
		f.steps = append(f.steps, st.Step)
		f.byUser = append(f.byUser, st.origin == fromUser)
	}
	return f
}

// except returns a copy of a list without some steps.
func except(steps []plannedStep, drop func(plannedStep) bool) []plannedStep {
	return slices.DeleteFunc(slices.Clone(steps), drop)
}

// outdates reports whether an action may make a later note, question or expectation untrue.
func outdates(a script.Action, later script.Step) bool {
	return script.Commentary(later.Action) && !script.Commentary(script.Final(a))
}

// findUndone finds an existing future for the undoing of the step of old at moment m, or returns nil.
// remaining has the steps without it.
func findUndone(futures []*Future, old *Future, remaining []script.Step, m Moment) *Future {
	// ActAlone also drops the later steps of the scenario. remaining lacks them, but the parent has them.
	if undoesActAlone := old.alone && old.fork == m; undoesActAlone && old.parent != nil {
		return old.parent
	}
	for _, f := range futures {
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
