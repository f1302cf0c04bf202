package cluster_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

func TestScheduledFaultsHappenAndAreHealed(t *testing.T) {
	for _, family := range []script.Fault{script.FaultCrash, script.FaultPartition, script.FaultPause} {
		for _, servers := range []int{1, 2, 5} {
			t.Run(fmt.Sprintf("%s, %d servers", family, servers), func(t *testing.T) {
				cfg := config(func(c *script.Config) {
					c.Servers, c.Faults, c.For, c.Loss = servers, []script.Fault{family}, 20*time.Second, netsim.Percent(1)
				})
				s := open(t, cfg, cluster.Options{Trace: -1})
				hurt := 0
				var v cluster.View
				for at := 100; at < 16_000; at += 100 {
					pass(s, at)
					s.View(&v)
					if len(v.Network.Cuts) > 0 || slices.ContainsFunc(v.Servers, func(sv cluster.ServerView) bool { return !sv.Up || sv.Paused }) {
						hurt++
					}
				}
				if hurt < 30 && (servers > 1 || family != script.FaultPartition) {
					t.Errorf("a fault is active at %d of 159 moments, want at least 30", hurt)
				}
				if n := len(s.Skipped()); n > len(s.Scenario().Steps)/3 {
					t.Errorf("%d steps were skipped, %d done, want at most a third as many skipped", n, len(s.Scenario().Steps))
				}
				pass(s, 16_000)
				s.View(&v)
				if len(v.Network.Cuts) > 0 {
					t.Errorf("after healing: got the cuts %v, want none", v.Network.Cuts)
				}
				expect.Equal(t, "after healing: loss", v.Network.Loss, 0)
				for _, sv := range v.Servers {
					expect.Equal(t, fmt.Sprintf("after healing: %v is up", sv.ID), sv.Up, true)
					expect.Equal(t, fmt.Sprintf("after healing: %v is paused", sv.ID), sv.Paused, false)
				}
				if len(s.Ahead()) != 0 {
					t.Errorf("got the steps %v after healing, want none", s.Ahead())
				}
			})
		}
	}
}

func TestScheduleDependsOnTheSeedButNotOnClientsOrLinks(t *testing.T) {
	cfg := faultyConfig(3)
	words := func(steps []script.Step) string {
		var b strings.Builder
		for _, st := range steps {
			b.WriteString(st.String() + "\n")
		}
		return b.String()
	}
	want := words(cluster.Schedule(cfg))
	cfg.Clients, cfg.Keys, cfg.Latency.Max = 1, 1, time.Second
	expect.Equal(t, "schedule with other clients and links", words(cluster.Schedule(cfg)), want)
	cfg.Seed++
	if got := words(cluster.Schedule(cfg)); got == want {
		t.Errorf("seeds 3 and 4 give the same schedule, want different ones:\n%s", got)
	}
}

func TestOnlyFiniteRunsWithFaultsAreHealed(t *testing.T) {
	for name, change := range map[string]func(*script.Config){
		"no faults": nil,
		"no end": func(c *script.Config) {
			c.For, c.Loss, c.Faults = 0, netsim.Percent(5), []script.Fault{script.FaultCrash}
		},
	} {
		if got := cluster.Schedule(config(change)); len(got) != 0 {
			t.Errorf("%s: got the schedule %v, want none", name, got)
		}
	}
}

func TestHealingTimeDependsOnTheLengthOfTheRun(t *testing.T) {
	for length, want := range map[time.Duration]time.Duration{
		time.Second: 0, 2 * time.Second: 0, 5 * time.Second: 3 * time.Second, 60 * time.Second: 48 * time.Second,
	} {
		if got := cluster.HealAt(length); got != want {
			t.Errorf("a run of %v is healed at %v, want %v", length, got, want)
		}
	}
	// Too short for any fault, and healed at once.
	s := open(t, config(func(c *script.Config) {
		c.For, c.Loss, c.Faults = time.Second, netsim.Percent(5), []script.Fault{script.FaultCrash}
	}), cluster.Options{})
	pass(s, 1000)
	if got := len(s.Scenario().Steps); got != 4 {
		t.Errorf("a run of 1s has the steps %v, want only the 4 that heal it", s.Scenario().Steps)
	}
}

// A kind that is only declared fails here. Saved runs depend on the schedules, so their digests must never change.
func TestEveryKindOfFaultHasItsOwnSchedule(t *testing.T) {
	digests := map[string]uint64{
		"crash":     0xed38c50d9ede1bbf,
		"partition": 0xbb0afb0615fe4862,
		"pause":     0xbedba2d734642141,
		"disk":      0x8a17304563605c9c,
		"clock":     0x4552cc4e74e4e4c,
	}
	for _, kind := range script.FaultNames {
		t.Run(kind, func(t *testing.T) {
			cfg := config(func(c *script.Config) { c.Faults, c.For = []script.Fault{script.Fault(kind)}, time.Minute })
			if _, err := cluster.Open(ours(), &script.Scenario{Config: cfg}, cluster.Options{}); err != nil {
				t.Fatalf("opening the run: %v", err)
			}

			var steps []byte
			for cfg.Seed = 1; cfg.Seed <= 20; cfg.Seed++ {
				cfg.Servers = int(cfg.Seed)
				steps = fmt.Appendln(steps, cluster.Schedule(cfg))
			}
			if got := netsim.Digest(steps); got != digests[kind] {
				t.Errorf("the schedules have the digest %#x, want %#x, because saved runs depend on them", got, digests[kind])
			}
		})
	}
}

func TestAnUnknownKindOfFaultIsAnError(t *testing.T) {
	cfg := config(func(c *script.Config) { c.Faults, c.For = []script.Fault{"flood"}, time.Minute })
	if _, err := cluster.Open(ours(), &script.Scenario{Config: cfg}, cluster.Options{}); err == nil {
		t.Error("Open accepted the fault kind \"flood\", want an error")
	}
	if first := cluster.Schedule(cfg)[0]; first.At.Duration() < cluster.HealAt(cfg.For) {
		t.Errorf("the schedule begins with %v, want no faults", first)
	}
}
