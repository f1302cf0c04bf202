package exam

// The tests in this file each check one rule of the README.

import (
	"raftarium/tests/exercises/internal/servicetest"
	"raftarium/tests/exercises/lab"
)

// oldRequests lets the network repeat all requests of a client, twice. The first is a Get, which a
// service may perform again, but which must not lower the client's sequence number.
func oldRequests(r *lab.T) {
	r.Ask(1, soon, "get", "x")
	r.Appends(soon, 0, 4)
	r.Ask(1, soon, "get", "x")
	leader := r.Elected(soon)
	repeating := r.Rule("A server skips every write whose sequence number is not higher than that of the client's last applied operation, and that number never decreases")
	for range 2 {
		repeating.Do("resend c1 -> %v", leader)
		repeating.Wait(lab.Millis(100))
	}
	repeating.Everywhere(soon, "x", lab.Numbers(4))
}

// duplicate puts a request into the log a second time, before the server has applied the first copy.
func duplicate(r *lab.T) {
	servicetest.RequirePerformed(r, "a repeated operation has an element too, with Duplicate")
	r.Appends(soon, 0, 1)
	leader := r.Elected(soon)
	r.Do("latency 10ms")
	for _, id := range r.Others(leader) {
		r.Do("latency %v %v 40ms", leader, id)
	}
	r.Do("append c1 x 1. via %v", leader)
	r.Wait(lab.Millis(30))
	r.Do("resend c1 -> %v", leader)
	r.Wait(lab.Millis(300))
	once(r, 2)
}
