package liveness

import (
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
)

func TestOnlyAFaultRestartsTheBoundOfAStableMajority(t *testing.T) {
	r := newRig(5)
	expectState := func(step string, mustElect bool, since netsim.Time) {
		t.Helper()
		expect.Equal(t, step+": the majority must elect a leader", r.monitor.majority.mustElect, mustElect)
		expect.Equal(t, step+": start of the majority's time bound", r.monitor.majority.unchangedSince, since)
	}
	r.update(noFault)
	expectState("before any fault", true, 0)

	faultAt := r.sim.Now()
	r.update(Disruption)
	expectState("after a fault at 10s", true, faultAt)

	r.wait(time.Second)
	r.changeNetwork(func(n *netsim.Network) { n.Latency = netsim.Exactly(200 * ms) })
	r.update(Disruption)
	expectState("from 11s, with a latency too high for an election", false, faultAt)
}
