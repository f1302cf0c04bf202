// Package lab runs the tests of the exercises on a student's machines, in virtual time. Each result
// contains the points and the reason of a failure.
//
// The package uses the contracts and the simulation, and no algorithm. A test runs on several seeds
// and is a pure function of the code and the seed. The actions of a run are recorded, so that a
// failure includes a scenario that repeats it.
//
// A student's code runs in a separate process ([Supervise]). If the code hangs, exits, prints
// without end or uses too much memory, only the present test fails.
package lab

import (
	"raftarium/cmd/raftarium/failure"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/exercises/syllabus"
)

// Exercise is an exercise with its tests.
type Exercise struct {
	Number int
	Name   string // the name of its folder: "01-election"
	Title  string // "Leader election"
	// Judged contains the properties that a run must not violate. Other properties do not count
	// yet. A violation of the machine contract always counts.
	Judged []check.Property
	// Partly reports that the program of the exercise and its hunt also check only these
	// properties, because the student's code cannot maintain the others yet.
	Partly bool
	Tests  []Test

	// Steps is the order in which a student writes the solution, with one section of the README for
	// each. The command `next` runs them. They change a grade only with CreditsSteps.
	Steps []Step
	// Checks are tests without points of their own, which give single events to one machine. Steps can name them.
	// The solutions of later exercises must still pass them.
	Checks []Test
	// Earlier returns the exercise on whose solution this one builds, and may be nil. The last step
	// repeats the Checks of that exercise, and of those before it.
	Earlier func() Exercise
	// CreditsSteps selects the course's rule for points in place of their plain sum. The test of [Hunt] then passes
	// only if all other tests do. And a solution gets at least two thirds of the points, times the share of the
	// steps whose Checks pass. [Exercise.Award] applies the rule.
	CreditsSteps bool

	waitsForProgress bool // see Listed
}

// Step is a small part of an exercise, with one idea. It is done when its tests pass.
type Step struct {
	Title string // as in the heading of the README, without the number
	// Tests names graded tests and checks, in the order in which they run. None of them may need the
	// code of a later step.
	Tests []string
}

// Listed returns e as the exercise in a folder, with its number and its title from package syllabus.
//
// Its waits follow the README of the course: they go on while the cluster makes progress. The duration
// of a wait then counts from the last progress, and is at least 2 s. Only [T.Within] keeps its limit.
func Listed(folder string, e Exercise) Exercise {
	entry := syllabus.Named(folder)
	e.Number, e.Name, e.Title = entry.Number(), folder, entry.Title
	e.waitsForProgress = true
	return e
}

// Taught returns the code with the features that the course has taught up to this exercise.
func (e *Exercise) Taught(code cluster.Code) cluster.Code {
	code.Features = syllabus.Features(e.Number)
	code.AtLeastOnce = syllabus.Numbered(e.Number).AtLeastOnce
	return code
}

// Test is a requirement for the machines of an exercise.
type Test struct {
	Name    string // unique within the exercise: "one-leader"
	What    string // the requirement, as a sentence
	Section string // its place in the paper: "§5.2"
	Points  int
	// Seeds is the number of seeds for the test. 0 is [DefaultSeeds].
	Seeds int
	// Config changes the configuration. The default is three servers, no clients, and links with a
	// latency of 1 to 10 ms.
	Config func(*script.Config)
	// Ledger records the answers of the nodes to proposals, for [Run.Owed].
	Ledger bool
	// Machine is "server" or "client" if the test judges only that machine of a service. The test then
	// passes if it does so with a simple machine in place of the other one, or with both of the student's.
	// With "raft", it judges only the Raft below a service, so simple machines replace both.
	Machine string
	// Play performs the actions of the test and returns an error if a requirement is not met.
	// [Steps] makes it from a scenario without error handling.
	Play func(*Run) error

	// consecutive means that the test always has Seeds seeds in a row. [Options.Seeds] selects only the
	// first of them, so that a long list does not multiply an expensive test.
	consecutive bool
	// course means that the test is one of package suite, which opens its own session.
	course bool
}

