package hunt_test

import (
	"testing"
	"time"

	"raftarium/netsim/cluster/hunt"
)

// S3 crashes, but slow links deliver its messages of the latest term to S4 and S5 for seconds. They
// keep following S3, and the others have no majority. This stall is not a violation.
func TestALeaderThatIsHeardLateIsWaitedFor(t *testing.T) {
	o := hunt.Default(ours())
	o.For = 30 * time.Second
	r, err := hunt.Run(ours(), hunt.Scenario(o, 4878))
	if err != nil {
		t.Fatal(err)
	}
	if v, failed := r.First(); failed {
		t.Errorf("%s", v.Text)
	}
}
