package travel

import (
	"slices"

	"raftarium/netsim/cluster/script"
)

// A saved run doesn't say who added each step. After a reload we also have the scenario that the user started from, so
// we can tell by comparing the two.

// attributeSteps sets byUser and alone in the futures of a run that the user made from base.
func attributeSteps(t *tree, base *script.Scenario) {
	original := base.Branches()
	for _, f := range t.futures {
		for i, st := range f.steps {
			f.byUser[i] = f.byUser[i] && len(original) > 1 // as newTree decided when base was opened
			if isAdded(st, original, t.faults) {
				f.byUser[i] = true
			}
		}
		if f.parent == nil {
			continue
		}

		fork := script.SharedSteps(f.steps, f.parent.steps)
		startedByUser := fork < len(f.steps) && isAdded(f.steps[fork], original, t.faults)
		f.alone = startedByUser && !scenarioActsFrom(f, fork) && scenarioActsFrom(f.parent, fork)
	}
}

// isAdded reports whether st comes neither from the original futures nor from the random faults. The user's actions
// have event numbers, but the later steps of a demonstration don't, and a scenario's step can lose its number.
func isAdded(st script.Step, original []script.Future, faults []script.Step) bool {
	if st.Event == 0 && st.In(faults) {
		return false
	}
	matches := func(other script.Step) bool {
		numberFits := st.Event == 0 || other.Event != 0
		return numberFits && other.Action.String() == st.Action.String()
	}
	return !slices.ContainsFunc(original, func(f script.Future) bool {
		simultaneous := f.Steps[script.StepsBefore(f.Steps, st.At):script.StepsBefore(f.Steps, st.At+1)]
		return slices.ContainsFunc(simultaneous, matches)
	})
}

// scenarioActsFrom reports whether the scenario acts in one of f's steps from the given index on.
func scenarioActsFrom(f *Future, index int) bool {
	for i := index; i < len(f.steps); i++ {
		if !f.byUser[i] && !script.Commentary(f.steps[i].Action) {
			return true
		}
	}
	return false
}