// Settings returns the [Test.Config] for header lines of a scenario, such as "loss 5%". It panics
// at an invalid line.
func Settings(lines ...string) func(*script.Config) {
	return func(c *script.Config) {
		for _, line := range lines {
			if _, err := script.ParseConfigLine(c, line); err != nil {
				panic(err)
			}
		}
	}
}

// DefaultSeeds is the default number of seeds for a test.
const DefaultSeeds = 3

// Of returns the maximum number of points.
func (e *Exercise) Of() int {
	n := 0
	for i := range e.Tests {
		n += e.Tests[i].Points
	}
	return n
}

// Result is the result of a test.
type Result struct {
	Name    string `json:"name"`
	What    string `json:"what"`
	Section string `json:"section,omitempty"`
	// Points is the number of points. A failed test has only its Credit, and those of a [Finding].
	Points int  `json:"points"`
	Of     int  `json:"of"`
	Passed bool `json:"passed"`
	// Credit is the part of Points that a failed test gets for the checks of the steps.
	Credit int `json:"credit,omitempty"`
	// BlockedBy is the name of another failed test, if this one fails only for that reason.
	BlockedBy string `json:"-"`
	// Reason is the reason of a failure, as a sentence.
	Reason string `json:"reason,omitempty"`
	// Property is the violated guarantee. It is "" if only the test itself detects the failure.
	Property check.Property `json:"property,omitempty"`
	// Directed reports that the test saw a single step break a rule, and not only a later consequence.
	Directed bool `json:"directed,omitempty"`
	// Limit is "time" or "memory" if that limit has cost the points, and otherwise "".
	Limit string `json:"limit,omitempty"`
	// SlowPrints reports that the code was printing or formatting text when it reached the time limit.
	SlowPrints bool `json:"slow_prints,omitempty"`
	// Seed is the lowest seed with a failure.
	Seed uint64 `json:"seed,omitempty"`
	// Replay is the command that shows the failure in the visualizer.
	Replay string `json:"replay,omitempty"`
	// Scenario is the failing run. It is reduced as far as possible in a short time, or complete if
	// only the test itself can detect the failure. A comment in it has the message of the test. At is
	// the time of the failure, as a value for --at.
	Scenario string `json:"scenario,omitempty"`
	At       string `json:"at,omitempty"`
	// Violation is the number of the failure among the violations of Scenario, from 1. It is 0 if
	// only the test detects the failure.
	Violation int `json:"violation,omitempty"`
	// Link opens the failure in the page of the student's program. It is "" if it would be too long.
	Link string `json:"link,omitempty"`
	// Small describes the failure in the reduced scenario if its time or its servers differ from
	// those in Reason. Otherwise it is "".
	Small string `json:"small,omitempty"`
	// Pictures shows the violation, in a program with the build tag pictures.
	Pictures failure.Pictures `json:"pictures,omitzero"`
	// Drawn names the files of the pictures, one on each line.
	Drawn string `json:"-"`
	// NotGraded equals Of if the test could not be graded, and is otherwise 0. These points are neither
	// reached nor lost.
	NotGraded int `json:"not_graded,omitempty"`

	report  *details // nil if Reason says all
	notRun  bool     // the supervisor has abandoned the exercise before this test
	starved bool     // it has got too little processor time; for a check, NotGraded cannot say that
}

// Finding is an error of a test that judges something other than its own run. It may still give
// some points, and may have its own scenario.
type Finding struct {
	Points   int // fewer than the points of the test
	Reason   string
	Scenario *script.Scenario // nil for none
	At       string           // the time of the failure, as a value for --at
}

// Error returns the reason.
func (f *Finding) Error() string { return f.Reason }

// failed returns the result of a failed test.
func (t *Test) failed(seed uint64, reason string) Result {
	return Result{Name: t.Name, What: t.What, Section: t.Section, Of: t.Points, Reason: reason, Seed: seed}
}

// passed returns the result of a test that passed.
func (t *Test) passed() Result {
	return Result{Name: t.Name, What: t.What, Section: t.Section, Points: t.Points, Of: t.Points, Passed: true}
}

// Unplayed returns a failed result for each test, with a common reason.
func (e *Exercise) Unplayed(why string) []Result {
	var all []Result
	for i := range e.Tests {
		all = append(all, e.Tests[i].failed(0, why))
	}
	return all
}
