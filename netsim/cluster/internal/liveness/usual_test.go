package liveness

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/raft"
)

func TestFaultsOfAMinorityDoNotExtendTheUsualBound(t *testing.T) {
	for seed := range uint64(300) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 1))
			n := 3 + random.IntN(7)
			r := newRig(n)
			want := r.access.UsualBound
			for range 1 + random.IntN(6) {
				outsider := netsim.NodeID(1 + random.IntN(n-raft.Quorum(n)))
				other := netsim.NodeID(1 + random.IntN(n))
				long := 20 * ms << random.IntN(12)
				kinds := []string{"slow disk", "slow server link", "slow client link", "slow clock", "cut link", "full disk", "new leader"}
				kind := kinds[random.IntN(len(kinds))]
				switch kind {
				case "slow disk":
					r.setDisks(long, outsider)
				case "slow server link":
					r.setLatency(other, outsider, long)
				case "slow client link":
					r.setLatency(clientNode, outsider, long)
				case "slow clock":
					r.sim.SetClock(outsider, -netsim.Drift(netsim.Percent(90)))
				case "cut link":
					r.cut(outsider, other)
				case "full disk":
					r.sim.SetFull(outsider, true)
				case "new leader":
					r.elect(raft.ID(other))
				}
				r.update(Disruption)
				if r.access.UsualBound != want {
					t.Fatalf("%d servers, after a %s (minority server S%d, peer S%d): UsualBound is %v, want it to stay %v", n, kind, outsider, other, r.access.UsualBound, want)
				}
			}
		})
	}
}

func TestUsualBoundFollowsTheQuickestMajority(t *testing.T) {
	// With three servers, the bound is 2 s, 1.35 s, and at least 0.25 s for messages and writes.
	slowDisks := func(r *rig) { r.setDisks(time.Second, 1); r.setDisks(time.Hour, 2) }
	for name, test := range map[string]struct {
		fault func(*rig)
		want  time.Duration
	}{
		"no fault":                   {func(*rig) {}, 3600 * ms},
		"slow disks":                 {func(r *rig) { slowDisks(r); r.elect(1) }, 7500 * ms},
		"slow disks and no leader":   {slowDisks, 3600 * ms},
		"slow disks, leader hangs":   {func(r *rig) { slowDisks(r); r.cut(2, 1); r.elect(2) }, 3600 * ms},
		"slow disks, leader cut off": {func(r *rig) { r.setDisks(time.Second, 1, 2, 3); r.cut(clientNode, 1); r.elect(1) }, 3600 * ms},
		"slow election":              {func(r *rig) { r.setDisks(50*ms, 1, 2, 3) }, 4100 * ms},
		"slow link":                  {func(r *rig) { r.crash(3); r.setLatency(2, 1, time.Second); r.elect(1) }, 7400 * ms},
		"distant client":             {func(r *rig) { r.crash(3); r.setLatency(clientNode, 1, time.Second); r.elect(1) }, 7400 * ms},
		"rare long delay": {func(r *rig) {
			r.changeNetwork(func(n *netsim.Network) {
				n.Reorder = netsim.Always / 100_000
				n.Detour = netsim.Range{Max: time.Minute}
			})
		}, 3600 * ms},
	} {
		t.Run(name, func(t *testing.T) {
			r := newRig(3)
			test.fault(r)
			r.update(Disruption)
			expect.Equal(t, "the client's time bound with 3 servers (UsualBound)", r.access.UsualBound, test.want)
		})
	}
}

func TestOnlyAHangingLeaderAddsTakeoverTime(t *testing.T) {
	r := newRig(3)
	r.setDisks(time.Hour, 1)
	r.elect(1)
	expect.Equal(t, "takeover time while the leader can commit without its disk", r.access.Takeover, 0)
	r.cut(1, 3)
	r.update(Degradation)
	expect.Equal(t, "takeover time when the leader needs its own disk", r.access.Takeover, 3900*ms)
	r.elect(2)
	expect.Equal(t, "takeover time under the next leader", r.access.Takeover, 0)
}
