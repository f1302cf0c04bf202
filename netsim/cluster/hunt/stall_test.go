package hunt_test

import (
	"slices"
	"strings"
	"testing"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
)

// neverRetriesElsewhere is a client with a bug that no scenario can switch off.
type neverRetriesElsewhere struct{ kv.Client }

func (c neverRetriesElsewhere) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	if start, ok := ev.(*kv.ClientStart); ok {
		start.Without = append(slices.Clip(start.Without), "retry-elsewhere")
	}
	c.Client.Step(ev, out)
}

// slowLink has a client that keeps asking S1, although S2 and S3 could serve it. Without S3,
// no Raft could elect a leader over the slow link.
const slowLink = `servers 3
clients 1
seed 2
latency 1ms
reorder 14%
disk 7ms
workload append
keys 1
for 4s
at 0s latency s2 s1 3s
at 3s crash s3`

func TestCorrectCodePassesAReducedStall(t *testing.T) {
	faulty := ours()
	faulty.Client.New = func() kv.Client { return neverRetriesElsewhere{ours().Client.New()} }

	for _, c := range []struct {
		name    string
		code    cluster.Code
		without []string
	}{
		{"missing rule", ours(), []string{"retry-elsewhere"}},
		{"faulty code", faulty, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			sc, err := script.Parse(strings.NewReader(slowLink), "test")
			if err != nil {
				t.Fatalf("parsing the scenario: %v", err)
			}
			sc.Config.Without = c.without
			small, err := hunt.Minimize(c.code, sc, check.Progress, hunt.DefaultEffort/40, nil)
			if err != nil {
				t.Fatalf("minimizing the stall of a client that never tries another server: %v", err)
			}
			if n := len(small.Scenario.Steps); n >= len(sc.Steps) {
				t.Errorf("minimizing left the steps %v, want fewer than the original %d", small.Scenario.Steps, len(sc.Steps))
			}

			control := &script.Scenario{Config: small.Scenario.Config, Steps: small.Scenario.Steps}
			control.Config.Without = nil
			r, err := hunt.Run(ours(), control)
			if err != nil {
				t.Fatalf("running correct code on the minimized scenario: %v\n%s", err, text(t, control))
			}
			if r.Failed() {
				t.Errorf("correct code gets the violations %+v, want only the faulty client to fail the minimized scenario:\n%s", r.Verdict.Violations, text(t, control))
			}
		})
	}
}
