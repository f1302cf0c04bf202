package grade

import (
	"encoding/json"
	"errors"
	"regexp"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/tests/exercises/lab"
)

func TestPointsThatCouldNotBeGradedAreNeverShownAsLost(t *testing.T) {
	passed := task{name: "00-hello", results: []lab.Result{{Name: "leads", What: "it leads", Points: 4, Of: 4, Passed: true}}}
	broken := task{name: "01-election", results: []lab.Result{{Name: "stays", Of: 30, Reason: "the disk is full"}}, graderErr: errors.New("full")}
	limited := task{name: labExercise, ungradedTests: []string{"figure8"}, results: []lab.Result{
		{Name: "election", Points: 10, Of: 10, Passed: true}, {Name: "figure8", Of: 10, Seed: 1, Reason: "time limit"},
	}}
	all := []Submission{{Name: "alice"}, {Name: "bob"}, {Name: "carol"}, {Name: "dave", Unusable: "it is <empty>"}}
	all[0].add(&passed)
	all[0].add(&broken)
	all[1].add(&broken)
	all[2].add(&limited)
	var text, page, junit, data strings.Builder
	WriteText(&text, all)
	expect.Equal(t, "writeClassReport's error", writeClassReport(&page, review{all: all}), nil)
	expect.Equal(t, "WriteJUnit's error", WriteJUnit(&junit, all), nil)
	expect.Equal(t, "the JSON encoder's error", json.NewEncoder(&data).Encode(all), nil)
	for _, c := range []struct {
		name, output string
		want, lost   []string
	}{
		{"text", text.String(), []string{
			"alice, 4 of 4 points; 30 more could not be graded", "01-election: could not be graded", "figure8 could not be graded\n      time limit",
			"   4/4    alice (30 more points could not be graded)", "   -/-    bob (could not be graded)", "   -/-    dave (could not be graded)",
		}, []string{" 0 of ", " 0/", "FAIL"}},
		{"HTML", page.String(), []string{
			`bob</a><td class="n"><td class="n"><td class="n"><td colspan="2"><mark>could not be graded`, `figure8 <span>could not be graded`,
			"carol</b> <span>10 of 10 points; 10 more could not be graded", "Reason: it is &lt;empty&gt;.", "4 of 4 points: it leads",
		}, []string{">0 of ", " 0 of ", "<b>0</b>", "<section>", "Most common failures", "was wrong"}},
		{"JUnit", junit.String(), []string{
			`name="alice" tests="2" failures="0" errors="1"`, `name="dave" tests="1" failures="0" errors="1"`, `<error message="time limit">`,
		}, []string{"<failure"}},
		{"JSON", data.String(), []string{`"points":4,"of":34,"not_graded":30`, `"reason":"time limit","seed":1,"not_graded":10`, `"unusable":"it is `}, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			expectParts(t, "the report of partly graded submissions", c.output, c.want, c.lost)
		})
	}
}

func TestEachViolatedGuaranteeIsReportedOnce(t *testing.T) {
	all := []Submission{{Name: "alice"}}
	all[0].add(&task{name: election, results: []lab.Result{
		{Name: "first", Of: 1, Seed: 1, Property: "election safety", Reason: "reason 1"},
		{Name: "stalls", Of: 2, Seed: 1, Property: "progress", Reason: "reason 2"},
		{Name: "second", Of: 3, Seed: 2, Property: "election safety", Reason: "reason 3"},
		{Name: "vote", Of: 4, Seed: 1, Reason: "reason 4"},
		{Name: "timer", Of: 5, Seed: 1, Reason: "reason 5"},
		{Name: "third", Of: 6, Seed: 3, Property: "election safety", Reason: "reason 6"},
		{Name: "same", Of: 7, Seed: 1, Reason: "reason 5"},
	}})
	var text strings.Builder
	WriteText(&text, all)
	got := strings.Join(regexp.MustCompile(`reason \d|\d more .*|\d+/\d+ +\w+`).FindAllString(text.String(), -1), "; ")
	const want = "0/1   first; reason 1; 2 more tests fail because of election safety:; 0/3   second; 0/6   third; 0/2   stalls; reason 2; " +
		"0/4   vote; reason 4; 0/5   timer; reason 5; 1 more test fails for the same reason:; 0/7   same"
	if got != want {
		t.Errorf("the report's points, tests and reasons, in order:\n got %s\nwant %s\nthe whole report:\n%s", got, want, &text)
	}
}
