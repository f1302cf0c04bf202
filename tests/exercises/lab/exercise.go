// Package lab runs an exercise's tests against a student's machines, in virtual time. Start with [Exercise], which
// lists the tests. Each [Test] produces a [Result] with the points earned and the reason for any failure.
//
// The package depends on the contracts and the simulation, but not on any implementation of Raft. A test usually runs
// on several seeds, and is a pure function of the code and the seed. Its actions are recorded, so a failure comes with
// a scenario that reproduces it.
//
// [Supervise] runs the student's code in a separate process, the [Worker]. If the code hangs, exits, prints endlessly
// or uses too much memory, the current test fails and a new worker takes over.
//
// A machine is a Raft node, a key-value server or a client. A probe tests a single machine outside the cluster, by
// feeding it events directly. A step is either a section of an exercise ([Step]) or a machine's handling of one event.
//
// # Structure
//
// Tests are written against [Run], or against [T], which stops at the first error. Run is built from these parts, none
// of which depends on it:
//
//   - The rules (rules.go) say which violations count, and whether progress extends a wait.
//   - A monitor (monitor.go) observes one session, and applies the rules to detect failure.
//   - A waiter (wait.go) advances a monitored session and computes deadlines.
//   - A goal (goals.go) is a condition that can be evaluated in any session.
//   - A diagnosis (stall.go) and the functions in hints.go describe the cluster's state to the student.
//
// A run produces an outcome (outcome.go). If it holds an error (errors.go), a failedTest (failed.go) builds the Result.
// It tries to reduce the run to a smaller scenario (reduce.go), playing each candidate in a fresh replay (replay.go).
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

// Exercise defines an exercise's tests, steps and grading.
type Exercise struct {
	Number int
	Name   string // folder name, such as "01-election"
	Title  string // such as "Leader election"
	// Judged lists the properties that a run must not violate. The others are ignored, except for the machine contract,
	// which always counts.
	Judged []check.Property
	// Partly restricts the exercise's program and its hunt to the Judged properties too, because the student's code
	// can't maintain the others yet.
	Partly bool
	Tests  []Test

	// Steps lists the parts of the solution in the order the student writes them, one per README section. The `next`
	// command runs them. They affect the grade only if CreditsSteps is set.
	Steps []Step
	// Checks are tests that feed individual events to one machine, and carry no points of their own. Steps can refer to
	// them. Solutions to later exercises must still pass them.
	Checks []Test
	// Earlier, if non-nil, returns the exercise that this one builds on. The last step reruns the Checks of that
	// exercise and its predecessors.
	Earlier func() Exercise
	// CreditsSteps selects the course's grading rule instead of a plain sum of points. Under this rule, the [Hunt] test
	// passes only if all the others do, and a solution earns at least two thirds of the points times the fraction of
	// steps whose Checks pass. See [Exercise.Award].
	CreditsSteps bool

	waitsForProgress bool // see Listed
}

// Step is a small part of an exercise that teaches one idea. It's complete when its tests pass.
type Step struct {
	Title string // the README heading, without its number
	// Tests names the step's graded tests and checks, in running order. They must not depend on code from a later step.
	Tests []string
}

// Listed returns e with folder as its name, and the number and title that package syllabus lists for it.
//
// As the course README promises, waits in a listed exercise continue as long as the cluster makes progress, up to
// [CatchUp]: the timeout is at least 2 s, and is measured from the latest progress. Only [T.Within] keeps a fixed
// limit.
func Listed(folder string, e Exercise) Exercise {
	entry := syllabus.Named(folder)
	e.Number, e.Name, e.Title = entry.Number(), folder, entry.Title
	e.waitsForProgress = true
	return e
}

