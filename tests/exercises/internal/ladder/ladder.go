// Package ladder puts the tests of an exercise into the order of its steps.
//
// An exercise lists its steps by the names of their tests. A [Ladder] resolves these names, and adds the
// checks of the earlier exercises to the last step. The package knows no solution, so a handout has it.
package ladder

import (
	"fmt"
	"slices"

	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/syllabus"
)

// Step is a step of an exercise, with its place in the course.
type Step struct {
	Exercise string // the name of its folder: "01-election"
	Number   int    // from 1
	Title    string
}

// Rung is a test at its place in a ladder.
type Rung struct {
	Test lab.Test
	// Step is the step that needs the test.
	Step Step
	// Origin is the step whose text has the rule of the test. It differs from Step for a check of an
	// earlier exercise.
	Origin Step
}

// Ladder has the tests of an exercise in the order of its steps.
type Ladder struct {
	Steps []Step
	Rungs []Rung

	exercise lab.Exercise
}

// Of returns the ladder of an exercise. It has no rungs if the exercise has no steps.
//
// A teacher may have changed the graded tests without changing the steps. So Of ignores a name that no
// test has, and gives each graded test without a step to the last step.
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

	// An earlier check names a broken rule directly, so it precedes the long runs of the last step.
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

	// Some checks of a Raft need a cluster, in which a mistake of the student's service could fail them.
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

// Rung returns the rung of the test with a name.
func (l *Ladder) Rung(test string) (Rung, bool) {
	i := slices.IndexFunc(l.Rungs, func(r Rung) bool { return r.Test.Name == test })
	if i < 0 {
		return Rung{}, false
	}
	return l.Rungs[i], true
}

// StepToRead returns the step whose text has the rule that a failed test found broken. That is the origin of the
// test, unless the failure names another step of this exercise or of an earlier one.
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

// TestsOf returns the names of the tests of the step with a number.
func (l *Ladder) TestsOf(step int) (names []string) {
	for _, r := range l.Rungs {
		if r.Step.Number == step {
			names = append(names, r.Test.Name)
		}
	}
	return names
}

// EarlierChecks returns the names of the checks of the earlier exercises.
func (l *Ladder) EarlierChecks() (names []string) {
	for _, r := range l.Rungs {
		if r.Origin != r.Step {
			names = append(names, r.Test.Name)
		}
	}
	return names
}

// Exercise returns the exercise with the tests of the rungs, in their order. An exercise without steps
// keeps its tests.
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

// Check returns an element of [lab.Exercise.Checks]. It runs once, because single events have no seed.
// settings are header lines of a scenario, for a check that first needs a cluster.
func Check(name, what string, play func(*lab.T), settings ...string) lab.Test {
	return lab.Test{Name: name, What: what, Seeds: 1, Config: lab.Settings(settings...), Play: lab.Steps(play)}
}
