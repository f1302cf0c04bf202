package suite

import (
	"strings"
	"time"

	"raftarium/raft"
)

// basicAgree is the test of [BasicAgree].
func basicAgree(r *run) {
	u := r.users[0]
	var last raft.Index
	for range 3 {
		index := r.commit(u, r.test.Servers)
		if last != 0 && index != last+1 {
			failf("an operation went to index %d, right after the one at %d", index, last)
		}
		last = index
	}
	r.healAndVerify()
}

// rpcBytes is the test of [RPCBytes].
func rpcBytes(r *run) {
	const commands, size = 10, 5000
	u := r.users[0]
	r.commit(u, r.test.Servers)
	before := r.seen.bytes
	for range commands {
		r.commitPadded(u, strings.Repeat("z", size), r.test.Servers)
	}
	sent, most := r.seen.bytes-before, r.test.Servers*commands*size+50_000
	if sent > most {
		failf("servers sent %d bytes to agree on %d commands of %d bytes, more than %d", sent, commands, size, most)
	}
	r.healAndVerify()
}

// followerFailure is the test of [FollowerFailure].
func followerFailure(r *run) {
	u := r.users[0]
	r.commit(u, 3)
	leader := r.oneLeader()
	r.disconnect(r.after(leader, 1))
	r.commitTwice(u, 2)
	leader = r.oneLeader()
	r.disconnect(r.after(leader, 1), r.after(leader, 2))
	r.expectNoCommit(2*electionTimeout, u)
	r.healAndVerify()
}

// leaderFailure is the test of [LeaderFailure].
func leaderFailure(r *run) {
	u := r.users[0]
	r.commit(u, 3)
	leader := r.oneLeader()
	r.disconnect(leader)
	r.commitTwice(u, 2)
	leader = r.oneLeader()
	r.disconnect(leader)
	r.expectNoCommit(2*electionTimeout, r.users[1:]...)
	r.healAndVerify()
}

// failAgree is the test of [FailAgree].
func failAgree(r *run) {
	u := r.users[0]
	r.commit(u, 3)
	leader := r.oneLeader()
	gone := r.after(leader, 1)
	r.disconnect(gone)
	for range 2 {
		r.commitTwice(u, 2)
	}
	r.connect(gone)
	r.commitTwice(u, 3)
	r.healAndVerify()
}

// failNoAgree is the test of [FailNoAgree].
func failNoAgree(r *run) {
	u, waits := r.users[0], r.users[1]
	r.commit(u, 5)
	r.findLeader(waits)
	leader := r.oneLeader()
	gone := []raft.ID{r.after(leader, 1), r.after(leader, 2), r.after(leader, 3)}
	r.disconnect(gone...)
	r.expectNoCommit(2*electionTimeout, waits)
	r.connect(gone...)
	r.oneLeader()
	r.commit(u, 5)
	r.healAndVerify()
}

// concurrentStarts is the test of [ConcurrentStarts].
func concurrentStarts(r *run) {
	r.oneLeader()
	r.findLeader(r.users...)
	for _, u := range r.users {
		u.startAppend("")
	}
	r.await(2*time.Second, r.users...)
	taken := map[raft.Index]*user{}
	for _, u := range r.users {
		if other := taken[u.index]; other != nil {
			failf("both %q of %s and %q of %s are at index %d", other.op, other.id, u.op, u.id, u.index)
		}
		taken[u.index] = u
	}
	r.healAndVerify()
}

// rejoin is the test of [Rejoin]. Two disconnected leaders, one after the other, replace their
// uncommitted entries with those of their successors.
func rejoin(r *run) {
	u, waiting := r.users[0], r.users[1:]
	r.commit(u, 3)
	r.findLeader(waiting...)
	first := r.oneLeader()
	r.strand(first, waiting)
	r.commit(u, 2)
	second := r.oneLeader()
	r.disconnect(second)
	r.connect(first)
	r.commit(u, 2)
	r.connect(second)
	r.commit(u, 3)
	r.healAndVerify()
}

// backup is the test of [Backup]. Leaders with fifty uncommitted entries return one after another,
// and the logs must be repaired quickly each time.
func backup(r *run) {
	const many = 49
	u, firstMany, secondMany := r.users[0], r.users[1:1+many], r.users[1+many:]
	r.commit(u, 5)
	r.findLeader(firstMany...)
	// The leader and one follower get entries that the other servers lack.
	first := r.oneLeader()
	partner := r.after(first, 1)
	others := []raft.ID{r.after(first, 2), r.after(first, 3), r.after(first, 4)}
	r.disconnect(others...)
	r.leaveUncommitted(first, firstMany)
	// The other three servers continue.
	r.disconnect(first, partner)
	r.connect(others...)
	for range many {
		r.commit(u, 3)
	}
	r.findLeader(secondMany...)
	// A leader and a follower of these three get entries that the other servers lack.
	second := r.oneLeader()
	third := others[0]
	if third == second {
		third = others[1]
	}
	r.disconnect(third)
	r.leaveUncommitted(second, secondMany)
	// The first leader and its follower return to a server with a newer log.
	r.disconnect(others...)
	before := r.seen.refusals
	r.connect(first, partner, third)
	for range many {
		r.commit(u, 3)
	}
	r.connect(others...)
	r.commit(u, 5)
	if n := r.seen.refusals - before; n > mostRefusals {
		failf("servers refused %d appends until their logs were in line, more than %d: they went back entry by entry", n, mostRefusals)
	}
	r.healAndVerify()
}

// mostRefusals is the maximum number of appends that four followers may refuse. Each needs a few
// refusals, one per term, and some more for messages in flight.
const mostRefusals = 40

// count is the test of [Count].
func count(r *run) {
	const commands = 10
	r.oneLeader()
	if n := r.seen.requests; n < 1 || n > 30 {
		failf("servers sent %d requests for the first election, want 1 to 30", n)
	}
	r.findLeader(r.users...)
	term := r.term()
	before := r.seen.requests
	for _, u := range r.users {
		r.commit(u, 1)
	}
	if after := r.term(); after != term {
		failf("the term went from %d to %d, though nothing failed", term, after)
	}
	if n, most := r.seen.requests-before, (commands+1+3)*3; n > most {
		failf("servers sent %d requests for %d commands, more than %d", n, commands, most)
	}
	r.wait(electionTimeout)
	before = r.seen.requests
	r.wait(electionTimeout)
	if n := r.seen.requests - before; n > 3*20 {
		failf("servers sent %d requests in one second of peace, more than %d", n, 3*20)
	}
	r.healAndVerify()
}
