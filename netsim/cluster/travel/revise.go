package travel

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

// This file computes the steps of a future that has one action more or less than the current one. It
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

// origin is the source of a step in a plan.
type origin uint8

const (
	fromSchedule origin = iota // a random fault
	fromScenario
	fromUser
)

type plannedStep struct {
	script.Step
	origin origin
}

func (st plannedStep) isRandom() bool { return st.origin == fromSchedule }

// planWithOrigins returns a copy of the playhead's plan, which has the steps of its future and the random faults.
// The faults come last in their instant. So if the plan has three steps at 1s, and the future has two, then
// the third is a random fault.
func (r *Run) planWithOrigins() []plannedStep {
	f := r.Current()
	plan := make([]plannedStep, len(r.head.plan))
	next := 0 // index in f.steps
	for i, st := range r.head.plan {
		plan[i] = plannedStep{st, fromSchedule}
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

// pinFaults turns the random faults of one instant into steps of the scenario, so that they keep their places.
// A future does not store other random faults, because Run.plan adds them again, at the end of their instants.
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

// stepsWith returns the steps of a future with a new action at the playhead. That action is the last of earlier.
func (r *Run) stepsWith(a script.Action) (earlier, later []plannedStep) {
	plan := r.planWithOrigins()
	taken := r.head.session.Taken()
	now := r.Now()
	pinFaults(plan, now.At) // a fault that has just happened must stay before the action

	earlier = except(plan[:taken], plannedStep.isRandom)
	// A step from another run may name an event that this run has not reached. It must still precede the action.
	for i := range earlier {
		earlier[i].Event = min(earlier[i].Event, now.Events)
	}
	action := script.Step{At: now.At, Event: now.Events, Action: r.head.session.Pin(a)}
	earlier = append(earlier, plannedStep{action, fromUser})

	later = except(plan[taken:], func(st plannedStep) bool { return outdates(a, st.Step) })
	return earlier, r.carryOver(earlier, later)
}

// stepsWithout returns the steps before and after an omitted one. That step has an index in the playhead's
// plan, and was performed at a time.
func (r *Run) stepsWithout(index int, at netsim.Time) (earlier, later []plannedStep) {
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
func (r *Run) carryOver(earlier, later []plannedStep) []plannedStep {
	later = except(later, func(st plannedStep) bool { return st.origin != fromScenario })
	for i := range later {
		later[i].Event = 0 // the number belongs to the old future
	}

	// After "clients 2", a step of C5 would be skipped, and a file with it would not open.
	revised := script.Scenario{Config: r.base.Config, Steps: newFuture(earlier, later).steps}
	for _, misfit := range slices.Backward(revised.Misfits()) {
		if i := misfit - len(earlier); i >= 0 {
			later = slices.Delete(later, i, i+1)
		}
	}
	return later
}

// except returns a copy of a list without some steps.
func except(steps []plannedStep, drop func(plannedStep) bool) []plannedStep {
	return slices.DeleteFunc(slices.Clone(steps), drop)
}

// outdates reports whether an action may make a later note, question or expectation untrue.
func outdates(a script.Action, later script.Step) bool {
	return script.Commentary(later.Action) && !script.Commentary(script.Final(a))
}
