package cluster_test

import (
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/raft/core"
)

func TestZeroSettingsGiveAnIdleClusterThatKeepsResults(t *testing.T) {
	s := openCode(t, ours(), script.Config{Servers: 3, Clients: 1}, cluster.Options{})
	for range 110 {
		do(t, s, "put c1 x a")
	}
	do(t, s, "get c1 x")
	pass(s, 10_000)
	done := s.TakeCompleted()
	if len(done) != 100 {
		t.Fatalf("TakeCompleted after 111 operations returns %d results, want the last 100", len(done))
	}
	expect.Equal(t, "result of the final `get c1 x`", string(done[99].Result.Value), "a")
	expect.Equal(t, "finished Gets", s.Stats().Gets, 1)
}

// thrifty wraps our node and reuses the slices of its status, as the contract allows. Each call
// overwrites the previous status.
type thrifty struct {
	raft.Machine
	voters []raft.ID
}

func (m *thrifty) Clone() raft.Machine { return &thrifty{Machine: m.Machine.Clone()} }

func (m *thrifty) Inspect(st *raft.Status) {
	m.Machine.Inspect(st)
	m.voters = append(m.voters[:0], st.Config.Voters...)
	st.Config.Voters = m.voters
}

// A world and its clones remember the membership while there is no leader, even if the nodes reuse
// their slices.
func TestMembershipSurvivesNodesThatReuseTheirSlices(t *testing.T) {
	code := ours()
	var nodes []*thrifty
	code.Raft.New = func() raft.Machine {
		nodes = append(nodes, &thrifty{Machine: core.New()})
		return nodes[len(nodes)-1]
	}
	s := openCode(t, code, config(nil), cluster.Options{})
	do(t, s, "timeout s1")
	pass(s, 200)
	do(t, s, "add s6")
	pass(s, 400)
	do(t, s, "promote s6")
	pass(s, 700)
	wantMembers(t, s, "s1 s2 s3 s4 s5 s6")
	do(t, s, "crash all")
	clone := s.Clone()
	for _, m := range nodes {
		for i := range m.voters {
			m.voters[i] = 9
		}
	}
	expect.Equal(t, "the original's members after the crashed nodes overwrote their voters with s9", membersOf(s), "s1 s2 s3 s4 s5 s6")
	expect.Equal(t, "the clone's members after the crashed nodes overwrote their voters with s9", membersOf(clone), "s1 s2 s3 s4 s5 s6")
}
