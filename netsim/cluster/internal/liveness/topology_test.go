package liveness

import (
	"math/rand/v2"
	"slices"
	"testing"

	"raftarium/netsim"
	"raftarium/raft"
)

func TestSet(t *testing.T) {
	s := SetOf(25, 2, 4, raft.None, 1000)
	if got := slices.Collect(s.all()); !slices.Equal(got, []raft.ID{2, 4, 25}) {
		t.Errorf("the servers are %v", got)
	}
	if got := s.without(4).With(1).String(); got != "S1, S2 and S25" {
		t.Errorf("the text is %q", got)
	}
	if !s.subsetOf(firstServers(25)) || s.subsetOf(firstServers(24)) {
		t.Error("the set needs exactly the first 25 servers")
	}
	if !s.hasNode(25) || s.hasNode(0) || s.hasNode(32+2) {
		t.Error("only the nodes of its servers belong to the set")
	}
}

func isClique(links *Topology, servers Set) bool {
	return servers.where(func(id raft.ID) bool { return servers.subsetOf(links.Of(id)) }) == servers
}

func TestConnectedMajorityAgreesWithATrialOfAllSets(t *testing.T) {
	for seed := range uint64(300) {
		random := rand.New(rand.NewPCG(seed, 0))
		n := 1 + random.IntN(7)
		r := newRig(n)
		for range random.IntN(2 * n) {
			r.sim.Cut(netsim.NodeID(1+random.IntN(n)), netsim.NodeID(1+random.IntN(n)), true)
		}
		links := Links(r.sim, r.Up)
		exists := false
		for servers := range r.Up + 1 {
			exists = exists || r.isMajority(servers) && isClique(&links, servers)
		}
		got := r.connectedMajority(&links, r.Up)
		if r.isMajority(got) != exists || !isClique(&links, got) {
			t.Errorf("seed %d: got %v, but a majority exists: %t", seed, got, exists)
		}
	}
}

func TestIsolatedMajority(t *testing.T) {
	for name, test := range map[string]struct {
		fault func(*rig)
		want  Set
	}{
		"no fault":         {func(*rig) {}, SetOf(1, 2, 3)},
		"crash":            {func(r *rig) { r.crash(1) }, SetOf(2, 3)},
		"pause":            {func(r *rig) { r.sim.Pause(2) }, SetOf(1, 3)},
		"partition":        {func(r *rig) { r.cut(1, 3); r.cut(2, 3) }, SetOf(1, 2)},
		"bridge":           {func(r *rig) { r.cut(1, 3) }, 0},
		"one open way":     {func(r *rig) { r.cut(1, 3); r.sim.Cut(2, 3, true) }, 0},
		"full disk inside": {func(r *rig) { r.sim.SetFull(3, true) }, 0},
		"minority":         {func(r *rig) { r.crash(1, 2) }, 0},
	} {
		r := newRig(3)
		test.fault(r)
		if got := observe(&r.Cluster, &r.monitor.disks.times).isolatedMajority; got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}
