package cluster_test

import (
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/raft/core"
)

// misconfigured is our Raft with another configuration in its status.
type misconfigured struct {
	raft.Machine
	// wrong reports whether the status shows used in place of its own configuration.
	wrong func(used, st *raft.Status) bool
	used  raft.Status
}

func (m *misconfigured) Inspect(st *raft.Status) {
	m.Machine.Inspect(st)
	if m.used.ID != raft.None && m.wrong(&m.used, st) {
		st.Config = m.used.Config
		st.ConfigIndex = m.used.ConfigIndex
	}
	m.used = raft.Status{ID: st.ID, Config: st.Config, ConfigIndex: st.ConfigIndex}
}

type misconfiguredOnApply struct{ *misconfigured }

func (misconfiguredOnApply) ConfigOnApply() {}

// S1 appends a change that S2 later overwrites. Another change is committed and enters a snapshot.
const overwrittenChange = `servers 3
	clients 1
	workload none
	snapshot 200
	latency 1ms
	for 2s
	at 0s without leader-stickiness pre-vote
	at 0s timeout s1
	at 100ms isolate s1
	at 101ms add s4
	at 102ms timeout s2
	at 104ms heal
	at 1s add s5
	at 1s load append
	at 1.5s crash all
	at 1.5s restart all`

func TestServerMustUseTheLastConfigurationInItsLog(t *testing.T) {
	waitsForCommit := func(_, st *raft.Status) bool { return st.ConfigIndex > st.Commit }
	keepsOverwritten := func(used, st *raft.Status) bool { return st.ConfigIndex < used.ConfigIndex }
	const late = "S1 uses the configuration s1 s2 s3, but the last one in its log is "
	for _, c := range []struct {
		name   string
		wrong  func(used, st *raft.Status) bool
		change func(*cluster.Code, *script.Config)
		want   string
	}{
		{name: "correct", wrong: func(_, _ *raft.Status) bool { return false }},
		{name: "waits for the commit", wrong: waitsForCommit, want: late},
		{name: "keeps an overwritten one", wrong: keepsOverwritten, want: "but the last one in its log is s1 s2 s3 ("},
		{name: "may wait without adopt-at-once", wrong: waitsForCommit, change: func(_ *cluster.Code, cfg *script.Config) {
			cfg.Without = []string{"adopt-at-once"}
		}},
		{name: "an exercise must not wait", wrong: waitsForCommit, want: late, change: func(code *cluster.Code, _ *script.Config) {
			code.Judged = check.Properties()
		}},
		{name: "must not wait with a seeded bug", wrong: waitsForCommit, want: late, change: func(code *cluster.Code, cfg *script.Config) {
			code.Bugs = []cluster.Bug{{Name: "seeded", Rule: "batching"}}
			cfg.Bug = "seeded"
		}},
		{name: "a ConfigOnApply node may wait", wrong: waitsForCommit, change: func(code *cluster.Code, _ *script.Config) {
			plain := code.Raft.New
			code.Raft.New = func() raft.Machine { return misconfiguredOnApply{plain().(*misconfigured)} }
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			sc, err := script.Parse(strings.NewReader(overwrittenChange), "test")
			if err != nil {
				t.Fatalf("parsing the scenario: %v", err)
			}
			code := ours()
			code.Raft.New = func() raft.Machine { return &misconfigured{Machine: core.New(), wrong: c.wrong} }
			if c.change != nil {
				c.change(&code, &sc.Config)
			}
			s, err := cluster.Open(code, sc, cluster.Options{})
			if err != nil {
				t.Fatalf("opening the scenario: %v", err)
			}

			violations := toEnd(s).Judge().Violations()
			if c.want == "" { // such a case would also pass without any membership change
				wantNoSkippedSteps(t, s)
			}
			got := ""
			if i := slices.IndexFunc(violations, func(v check.Violation) bool { return strings.Contains(v.Text, "uses the configuration") }); i >= 0 {
				got = violations[i].Text
			}
			if c.want == "" && got != "" {
				t.Errorf("got the violation %q, want none about the configuration", got)
			}
			expect.Contains(t, "the violation about the configuration", got, c.want)
		})
	}
}
