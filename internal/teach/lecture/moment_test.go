package lecture_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/lecture"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// format9 returns the sample of format 9, with a part replaced. The file comes from the first release with
// that format. Do not change it.
func format9(t *testing.T, old, new string) (*script.Scenario, error) {
	t.Helper()
	file, err := os.ReadFile("testdata/format9-moment.txt")
	if err != nil {
		t.Fatalf("reading the sample of format 9: %v", err)
	}
	return script.Parse(strings.NewReader(strings.Replace(string(file), old, new, 1)), "sample.txt")
}

func format9Stop(t *testing.T, old, new string) lecture.Stop {
	t.Helper()
	sc, err := format9(t, old, new)
	if err != nil {
		t.Fatalf("parsing the sample with %q replaced by %q: %v", old, new, err)
	}
	stops, err := lecture.Stops(builtin.Code(), sc)
	if err != nil {
		t.Fatalf("finding the sample's stops with %q replaced by %q: %v", old, new, err)
	}
	return stops[len(stops)-1]
}

func TestTheMomentNamesTheServerThatDecides(t *testing.T) {
	task := format9Stop(t, "", "").Turns
	for moves, want := range map[string]string{
		"Cut off S3, Time out S1, Cut off S1, Time out S3": "S2 votes again. S2 refuses, because it has voted.",
		"Cut off S3, Time out S2, Cut off S2, Time out S3": "S1 votes again. S1 refuses, because it has voted.",
	} {
		t.Run(moves, func(t *testing.T) {
			m, err := task.Moment(builtin.Code(), strings.Split(moves, ", "))
			if err != nil || m == nil {
				t.Fatalf("Moment = %v, %v; want the moment at which the rule decides", m, err)
			}
			got := m.Without.Text + " " + m.With.Text
			expect.Equal(t, "the moment's texts without and with the rule", got, want)
			expect.Equal(t, "index of the decisive move", m.Move, 3)
			expect.Equal(t, "time of the view without the rule", m.Without.View.Now, m.At)
			expect.Equal(t, "time of the view with the rule", m.With.View.Now, m.At)
		})
	}

	if m, err := task.Moment(builtin.Code(), []string{"Cut off S3", "Time out S1"}); m != nil || err != nil {
		t.Errorf("after only cutting off S3 and timing out S1: Moment = %v, %v; want neither, as nobody is asked to vote twice", m, err)
	}
}

func TestMomentDefaultsToTheRulesSummary(t *testing.T) {
	task := format9Stop(t, "at 100ms  moment", "#").Turns
	m, err := task.Moment(builtin.Code(), task.Solution)
	if err != nil || m == nil {
		t.Fatalf("Moment(%q) = %v, %v; want a moment for the task's solution", task.Solution, m, err)
	}
	code := builtin.Code()
	rules := code.Rules()
	i := slices.IndexFunc(rules, func(r raft.Rule) bool { return r.Name == "one-vote-per-term" })
	if i < 0 {
		t.Fatal("the code has no rule one-vote-per-term")
	}
	expect.Equal(t, "default text with the rule (its summary)", m.With.Text, rules[i].Summary)
	expect.Equal(t, "default text without the rule (the task's flaw)", m.Without.Text, task.Flaw.Text)
}

func TestOnlyAMomentNeedsFormat9(t *testing.T) {
	for old, want := range map[string]int{"": 9, "at 100ms  moment": 8} {
		sc, err := format9(t, old, strings.Repeat("#", len(old)))
		if err != nil {
			t.Fatalf("parsing the sample with %q commented out: %v", old, err)
		}
		if got := sc.Format(); got != want {
			t.Errorf("the sample with %q commented out has the format %d, want %d", old, got, want)
		}
	}
}

func TestInvalidMomentIsRefusedWithItsCause(t *testing.T) {
	if _, err := format9(t, "{server} votes", "{voter} votes"); err == nil || !strings.Contains(err.Error(), "the only placeholder is {server}") {
		t.Errorf("the unknown placeholder {voter} gives the error %v, want one that names {server} as the only placeholder", err)
	}
	expect.Contains(t, "Stop.Mistake for a task with a `moment` line but no `flaw` line", format9Stop(t, "at 100ms  flaw", "#").Mistake, "has a moment, so it needs a flaw")
}
