// Package ladder orders an exercise's tests by its steps.
//
// Each step lists its tests by name. [Of] resolves the names into a [Ladder], with one [Rung] per test, and adds
// earlier exercises' checks to the last step. The package contains no solutions, so handouts include it.
package ladder

import (
	"fmt"
	"slices"

	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/syllabus"
)

// Step identifies a step in the course.
type Step struct {
	Exercise string // folder name, such as "01-election"
	Number   int    // starts at 1
	Title    string
}

// Rung is a test together with its step.
type Rung struct {
	Test lab.Test
	// Step is the step that needs the test.
	Step Step
	// Origin is the step that teaches the test's rule. It differs from Step for a check from an earlier exercise.
	Origin Step
}

// Ladder lists an exercise's tests in step order.
type Ladder struct {
	Steps []Step
	Rungs []Rung

	exercise lab.Exercise
}

// Of returns e's ladder, which is empty if e has no steps.
//
// Because a teacher may change the graded tests without updating the steps, Of ignores unknown test names and assigns
// unlisted graded tests to the last step.
func Of(e *lab.Exercise) *Ladder {
	l := &Ladder{exercise: *e}
	all := slices.Concat(e.Tests, e.Checks)
	for i, s := range e.Steps {
		step := Step{Exercise: e.Name, Number: i + 1, Title: s.Title}
		l.Steps = append(l.Steps, step)
		for _, name := range s.Tests {
			if test, ok := find(all, name); ok {
				l.Rungs = append(l.Rungs, Rung{Test: test, Step: step, Origin: step})
			}
		}
	}
	if len(l.Steps) == 0 {
		return l
	}

	last := l.Steps[len(l.Steps)-1]
	for _, test := range e.Tests {
		if _, ok := l.Rung(test.Name); !ok {
			l.Rungs = append(l.Rungs, Rung{Test: test, Step: last, Origin: last})
		}
	}

	// Earlier checks pinpoint a broken rule, so put them before the last step's long runs.
	first := slices.IndexFunc(l.Rungs, func(r Rung) bool { return r.Step == last })
	if first < 0 {
		first = len(l.Rungs)
	}
	l.Rungs = slices.Insert(l.Rungs, first, earlierChecks(e, last)...)
	return l
}

// earlierChecks returns the checks of all exercises before e, oldest first, as rungs of the given step.
func earlierChecks(e *lab.Exercise, step Step) []Rung {
	if e.Earlier == nil {
		return nil
	}
	earlier := e.Earlier()
	rungs := earlierChecks(&earlier, step)

	// Some Raft checks run a cluster, where a bug in the student's service could make them fail.
	isBelowService := syllabus.Named(earlier.Name).Kind == syllabus.Raft && syllabus.Named(step.Exercise).Kind == syllabus.Service
	for i, s := range earlier.Steps {
		origin := Step{Exercise: earlier.Name, Number: i + 1, Title: s.Title}
		for _, name := range s.Tests {
			if check, ok := find(earlier.Checks, name); ok {
				check.Name = fmt.Sprintf("ex%d-%s", earlier.Number, name) // names are unique only within an exercise
				if isBelowService {
					check.Machine = "raft"
				}
				rungs = append(rungs, Rung{Test: check, Step: step, Origin: origin})
			}
		}
	}
	return rungs
}

func find(tests []lab.Test, name string) (lab.Test, bool) {
	i := slices.IndexFunc(tests, func(t lab.Test) bool { return t.Name == name })
	if i < 0 {
		return lab.Test{}, false
	}
	return tests[i], true
}

// Rung looks up a rung by test name.
func (l *Ladder) Rung(test string) (Rung, bool) {
	i := slices.IndexFunc(l.Rungs, func(r Rung) bool { return r.Test.Name == test })
	if i < 0 {
		return Rung{}, false
	}
	return l.Rungs[i], true
}

// StepToRead returns the step that teaches the broken rule. That is the test's origin, unless the failure names another
// step in this or an earlier exercise.
func (l *Ladder) StepToRead(failure *lab.Result) Step {
	exercise, number := failure.RuleStep()
	e := l.exercise
	for e.Number != exercise && e.Earlier != nil {
		e = e.Earlier()
	}
	if e.Number == exercise && number >= 1 && number <= len(e.Steps) {
		return Step{Exercise: e.Name, Number: number, Title: e.Steps[number-1].Title}
	}
	rung, _ := l.Rung(failure.Name)
	return rung.Origin
}

// TestsOf returns the names of the given step's tests.
func (l *Ladder) TestsOf(step int) (names []string) {
	for _, r := range l.Rungs {
		if r.Step.Number == step {
			names = append(names, r.Test.Name)
		}
	}
	return names
}

// EarlierChecks returns the names of the checks inherited from earlier exercises.
func (l *Ladder) EarlierChecks() (names []string) {
	for _, r := range l.Rungs {
		if r.Origin != r.Step {
			names = append(names, r.Test.Name)
		}
	}
	return names
}

// Exercise returns a copy of the exercise whose Tests are the rungs, in order. An exercise without steps keeps its
// tests.
func (l *Ladder) Exercise() *lab.Exercise {
	e := l.exercise
	if len(l.Steps) == 0 {
		return &e
	}
	e.Tests = nil
	for _, r := range l.Rungs {
		e.Tests = append(e.Tests, r.Test)
	}
	return &e
}

// Check builds a test for [lab.Exercise.Checks]. It runs once, because scripted events don't depend on a seed. If it
// needs a cluster, pass scenario header lines as settings.
func Check(name, what string, play func(*lab.T), settings ...string) lab.Test {
	return lab.Test{Name: name, What: what, Seeds: 1, Config: lab.Settings(settings...), Play: lab.Steps(play)}
}

// Advice is like [Check], for a mistake that breaks neither safety nor progress, and so must cost no points.
func Advice(name, what string, play func(*lab.T)) lab.Test {
	check := Check(name, what, play)
	check.Advisory = true
	return check
}
