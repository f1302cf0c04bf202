package hunt_test

import (
	"bytes"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
)

// failing is the first run of the hunt that fails without a rule.
func failing(t *testing.T, rule string, within uint64) hunt.Result {
	t.Helper()
	o := hunt.Default(ours())
	o.Without = []string{rule}
	for seed := range within {
		r, err := hunt.Run(ours(), hunt.Scenario(o, seed+1))
		if err != nil {
			t.Fatalf("without %s, running seed %d: %v", rule, seed+1, err)
		}
		if r.Failed() {
			return r
		}
	}
	t.Fatalf("without %s nothing fails within %d seeds, want a failing run", rule, within)
	return hunt.Result{}
}

func TestMinimizedFailureReplaysFromItsFile(t *testing.T) {
	slow.Test(t, "reduces failing runs")
	for _, rule := range []string{"truncate-on-conflict", "persistent-vote", "retry-elsewhere", "session-table"} {
		t.Run(rule, func(t *testing.T) {
			t.Parallel()
			o := hunt.Default(ours())
			o.Without = []string{rule}
			r := failing(t, rule, 40)
			first, _ := r.First()
			full := hunt.Scenario(o, r.Seed)
			m, err := hunt.Minimize(ours(), full, first.Property, hunt.DefaultEffort/4, nil)
			if err != nil {
				t.Fatalf("minimizing seed %d: %v", r.Seed, err)
			}
			var file bytes.Buffer
			if _, err := m.Scenario.WriteTo(&file); err != nil {
				t.Fatalf("writing the minimized scenario: %v", err)
			}
			text := file.String()
			t.Logf("minimized from %d steps in %d runs:\n%s", len(full.Steps), m.Runs, text)
			sc, err := script.Parse(strings.NewReader(text), "small")
			if err != nil {
				t.Fatalf("parsing the minimized scenario: %v", err)
			}
			again, err := hunt.Run(ours(), sc)
			if err != nil {
				t.Fatalf("replaying the minimized scenario: %v", err)
			}
			if v, ok := again.First(); ok {
				expect.DeepEqual(t, "the replay's first violation, compared with the minimized run's", v, m.First)
			} else {
				t.Errorf("the replay has no violation, want %q", m.First.Text)
			}
			if n, most := len(m.Scenario.Steps), min(8, len(full.Steps)-1); n > most {
				t.Errorf("minimizing left %d of %d steps, want at most %d", n, len(full.Steps), most)
			}
			// The disabled rule causes the failure: the run passes with the rule on.
			sc.Config.Without = nil
			if r, err := hunt.Run(ours(), sc); err != nil || r.Failed() {
				t.Errorf("with the rule on: got the violations %+v and the error %v, want neither", r.Verdict.Violations, err)
			}
		})
	}
}

// TestMinimizeRemovesEveryOptionalSetting minimizes with a condition that accepts any run. All
// optional settings must be removed, and no run may be tried twice.
func TestMinimizeRemovesEveryOptionalSetting(t *testing.T) {
	sc, err := script.Parse(strings.NewReader(strings.Join([]string{
		"servers 5", "clients 5", "seed 7", "latency 2ms..20ms", "loss 1%", "duplicate 2%", "reorder 3%",
		"disk 1ms", "for 3s", "workload mixed", "keys 9", "heartbeat 40ms", "election 160ms..320ms",
		"snapshot 4000", "sessions 5", "window 4", "uncommitted 1000", "reads lease",
		"", "at 1s crash s1",
	}, "\n")), "all")
	if err != nil {
		t.Fatalf("parsing the scenario: %v", err)
	}
	tried := make(map[string]int)
	write := func(sc *script.Scenario) string {
		var b strings.Builder
		if _, err := sc.WriteTo(&b); err != nil {
			t.Fatalf("writing a reduced scenario: %v", err)
		}
		return b.String()
	}
	m, err := hunt.MinimizeFor(sc, func(sc *script.Scenario) (netsim.Time, uint64, bool) {
		tried[write(sc)]++
		return 0, 1, true
	}, hunt.DefaultEffort)
	if err != nil {
		t.Fatalf("MinimizeFor: %v", err)
	}
	want := strings.Join([]string{
		"servers 2", "clients 0", "seed 7", "latency 1ms", "loss 0%", "duplicate 0%", "reorder 0%",
		"disk 200us", "for 1ms", "workload append", "keys 1", "faults none", "heartbeat 50ms", "election 150ms..300ms",
		"snapshot none", "sessions implicit", "window 1", "uncommitted default", "reads log", "",
	}, "\n")
	if got := write(m.Scenario); got != want {
		t.Errorf("the minimized scenario is\n%s\nwant\n%s", got, want)
	}
	for text, n := range tried {
		if n > 1 {
			t.Errorf("this scenario was tried %d times, want once:\n%s", n, text)
		}
	}
}

func TestMinimizeKeepsATriggerAndDropsTheCommentary(t *testing.T) {
	sc, err := script.Parse(strings.NewReader(`for 1s
workload none
at 0s when leaders 1 without majority-to-commit
at 0s when s5 leads pause s4 s5
at 0s timeout s1
at 100ms expect s5 log 1
at 100ms ask "Safe?" "Yes" "No." | right "No" "Yes."
at 100ms append c1 x a via s1`), "test")
	if err != nil {
		t.Fatalf("parsing the scenario: %v", err)
	}
	m, err := hunt.Minimize(ours(), sc, "acknowledged means durable", 200_000, nil)
	if err != nil {
		t.Fatalf("Minimize: %v", err)
	}
	got := text(t, m.Scenario)
	expect.Contains(t, "minimized scenario", got, "format 3", "when leaders 1")
	for _, dropped := range []string{"s5", "ask"} {
		if strings.Contains(got, dropped) {
			t.Errorf("the minimized scenario still has %q, want it dropped, because the failure doesn't need it:\n%s", dropped, got)
		}
	}
}

func TestMinimizeRemovesStepsThatCancelEachOther(t *testing.T) {
	sc, err := script.Parse(strings.NewReader("for 9s\nat 1s crash s1\nat 2s heal\nat 3s restart s1\nat 4s pause s2"), "test")
	if err != nil {
		t.Fatalf("parsing the scenario: %v", err)
	}
	m, err := hunt.MinimizeFor(sc, func(sc *script.Scenario) (netsim.Time, uint64, bool) {
		has := map[string]bool{}
		for _, step := range sc.Steps {
			has[step.Action.Verb()] = true
		}
		return netsim.Time(sc.Config.For), 1, has["heal"] && has["pause"] && has["crash"] == has["restart"]
	}, hunt.DefaultEffort)
	if err != nil {
		t.Fatalf("MinimizeFor: %v", err)
	}
	if len(m.Scenario.Steps) != 2 {
		t.Errorf("want only heal and pause, because crash and restart cancel out; the minimized scenario is\n%s", text(t, m.Scenario))
	}
}
