package course

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	checker "raftarium/netsim/cluster/check"
	"raftarium/tests/exercises/catalog"
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/internal/stepsolution"
	"raftarium/tests/exercises/lab"
)

// finderFor returns a finder that tests code in this process.
func finderFor(steps *ladder.Ladder, code cluster.Code) causeFinder {
	return causeFinder{steps, func(names []string) (*lab.Result, error) {
		results := steps.Exercise().Run(Complete(code), lab.Options{Only: names, UntilFailure: true, Whole: true}, nil, nil)
		if last := results[len(results)-1]; !last.Passed {
			return &last, nil
		}
		return nil, nil
	}}
}

// Some steps begin with a violation, to show why their rule is needed.
func TestABeginnerIsSentToTheNextStep(t *testing.T) {
	violations := 0
	for _, e := range catalog.All() {
		steps := ladder.Of(&e)
		for _, step := range steps.Steps {
			finder := finderFor(steps, stepsolution.After(e.Number, step.Number-1))
			first, _ := finder.firstFailure(finder.ownTests(func(r ladder.Rung) bool { return r.Step == step }))
			if first == nil {
				t.Fatalf("%s passes step %d without its code, want a failure", e.Name, step.Number)
			}
			if showsOnlyDamage(first) {
				violations++
			}
			if cause, _ := finder.find(first); cause != nil {
				t.Errorf("a student who is about to write step %d of %s is told to fix %s, want %s", step.Number, e.Name, cause.Name, first.Name)
			}
		}
	}
	if violations == 0 {
		t.Error("no step begins with a violation, want some to check")
	}
}

func TestTheCauseOfAViolationIsInAStepThatTheStudentHasWritten(t *testing.T) {
	// In exercise 1, many-elections ends step 5. Step 6 begins with timer-at-votes, step 7 with announces, and step 8
	// with repeats-heartbeats.
	kinds := map[string]lab.Result{
		"damage": {Property: checker.ElectionSafety},
		"stall":  {Property: checker.Progress},
		"goal":   {},
		"rule":   {Directed: true},
		"loop":   {Limit: "time"},
	}
	for _, c := range []struct{ name, failures, want string }{
		{"all steps are written", "many-elections:damage votes-once:rule counts-once:rule", "votes-once"},
		{"the cause's step is the last one written", "many-elections:damage votes-once:rule repeats-heartbeats:rule", "votes-once"},
		{"the cause is its step's first test", "many-elections:damage announces:rule", "announces"},
		{"no test names a rule", "many-elections:damage split-votes:damage stays:goal repeated-vote:damage", ""},
		{"the cause follows more symptoms", "many-elections:damage split-votes:damage stays:goal counts-once:rule", "counts-once"},
		{"the following steps are not written", "many-elections:damage timer-at-votes:rule announces:rule", ""},
		{"only the next step is written", "many-elections:damage announces:rule votes-once:rule repeats-heartbeats:rule", ""},
		{"the symptom's step is unfinished", "exact-majority:damage only-candidates:rule timer-at-votes:rule", ""},
		{"the cause is in the symptom's step", "exact-majority:damage only-candidates:rule", "only-candidates"},
		{"a later test hangs", "many-elections:damage follows:loop votes-once:rule", ""},
		{"the first failure is a stall", "many-elections:stall votes-once:rule", ""},
		{"the first failure is a missed goal", "many-elections:goal votes-once:rule", ""},
		{"the first failure names a rule", "wins:rule votes-once:rule", ""},
		{"only the hunt fails", "hunt:damage", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			var failures []lab.Result
			for word := range strings.FieldsSeq(c.failures) {
				name, kind, _ := strings.Cut(word, ":")
				res := kinds[kind]
				res.Name = name
				failures = append(failures, res)
			}

			cause, err := scriptedFinder(ladder.Of(&catalog.All()[1]), failures).find(&failures[0])

			expect.Equal(t, "the error", err, nil)
			got := ""
			if cause != nil {
				got = cause.Name
			}
			expect.Equal(t, fmt.Sprintf("the cause among %q", c.failures), got, c.want)
		})
	}
}

// scriptedFinder returns a finder for code that has the given failures, in step order.
func scriptedFinder(steps *ladder.Ladder, failures []lab.Result) causeFinder {
	return causeFinder{steps, func(names []string) (*lab.Result, error) {
		if i := slices.IndexFunc(failures, func(res lab.Result) bool { return slices.Contains(names, res.Name) }); i >= 0 {
			return &failures[i], nil
		}
		return nil, nil
	}}
}

func TestCheckLeadsWithTheFailureThatNextReports(t *testing.T) {
	results := []lab.Result{
		{Name: "early", Of: 1, Reason: "two leaders"},
		{Name: "late", Of: 2, Directed: true, Reason: "a cleared vote"},
	}
	for _, c := range []struct{ name, reason, want string }{
		{"late", "a cleared vote", "late"},
		{"part-of-late", "a cleared vote", "late"},
		{"a-check", "no timer", "a-check"},
	} {
		first := &Undone{Result: lab.Result{Name: c.name, Reason: c.reason}, Exercise: 2, Step: 2, StepTitle: "Commit", Direct: true}
		var out strings.Builder
		if err := printResults(&out, twoSteps(), results, first, false, nil); err != nil {
			t.Fatalf("printing the results: %v", err)
		}
		expect.Contains(t, "the output of check when next reports "+c.name, out.String(),
			"Fix "+c.want+` first, and read step 2, "Commit".`, "add --tests early\n", c.reason)
		expect.Equal(t, "the symptom has a report", strings.Contains(out.String(), "two leaders"), false)
	}
}
