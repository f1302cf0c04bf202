package travel

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

// reviser derives a new future's steps from the current future by adding or removing one action. It doesn't modify the
// run. Suppose the user goes back to 2s and isolates S3:
//
//	step               origin     in the new future
//	at 1s crash s1     user       kept, like all earlier steps
//	at 2s isolate s3   user       the new action
//	at 3s restart s1   scenario   kept
//	at 4s note Healed  scenario   dropped, because it describes a different run
//	at 5s crash s2     user       dropped, because the user has changed course
//
// A step's Event orders it among simultaneous events: n means after event n, and 0 means before them all. A change
// renumbers all later events, so earlier steps keep their numbers and later steps lose theirs.
type reviser struct {
	playhead *cursor       // read-only; must not be seeking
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

// planWithOrigins returns a copy of the playhead's plan, with each step's origin. Random faults come last among
// simultaneous steps, so if the plan has three steps at 1s and the future has two, the third is a random fault.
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

// stepsWith returns the steps for a future that adds a at the playhead. a is the last step in earlier.
func (r reviser) stepsWith(a script.Action) (earlier, later []plannedStep) {
	plan := r.planWithOrigins()
	taken := r.playhead.session.Taken()
	now := r.playhead.position()
	pinFaults(plan, now.At) // a fault that has just happened must stay before the action

	earlier = except(plan[:taken], plannedStep.isRandom)
	// A step from another run may name an event that this run has not reached. It must still precede the action.
	for i := range earlier {
		earlier[i].Event = min(earlier[i].Event, now.Events)
	}
	action := script.Step{At: now.At, Event: now.Events, Action: r.playhead.session.Pin(a)}
	earlier = append(earlier, plannedStep{action, fromUser})

	later = except(plan[taken:], func(st plannedStep) bool { return invalidates(a, st.Step) })
	return earlier, r.carryOver(earlier, later)
}

// dropsLaterSteps reports whether performing a at the playhead would drop commentary or a later user action. This can
// happen even at a future's end, because a file may have steps beyond it.
func (r reviser) dropsLaterSteps(a script.Action) bool {
	later := r.planWithOrigins()[r.playhead.session.Taken():]
	return slices.ContainsFunc(later, func(st plannedStep) bool { return st.origin == fromUser || invalidates(a, st.Step) })
}

// lastUndoable finds the last action up to the playhead that Undo can omit. It returns its index in the playhead's
// plan, and the position before it.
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
	isRandomFault := st.In(r.faults) // origin isn't enough, because a future stores some faults as its own steps
	isScenarioAction := !isWhen && !isRandomFault && !script.Commentary(st.Action)
	return st.origin == fromUser || isScenarioAction
}

// stepsWithout returns the steps before and after the one at index in the playhead's plan, which was performed at the
// given time.
func (r reviser) stepsWithout(index int, at netsim.Time) (earlier, later []plannedStep) {
	plan := r.planWithOrigins()
	omitted := plan[index]
	if hadFixedPlace := omitted.Event != 0; hadFixedPlace {
		pinFaults(plan, at)
	}

	earlier = except(plan[:index], plannedStep.isRandom)
	later = except(plan[index+1:], func(st plannedStep) bool { return script.Commentary(st.Action) })
	later = r.carryOver(earlier, later)

	// The next simultaneous step inherits the omitted step's event number. Otherwise it would move ahead of all events
	// at that time, and so before the fork.
	if len(later) > 0 && later[0].At == at {
		later[0].Event = omitted.Event
	}
	return earlier, later
}

// carryOver returns the scenario's steps in later that are still valid after earlier.
func (r reviser) carryOver(earlier, later []plannedStep) []plannedStep {
	later = except(later, func(st plannedStep) bool { return st.origin != fromScenario })
	for i := range later {
		later[i].Event = 0 // the number belongs to the old future
	}

	// After "clients 2", a step for C5 would be skipped, and a file containing it wouldn't open.
	revised := script.Scenario{Config: r.config, Steps: newFuture(earlier, later).steps}
	for _, misfit := range slices.Backward(revised.Misfits()) {
		if i := misfit - len(earlier); i >= 0 {
			later = slices.Delete(later, i, i+1)
		}
	}
	return later
}

// pinFaults turns the random faults at the given time into scenario steps, so that they keep their order. Futures don't
// store other random faults, because tree.plan adds them back after any simultaneous steps.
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

// except returns a copy of steps without those matching drop.
func except(steps []plannedStep, drop func(plannedStep) bool) []plannedStep {
	return slices.DeleteFunc(slices.Clone(steps), drop)
}

// invalidates reports whether a could make a later note, question or expectation untrue.
func invalidates(a script.Action, later script.Step) bool {
	return script.Commentary(later.Action) && !script.Commentary(script.Final(a))
}

// findUndone returns an existing future that results from undoing old's step at position m, or nil. remaining lists the
// steps without it.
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

// equalApartFromCommentary reports whether steps equals wanted, ignoring any extra scenario commentary at or after time
// from. Such futures are the same run, so Undo can return to a lecture with its notes intact. With from = 2s, "1s crash
// s1, 3s note A, 4s heal" equals "1s crash s1, 4s heal".
func equalApartFromCommentary(steps, wanted []script.Step, from netsim.Time) bool {
	shared := script.SharedSteps(steps, wanted)
	steps, wanted = steps[shared:], wanted[shared:]
	steps = slices.DeleteFunc(slices.Clone(steps), func(st script.Step) bool {
		ofScenario := st.Event == 0 // user steps have event numbers
		return ofScenario && st.At >= from && script.Commentary(st.Action)
	})
	return len(steps) == len(wanted) && script.SharedSteps(steps, wanted) == len(wanted)
}
