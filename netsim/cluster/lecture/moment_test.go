package lecture_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// format9 returns the sample of format 9, with a part replaced. The file comes from the first release with
// that format. Do not change it.
func format9(t *testing.T, old, new string) (*script.Scenario, error) {
	t.Helper()
	file, err := os.ReadFile("../testdata/format9-moment.txt")
	if err != nil {
		t.Fatal(err)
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
		m, err := task.Moment(builtin.Code(), strings.Split(moves, ", "))
		if err != nil || m == nil {
			t.Fatalf("%s: got the moment %v and the error %v, want a moment", moves, m, err)
		}
		got := m.Without.Text + " " + m.With.Text
		expect.Equal(t, moves+": text", got, want)
		expect.Equal(t, moves+": index of the decisive move", m.Move, 3)
		if m.Without.View.Now != m.At || m.With.View.Now != m.At {
			t.Errorf("%s: the views are at %v and %v, want %v", moves, m.Without.View.Now, m.With.View.Now, m.At)
		}
	}

	if m, err := task.Moment(builtin.Code(), []string{"Cut off S3", "Time out S1"}); m != nil || err != nil {
		t.Errorf("moves that do not need the rule have the moment %v and the error %v, want none", m, err)
	}
}

func TestMomentDefaultsToTheRulesSummary(t *testing.T) {
	task := format9Stop(t, "at 100ms  moment", "#").Turns
	m, err := task.Moment(builtin.Code(), task.Solution)
	if err != nil {
		t.Fatalf("finding the moment of the solution %q: %v", task.Solution, err)
	}
	code := builtin.Code()
	rules := code.Rules()
	i := slices.IndexFunc(rules, func(r raft.Rule) bool { return r.Name == "one-vote-per-term" })
	if i < 0 {
		t.Fatal("the code has no rule one-vote-per-term")
	}
	expect.Equal(t, "text with the rule", m.With.Text, rules[i].Summary)
	expect.Equal(t, "text without the rule", m.Without.Text, task.Flaw.Text)
}

func TestOnlyAMomentNeedsFormat9(t *testing.T) {
	for old, want := range map[string]int{"": 9, "at 100ms  moment": 8} {
		sc, err := format9(t, old, strings.Repeat("#", len(old)))
		if err != nil {
			t.Fatalf("parsing the sample with %q commented out: %v", old, err)
		}
		if got := sc.Format(); got != want {
			t.Errorf("without %q, the format is %d, want %d", old, got, want)
		}
	}
}

func TestInvalidMomentIsRefusedWithItsCause(t *testing.T) {
	if _, err := format9(t, "{server} votes", "{voter} votes"); err == nil || !strings.Contains(err.Error(), "the only placeholder is {server}") {
		t.Errorf("an unknown placeholder has the error %v, want one that names {server} as the only placeholder", err)
	}
	expect.Contains(t, "mistake of a moment without a flaw", format9Stop(t, "at 100ms  flaw", "#").Mistake, "has a moment, so it needs a flaw")
}
