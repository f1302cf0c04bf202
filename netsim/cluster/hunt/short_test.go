package hunt

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// eachShortRun makes short runs, and passes each to a check.
func eachShortRun(t *testing.T, o Options, runs int, check func(*cluster.Session)) {
	t.Helper()
	for seed := range uint64(runs) {
		s, err := driveShortRun(builtin.Code(), &o, seed)
		if err != nil {
			t.Fatalf("short run %d with %d servers and %d clients: %v", seed, o.Servers, o.Clients, err)
		}
		check(s)
	}
}

// The stale read needs two old messages at exact moments. A seed finds it with a probability of about
// one in three, and takes a tenth of a second. Each further kind of fault in the short runs lowers
// that probability, so measure it before you raise these limits.
func TestShortRunsFindTheStaleReadWithinFewSeeds(t *testing.T) {
	slow.Test(t, "hunts through many seeds")
	const mostSeeds, mostSteps = 30, 12
	code := builtin.Code()
	o := Default(code)
	o.Without = []string{"refusal-omits-round"}
	for start := range uint64(4) {
		from := 1 + start*1000
		var trial Trial
		for seed := from; trial.Scenario == nil || !trial.Failed(); seed++ {
			if seed == from+mostSeeds {
				t.Fatalf("none of %d seeds from %d fails, want one to find the stale read", mostSeeds, from)
			}
			var err error
			if trial, err = Try(code, o, seed); err != nil {
				t.Fatalf("trying seed %d: %v", seed, err)
			}
		}
		small, err := Minimize(code, trial.Scenario, check.Linearizability, DefaultEffort, func(m Minimal) bool {
			return len(m.Scenario.Steps) > mostSteps
		})
		if err != nil {
			t.Fatalf("seed %d: Minimize: %v", trial.Seed, err)
		}
		if len(small.Scenario.Steps) > mostSteps {
			t.Fatalf("seed %d: got %d steps after minimizing, want at most %v: %+v", trial.Seed, len(small.Scenario.Steps), mostSteps, small.Scenario.Steps)
		}
		small.Scenario.Config.Without = nil
		if r, err := Run(code, small.Scenario); err != nil || r.Failed() {
			t.Errorf("seed %d, minimized and rerun with all rules on: got the error %v and the violations %+v, want neither", trial.Seed, err, r.Verdict.Violations)
		}
	}
}

func TestShortRunsOfCorrectCodeFindNothingAndReplayFromAFile(t *testing.T) {
	eachShortRun(t, Default(builtin.Code()), slow.Count(ShortRuns, 150), func(s *cluster.Session) {
		var file strings.Builder
		if _, err := scenarioOf(s).WriteTo(&file); err != nil {
			t.Fatalf("seed %d: writing the scenario: %v", s.Config().Seed, err)
		}
		r, err := Run(builtin.Code(), scenario(t, file.String()))
		if hasFinding(s) {
			t.Fatalf("got the violations %+v, want none in\n%s", s.Final().Violations, &file)
		}
		if err != nil {
			t.Fatalf("replaying the saved scenario: %v\n%s", err, &file)
		}
		if r.Digest != s.Digest() {
			t.Fatalf("the replay's event digest is %x, want the original run's %x for\n%s", r.Digest, s.Digest(), &file)
		}
	})
}

func TestShortRunsWithoutARecoveryDoNotJudgeProgress(t *testing.T) {
	o := Default(builtin.Code())
	o.Without = []string{"retry-elsewhere"}
	eachShortRun(t, o, 1, func(s *cluster.Session) {
		for _, line := range []string{"heal", "restart all", "crash s1", "load append"} {
			if _, err := s.Do(line); err != nil {
				t.Fatalf("action %q: %v", line, err)
			}
		}
		for end := s.Now().Add(o.For); !s.AdvanceTo(end); {
		}
		replay, err := Run(builtin.Code(), scenarioOf(s))
		if err != nil || replay.Verdict.Progress != check.No {
			t.Fatalf("a fully judged replay without retry-elsewhere: progress is %v (error %v), want %v, a stall", replay.Verdict.Progress, err, check.No)
		}
		if hasFinding(s) {
			t.Errorf("a short run got the violations %+v, want it to ignore the stall", s.Final().Violations)
		}
	})
}

