// Package exam tests exercise 7, exactly-once operations.
//
// [Exercise] lists the graded tests, most of which run a simulated cluster. steps.go maps README steps to tests and to
// checks, which have no points of their own and mostly feed events to a probe (one isolated machine).
//
// The tests are in exam.go and rules.go (narrower cases), and most checks in checks.go. An offer is the state that a
// server hands to Raft for compaction.
package exam

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	service "raftarium/tests/exercises/06-service/exam"
	"raftarium/tests/exercises/internal/servicetest"
	"raftarium/tests/exercises/lab"
)

// waitLimit is how long to wait without progress. It allows for several elections.
const waitLimit = 2 * time.Second

// Exercise returns exercise 7: exactly once.
func Exercise() lab.Exercise {
	return lab.Listed("07-exactly-once", lab.Exercise{
		Steps: steps(), Checks: checks(), CreditsSteps: true, Earlier: service.Exercise,

		Judged: []check.Property{check.ExactlyOnce, check.Linearizability, check.StateMachineSafety, check.Progress},
		Tests: []lab.Test{
			{
				Name: "lost-answer", Points: 4, Config: size(3, 1), Section: "§8",
				What: "an operation whose reply was lost is retried, and takes effect once",
				Play: lab.Steps(lostReply),
			},
			{
				Name: "doubled", Points: 2, Config: duplicating, Section: "§8",
				What: "a request that the network duplicates takes effect once",
				Play: lab.Steps(func(r *lab.T) { runLoad(r, 2*time.Second) }),
			},
			{
				Name: "two-leaders", Points: 3, Config: size(5, 3), Section: "§8", Seeds: 4,
				What: "an operation that two leaders accept takes effect once",
				Play: lab.Steps(twoLeaders),
			},
			{
				Name: "after-a-crash", Points: 3, Config: size(3, 1), Section: "§8",
				What: "an operation that took effect before a crash is not repeated after the restart",
				Play: lab.Steps(afterACrash),
			},
			{
				Name: "in-snapshots", Points: 3, Config: compacting, Section: "§7, §8", Machine: "server",
				What: "a server that starts from a snapshot recognizes retries of earlier operations",
				Play: lab.Steps(inSnapshots),
			},
			{
				Name: "churn", Points: 2, Config: unreliable, Seeds: 3,
				What: "the servers agree despite crashes, partitions, lost messages and snapshots",
				Play: lab.Steps(churn),
			},
			lab.Course(2, "TestUnreliableOneKey", "the course's test in which clients append to one key over an unreliable network"),
			lab.Course(2, "TestPersistConcurrentUnreliable", "the course's test with crashes, several clients and an unreliable network"),
			servicetest.OneServer(3),
			{
				Name: "old-requests", Points: 2, Section: "§8", Config: size(3, 1), Seeds: 1, Machine: "server",
				What: "a request has no effect if it arrives again after its client's later operations",
				Play: lab.Steps(oldRequests),
			},
			{
				Name: "duplicate", Points: 1, Section: "§8", Config: size(3, 1), Seeds: 1, Machine: "server",
				What: "a server reports a repeated operation in Performed",
				Play: lab.Steps(overlappingRetry),
			},
			lab.Sound(1, size(5, 4), "load append 1", "loss 20%", "crash leader", "restart all"),
			lab.Hunt(3, size(3, 1), func(r *lab.T) { r.Appends(waitLimit, 0, 3) }),
		},
	})
}

func size(servers, clients int) func(*script.Config) {
	return func(c *script.Config) { c.Servers, c.Clients, c.Keys = servers, clients, 2 }
}

var duplicating = lab.Settings("servers 3", "clients 4", "keys 2", "duplicate 50%", "reorder 20%")

var compacting = lab.Settings("servers 3", "clients 2", "keys 2", "snapshot 400")

var unreliable = lab.Settings("servers 5", "clients 5", "keys 2", "snapshot 800", "latency 1ms..20ms", "loss 8%", "duplicate 8%")

// runLoad runs an append workload and waits for the servers to converge.
func runLoad(r *lab.T, length time.Duration) {
	r.Do("load append 2")
	r.Wait(length)
	r.Do("load none")
	r.Answered(waitLimit)
	r.Alike(waitLimit)
}

// expectOnce checks that x holds n numbers on every server, each once and in order.
func expectOnce(r *lab.T, n int) { r.Everywhere(waitLimit, "x", lab.Numbers(n)) }

// setReplyLinks applies verb, "cut" or "mend", to every link into client c.
func setReplyLinks(r *lab.T, verb string, c kv.ClientID) {
	for _, id := range r.Others() {
		r.Do("%s %v -> %v", verb, id, c)
	}
}

