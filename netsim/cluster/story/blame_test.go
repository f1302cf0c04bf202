package story_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/lecture"
	"raftarium/internal/teach/puzzle/solve"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/subtests"
	"raftarium/internal/testutil/testdata/hunted"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

func parse(t *testing.T, text string) *script.Scenario {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(text), "test.txt")
	if err != nil {
		t.Fatalf("parsing the scenario %.200q: %v", text, err)
	}
	return sc
}

var markPattern = regexp.MustCompile(`With ([a-z -]+) on,`)

// blamedRules returns the sorted rules that the explanation of sc's first violation names.
func blamedRules(t *testing.T, sc *script.Scenario) (rules []string, hasViolation bool) {
	t.Helper()
	start, err := cluster.Open(builtin.Code(), sc, cluster.Options{})
	if err != nil {
		t.Fatalf("opening the scenario without %v: %v", sc.Config.Without, err)
	}
	end := start.Clone()
	end.AdvanceTo(netsim.Time(sc.Config.For))

	lines := told(start, story.Subject{Violation: 1}, end.Events()).Lines()
	for _, l := range ofKind(lines, story.Departed) {
		mark := markPattern.FindStringSubmatch(l.Detail)
		if mark == nil {
			t.Fatalf("the marked line %q has the detail %q, want it to name a rule, matching %#q", l.Text, l.Detail, markPattern)
		}
		rules = append(rules, strings.Split(mark[1], " or ")...)
	}
	slices.Sort(rules)
	return slices.Compact(rules), len(lines) > 0
}

func TestEachSafetyRuleIsBlamedIfAnActionSwitchesItOff(t *testing.T) {
	code := builtin.Code()
	for _, rule := range code.Rules() {
		if rule.Kind != raft.Safety || !slices.Contains(hunted.Rules(t), rule.Name) {
			continue
		}
		t.Run(rule.Name, func(t *testing.T) {
			text := hunted.Without(t, rule.Name)
			sc := parse(t, text)
			// As in free play, the header switches off an optimisation. Choose one that doesn't change the run.
			sc.Config.Without = []string{"bound-uncommitted"}
			if strings.Contains(text, "\nuncommitted ") {
				sc.Config.Without = []string{"only-voters-stand"}
			}
			sc.Steps = slices.Insert(sc.Steps, 0, script.Step{Action: script.Without{Rules: []string{rule.Name}}})
			for i := range sc.Steps {
				if sc.Steps[i].Event != 0 {
					sc.Steps[i].Event++ // the new action is an event
				}
			}

			if got, _ := blamedRules(t, sc); !slices.Equal(got, []string{rule.Name}) {
				t.Errorf("the explanation blames the rules %q, want only %q", got, rule.Name)
			}
		})
	}
}

// runsOf returns a file's futures, and the solution of its task.
func runsOf(t *testing.T, file scenarios.Scenario) (runs []*script.Scenario) {
	t.Helper()
	sc := parse(t, file.Text)
	for _, future := range sc.Branches() {
		runs = append(runs, &script.Scenario{Config: sc.Config, Set: sc.Set, Steps: future.Steps})
	}

	stops, err := lecture.Stops(builtin.Code(), sc)
	if err != nil {
		t.Fatalf("finding the stops of %s: %v", file.Name, err)
	}
	for _, stop := range stops {
		if stop.Turns == nil {
			continue
		}
		p, err := solve.Start(builtin.Code(), stop.Turns, false)
		for i := 0; err == nil && i < len(stop.Turns.Solution); i++ {
			p, err = p.After(lecture.Find(p.Offered(), stop.Turns.Solution[i]))
		}
		if err != nil {
			t.Fatalf("%s: playing the solution %q: %v", file.Name, stop.Turns.Solution, err)
		}
		solution := p.Scenario()
		solution.Config.For = p.Now().Duration()
		runs = append(runs, solution)
	}
	return runs
}

