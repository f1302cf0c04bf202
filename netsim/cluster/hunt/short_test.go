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
	for start := range uint64(10) {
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
			t.Errorf("seed %d with all rules on: got the error %v and the violations %+v, want neither", trial.Seed, err, r.Verdict.Violations)
		}
	}
}

func TestShortRunsOfCorrectCodeFindNothingAndReplayFromAFile(t *testing.T) {
	eachShortRun(t, Default(builtin.Code()), slow.Count(ShortRuns, 1500), func(s *cluster.Session) {
		var file strings.Builder
		if _, err := scenarioOf(s).WriteTo(&file); err != nil {
			t.Fatalf("seed %d: writing the scenario: %v", s.Config().Seed, err)
		}
		r, err := Run(builtin.Code(), scenario(t, file.String()))
		if hasFinding(s) {
			t.Fatalf("got the violations %+v, want none in\n%s", s.Final().Violations, &file)
		}
		if err != nil || r.Digest != s.Digest() {
			t.Fatalf("a replay has the digest %x and the error %v, want %x for\n%s", r.Digest, err, s.Digest(), &file)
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
			t.Fatalf("got the verdict %+v and the error %v in a replay, want a stall", replay.Verdict, err)
		}
		if hasFinding(s) {
			t.Errorf("a short run got the violations %+v, want no finding", s.Final().Violations)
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
				t.Errorf("seed %d has leases and %q, want leader-stickiness left on", cfg.Seed, line)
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
			t.Errorf("no run has %q, want at least one", want)
		}
	}
}

func TestShortRunsUseOnlyFeaturesThatTheCodeSupports(t *testing.T) {
	o := Default(builtin.Code())
	o.Features, o.Spared, o.Upright = nil, nil, true
	eachShortRun(t, o, slow.Count(15, 60), func(s *cluster.Session) {
		cfg := s.Config()
		expect.Equal(t, fmt.Sprintf("seed %d: Reads", cfg.Seed), cfg.Reads, kv.ReadsByLog)
		expect.Equal(t, fmt.Sprintf("seed %d: Snapshot", cfg.Seed), cfg.Snapshot, 0)
		expect.Equal(t, fmt.Sprintf("seed %d: Sessions", cfg.Seed), cfg.Sessions, 0)
		if cfg.Window > 1 {
			t.Errorf("seed %d: Window: got %v, want at most 1", cfg.Seed, cfg.Window)
		}
		for _, step := range s.Scenario().Steps {
			forbidden := []string{"cas", "add", "promote", "demote", "remove", "expire", "without"}
			if script.Crashes(step.Action) || slices.Contains(forbidden, step.Action.Verb()) {
				t.Errorf("seed %d has the action %q, want no crashes and no actions of unsupported features", cfg.Seed, step.Action)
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
		o := Default(builtin.Code())
		o.Servers, o.Clients, o.ExactServers, o.Without = size.servers, size.clients, true, []string{"batching"}
		eachShortRun(t, o, slow.Count(ShortRuns, 100), func(s *cluster.Session) {
			cfg := s.Config()
			expect.Equal(t, fmt.Sprintf("%+v, seed %d: servers", size, cfg.Seed), cfg.Servers, o.Servers)
			expect.Equal(t, fmt.Sprintf("%+v, seed %d: clients", size, cfg.Seed), cfg.Clients, o.Clients)
			expect.DeepEqual(t, fmt.Sprintf("%+v, seed %d: disabled rules", size, cfg.Seed), cfg.Without, o.Without)
			if hasFinding(s) {
				t.Errorf("%+v, seed %d: got the violations %+v, want none", size, cfg.Seed, s.Final().Violations)
			}
		})
	}
}
