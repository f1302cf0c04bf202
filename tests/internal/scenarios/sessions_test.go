package scenarios

import (
	"fmt"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// sessionExpired checks that the payment is made once. The client learns that the result is
// unknown, and does not retry.
func sessionExpired(r *run) {
	view := r.to(2900 * time.Millisecond)
	expect.Equal(r.t, "c1's last operation has expired", view.Clients[0].Last.Expired, true)
	expect.Equal(r.t, "the value of c1's last operation", view.Clients[0].LastOp.Value, "paid;")
	expect.Equal(r.t, "c1 still waits", view.Clients[0].Busy, false)
	if s := view.Servers[0].KV.Sessions; expect.Len(r.t, "s1's sessions at 2.9s", s, 1) {
		expect.Equal(r.t, "the client of s1's remaining session", s[0].Client, 2)
	}
	v := r.end()
	if !v.OK() {
		r.t.Errorf("got the violations %+v, want none", v.Violations)
	}
	expect.Equal(r.t, "the verdict on linearizability", v.Linearizable, check.Yes)
	expect.Equal(r.t, "c1's final read", r.read(1), "opened;paid;")
	expect.Equal(r.t, "expired operations", r.view.Stats.Expired, 1)
}

// TestWithoutGivingUpThePaymentIsMadeTwice checks the statement about the rule in the header of
// session-expired.txt.
func TestWithoutGivingUpThePaymentIsMadeTwice(t *testing.T) {
	for _, seed := range seeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := open(t, "session-expired.txt", seed, func(sc *script.Scenario) { sc.Config.Without = []string{"give-up-expired"} })
			expect.Equal(t, "exactly once holds without the rule give-up-expired", r.end().ExactlyOnce, false)
			expect.Equal(t, "c1's final read", r.read(1), "opened;paid;paid;")
		})
	}
}
