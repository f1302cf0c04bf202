package lab

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"raftarium/internal/testutil/expect"
)

// outcomes has the names of the tests and checks that fail.
type outcomes map[string]bool

func (failing outcomes) run(e *Exercise, _ Options) (results []Result, err error) {
	for _, test := range e.Tests {
		res := test.passed()
		if failing[test.Name] {
			res = test.failed(1, "its reason")
		}
		results = append(results, res)
	}
	return results, nil
}

func (failing outcomes) award(t rapid.TB, e *Exercise) ([]Result, Credit) {
	results, _ := failing.run(e, Options{})
	credit, err := e.Award(results, Options{}, failing.run)
	if err != nil {
		t.Fatalf("awarding points with the failing tests %v: %v", failing, err)
	}
	return results, credit
}

// threeSteps lists its tests in another order than its steps. The second step has no check.
func threeSteps() *Exercise {
	return &Exercise{
		CreditsSteps: true,
		Tests:        []Test{{Name: "c", Points: 4}, {Name: "a", Points: 3}, {Name: "b", Points: 1}, {Name: HuntName, Points: 2}},
		Checks:       []Test{{Name: "check-a"}, {Name: "check-c"}},
		Steps:        []Step{{Tests: []string{"check-a", "a"}}, {Tests: []string{"b"}}, {Tests: []string{"check-c", "c", HuntName}}},
	}
}

func TestAnAdvisoryCheckCostsNoCredit(t *testing.T) {
	e := threeSteps()
	e.Checks = append(e.Checks, Test{Name: "advice", Advisory: true})
	e.Steps[0].Tests = append(e.Steps[0].Tests, "advice")
	_, credit := outcomes{"a": true, "c": true, "advice": true}.award(t, e)
	expect.Equal(t, "the steps that count as passed", credit.PassedSteps, 3)
}

func TestAwardCreditsTheStepsWhoseChecksPass(t *testing.T) {
	for names, want := range map[string]string{
		"":                "[4 3 1 2] ",
		"check-a check-c": "[4 3 1 2] ",
		"b":               "[4 3 0 0] ",
		"a c":             "[3 2 1 0] The tests give 1 point. Passing 3 of 3 steps raises that to 6 (full marks × 2/3 × 3/3, rounded down).",
		"a b c":           "[2 2 0 0] The tests give 0 points. Passing 2 of 3 steps raises that to 4 (full marks × 2/3 × 2/3, rounded down).",
		"a b c check-a":   "[0 2 0 0] The tests give 0 points. Passing 1 of 3 steps raises that to 2 (full marks × 2/3 × 1/3, rounded down).",
	} {
		failing := outcomes{}
		for name := range strings.FieldsSeq(names) {
			failing[name] = true
		}
		results, credit := failing.award(t, threeSteps())
		var points []int
		for _, res := range results {
			points = append(points, res.Points)
		}
		if got := fmt.Sprintf("%v %v", points, credit); got != want {
			t.Errorf("with failures in %q, the points for [c a b hunt] and the note on step credit:\n got %q\nwant %q", names, got, want)
		}
	}
}

func TestABlockedHuntNamesTheFirstFailure(t *testing.T) {
	results, _ := outcomes{"c": true, "b": true}.award(t, threeSteps())
	hunt := results[3]
	expect.Equal(t, "the hunt counts as passed although tests b and c failed", hunt.Passed, false)
	expect.Equal(t, "the blocked hunt's failing seed (0 for none)", hunt.Seed, 0)
	if want := "and b has failed"; !strings.HasSuffix(hunt.Reason, want) {
		t.Errorf("the hunt's reason is %q, want the suffix %q, because b's step comes before c's", hunt.Reason, want)
	}
}

func TestAwardChangesNothingWhereStepCreditDoesNotApply(t *testing.T) {
	failing := outcomes{"a": true, "c": true}
	for name, change := range map[string]func(*Exercise, *Options, []Result){
		"a plain sum":     func(e *Exercise, _ *Options, _ []Result) { e.CreditsSteps = false },
		"selected tests":  func(_ *Exercise, o *Options, _ []Result) { o.Only = []string{"a", "b", "c", HuntName} },
		"a missing grade": func(_ *Exercise, _ *Options, results []Result) { results[0].NotGraded = 4 },
	} {
		t.Run(name, func(t *testing.T) {
			e := threeSteps()
			var o Options
			results, _ := failing.run(e, o)
			change(e, &o, results)
			want := slices.Clone(results)
			if _, err := e.Award(results, o, failing.run); err != nil {
				t.Fatalf("Award: %v", err)
			}
			for i := range want {
				expect.DeepEqual(t, "Award changed the result of test "+want[i].Name, results[i], want[i])
			}
		})
	}
}

func TestChecksWithoutProcessorTimeGiveNoGrade(t *testing.T) {
	e := threeSteps()
	_, err := e.Award(e.Unplayed("its reason"), Options{}, func(checks *Exercise, _ Options) ([]Result, error) {
		s := supervisor{exercise: checks, results: map[string]Result{}}
		s.leaveUngraded()
		return []Result{s.results["check-a"], s.results["check-c"]}, nil
	})
	if err == nil {
		t.Error("Award gives a grade although no check could be graded, want an error")
	}
}

func TestARepairNeverLowersThePoints(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		e := threeSteps()
		for i := range e.Tests {
			e.Tests[i].Points = rapid.IntRange(1, 5).Draw(t, "points")
		}
		names := rapid.Permutation([]string{"a", "b", "c", HuntName, "check-a", "check-c"}).Draw(t, "order of the repairs")
		failing := outcomes{}
		for _, name := range names {
			failing[name] = true
		}

		before := 0
		for _, name := range names {
			delete(failing, name)
			results, credit := failing.award(t, e)
			points, of := Sum(results)
			given := 0
			for _, res := range results {
				given += res.Credit
				if res.Points > res.Of {
					t.Fatalf("after the repair of %s, test %s has %d points, want at most its maximum, %d", name, res.Name, res.Points, res.Of)
				}
				if failing[res.Name] && res.Passed {
					t.Fatalf("after the repair of %s, Award marks the failing test %s as passed, want it to stay failed", name, res.Name)
				}
			}
			allPass := len(failedAmong(results)) == 0
			if points < before {
				t.Fatalf("after the repair of %s, got %d points, want at least the earlier %d: %+v", name, points, before, results)
			}
			expect.Equal(t, "the sum of the tests' credit after the repair of "+name, given, credit.Points)
			if (points == of) != allPass {
				t.Errorf("after the repair of %s, got %d of %d points, want full points if and only if all tests pass (they do: %t)", name, points, of, allPass)
			}
			before = points
		}
	})
}
