package script

import (
	"fmt"
	"slices"
)

// A task has only one turn length, solution, flaw and moment. A second such line silently replaces the
// first, which is probably a mistake of the author, so this file warns about it.

// oncePerTask reports whether a task has only one line of this kind, so that a second one replaces the first.
func oncePerTask(a Action) bool {
	switch a.(type) {
	case Turn, Solution, Flaw, Moment:
		return true
	}
	return false
}

// replacedLines returns a warning for each line of a file that replaces an earlier line of its task.
// All lines of a task have the same time.
func (s *Scenario) replacedLines() (warnings []string) {
	for _, future := range s.Branches() {
		latest := map[string]Step{}
		for _, step := range future.Steps {
			if _, isNote := step.Action.(Note); isNote {
				delete(latest, Solution{}.Verb()) // a solution after the task's note begins a saved replay
			}
			if step.Line == 0 || !oncePerTask(step.Action) {
				continue
			}
			verb := step.Action.Verb()
			earlier, found := latest[verb]
			latest[verb] = step
			if !found || earlier.At != step.At {
				continue
			}

			warning := fmt.Sprintf("Line %d replaces the `%s` of line %d, because a task has only one. Delete one of the two lines.",
				step.Line, verb, earlier.Line)
			if !slices.Contains(warnings, warning) { // futures share their first steps
				warnings = append(warnings, warning)
			}
		}
	}
	return warnings
}
