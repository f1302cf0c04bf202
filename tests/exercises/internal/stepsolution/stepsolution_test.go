package stepsolution_test

import (
	"cmp"
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/hunt"
	"raftarium/tests/exercises/catalog"
	"raftarium/tests/exercises/course"
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/internal/stepsolution"
	"raftarium/tests/exercises/lab"
)

var seeds = flag.Int("seeds", 2, "the number of further seeds on which a step must pass its own tests")
var huntSeeds = flag.Uint64("hunt", 0, "the number of seeds on which the solution of each exercise must pass its hunt; 0 is a few")

// eachStep runs a subtest for each step of each exercise.
func eachStep(t *testing.T, test func(*testing.T, *ladder.Ladder, ladder.Step)) {
	for _, e := range catalog.All() {
		l := ladder.Of(&e)
		for _, step := range l.Steps {
			t.Run(fmt.Sprintf("%s/step %d", e.Name, step.Number), func(t *testing.T) { test(t, l, step) })
		}
	}
}

// firstFailure runs tests in the order of the ladder, as next does, on the solution after a step.
func firstFailure(l *ladder.Ladder, after int, o lab.Options) (failure lab.Result, found bool) {
	e := l.Exercise()
	o.UntilFailure = true
	o.Whole = true
	results := e.Run(course.Complete(stepsolution.After(e.Number, after)), o, nil, nil)
	last := results[len(results)-1]
	return last, !last.Passed
}

// A step that is done before its code is written would teach nothing, and next would never show its text.
func TestAStepFailsBeforeItsCodeIsWritten(t *testing.T) {
	eachStep(t, func(t *testing.T, l *ladder.Ladder, step ladder.Step) {
		failure, found := firstFailure(l, step.Number-1, lab.Options{Only: l.TestsOf(step.Number)})
		if !found {
			t.Fatal("the tests of the step pass without its code, want a failure")
		}
		if rung, _ := l.Rung(failure.Name); rung.Origin != step {
			t.Errorf("the first failure is %s, which belongs to the step %+v, want a test of this step, %+v: %s", failure.Name, rung.Origin, step, failure.Reason)
		}
		t.Logf("%s: %s", failure.Name, failure.Reason)
	})
}

// next may run the earlier checks at any step, and then trusts a failure that names a rule.
func TestAnUnfinishedExerciseBreaksNoEarlierRule(t *testing.T) {
	eachStep(t, func(t *testing.T, l *ladder.Ladder, step ladder.Step) {
		checks := l.EarlierChecks()
		if len(checks) == 0 {
			return
		}
		if failure, found := firstFailure(l, step.Number-1, lab.Options{Only: checks}); found && failure.Directed {
			t.Errorf("the earlier check %s reports a broken rule, want none: %s", failure.Name, failure.Reason)
		}
	})
}

// A student's code gives other runs than ours, so no step may pass its tests only by the luck of their seeds.
func TestAStepPassesOnOtherSeeds(t *testing.T) {
	slow.Test(t, "runs the tests of each step on further seeds")
	const firstSeed = 101
	var o lab.Options
	for i := range *seeds {
		o.Seeds = append(o.Seeds, uint64(firstSeed+i))
	}
	eachStep(t, func(t *testing.T, l *ladder.Ladder, step ladder.Step) {
		o.Only = slices.DeleteFunc(l.TestsOf(step.Number), func(name string) bool { return name == lab.HuntName })
		if failure, found := firstFailure(l, step.Number, o); found {
			t.Errorf("%s fails on seed %d with the solution of this step, want a pass: %s", failure.Name, failure.Seed, failure.Reason)
		}
	})
}

// The command hunt uses more faults than the graded test of that name, and a student who has followed the texts
// must not fail it.
func TestAFinishedExercisePassesItsHunt(t *testing.T) {
	lastSeed := cmp.Or(*huntSeeds, uint64(slow.Count(1, 2)))
	for _, e := range catalog.All() {
		if len(e.Steps) == 0 {
			continue
		}
		t.Run(e.Name, func(t *testing.T) {
			code := e.Taught(course.Complete(stepsolution.After(e.Number, len(e.Steps))))
			if e.Partly { // as in the program of the exercise
				code.Judged = e.Judged
			}
			for seed := uint64(1); seed <= lastSeed; seed++ {
				trial, err := hunt.Try(code, hunt.Default(code), seed)
				if err != nil {
					t.Fatalf("running seed %d: %v", seed, err)
				}
				if v, failed := trial.First(); failed {
					t.Errorf("seed %d violates %s, want no violation: %s", seed, v.Property, v.Text)
				}
			}
		})
	}
}

// These checks pass if a run takes another course than planned, so a change of the simulation could disarm them.
func TestTheReportOfAMissingStepShowsTheHarmInASmallRun(t *testing.T) {
	exercises := catalog.All()
	for _, c := range []struct {
		exercise, step int
		want           []string
	}{
		{2, 10, []string{"a confirmed write was lost", "^^^ this was the committed entry of term 1", "S1 commits entry 2", "S3 wins term 2"}},
		{2, 11, []string{"a confirmed write was lost", "^^^ this was the committed entry of term 2", "S2 commits entry 3", "S1 wins term 3"}},
		{2, 15, []string{"late reply from term 1", "^^^ committed with only 2 of 5 copies", "earlier messages from S2 to S1"}},
		{3, 4, []string{"a confirmed write was lost", "S1, S2 and S3 restart"}},
	} {
		t.Run(fmt.Sprintf("without step %d.%d", c.exercise, c.step), func(t *testing.T) {
			l := ladder.Of(&exercises[c.exercise])
			failure, found := firstFailure(l, c.step-1, lab.Options{Only: l.TestsOf(c.step)})
			if !found {
				t.Fatal("the step's tests pass without its code, want a failure")
			}
			var report strings.Builder
			lab.PrintReport(&report, &failure)
			expect.Contains(t, "the report of "+failure.Name, report.String(), c.want...)
		})
	}
}
