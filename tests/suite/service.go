package suite

import (
	"strconv"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// speed checks that sequential Puts take at most 33 ms on average.
func speed(r *run) {
	const puts, limit = 1000, 33 * time.Millisecond
	u := r.newUsers(1)[0]
	u.get("x") // wait for a leader
	start := r.s.Now()
	for i := range puts {
		u.put("x", "x 0 "+strconv.Itoa(i)+" y")
	}
	if each := time.Duration(r.s.Now()-start) / puts; each > limit {
		failf("a Put takes %v on average, but the limit is %v", each, limit)
	}
	u.expect("x", "x 0 "+strconv.Itoa(puts-1)+" y")
}

// linearizable has clients perform random operations on a hundred keys, and leaves the results to the checkers.
func linearizable(r *run) {
	const keys = 100
	users := r.newUsers(r.test.Clients)
	randomOp := func(u *user) {
		if u.stop {
			return
		}
		u.randomOps++
		d := netsim.Draw(r.s.Config().Seed, domainMix, uint64(u.id), u.randomOps, 1)
		kind := [...]kv.Kind{kv.Get, kv.Get, kv.Append, kv.Append, kv.Put}[netsim.Below(netsim.Mix(d, 1), 5)]
		value := ""
		if kind != kv.Get {
			value = appendValue(u.number, int(u.randomOps))
		}
		u.begin(kind, "k"+strconv.FormatUint(netsim.Below(netsim.Mix(d, 2), keys), 10), value)
	}
	for _, u := range users {
		u.next = randomOp
	}
	for range rounds {
		for _, u := range users {
			u.stop = false
			randomOp(u)
		}
		r.injectFaults(users)
		r.await(opTimeout, users...)
		r.wait(roundOverhead)
		r.expectShortLogs()
	}
}

// snapshotRPC isolates one of three servers until it needs a snapshot. Then that server becomes
// part of the only majority.
func snapshotRPC(r *run) {
	u := r.newUsers(1)[0]
	u.put("a", "A")
	r.disconnect(3)
	for i := range 100 {
		u.put(strconv.Itoa(i), strconv.Itoa(i))
	}
	r.wait(electionTimeout)
	u.put("b", "B")
	r.expectShortLogs()
	// The lagging server forms a majority with an up-to-date one.
	r.disconnect(2)
	r.connect(3)
	for _, p := range [...]string{"c", "d"} {
		u.put(p, "of "+p)
	}
	for _, p := range [...][2]string{{"a", "A"}, {"b", "B"}, {"1", "1"}, {"49", "49"}} {
		u.expect(p[0], p[1])
	}
	if r.traffic.chunks == 0 {
		failf("%s was not sent a snapshot", raft.ID(3))
	}
	r.connect(2)
	for _, p := range [...]string{"e", "c"} {
		u.put(p, "again")
		u.expect(p, "again")
	}
}

// snapshotSize checks that the snapshot of a store with one key is small, and that the log is
// short.
func snapshotSize(r *run) {
	const limit = 500
	u := r.newUsers(1)[0]
	for range 200 {
		for _, value := range [...]string{"0", "1"} {
			u.put("x", value)
			u.expect("x", value)
		}
	}
	r.wait(electionTimeout)
	r.expectSnapshots()
	for s := range r.reachable {
		if n := s.Raft.Snapshot.Size; n > limit {
			failf("%s's snapshot takes %d bytes, but the limit is %d", s.ID, n, limit)
		}
	}
	r.expectShortLogs()
}
