package cluster_test

import (
	"testing"
	"time"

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