func TestShortRunsUseAllFeaturesButOnlyFaultsThatRaftTolerates(t *testing.T) {
	used := map[string]bool{}
	eachShortRun(t, Default(builtin.Code()), slow.Count(100, 250), func(s *cluster.Session) {
		cfg := s.Config()
		leases := cfg.Reads == kv.ReadsByLease
		used["reads "+cfg.Reads.String()] = true
		used["snapshot"] = used["snapshot"] || cfg.Snapshot > 0
		used["sessions"] = used["sessions"] || cfg.Sessions > 0
		for _, step := range s.Scenario().Steps {
			used[step.Action.Verb()] = true
			if resend, ok := step.Action.(script.Resend); ok && resend.From.Client != 0 {
				used["resend of a client"] = true
			}
			if line := step.Action.String(); leases && strings.Contains(line, "leader-stickiness") {
				t.Errorf("seed %d has leases and %q, want leader-stickiness left on, because leases depend on it", cfg.Seed, line)
			}
			if leases {
				used[step.Action.Verb()+" with leases"] = true
			}
			if do, ok := step.Action.(script.Do); ok && len(do.Op.Value) > script.MinSnapshot {
				used["a large write"] = true
			}
			used[step.Action.String()] = true
		}
		if breaksLeases(builtin.Code(), scenarioOf(s)) {
			t.Errorf("seed %d has leases and an early timeout, want no timeout before the minimum", cfg.Seed)
		}
	})
	for _, want := range []string{
		"reads log", "reads index", "reads lease", "snapshot", "sessions", "resend", "resend of a client",
		"timeout", "transfer", "crash", "tear", "cas", "add", "promote", "demote", "remove",
		"timeout with leases", "clock with leases", "a large write", "crash all",
	} {
		if !used[want] {
			t.Errorf("no short run uses the setting or action %q, want at least one", want)
		}
	}
}

func TestShortRunsUseOnlyFeaturesThatTheCodeSupports(t *testing.T) {
	o := Default(builtin.Code())
	o.Features, o.Spared, o.Upright = nil, nil, true
	eachShortRun(t, o, slow.Count(15, 60), func(s *cluster.Session) {
		cfg := s.Config()
		expect.Equal(t, fmt.Sprintf("seed %d: read mode for code without features", cfg.Seed), cfg.Reads, kv.ReadsByLog)
		expect.Equal(t, fmt.Sprintf("seed %d: snapshot threshold for code without features", cfg.Seed), cfg.Snapshot, 0)
		expect.Equal(t, fmt.Sprintf("seed %d: session limit for code without features", cfg.Seed), cfg.Sessions, 0)
		if cfg.Window > 1 {
			t.Errorf("seed %d: Config.Window for code without features: got %v, want at most 1", cfg.Seed, cfg.Window)
		}
		for _, step := range s.Scenario().Steps {
			forbidden := []string{"cas", "add", "promote", "demote", "remove", "expire", "without"}
			if script.Crashes(step.Action) {
				t.Errorf("seed %d has the action %q, want no crashes because Options.Upright forbids them", cfg.Seed, step.Action)
			}
			if slices.Contains(forbidden, step.Action.Verb()) {
				t.Errorf("seed %d has the action %q, want none of %q for code without features", cfg.Seed, step.Action, forbidden)
			}
		}
	})
	o.Features, o.Leaseless = []raft.Feature{raft.NeedsReads}, true
	eachShortRun(t, o, slow.Count(15, 30), func(s *cluster.Session) {
		if s.Config().Reads == kv.ReadsByLease {
			t.Errorf("seed %d reads by lease, want another read mode because Leaseless is set", s.Config().Seed)
		}
	})
}

func TestShortRunsHaveTheGivenServersClientsAndRules(t *testing.T) {
	for _, size := range []struct{ servers, clients int }{{1, 1}, {2, 0}, {5, 2}, {script.MaxServers, 30}} {
		t.Run(fmt.Sprintf("%d servers, %d clients", size.servers, size.clients), func(t *testing.T) {
			o := Default(builtin.Code())
			o.Servers, o.Clients, o.ExactServers, o.Without = size.servers, size.clients, true, []string{"batching"}
			eachShortRun(t, o, slow.Count(ShortRuns, 100), func(s *cluster.Session) {
				cfg := s.Config()
				expect.Equal(t, fmt.Sprintf("seed %d: servers", cfg.Seed), cfg.Servers, o.Servers)
				expect.Equal(t, fmt.Sprintf("seed %d: clients", cfg.Seed), cfg.Clients, o.Clients)
				expect.DeepEqual(t, fmt.Sprintf("seed %d: disabled rules", cfg.Seed), cfg.Without, o.Without)
				if hasFinding(s) {
					t.Errorf("seed %d: got the violations %+v, want none", cfg.Seed, s.Final().Violations)
				}
			})
		})
	}
}
