package liveness

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

func TestSetHoldsOnlyValidServers(t *testing.T) {
	s := script.SetOf(25, 2, 4, raft.None, 1000)
	expect.DeepEqual(t, "members of SetOf(25, 2, 4, None, 1000)", slices.Collect(s.All()), []raft.ID{2, 4, 25})
	expect.Equal(t, "{S2, S4, S25} without S4 and with S1", s.Without(4).With(1).String(), "S1, S2 and S25")
	expect.Equal(t, "{S2, S4, S25} is a subset of the first 25 servers", s.SubsetOf(firstServers(25)), true)
	expect.Equal(t, "{S2, S4, S25} is a subset of the first 24 servers", s.SubsetOf(firstServers(24)), false)
	expect.Equal(t, "{S2, S4, S25} has node 25", s.HasNode(25), true)
	expect.Equal(t, "{S2, S4, S25} has node 0", s.HasNode(0), false)
	expect.Equal(t, "{S2, S4, S25} has node 34, which would wrap to S2 in 32 bits", s.HasNode(32+2), false)
}

func isClique(links *Topology, servers Set) bool {
	return servers.Where(func(id raft.ID) bool { return servers.SubsetOf(links.Of(id)) }) == servers
}

func TestConnectedMajorityAgreesWithBruteForce(t *testing.T) {
	for seed := range uint64(300) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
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
			if r.isMajority(got) != exists {
				t.Errorf("connectedMajority's result {%v} is a majority of %d servers: got %t, want %t, as brute force finds", got, n, !exists, exists)
			}
			if !isClique(&links, got) {
				t.Errorf("connectedMajority returned {%v} of %d servers, want servers that all reach each other", got, n)
			}
		})
	}
}

func TestIsolatedMajorityIsHealthyAndHasNoOutsideLinks(t *testing.T) {
	for name, test := range map[string]struct {
		fault func(*rig)
		want  Set
	}{
		"no fault":               {func(*rig) {}, script.SetOf(1, 2, 3)},
		"S1 crashed":             {func(r *rig) { r.crash(1) }, script.SetOf(2, 3)},
		"S2 paused":              {func(r *rig) { r.sim.Pause(2) }, script.SetOf(1, 3)},
		"S3 cut off":             {func(r *rig) { r.cut(1, 3); r.cut(2, 3) }, script.SetOf(1, 2)},
		"S2 bridges S1 and S3":   {func(r *rig) { r.cut(1, 3) }, 0},
		"S3 can only send to S2": {func(r *rig) { r.cut(1, 3); r.sim.Cut(2, 3, true) }, 0},
		"S3's disk is full":      {func(r *rig) { r.sim.SetFull(3, true) }, 0},
		"S1 and S2 crashed":      {func(r *rig) { r.crash(1, 2) }, 0},
	} {
		t.Run(name, func(t *testing.T) {
			r := newRig(3)
			test.fault(r)
			if got := observe(&r.Cluster, &r.monitor.disks.times).isolatedMajority; got != test.want {
				t.Errorf("the isolated majority of 3 servers is {%v}, want {%v}", got, test.want)
			}
		})
	}
}
