package liveness

import (
	"testing"
	"time"

	"raftarium/netsim"
)

func TestOnlyAFaultRestartsTheBoundOfAStableMajority(t *testing.T) {
	r := newRig(5)
	expect := func(step string, mustElect bool, since netsim.Time) {
		t.Helper()
		if got := r.monitor.majority; got.mustElect != mustElect || got.unchangedSince != since {
			t.Errorf("%s: got mustElect %v, unchanged since %v, want %v and %v", step, got.mustElect, got.unchangedSince, mustElect, since)
		}
	}
	r.update(noFault)
	expect("no fault", true, 0)

	faultAt := r.sim.Now()
	r.update(Disruption)
	expect("a fault", true, faultAt)

	r.wait(time.Second)
	r.changeNetwork(func(n *netsim.Network) { n.Latency = netsim.Exactly(200 * ms) })
	r.update(Disruption)
	expect("too slow for an election", false, faultAt)
}
