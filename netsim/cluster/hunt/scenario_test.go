package hunt_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// text returns a scenario in the file format.
func text(t *testing.T, sc *script.Scenario) string {
	t.Helper()
	var b bytes.Buffer
	if _, err := sc.WriteTo(&b); err != nil {
		t.Fatalf("writing the scenario of seed %d: %v", sc.Config.Seed, err)
	}
	return b.String()
}

func TestScenariosAreDeterministicValidAndVaried(t *testing.T) {
	o := hunt.Default(ours())
	seen := map[string]bool{}
	verbs := map[string]bool{}
	for seed := range uint64(60) {
		sc := hunt.Scenario(o, seed)
		file := text(t, sc)
		if again := text(t, hunt.Scenario(o, seed)); again != file {
			t.Errorf("seed %d: a second call of Scenario gives\n%swant the same as the first:\n%s", seed, again, file)
		}
		if seen[file] {
			t.Errorf("seed %d: an earlier seed has the same scenario, want a new one", seed)
		}
		seen[file] = true
		code := ours()
		if err := sc.Check(code.Known()); err != nil {
			t.Fatalf("seed %d: the scenario is invalid: %v", seed, err)
		}
		for _, st := range sc.Steps {
			verbs[st.Action.Verb()] = true
			if st.Event != 0 {
				t.Errorf("seed %d: the step %q has an event number, want only a time", seed, st)
			}
		}
	}
	for _, verb := range []string{
		"partition", "isolate", "bridge", "cut", "heal", "crash", "tear", "restart", "pause", "resume", "timeout", "latency",
		"loss", "duplicate", "reorder", "disk", "fill", "free", "clock", "fire", "load", "without", "with",
	} {
		if !verbs[verb] {
			t.Errorf("no seed's scenario has the action %q, want at least one", verb)
		}
	}
}

func TestEveryClusterSizeGivesValidScenarios(t *testing.T) {
	code := ours()
	o := hunt.Default(code)
	for _, o.Servers = range []int{1, 2, 9, script.MaxServers} {
		for _, o.Clients = range []int{0, 1, 21, script.MaxClients} {
			for seed := range uint64(50) {
				if err := hunt.Scenario(o, seed).Check(code.Known()); err != nil {
					t.Fatalf("%d servers, %d clients, seed %d: the scenario is invalid: %v", o.Servers, o.Clients, seed, err)
				}
			}
		}
	}
}

func TestEveryRunEndsWithAHealthyMajority(t *testing.T) {
	slow.Test(t, "makes many random runs")
	for _, servers := range []int{1, 2, 3, 4, 5, 9} {
		o := hunt.Default(ours())
		o.Servers, o.Clients, o.For = servers, 2, 8*time.Second
		for seed := range uint64(12) {
			t.Run(fmt.Sprintf("%d servers, seed %d", servers, seed), func(t *testing.T) {
				sc := hunt.Scenario(o, seed)
				s, err := cluster.Open(ours(), sc, cluster.Options{Trace: -1})
				if err != nil {
					t.Fatalf("opening the scenario: %v", err)
				}
				for !s.AdvanceTo(netsim.Time(sc.Config.For)) {
				}
				var v cluster.View
				s.View(&v)
				well := 0
				for i := range v.Servers {
					if v.Servers[i].Up && !v.Servers[i].Paused {
						well++
					}
				}
				if well < raft.Quorum(servers) {
					t.Errorf("running servers at the end: got %d, want a majority of at least %d", well, raft.Quorum(servers))
				}
				expect.Equal(t, "message loss at the end", v.Network.Loss, 0)
				expect.Len(t, "steps left at the end", s.Ahead(), 0)
				if verdict := s.Final(); !verdict.OK() {
					t.Errorf("got the violations %+v, want none", verdict.Violations)
				}
			})
		}
	}
}

func TestRecoveryTimeDependsOnTheRunLength(t *testing.T) {
	for length, want := range map[time.Duration]time.Duration{
		0: 0, 2 * time.Second: 2 * time.Second, 10 * time.Second: 3 * time.Second, 40 * time.Second: 10 * time.Second,
	} {
		if got := hunt.Recovery(length); got != want {
			t.Errorf("Recovery(%v) = %v, want %v", length, got, want)
		}
	}
}

func TestHuntNeverEnablesADisabledRule(t *testing.T) {
	o := hunt.Default(ours())
	if !slices.Contains(o.Spared, "batching") {
		t.Fatalf("the rules that a hunt switches off and on (Spared) are %q, want batching among them", o.Spared)
	}
	o.Without = []string{"batching"}
	for seed := range uint64(40) {
		for _, st := range hunt.Scenario(o, seed).Steps {
			if w, ok := st.Action.(script.With); ok && strings.Contains(w.String(), "batching") {
				t.Fatalf("seed %d has the step %q, want batching to stay off because Options.Without lists it", seed, st)
			}
		}
	}
}

// If durability is not checked, machines may save nothing. A crash would erase their votes.
func TestNoCrashesUnlessDurabilityIsJudged(t *testing.T) {
	code := ours()
	code.Judged = []check.Property{check.ElectionSafety}
	o := hunt.Default(code)
	for seed := range uint64(60) {
		for _, st := range hunt.Scenario(o, seed).Steps {
			switch st.Action.Verb() {
			case "crash", "tear", "restart":
				t.Fatalf("seed %d has the step %q, want no crashes or restarts, because code that isn't judged on durability may save nothing", seed, st)
			}
		}
	}
	code.Judged = append(code.Judged, check.AckDurable)
	if hunt.Default(code).Upright {
		t.Error("Options.Upright (no crashes) is set although durability is judged, want a hunt with crashes")
	}
}
