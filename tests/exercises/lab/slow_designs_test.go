package lab_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/plain"
	"raftarium/tests/exercises/reference/node"
	"raftarium/tests/exercises/reference/service"
)

// oddClient is a correct client with changed effects.
type oddClient struct {
	kv.Client
	step func(kv.ClientEvent, *kv.ClientEffects)
}

func (o *oddClient) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	o.Client.Step(ev, out)
	o.step(ev, out)
}

func (o *oddClient) Clone() kv.Client { return &oddClient{o.Client.Clone(), o.step} }

// oddServer is a correct server with changed effects.
type oddServer struct {
	kv.Server
	step func(*kv.ServerEffects)
}

func (o *oddServer) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	o.Server.Step(ev, out)
	o.step(out)
}

func (o *oddServer) Clone() kv.Server { return &oddServer{o.Server.Clone(), o.step} }

// violationsOf runs a scenario to its end.
func violationsOf(t *testing.T, code cluster.Code, scenario string) []check.Violation {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(scenario), "")
	if err != nil {
		t.Fatalf("parsing the scenario %q: %v", scenario, err)
	}
	s, err := cluster.Open(code, sc, cluster.Options{Trace: -1})
	if err != nil {
		t.Fatalf("opening the scenario %q: %v", scenario, err)
	}
	for !s.AdvanceTo(netsim.Time(sc.Config.For)) {
	}
	return s.Final().Violations
}

func TestTheCheckerWaitsForTheEntriesBeforeARequest(t *testing.T) {
	code := cluster.Code{Server: plain.Server(), Client: plain.Client()}
	code.Raft = raft.Implementation{Name: "odd", New: func() raft.Machine { return &odd{node.Node().New(), oneEntry, nil} }}
	deaf := code
	deaf.Server.New = func() kv.Server {
		return &oddServer{plain.Server().New(), func(out *kv.ServerEffects) {
			out.Replies = slices.DeleteFunc(out.Replies, func(r *kv.Reply) bool { return r.Client == 1 })
		}}
	}

	for seed := range slow.Count(2, 20) {
		t.Run(fmt.Sprintf("seed %d", seed+1), func(t *testing.T) {
			scenario := fmt.Sprintf("servers 2\nclients 5\nworkload append\nlatency 100ms..125ms\nelection 750ms..1.5s\nfor 60s\nseed %d\n", seed+1)
			if got := violationsOf(t, code, scenario); len(got) > 0 {
				t.Errorf("got the violation %q, want none for a Raft that commits one entry in each round trip", got[0].Text)
			}
			if got := violationsOf(t, deaf, scenario); len(got) == 0 || !strings.HasPrefix(got[0].Text, "C1 got no result") {
				t.Errorf(`with servers that never reply to C1, got the violations %+v, want the first to start with "C1 got no result"`, got)
			}
		})
	}
}

func TestTheCheckerWaitsForAClientThatPausesButTriesOtherServers(t *testing.T) {
	const scenario = "servers 5\nclients 1\nworkload append\nfor %v\nseed %d\nat 3s crash s1 s2\n"
	for _, pause := range []time.Duration{300 * time.Millisecond, time.Second, 3 * time.Second} {
		for _, stays := range []bool{false, true} {
			step := func(_ kv.ClientEvent, out *kv.ClientEffects) {
				for i := range out.Timers {
					out.Timers[i].Min, out.Timers[i].Max = pause, pause
				}
				if stays && len(out.Sends) > 0 {
					out.Sends[0].To = 1
				}
			}
			code := cluster.Code{Raft: node.Node(), Server: service.Server(), Client: service.Client()}
			code.Client.New = func() kv.Client { return &oddClient{service.Client().New(), step} }

			for seed := range slow.Count(2, 5) {
				t.Run(fmt.Sprintf("pause %v, only s1=%t, seed %d", pause, stays, seed+1), func(t *testing.T) {
					got := violationsOf(t, code, fmt.Sprintf(scenario, 6*time.Second+16*pause, seed+1))
					if !stays {
						expect.Len(t, "violations for a client that tries other servers", got, 0)
					} else if len(got) == 0 {
						t.Error("got no violation, want one for a client that tries only the crashed s1")
					}
				})
			}
		}
	}
}

func TestTheReportOfAWrongValueShowsItsRequestAndItsReply(t *testing.T) {
	code := cluster.Code{Raft: node.Node(), Server: service.Server(), Client: service.Client()}
	code.Server.New = func() kv.Server {
		return &oddServer{service.Server().New(), func(out *kv.ServerEffects) {
			for _, reply := range out.Replies {
				if len(reply.Value) > 0 {
					reply.Value = []byte("stale")
				}
			}
		}}
	}
	test := lab.Test{Name: "test", Points: 1, Seeds: 1, Config: lab.Settings("clients 1"), Play: lab.Steps(func(r *lab.T) {
		r.Ask(1, time.Second, "put", "x a")
		r.Ask(1, time.Second, "get", "x")
		if value := r.See().Clients[0].Last.Value; string(value) != "a" {
			r.Fatalf("c1 reads %q", value)
		}
	})}

	for finder, judged := range map[string][]check.Property{"the test": nil, "the checkers": {check.Linearizability}} {
		t.Run("found by "+finder, func(t *testing.T) {
			e := lab.Listed("06-service", lab.Exercise{Judged: judged, Tests: []lab.Test{test}})
			res := e.Run(code, lab.Options{}, nil, nil)[0]
			var report strings.Builder
			lab.PrintReport(&report, &res)
			unwrapped := strings.Join(strings.Fields(report.String()), " ")
			expect.Contains(t, "the report, without line breaks", unwrapped, "gets from C1: get x (request 2, try 1)", `ok (request 2), with the value "stale"`)
		})
	}
}