// Taught returns code with its features set to those taught up to this exercise.
func (e *Exercise) Taught(code cluster.Code) cluster.Code {
	code.Features = syllabus.Features(e.Number)
	code.Exercise = true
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

// StepOf returns the 1-based number of the first step that lists test, or 0 if there are no steps. An unlisted test
// belongs to the last step.
func (e *Exercise) StepOf(test string) int {
	for i, step := range e.Steps {
		if slices.Contains(step.Tests, test) {
			return i + 1
		}
	}
	return len(e.Steps)
}

// CompareFailures orders failures by which the student should fix first: it's negative if a comes before b, and 0 for a
// tie. Earlier steps come first, because later tests may need code that isn't written yet. Within a step,
// [Result.Directed] failures come first, because they pinpoint the mistake rather than its consequences.
func (e *Exercise) CompareFailures(a, b *Result) int {
	rank := func(res *Result) int {
		if res.Directed {
			return 0
		}
		return 1
	}
	return cmp.Or(e.StepOf(a.Name)-e.StepOf(b.Name), rank(a)-rank(b))
}

// Unplayed returns a failed result for every test, with why as the reason.
func (e *Exercise) Unplayed(why string) []Result {
	var all []Result
	for i := range e.Tests {
		all = append(all, e.Tests[i].failed(0, why))
	}
	return all
}

// Run runs the selected tests against code, in this process. It calls begin before each seed of each test, and done
// with each result. Either may be nil.
func (e *Exercise) Run(code cluster.Code, o Options, begin func(t *Test, seed uint64), done func(Result)) []Result {
	code = e.Taught(code)
	var all []Result
	effort := totalEffort
	for i := range e.Tests {
		t := &e.Tests[i]
		if !o.selects(t.Name) {
			continue
		}
		res := t.passed()
		for k, seed := range o.seeds(t) {
			if begin != nil {
				begin(t, seed)
			}
			if failed := e.play(t, code, seed, k > 0, &o, &effort); failed != nil {
				res = *failed
				res.shortenTexts()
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

// play runs t on one seed and returns nil if it passes. traceOfTest looks for this method's name in stack traces.
func (e *Exercise) play(t *Test, code cluster.Code, seed uint64, isFurtherSeed bool, o *Options, effort *hunt.Effort) *Result {
	end := t.perform(e, code, seed, func(r *Run) { r.isFurtherSeed = isFurtherSeed })
	if end.err == nil {
		return nil
	}
	res := t.failed(seed, end.err.Error())
	if end.session == nil { // the run couldn't start
		return &res
	}

	if e.Partly { // the link must number violations the way the exercise's program does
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
	case f.probe != nil: // the failure happened outside the cluster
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

// RunOnce performs a single run in this process, without resource limits, and returns its failure, if any.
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

	var tap spy.Tap // no listeners; only needed so that the machines call spy.OnStep
	if o.Scenario != nil {
		r, err := openReplay(tap.Around(code, nil), rulesOf(e), o.Scenario)
		if err != nil {
			return err
		}
		session = func() *cluster.Session { return r.session }
		return r.play(o.Until)
	}
	if e.Tests[i].fromSuite {
		return playSuiteTest(o.Test, tap.Around(code, nil), o.Seed, func(s *cluster.Session) {
			session = func() *cluster.Session { return s }
		})
	}
	end := e.Tests[i].perform(e, code, o.Seed, func(r *Run) {
		session = func() *cluster.Session { return r.Session }
		r.collectsPrints = o.Marks != nil
	})
	return end.err
}

// CommandVariable is the environment variable that holds the command used to start an exercise's program, if it wasn't
// `go run` on the exercise's folder.
const CommandVariable = "RAFTARIUM_COMMAND"

// Environment variables that `raftarium try` sets for the program it builds from a submission.
const (
	// SubmissionVariable names the folder that contains the student's files.
	SubmissionVariable = "RAFTARIUM_SUBMISSION"
	// FolderVariable names the exercise's folder in the teacher's source tree, which contains the [Given] files.
	FolderVariable = "RAFTARIUM_EXERCISE_FOLDER"
)

// Command returns the command that runs the exercise's program.
func (e *Exercise) Command() string {
	return cmp.Or(os.Getenv(CommandVariable), "go run ./tests/exercises/"+e.Name)
}
