package suite

import (
	"strconv"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

const (
	rounds = 3 // in a generic test
	// roundLength is how long the clients work in each round of the generic test.
	roundLength = 5 * time.Second
	// electionTimeout is the time that the course allows for an election.
	electionTimeout = time.Second
	// roundOverhead is the extra time that the course's test takes at the end of a round, beyond its pauses.
	roundOverhead = 800 * time.Millisecond
)

var allServers = script.Target{All: true}

// Generic returns t set up with the scenario that ten of the twelve service tests use. In each of three rounds, new
// clients append to their own keys and read them, under the faults that t selects. Each key must then contain every
// Append exactly once, in order.
func Generic(t Test) Test {
	return t.withScenario(generic, rounds*(roundLength+t.faultTime()+roundOverhead))
}

func generic(r *run) {
	reader := r.newUsers(1)[0]
	for range rounds {
		users := r.newUsers(r.test.Clients)
		for _, u := range users {
			u.key = strconv.Itoa(u.number)
			u.next = (*user).nextMixedOp
			u.begin(kv.Put, u.key, "")
		}
		r.injectFaults(users)
		r.await(opTimeout, users...)
		r.wait(roundOverhead)
		r.expectShortLogs()
		for _, u := range users {
			got := reader.get(u.key)
			if err := checkAppends(got, u.number, u.appends); err != nil {
				u.failAppends(got, "after %s's Appends to %s: %w", u.id, u.key, err)
			}
			if string(got) != string(u.written) {
				u.failAppends(got, "%s holds %q, but %s wrote %q", u.key, shorten(got), u.id, shorten(u.written))
			}
		}
	}
}

// OneKey returns t with a scenario in which all clients append concurrently to one key. The value must contain every
// Append exactly once, in each client's order.
func OneKey(t Test) Test { return t.withScenario(oneKey, 4*time.Second) }

func oneKey(r *run) {
	const key, each = "k", 10
	users := r.newUsers(1 + r.test.Clients)
	reader, users := users[0], users[1:]
	reader.put(key, "")
	for _, u := range users {
		u.key = key
		u.next = func(u *user) {
			if u.appends < each {
				u.startAppend("")
			}
		}
		u.next(u)
	}
	r.await(opTimeout, users...)
	got := reader.get(key)
	length := 0
	for _, u := range users {
		if err := checkAppends(got, u.number, each); err != nil {
			u.failAppends(got, "%s's Appends: %w", u.id, err)
		}
		length += len(u.written)
	}
	if length != len(got) && !r.hasRepeatedWrite() {
		reader.done.failResult("%s holds %d bytes, but only %d were appended: %q", key, len(got), length, shorten(got))
	}
}

// The parts of onePartition.
const (
	inMajority = "Progress in majority"
	inMinority = "No progress in minority"
	afterHeal  = "Completion after heal"
)

// OnePartition returns t with a scenario that isolates the leader in the largest possible minority. The majority must
// make progress and the minority must not. Blocked operations must complete once the network heals.
func OnePartition(t Test) Test { return t.withScenario(onePartition, 5*time.Second) }

func onePartition(r *run) {
	const key = "1"
	if r.test.Servers < 3 {
		failf("this scenario needs at least 3 servers, so that a majority remains without the leader")
	}
	r.begin(inMajority)
	users := r.newUsers(4)
	all, major, minorPut, minorGet := users[0], users[1], users[2], users[3]
	all.put(key, "13")
	leader := r.leader()
	minority := []raft.ID{leader}
	for 2*(len(minority)+1) < r.test.Servers {
		minority = append(minority, r.serverAfter(leader, len(minority)))
	}
	r.split(minority, []*user{minorPut, minorGet}, major)
	major.put(key, "14")
	major.expect(key, "14")

	r.begin(inMinority)
	minorPut.begin(kv.Put, key, "15")
	minorGet.begin(kv.Get, key, "")
	r.wait(time.Second)
	expectNoReply(minorPut, minorGet)
	major.expect(key, "14")
	major.put(key, "16")
	major.expect(key, "16")
	expectNoReply(minorPut, minorGet)

	r.begin(afterHeal)
	r.do(script.Heal{})
	r.wait(electionTimeout)
	r.await(3*time.Second, minorPut, minorGet)
	all.expect(key, "15")
}

// expectNoReply checks that no user in the minority has received a reply.
func expectNoReply(users ...*user) {
	for _, u := range users {
		if !u.busy {
			u.done.failResult("%s got a result for %q, though it reaches only a minority, which must not commit anything", u.id, u.op)
		}
	}
}
