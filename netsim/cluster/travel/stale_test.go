package travel

import (
	"fmt"
	"testing"

	"raftarium/netsim/cluster"
)

// staleEvents are event numbers of other runs: too small and too large.
var staleEvents = []int{2, 374, 90000}

func TestEventNumberDoesNotChangeTheTimeOfAnAction(t *testing.T) {
	for _, event := range staleEvents {
		text := fmt.Sprintf("clients 1\nworkload none\nat 3s event %d crash s3", event)
		s, err := cluster.Open(ours(), parse(t, text), cluster.Options{})
		must(t, err)
		s.AdvanceTo(4 * second)
		equal(t, "time of the crash", s.Scenario().Steps[0].At, 3*second)
		equal(t, "digest with time travel", goTo(open(t, text), 4*second), s.Digest())
	}
}

func TestEventNumberDoesNotChangeTheForkOrEndOfAFuture(t *testing.T) {
	for _, event := range staleEvents {
		text := fmt.Sprintf(`"needs raftarium format 2"
			workload none
			future 1 until 5s event %[1]d
			future 2 from 1 at 3s until 4s event %[1]d
			at 3s event %[1]d crash s3`, event)
		r := open(t, text)
		for !r.Survey(50) {
		}
		equal(t, "fork", r.futures[1].Fork().At, 3*second)
		equal(t, "end of future 1", r.futures[0].End().At, 5*second)
		equal(t, "end of future 2", r.futures[1].End().At, 4*second)

		r = open(t, text)
		goTo(r, 5*second)
		r.Switch(r.futures[1])
		r.finish()
		equal(t, "time after a switch", r.Now().At, 4*second)
	}
}
