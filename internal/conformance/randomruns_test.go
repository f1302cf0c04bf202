package conformance_test

import (
	"slices"
	"testing"

	"raftarium/internal/conformance"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// alteredServer is our server with optional changes.
type alteredServer struct {
	kv.Server
	start   func(ev *kv.ServerStart) // changes a copy of the event
	inspect func(st *kv.ServerStatus)
}

func (a alteredServer) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	if original, ok := ev.(*kv.ServerStart); ok && a.start != nil {
		start := *original
		a.start(&start)
		ev = &start
	}
	a.Server.Step(ev, out)
}

func (a alteredServer) Inspect(st *kv.ServerStatus) {
	a.Server.Inspect(st)
	if a.inspect != nil {
		a.inspect(st)
	}
}

func (a alteredServer) Clone() kv.Server {
	a.Server = a.Server.Clone()
	return a
}

// alterServer returns code with a as its server, which declares no rules, like somebody's own.
func alterServer(code cluster.Code, a alteredServer) cluster.Code {
	newServer := code.Server.New
	code.Server = kv.ServerImplementation{Name: "mine", New: func() kv.Server {
		server := a
		server.Server = newServer()
		return server
	}}
	return code
}

func applyDuplicates(ev *kv.ServerStart) {
	ev.Without = append(slices.Clip(ev.Without), "dedup-at-apply")
}

// plainClient is our client without membership changes. It panics at SetServers, which it could only ignore.
type plainClient struct{ kv.Client }

func (p plainClient) Clone() kv.Client { return plainClient{p.Client.Clone()} }

func (p plainClient) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	if _, ok := ev.(*kv.SetServers); ok {
		panic("no membership changes")
	}
	p.Client.Step(ev, out)
}

func withPlainClient(code cluster.Code) cluster.Code {
	newClient := code.Client.New
	code.Client = kv.ClientImplementation{Name: "mine", New: func() kv.Client { return plainClient{newClient()} }}
	return code
}

// idle is a Raft that does nothing.
var idle = altered{step: func(raft.Machine, raft.Event, *raft.Effects) {}}

func TestRandomRunsFailOnEveryKindOfViolation(t *testing.T) {
	panics := altered{step: func(raft.Machine, raft.Event, *raft.Effects) { panic("oops") }}
	onlySafety := alter(second(), idle)
	onlySafety.Judged = []check.Property{check.ElectionSafety}
	for _, c := range []struct {
		name  string
		code  cluster.Code
		parts []string
	}{
		{"a stall", alter(second(), idle), []string{"violated progress", "`hunt --from 1 --seeds 1`."}},
		{"a stall that isn't judged", onlySafety, []string{"no random run elected a leader"}},
		{"a panic", alter(second(), panics), []string{"violated machine contract", "panic: oops"}},
		{"an unsafe Raft", without("majority-to-win"), []string{"a random run violated", "hunt --from"}},
		{
			"a repeated write", alterServer(builtin.Code(), alteredServer{start: applyDuplicates}),
			[]string{"violated exactly once", "with raft.NeedsSessions in code.Lacks"},
		},
	} {
		t.Run(c.name, func(t *testing.T) { expectResult(t, run(t, "TestRandomRuns", c.code), conformance.Failed, c.parts...) })
	}
}

func TestOldTermCommitsFailOnlyUnsafeRuns(t *testing.T) {
	unsafe := run(t, "TestOldTermCommits", without("majority-to-win"))
	expectResult(t, unsafe, conformance.Failed, "a random run violated", "hunt --from")

	stalled := run(t, "TestOldTermCommits", alter(second(), idle))
	expectResult(t, stalled, conformance.NotChecked, "see TestRandomRuns")
}

func TestRandomRunsLeaveOutAssumedFeatures(t *testing.T) {
	slow.Test(t, "hunts with ten seeds")
	code := alterServer(builtin.Code(), alteredServer{start: func(ev *kv.ServerStart) {
		if ev.Sessions > 0 {
			panic("no sessions")
		}
	}})
	expectResult(t, run(t, "TestRandomRuns", code), conformance.Passed, "without raft.NeedsSessions")
	code.Features = []raft.Feature{raft.NeedsSessions}
	expectResult(t, run(t, "TestRandomRuns", code), conformance.Failed, "panic: no sessions")

	code = withPlainClient(builtin.Code())
	expectResult(t, run(t, "TestRandomRuns", code), conformance.Passed, "without raft.NeedsSessions and raft.NeedsMembership")
	code.Features = []raft.Feature{raft.NeedsMembership}
	expectResult(t, run(t, "TestRandomRuns", code), conformance.Failed, "panic: no membership changes")
}

func TestRandomRunsSayIfProgressWasNeverJudged(t *testing.T) {
	slow.Test(t, "hunts with ten seeds")
	code := second()
	code.Judged = []check.Property{check.ElectionSafety}
	expectResult(t, run(t, "TestRandomRuns", code), conformance.NotChecked, "progress")
}

func TestAStallHintsAtSetServers(t *testing.T) {
	code := withPlainClient(alter(second(), idle))
	code.Features = []raft.Feature{raft.NeedsMembership}
	expectResult(t, run(t, "TestRandomRuns", code), conformance.Failed, "If your client ignores SetServers")
}
