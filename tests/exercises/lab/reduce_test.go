package lab_test

import (
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/reference/node"
	"raftarium/tests/exercises/reference/service"
)

// A run in which a condition did not become true in time is reduced. The small run fails with the
// same wrong machine, and not with a correct one.
func TestARunThatTimesOutIsReduced(t *testing.T) {
	slow.Test(t, "reduces a long run")
	code := cluster.Code{
		Raft: raft.Implementation{Name: "spoilt", New: func() raft.Machine {
			// It applies no entry after index 9.
			return &spoilt{Machine: node.Node().New(), step: func(_ *spoilt, _ raft.Event, out *raft.Effects) {
				for i := range out.Applies {
					entries := out.Applies[i].Entries
					for k := range entries {
						if entries[k].Index > 9 {
							out.Applies[i].Entries = entries[:k]
							break
						}
					}
				}
			}}
		}},
		Server: service.Server(), Client: service.Client(),
	}
	const patience = 2 * time.Second
	e := lab.Exercise{Name: "x", Judged: lab.Elections, Tests: []lab.Test{{
		Name: "long", Points: 1, Config: func(c *script.Config) { c.Servers, c.Clients = 5, 3 },
		Play: func(r *lab.Run) error {
			for _, line := range []string{"isolate s1", "isolate s2 s3", "cut c1 s5", "isolate s4", "isolate s5", "isolate s1 s2"} {
				if err := r.DoAll(line, "append c2 y b"); err != nil {
					return err
				}
				if err := r.Ask(1, patience, "append", "x a"); err != nil {
					return err
				}
				if err := r.Do("heal"); err != nil {
					return err
				}
				if err := r.Answered(patience); err != nil {
					return err
				}
			}
			return nil
		},
	}}}
	whole := e.Run(code, lab.Options{Seeds: []uint64{5}, Whole: true}, nil, nil)[0]
	small := e.Run(code, lab.Options{Seeds: []uint64{5}}, nil, nil)[0]
	if small.Passed {
		t.Fatal("a node that applies nothing after index 9 passed, want a failure")
	}
	expect.Equal(t, "the reduced run's reason, which must equal the unreduced run's", small.Reason, whole.Reason)
	expect.Contains(t, "the reduced run's reason", small.Reason, "every client should have its answer")
	t.Logf("the whole scenario:\n%s\nthe reduced scenario:\n%s", whole.Scenario, small.Scenario)
	if n, of := strings.Count(small.Scenario, "\nat "), strings.Count(whole.Scenario, "\nat "); n > of*2/3 {
		t.Errorf("the reduced scenario keeps %d of %d steps, want at most %d (two thirds)", n, of, of*2/3)
	}
	if n := waitingClients(t, code, small); n == 0 {
		t.Errorf("replaying the reduced scenario with the broken node, no client waits at %s, want at least one:\n%s", small.At, small.Scenario)
	}
	code.Raft = node.Node()
	if n := waitingClients(t, code, small); n != 0 {
		t.Errorf("replaying the reduced scenario with the correct node, %d clients wait at %s, want none:\n%s", n, small.At, small.Scenario)
	}
}

// waitingClients returns the number of waiting clients in the scenario of a result, at the time of the
// failure.
func waitingClients(t *testing.T, code cluster.Code, res lab.Result) (n int) {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(res.Scenario), "small")
	if err != nil {
		t.Fatalf("parsing the reduced scenario: %v", err)
	}
	at, err := netsim.ParseDuration(res.At)
	if err != nil {
		t.Fatalf("parsing the time of the failure: %v", err)
	}
	s, err := cluster.Open(code, sc, cluster.Options{Trace: -1})
	if err != nil {
		t.Fatalf("opening the reduced scenario with the node %q: %v", code.Raft.Name, err)
	}
	for s.Now().Duration() < at {
		s.AdvanceTo(netsim.Time(at))
	}
	var v cluster.View
	s.View(&v)
	for i := range v.Clients {
		if s.Busy(v.Clients[i].ID) {
			n++
		}
	}
	return n
}
