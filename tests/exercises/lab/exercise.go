// Package lab runs the tests of the exercises on a student's machines, in virtual time. Each result
// contains the points and the reason of a failure.
//
// The package uses the contracts and the simulation, and no algorithm. A test runs on several seeds
// and is a pure function of the code and the seed. The actions of a run are recorded, so that a
// failure includes a scenario that repeats it.
//
// A student's code runs in a separate process ([Supervise]). If the code hangs, exits, prints
// without end or uses too much memory, only the present test fails.
//
// # The parts
//
// Tests are written with [Run], or with [T], which ends a test at its first error. Run uses these parts, and none of
// them knows about it:
//
//   - The rules (rules.go) say which violations count, and whether progress extends a wait.
//   - A monitor (monitor.go) follows one session, and decides by the rules whether it has failed.
//   - A waiter (wait.go) advances a session under its monitor, and computes the time limits.
//   - A goal (goals.go) is a condition that can be tested in any session.
//   - A diagnosis (stall.go) and the functions of hints.go put a view of the cluster into words.
//
// A run ends with an outcome (outcome.go). If that has an error (errors.go), a failedTest (failed.go) turns it into a
// [Result]. It searches for a smaller scenario (smaller.go), and plays each candidate in a new replay (replay.go).
package lab

import (
	"cmp"
	"fmt"
	"os"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/tests/exercises/internal/prints"
	"raftarium/tests/exercises/internal/spy"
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

// Of returns the maximum number of points.
func (e *Exercise) Of() int {
	n := 0
	for i := range e.Tests {
		n += e.Tests[i].Points
	}
	return n
}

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

// Unplayed returns a failed result for each test, with a common reason.
func (e *Exercise) Unplayed(why string) []Result {
	var all []Result
	for i := range e.Tests {
		all = append(all, e.Tests[i].failed(0, why))
	}
	return all
}

// Run runs the tests of the exercise on the given code, in this process. It calls begin before each
// test and seed, and done with each result. Either may be nil.
func (e *Exercise) Run(code cluster.Code, o Options, begin func(t *Test, seed uint64), done func(Result)) []Result {
	code = e.Taught(code)
	var all []Result
	effort := totalEffort
	for i := range e.Tests {
		t := &e.Tests[i]
		if !o.runs(t.Name) {
			continue
		}
		res := t.passed()
		for k, seed := range o.seeds(t) {
			if begin != nil {
				begin(t, seed)
			}
			if failed := e.play(t, code, seed, k > 0, &o, &effort); failed != nil {
				res = *failed
				break
			}
		}
		all = append(all, res)
		if done != nil {
			done(res)
		}
		if o.UntilFailure && !res.Passed {
			break
		}
	}
	return all
}

// play runs a test on a seed. It returns nil if the test passed.
func (e *Exercise) play(t *Test, code cluster.Code, seed uint64, isFurtherSeed bool, o *Options, effort *hunt.Effort) *Result {
	end := t.perform(e, code, seed, func(r *Run) { r.isFurtherSeed = isFurtherSeed })
	if end.err == nil {
		return nil
	}
	res := t.failed(seed, end.err.Error())
	if end.session == nil { // the run could not begin
		return &res
	}

	if e.Partly { // the link must count violations as the program of the exercise does
		code.Judged = e.Judged
	}
	f := newFailedTest(e, end)
	res.Property = f.property()
	res.Directed = f.probe != nil || end.isDirected()
	f.diagnose(o.Sources)
	res.Reason = f.reason()

	switch {
	case f.finding != nil:
		res.addFinding(f.finding)
	case f.probe != nil: // it happened outside the run
		res.report = f.probeReport(&res)
		if res.report != nil {
			res.report.Passages = passagesOf(t.recordTurns(e, code, seed, f.probe))
		}
	case end.standIn != "": // the student's program cannot open this run
		res.report = f.runReport(&res, f.describe())
	default:
		if !o.Whole {
			f.reduce(effort)
			res.Small = f.reducedViolation()
		}
		f.addRun(&res, code)
	}
	return &res
}

// RunOnce makes one run in this process, without limits, and returns its failure.
func (e *Exercise) RunOnce(code cluster.Code, o Once) error {
	i := slices.IndexFunc(e.Tests, func(t Test) bool { return t.Name == o.Test })
	if i < 0 {
		return fmt.Errorf("exercise %d has no test %q", e.Number, o.Test)
	}
	code = e.Taught(code)

	session := func() *cluster.Session { return nil } // a function, because a test may replace its session
	if o.Marks != nil {
		spy.OnStep = func(machine string, probe bool) func() {
			return prints.Mark(o.Marks, stepLabel(session(), machine, probe))
		}
		defer func() { spy.OnStep = nil }()
	}

	var tap spy.Tap // it has no listeners, but its machines call spy.OnStep
	if o.Scenario != nil {
		r, err := openReplay(tap.Around(code, nil), rulesOf(e), o.Scenario)
		if err != nil {
			return err
		}
		session = func() *cluster.Session { return r.session }
		return r.play(o.Until)
	}
	if e.Tests[i].course {
		return playCourse(o.Test, tap.Around(code, nil), o.Seed, func(s *cluster.Session) {
			session = func() *cluster.Session { return s }
		})
	}
	end := e.Tests[i].perform(e, code, o.Seed, func(r *Run) {
		session = func() *cluster.Session { return r.Session }
		r.collectsPrints = o.Marks != nil
	})
	return end.err
}

// CommandVariable is the environment variable with the command that started the program of an
// exercise, if that was not `go run` of the exercise's folder.
const CommandVariable = "RAFTARIUM_COMMAND"

// `raftarium try` sets these environment variables for the program that it has built from a submission.
const (
	// SubmissionVariable names the folder with the student's files of the exercise.
	SubmissionVariable = "RAFTARIUM_SUBMISSION"
	// FolderVariable names the folder of the exercise in the teacher's source, which has the given files.
	FolderVariable = "RAFTARIUM_EXERCISE_FOLDER"
)

// Command returns the command that runs the program of an exercise.
func (e *Exercise) Command() string {
	return cmp.Or(os.Getenv(CommandVariable), "go run ./tests/exercises/"+e.Name)
}