// lostReply checks that an Append whose reply is lost takes effect once, and retries keep their Seq. It also runs
// retryAfterLost and forceRetry.
func lostReply(r *lab.T) {
	requireSameSeq(r) // otherwise a client bug would be blamed on the server
	for i := range 6 {
		if i%2 == 0 {
			r.Ask(1, waitLimit, "append", fmt.Sprintf("x %d.", i))
			continue
		}
		setReplyLinks(r, "cut", 1)
		r.Do("append c1 x %d.", i)
		r.Wait(lab.Millis(700))
		if len(r.Busy(1)) == 0 {
			r.Fatalf("c1 reported a result, although no reply could have reached it")
		}
		setReplyLinks(r, "mend", 1)
		r.Prefix("after c1's reply was lost, so that it had to retry: ").Answered(waitLimit, 1)
	}
	expectOnce(r, 6)
	retryAfterLost(r)
	forceRetry(r, func() {})
	r.Seedless(func() { servicetest.ExpectOneNumber(r) })
}

// forceRetry lets C1's Append take effect but drops the reply, and calls disturb before the client can retry. Faults at
// fixed times can't guarantee this, because a slow client may still be looking for the leader.
func forceRetry(r *lab.T, disturb func()) {
	const value = "once."
	r.Do("lose reply c1")
	r.Do("append c1 z %s", value)
	hasValue := func(id raft.ID) bool { return r.Value(id, "z") != "" }
	r.Until(waitLimit, "some server should apply c1's Append", func() bool { return slices.ContainsFunc(r.Others(), hasValue) })

	disturb()
	r.Prefix("after c1's reply was lost, so that it had to retry: ").Answered(waitLimit, 1)
	r.Everywhere(waitLimit, "z", value)
}

// twoLeaders checks that a retry under a new leader takes effect once.
func twoLeaders(r *lab.T) {
	r.Do("load append 2")
	for round := range 6 {
		r.Wait(lab.Millis(100 + r.Draw(200, uint64(round))))
		line := "heal"
		if l := r.Leader(); round%2 == 0 && l != raft.None {
			companion := r.Others(l)[r.Draw(4, uint64(round), 1)]
			line = fmt.Sprintf("isolate %v %v", l, companion)
		}
		r.Do("%s", line)
	}
	r.DoAll("heal", "load none")
	r.Answered(waitLimit)
	r.Alike(waitLimit)

	forceRetry(r, func() {
		leader := r.Elected(waitLimit)
		r.Do("crash %v", leader)
		r.Another(waitLimit, leader)
		r.Do("restart %v", leader)
	})
}

// afterACrash checks that retries are recognised after a whole-cluster crash.
func afterACrash(r *lab.T) {
	for i := range 4 {
		setReplyLinks(r, "cut", 1)
		r.Do("append c1 x %d.", i)
		r.Wait(lab.Millis(500))
		r.Do("crash all")
		setReplyLinks(r, "mend", 1)
		r.Do("restart all")
		r.Answered(waitLimit, 1)
	}
	expectOnce(r, 4)
	forceRetry(r, func() { r.DoAll("crash all", "restart all") })
}

// inSnapshots checks that a retry is recognised after compaction and a restart. It then checks the offers' contents.
func inSnapshots(r *lab.T) {
	offers := servicetest.CountOffers(r)
	r.Ask(1, waitLimit, "append", "x 0.")
	setReplyLinks(r, "cut", 1)
	r.Do("append c1 x 1.")
	r.Wait(lab.Millis(300))
	for i := range 40 {
		r.Ask(2, waitLimit, "put", fmt.Sprintf("y another-value-%d", i))
	}
	offers.ExpectSnapshot(r, 40)
	r.DoAll("crash all", "restart all")
	if first := r.Server(1).Raft.FirstIndex(); first < 10 {
		r.AtEntry(1, first).Fatalf("s1's log still begins at index %d after 40 operations. It should have been compacted by now", first)
	}
	setReplyLinks(r, "mend", 1)
	r.Answered(waitLimit, 1)
	expectOnce(r, 2)

	r.Seedless(func() {
		const maxInterludes = 3
		commands := servicetest.Appends(12)
		servicetest.ExpectEqualBytes(r)
		servicetest.ExpectTrueOffers(r, slices.Concat(commands, commands))
		servicetest.ExpectNoSecondEffectAfterRestore(r)
		servicetest.ExpectTrueResultsAfterRestore(r, maxInterludes)
		servicetest.ExpectAnyText(r)
	})
}

// churn checks that the servers converge after random faults and a restart from snapshots.
func churn(r *lab.T) {
	offers := servicetest.CountOffers(r)
	r.Do("load append 2")
	for round := range 8 {
		r.Wait(lab.Millis(150 + r.Draw(250, uint64(round))))
		id := raft.ID(r.Draw(5, uint64(round), 1) + 1)
		line := "isolate " + id.String()
		switch {
		case !r.Server(id).Up:
			line = "restart " + id.String()
		case round%3 == 1:
			line = "crash " + id.String()
		case round%3 == 2:
			line = "heal"
		}
		r.Do("%s", line)
	}
	r.Settle(2 * waitLimit)
	r.Alike(waitLimit)

	// Slow clients may not have filled the log, but these large values will.
	const operations = 4
	for range operations {
		r.Ask(1, waitLimit, "put", "x "+strings.Repeat("v", r.Config().Snapshot))
	}
	st := r.Stats()
	offers.ExpectSnapshot(r, int(st.Puts+st.Appends))
	r.DoAll("crash all", "restart all")
	r.Ask(1, waitLimit, "put", "x v")
	r.Alike(waitLimit)
}
