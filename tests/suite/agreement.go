package suite

import (
	"strings"
	"time"

	"raftarium/raft"
)

// basicAgree implements [BasicAgree].
func basicAgree(r *run) {
	u := r.users[0]
	var last raft.Index
	for range 3 {
		index := r.commit(u, r.test.Servers)
		if last != 0 && index != last+1 {
			failf("an operation was committed at index %d, but it should directly follow the previous operation, which is at index %d", index, last)
		}
		last = index
	}
	r.healAndVerify()
}

// rpcBytes implements [RPCBytes].
func rpcBytes(r *run) {
	const commands, size = 10, 5000
	u := r.users[0]
	r.commit(u, r.test.Servers)
	before := r.traffic.bytes
	for range commands {
		r.commitPadded(u, strings.Repeat("z", size), r.test.Servers)
	}
	sent, limit := r.traffic.bytes-before, r.test.Servers*commands*size+50_000
	if sent > limit {
		failf("the servers sent %d bytes to agree on %d commands of %d bytes, but the limit is %d bytes", sent, commands, size, limit)
	}
	r.healAndVerify()
}

// followerFailure implements [FollowerFailure].
func followerFailure(r *run) {
	u := r.users[0]
	r.commit(u, 3)
	leader := r.oneLeader()
	r.disconnect(r.serverAfter(leader, 1))
	r.commitTwice(u, 2)
	leader = r.oneLeader()
	r.disconnect(r.serverAfter(leader, 1), r.serverAfter(leader, 2))
	r.expectNoCommit(2*electionTimeout, u)
	r.healAndVerify()
}

// leaderFailure implements [LeaderFailure].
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

// failAgree implements [FailAgree].
func failAgree(r *run) {
	u := r.users[0]
	r.commit(u, 3)
	leader := r.oneLeader()
	gone := r.serverAfter(leader, 1)
	r.disconnect(gone)
	for range 2 {
		r.commitTwice(u, 2)
	}
	r.connect(gone)
	r.commitTwice(u, 3)
	r.healAndVerify()
}

// failNoAgree implements [FailNoAgree].
func failNoAgree(r *run) {
	u, blocked := r.users[0], r.users[1]
	r.commit(u, 5)
	r.findLeader(blocked)
	leader := r.oneLeader()
	gone := []raft.ID{r.serverAfter(leader, 1), r.serverAfter(leader, 2), r.serverAfter(leader, 3)}
	r.disconnect(gone...)
	r.expectNoCommit(2*electionTimeout, blocked)
	r.connect(gone...)
	r.oneLeader()
	r.commit(u, 5)
	r.healAndVerify()
}

// concurrentStarts implements [ConcurrentStarts].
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
			failf("two operations, %q from %s and %q from %s, are both at index %d", other.op, other.id, u.op, u.id, u.index)
		}
		taken[u.index] = u
	}
	r.healAndVerify()
}

// rejoin implements [Rejoin]. Two leaders are disconnected in turn, and each must adopt its successor's log when it
// returns.
func rejoin(r *run) {
	u, waiting := r.users[0], r.users[1:]
	r.commit(u, 3)
	r.findLeader(waiting...)
	first := r.oneLeader()
	r.strandLeader(first, waiting)
	r.commit(u, 2)
	second := r.oneLeader()
	r.disconnect(second)
	r.connect(first)
	r.commit(u, 2)
	r.connect(second)
	r.commit(u, 3)
	r.healAndVerify()
}

// backup implements [Backup]. Leaders with 49 uncommitted entries return one after another, and the logs must be
// repaired quickly each time.
func backup(r *run) {
	const many = 49
	u, firstMany, secondMany := r.users[0], r.users[1:1+many], r.users[1+many:]
	r.commit(u, 5)
	r.findLeader(firstMany...)
	// The leader and one follower get entries that the other servers lack.
	first := r.oneLeader()
	partner := r.serverAfter(first, 1)
	others := []raft.ID{r.serverAfter(first, 2), r.serverAfter(first, 3), r.serverAfter(first, 4)}
	r.disconnect(others...)
	r.leaveUncommitted(first, firstMany)
	// The other three servers continue.
	r.disconnect(first, partner)
	r.connect(others...)
	for range many {
		r.commit(u, 3)
	}
	r.findLeader(secondMany...)
	// Among these three, the leader and one follower get entries that the others lack.
	second := r.oneLeader()
	third := others[0]
	if third == second {
		third = others[1]
	}
	r.disconnect(third)
	r.leaveUncommitted(second, secondMany)
	// The first leader and its follower reconnect to a server with a newer log.
	r.disconnect(others...)
	before := r.traffic.refusals
	r.connect(first, partner, third)
	for range many {
		r.commit(u, 3)
	}
	r.connect(others...)
	r.commit(u, 5)
	if n := r.traffic.refusals - before; n > maxRefusals {
		failf("the followers refused %d AppendEntries requests before their logs matched, but the limit is %d; a leader should back up by a whole term at a time", n, maxRefusals)
	}
	r.healAndVerify()
}

// maxRefusals is how many appends the four followers may refuse in total. Each needs one refusal per term, plus a few
// for messages in flight.
const maxRefusals = 40

// count implements [Count].
func count(r *run) {
	const commands = 10
	r.oneLeader()
	if n := r.traffic.requests; n < 1 || n > 30 {
		failf("the servers sent %d requests for the first election, but the test expects 1 to 30", n)
	}
	r.findLeader(r.users...)
	term := r.term()
	before := r.traffic.requests
	for _, u := range r.users {
		r.commit(u, 1)
	}
	if after := r.term(); after != term {
		failf("the term went from %d to %d, although there was no fault", term, after)
	}
	if n, most := r.traffic.requests-before, (commands+1+3)*3; n > most {
		failf("the servers sent %d requests for %d commands, but the limit is %d", n, commands, most)
	}
	r.wait(electionTimeout)
	before = r.traffic.requests
	r.wait(electionTimeout)
	if n := r.traffic.requests - before; n > 3*20 {
		failf("the servers sent %d requests in one idle second, but the limit is %d", n, 3*20)
	}
	r.healAndVerify()
}
