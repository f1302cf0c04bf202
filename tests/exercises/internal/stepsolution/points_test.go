package stepsolution_test

import (
	"fmt"
	"slices"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/exercises/catalog"
	"raftarium/tests/exercises/course"
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/internal/stepsolution"
	"raftarium/tests/exercises/lab"
)

func grade(e *lab.Exercise, code cluster.Code, o lab.Options) []lab.Result {
	o.Whole = true
	return e.Run(course.Complete(code), o, nil, nil)
}

// gradeAfter returns the results of an exercise's graded tests on the solution after a step. It leaves out the hunt if
// another test fails, because the hunt then earns no points, and takes longer than all the others.
func gradeAfter(e *lab.Exercise, step int, o lab.Options) []lab.Result {
	code := stepsolution.After(e.Number, step)
	results := grade(e, code, lab.Options{Seeds: o.Seeds, Skip: []string{lab.HuntName}})
	if points, of := lab.Sum(results); points < of {
		return results
	}

	o.Only = []string{lab.HuntName}
	return append(results, grade(e, code, o)...)
}

// expectRisingPoints awards the points for the results after each step of an exercise, from step 0.
func expectRisingPoints(t *testing.T, e *lab.Exercise, resultsByStep [][]lab.Result, o lab.Options) {
	t.Helper()
	var points []int
	for step, results := range resultsByStep {
		code := stepsolution.After(e.Number, step)
		run := func(checks *lab.Exercise, o lab.Options) ([]lab.Result, error) { return grade(checks, code, o), nil }
		if _, err := e.Award(results, o, run); err != nil {
			t.Fatalf("%s: awarding the points after step %d: %v", e.Name, step, err)
		}
		sum, _ := lab.Sum(results)
		points = append(points, sum)
	}
	t.Logf("%s: points after each step, from step 0: %v", e.Name, points)
	for step := 1; step < len(points); step++ {
		if points[step] < points[step-1] {
			t.Errorf("solving step %d of %s lowers the points from %d to %d, want no loss", step, e.Name, points[step-1], points[step])
		}
	}
}

// expectStepsPass checks that the solution after a step passes all steps up to it. It runs only the tests that haven't
// passed in graded.
func expectStepsPass(t *testing.T, l *ladder.Ladder, step int, graded []lab.Result) {
	t.Helper()
	var tests []string
	for number := 1; number <= step; number++ {
		tests = append(tests, l.TestsOf(number)...)
	}
	tests = slices.DeleteFunc(tests, func(name string) bool {
		return slices.ContainsFunc(graded, func(res lab.Result) bool { return res.Name == name && res.Passed })
	})
	if len(tests) == 0 {
		return
	}

	if failure, found := firstFailure(l, step, lab.Options{Only: tests}); found {
		t.Errorf("%s fails on seed %d with the solution after step %d, want a pass: %s", failure.Name, failure.Seed, step, failure.Reason)
	}
}

// With TestAStepFailsBeforeItsCodeIsWritten, this shows that next names each step before its code is written, and the
// following one afterwards.
func TestACorrectStepPassesAllStepsUpToItAndNeverLowersThePoints(t *testing.T) {
	slow.Test(t, "grades the solution after each step")
	for _, e := range catalog.All() {
		if len(e.Steps) == 0 {
			continue
		}
		t.Run(e.Name, func(t *testing.T) {
			l := ladder.Of(&e)
			results := make([][]lab.Result, len(e.Steps)+1)
			for step := range results {
				results[step] = gradeAfter(&e, step, lab.Options{})
				expectStepsPass(t, l, step, results[step])
			}
			expectRisingPoints(t, &e, results, lab.Options{})
		})
	}
}

func TestUntouchedCodeFailsEveryStep(t *testing.T) {
	for _, e := range catalog.All() {
		if e.CreditsSteps != (len(e.Steps) > 0) {
			t.Errorf("%s has %d steps, but CreditsSteps is %t; want it true exactly if there are steps", e.Name, len(e.Steps), e.CreditsSteps)
		}
		checks := e
		checks.Tests = e.Checks
		for i, step := range e.Steps {
			t.Run(fmt.Sprintf("%s step %d", e.Name, i+1), func(t *testing.T) {
				o := lab.Options{Only: step.Tests, UntilFailure: true}
				results := grade(&checks, stepsolution.After(e.Number, 0), o)
				if len(results) == 0 { // a step without checks counts if its tests pass
					results = grade(&e, stepsolution.After(e.Number, 0), o)
				}
				if len(results) == 0 {
					t.Fatalf("none of the step's tests %q ran, want at least one", step.Tests)
				}
				if results[len(results)-1].Passed {
					t.Errorf("untouched code passes the step %q (%d of %q ran), want a failure", step.Title, len(results), step.Tests)
				}
			})
		}
	}
}

