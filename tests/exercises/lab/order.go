package lab

import (
	"cmp"
	"slices"
)

// StepOf returns the number of the step that needs a test, from 1. A test that no step names belongs to the
// last one. The result is 0 if the exercise has no steps.
func (e *Exercise) StepOf(test string) int {
	for i, step := range e.Steps {
		if slices.Contains(step.Tests, test) {
			return i + 1
		}
	}
	return len(e.Steps)
}

// CompareFailures is negative if the student should fix the failure a before b, and 0 if the order does not
// matter. The earlier step comes first, because later tests may need code that is not written yet. Within a
// step, a directed test names the mistake, and the others show its consequences.
func (e *Exercise) CompareFailures(a, b *Result) int {
	rank := func(res *Result) int {
		if res.Directed {
			return 0
		}
		return 1
	}
	return cmp.Or(e.StepOf(a.Name)-e.StepOf(b.Name), rank(a)-rank(b))
}