func TestLessonsAndPuzzlesBlameTheRuleThatTheyTeach(t *testing.T) {
	// want lists the rules to blame, in one pair of brackets for each run that has a violation.
	want := map[string]string{
		"intro": "[majority-to-win]", "lesson-8": "[session-table]", "lesson-9": "[confirm-before-read]",
		"lesson-10": "[joint-consensus]",
		"lesson-11": "[]",   // a corrupted matchIndex
		"lesson-14": "[][]", // a wiped disk

		"puzzle-1": "[session-table]", "puzzle-2": "[reads-through-log]", "puzzle-3": "[majority-to-win]",
		"puzzle-4": "[one-vote-per-term]", "puzzle-5": "[answer-after-commit]", "puzzle-6": "[election-restriction]",
		"puzzle-7": "[persistent-log]", "puzzle-8": "[append-consistency-check]", "puzzle-9": "[dedup-at-apply]",
		"puzzle-10": "[persistent-vote]", "puzzle-11": "[compare-last-terms]", "puzzle-12": "[current-term-commit]",

		"early-read": "[read-from-own-term]", "election-restriction": "[election-restriction]",
		"figure8-futures": "[current-term-commit]", "follower-read": "[reads-through-log]",
		"heartbeat-commits": "[commit-up-to-last-new-entry]", "heartbeat-deletes": "[truncate-only-on-conflict]",
		"late-vote": "[votes-count-for-their-term]", "lock": "[keep-swap-result]", "lost-answer": "[session-table]",
		"lost-append": "[answer-after-commit]", "old-round": "[refusal-omits-round]",
		"persistent-vote": "[persistent-vote]", "stale-read": "[confirm-before-read]",
		"lease-broken": "[]", // a drifting clock
	}
	for _, file := range scenarios.All() {
		inCourse := file.Lesson() || file.Topic() == scenarios.Puzzles
		if !inCourse && want[file.Name] == "" {
			continue
		}
		t.Run(file.Name, func(t *testing.T) {
			var got string
			for _, run := range runsOf(t, file) {
				if rules, hasViolation := blamedRules(t, run); hasViolation {
					got += fmt.Sprint(rules)
				}
			}
			if got != want[file.Name] {
				t.Errorf("the explanations blame the rules %q, want %q (one [list] per run with a violation)", got, want[file.Name])
			}
		})
		delete(want, file.Name)
	}
	for name := range want {
		t.Errorf("this test's table lists %s, but no scenario has that name", name)
	}
}

func TestOnlyTheRulesThatLedToAViolationAreBlamed(t *testing.T) {
	const header = "servers 3\nclients 2\nlatency 5ms\nelection 1h..2h\nworkload none\nfor 2s\n" +
		"without pre-vote leader-stickiness check-quorum leader-noop\n"
	const twoCopies = "crash s3; timeout s1; put c1 x a via s1; "
	for _, c := range []struct {
		name, steps string
		want        []string
	}{
		{"one missing rule", "without election-restriction; " + twoCopies + "crash s1; restart s3; timeout s3; timeout s3", []string{"election-restriction"}},
		{"a second, irrelevant missing rule", "without session-table election-restriction; " + twoCopies + "crash s1; restart s3; timeout s3; timeout s3", []string{"election-restriction"}},
		{"a wiped disk", twoCopies + "wipe s2; crash s1; restart s2 s3; timeout s3; timeout s3", nil},
		{"a wiped disk and an irrelevant missing rule", "without session-table; " + twoCopies + "wipe s2; crash s1; restart s2 s3; timeout s3; timeout s3", nil},
		// This wipe is harmless, because S3's disk is still empty.
		{"a missing rule and a harmless wipe", "without election-restriction; " + twoCopies + "wipe s3; crash s1; restart s3; timeout s3; timeout s3", []string{"election-restriction"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			text := header
			for i, step := range strings.Split(c.steps, "; ") {
				text += fmt.Sprintf("at %dms %s\n", 10+50*i, step)
			}
			if got, hasViolation := blamedRules(t, parse(t, text)); !hasViolation {
				t.Errorf("the steps %q give no violation to explain, want one", c.steps)
			} else if !slices.Equal(got, c.want) {
				t.Errorf("after the steps %q, the explanation blames the rules %q, want %q", c.steps, got, c.want)
			}
		})
	}
}

// A minimised hunt's header switches off one rule, and its actions may switch off optimisations.
func TestAMinimisedHuntMarksOnlyItsOwnRule(t *testing.T) {
	marked := 0
	for _, rule := range hunted.Rules(t) {
		t.Run(rule, func(t *testing.T) {
			sc := parse(t, hunted.Without(t, rule))
			found, err := cluster.FindDifferences(builtin.Code(), sc, 200, func(netsim.EventID) bool { return true })
			if err != nil {
				t.Fatalf("finding the differences without %s: %v", rule, err)
			}
			marks, _ := story.Mark(sc.Config, found)
			marked += len(marks)
			for event, got := range marks {
				if !slices.Equal(got, []string{rule}) {
					t.Fatalf("event %d is blamed on the rules %q, want only %q, which the header switches off", event, got, rule)
				}
			}
		})
	}
	if marked == 0 && !subtests.Filtered() {
		t.Error("no hunt has a marked event, want some to check")
	}
}