// After the first steps of exercise 5, a leader panics if a follower lags. With some seeds, that fails every test.
func TestTheFirstSnapshotCostsNoPointsWithOtherSeeds(t *testing.T) {
	slow.Test(t, "grades the solution after each step of exercise 5")
	for _, first := range []uint64{11, 31} {
		o := lab.Options{Seeds: []uint64{first, first + 1, first + 2}, Skip: []string{lab.HuntName}}
		t.Run(fmt.Sprint("seeds ", o.Seeds), func(t *testing.T) {
			e := &catalog.All()[5]
			results := make([][]lab.Result, len(e.Steps)+1)
			for step := range results {
				results[step] = gradeAfter(e, step, o)
			}
			expectRisingPoints(t, e, results, o)
		})
	}
}

// alteration replaces the Step of a node.
type alteration func(node raft.Machine, ev raft.Event, out *raft.Effects)

type alteredNode struct {
	raft.Machine
	step alteration
}

func (n alteredNode) Step(ev raft.Event, out *raft.Effects) { n.step(n.Machine, ev, out) }
func (n alteredNode) Clone() raft.Machine                   { return alteredNode{n.Machine.Clone(), n.step} }

func alter(code cluster.Code, step alteration) cluster.Code {
	newNode := code.Raft.New
	code.Raft.New = func() raft.Machine { return alteredNode{newNode(), step} }
	return code
}

func sendNoHeartbeats(node raft.Machine, ev raft.Event, out *raft.Effects) {
	node.Step(ev, out)
	out.Sends = slices.DeleteFunc(out.Sends, func(s raft.Send) bool { return s.Msg.Kind() == raft.KindAppendEntries })
}

func timeOutOnlyInTermZero(node raft.Machine, ev raft.Event, out *raft.Effects) {
	var st raft.Status
	node.Inspect(&st)
	if timer, ok := ev.(*raft.TimerFired); ok && timer.Key == raft.TimerElection && st.Term > 0 {
		return
	}
	node.Step(ev, out)
}

func ignoreCompact(node raft.Machine, ev raft.Event, out *raft.Effects) {
	if _, ok := ev.(*raft.Compact); !ok {
		node.Step(ev, out)
	}
}

func TestAGradedTestFailsCodeThatLacksItsFeature(t *testing.T) {
	exercises := catalog.All()
	for _, c := range []struct {
		lacks    string
		exercise int
		code     cluster.Code
		tests    []string
	}{
		{"heartbeats", 1, alter(stepsolution.After(1, 12), sendNoHeartbeats), []string{"stays", "quiet", "late-words"}},
		{"repeated heartbeats", 1, stepsolution.After(1, 7), []string{"quiet"}},
		{"a second election", 1, alter(stepsolution.After(1, 12), timeOutOnlyInTermZero), []string{"no-majority", "two-halves", "many-elections"}},
		{"snapshots", 5, stepsolution.After(5, 0), []string{"install", "install-and-crash", "old-snapshots", "churn", "deterministic"}},
		{"snapshots", 7, alter(stepsolution.After(7, 3), ignoreCompact), []string{"churn"}},
		{"a session table", 7, stepsolution.After(7, 0), []string{"lost-answer", "two-leaders", "after-a-crash", "duplicate"}},
		{"reads", 8, stepsolution.After(8, 0), []string{"confirms-again"}},
		{"pending reads", 8, stepsolution.After(8, 1), []string{"lost"}},
		{"a wait for its first commit", 8, stepsolution.After(8, 4), []string{"new-leader"}},
		{"changes of membership", 9, stepsolution.After(9, 0), []string{"churn"}},
	} {
		for seed := range uint64(slow.Count(1, 3)) {
			t.Run(fmt.Sprintf("exercise %d without %s, seed %d", c.exercise, c.lacks, seed+1), func(t *testing.T) {
				results := grade(&exercises[c.exercise], c.code, lab.Options{Only: c.tests, Seeds: []uint64{seed + 1}})
				if len(results) != len(c.tests) {
					t.Fatalf("got %d results, want one for each of the tests %q", len(results), c.tests)
				}
				for _, res := range results {
					if res.Passed {
						t.Errorf("the incomplete code passes the graded test %q, want a failure", res.Name)
					}
					t.Logf("failure reason of %q: %s", res.Name, res.Reason)
				}
			})
		}
	}
}
