package cluster_test

import (
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
)

func ours() cluster.Code { return builtin.Code() }

// open makes a session of our own code from a configuration.
func open(t testing.TB, cfg script.Config, opt cluster.Options, steps ...script.Step) *cluster.Session {
	t.Helper()
	s, err := cluster.Open(ours(), &script.Scenario{Config: cfg, Steps: steps}, opt)
	if err != nil {
		t.Fatalf("opening a run with seed %d: %v", cfg.Seed, err)
	}
	return s
}

// wantNoSkippedSteps checks that the cluster accepted each of the scenario's steps so far.
func wantNoSkippedSteps(t testing.TB, s *cluster.Session) {
	t.Helper()
	for _, skipped := range s.Skipped() {
		t.Errorf("seed %d: the step %q was skipped, want it performed: %v", s.Config().Seed, skipped.Step, skipped.Err)
	}
}

// wantNoViolation checks that a verdict is OK.
func wantNoViolation(t testing.TB, v check.Verdict) {
	t.Helper()
	if !v.OK() {
		t.Errorf("the checkers found a violation, want none: %+v", v)
	}
}

// wantLinearizable checks that a verdict is OK, and that the history is known to be linearizable.
func wantLinearizable(t testing.TB, v check.Verdict) {
	t.Helper()
	wantNoViolation(t, v)
	expect.Equal(t, "verdict on linearizability", v.Linearizable, check.Yes)
}

// wantInOrder checks that a narration contains both texts, and which of them comes first.
func wantInOrder(t testing.TB, narration, first, second string) {
	t.Helper()
	if expect.Contains(t, "narration", narration, first, second) && strings.Index(narration, second) < strings.Index(narration, first) {
		t.Errorf("narration: want %q before %q, got:\n%s", first, second, narration)
	}
}

func config(change func(*script.Config)) script.Config {
	cfg := script.DefaultConfig()
	cfg.For = 10 * time.Second
	if change != nil {
		change(&cfg)
	}
	return cfg
}

// run makes the whole run of a configuration and returns the verdict.
func run(t testing.TB, cfg script.Config) (*cluster.Session, check.Verdict) {
	t.Helper()
	s := open(t, cfg, cluster.Options{VerifyMessages: true})
	for !s.AdvanceTo(0 + netTime(cfg.For)) {
	}
	return s, s.Final()
}
