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
	if s := view.Servers[0].KV.Sessions; len(s) != 1 || s[0].Client != 2 {
		r.t.Errorf("at 2.9s s1 has the sessions %+v, want that of c2 alone", s)
	}
	v := r.end()
	if !v.OK() || v.Linearizable != check.Yes {
		r.t.Errorf("got %+v, want a linearizable run without violations", v)
	}
	expect.Equal(r.t, "c1's final read", r.read(1), "opened;paid;")
	expect.Equal(r.t, "expired operations", r.view.Stats.Expired, 1)
}

// TestWithoutGivingUpThePaymentIsMadeTwice checks the statement about the rule in the header of
// session-expired.txt.
func TestWithoutGivingUpThePaymentIsMadeTwice(t *testing.T) {
	for _, seed := range seeds {
		r := open(t, "session-expired.txt", seed, func(sc *script.Scenario) { sc.Config.Without = []string{"give-up-expired"} })
		expect.Equal(t, fmt.Sprintf("seed %d: exactly once holds without give-up-expired", seed), r.end().ExactlyOnce, false)
		expect.Equal(t, fmt.Sprintf("seed %d: c1's final read", seed), r.read(1), "opened;paid;paid;")
	}
}
