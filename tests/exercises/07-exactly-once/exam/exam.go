// Package exam contains the tests of exercise 7.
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
	"raftarium/tests/exercises/internal/servicetest"
	"raftarium/tests/exercises/lab"
)

// soon is the time without progress after which a wait ends. It allows several elections.
const soon = 2 * time.Second

// Exercise returns exercise 7: exactly once.
func Exercise() lab.Exercise {
	return lab.Listed("07-exactly-once", lab.Exercise{
		Steps: steps(), Checks: checks(), CreditsSteps: true, Earlier: earlier,

		Judged: []check.Property{check.ExactlyOnce, check.Linearizability, check.StateMachineSafety, check.Progress},
		Tests: []lab.Test{
			{
				Name: "lost-answer", Points: 4, Config: size(3, 1), Section: "§8",
				What: "an operation whose reply was lost is retried, and takes effect once",
				Play: lab.Steps(lostAnswer),
			},
			{
				Name: "doubled", Points: 2, Config: doubled, Section: "§8",
				What: "a request that the network duplicates takes effect once",
				Play: lab.Steps(func(r *lab.T) { work(r, 2*time.Second) }),
			},
			{
				Name: "two-leaders", Points: 3, Config: size(5, 3), Section: "§8", Seeds: 4,
				What: "an operation that two leaders accept takes effect once",
				Play: lab.Steps(twoLeaders),
			},
			{
				Name: "after-a-crash", Points: 3, Config: size(3, 1), Section: "§8",
				What: "an operation that took effect before a crash is not repeated after it",
				Play: lab.Steps(afterACrash),
			},
			{
				Name: "in-snapshots", Points: 3, Config: compacting, Section: "§7, §8", Machine: "server",
				What: "a server that starts from a snapshot recognizes retries of earlier operations",
				Play: lab.Steps(inSnapshots),
			},
			{
				Name: "churn", Points: 2, Config: churning, Seeds: 3,
				What: "crashes, partitions, loss and snapshots together",
				Play: lab.Steps(churn),
			},
			lab.Course(2, "TestUnreliableOneKey", "the course's test of clients that append to one key, unreliable"),
			lab.Course(2, "TestPersistConcurrentUnreliable", "the course's test with crashes, several clients, unreliable"),
			servicetest.OneServer(3),
			{
				Name: "old-requests", Points: 2, Section: "§8", Config: size(3, 1), Seeds: 1, Machine: "server",
				What: "a request that arrives again after later operations of its client has no effect",
				Play: lab.Steps(oldRequests),
			},
			{
				Name: "duplicate", Points: 1, Section: "§8", Config: size(3, 1), Seeds: 1, Machine: "server",
				What: "a server reports a repeated operation in Performed",
				Play: lab.Steps(duplicate),
			},
			lab.Sound(1, size(5, 4), "load append 1", "loss 20%", "crash leader", "restart all"),
			lab.Hunt(3, size(3, 1), func(r *lab.T) { r.Appends(soon, 0, 3) }),
		},
	})
}

func size(servers, clients int) func(*script.Config) {
	return func(c *script.Config) { c.Servers, c.Clients, c.Keys = servers, clients, 2 }
}

var doubled = lab.Settings("servers 3", "clients 4", "keys 2", "duplicate 50%", "reorder 20%")

var compacting = lab.Settings("servers 3", "clients 2", "keys 2", "snapshot 400")

var churning = lab.Settings("servers 5", "clients 5", "keys 2", "snapshot 800", "latency 1ms..20ms", "loss 8%", "duplicate 8%")

// work lets all clients append for a while.
func work(r *lab.T, length time.Duration) {
	r.Do("load append 2")
	r.Wait(length)
	r.Do("load none")
	r.Answered(soon)
	r.Alike(soon)
}

// once checks that all servers have a value with each of n numbers exactly once and in order.
func once(r *lab.T, n int) { r.Everywhere(soon, "x", lab.Numbers(n)) }

// deaf cuts or restores the links on which replies reach a client.
func deaf(r *lab.T, verb string, c kv.ClientID) {
	for _, id := range r.Others() {
		r.Do("%s %v -> %v", verb, id, c)
	}
}

func lostAnswer(r *lab.T) {
	requireSameNumber(r) // otherwise the server would seem to miss a retry
	for i := range 6 {
		if i%2 == 0 {
			r.Ask(1, soon, "append", fmt.Sprintf("x %d.", i))
			continue
		}
		deaf(r, "cut", 1)
		r.Do("append c1 x %d.", i)
		r.Wait(lab.Millis(700))
		if len(r.Busy(1)) == 0 {
			r.Fatalf("c1 has its answer, though none can have reached it")
		}
		deaf(r, "mend", 1)
		r.Prefix("when c1, whose answer was lost, asks again: ").Answered(soon, 1)
	}
	once(r, 6)
	retryAfterLost(r)
	forceRetry(r, func() {})
	r.Seedless(func() { servicetest.ExpectOneNumber(r) })
}

// forceRetry lets an Append of client 1 take effect, and loses its reply. It calls disturb before the client can
// retry. Faults at fixed times cannot guarantee this, because a slow client may not have found the leader by then.
func forceRetry(r *lab.T, disturb func()) {
	const value = "once."
	r.Do("lose reply c1")
	r.Do("append c1 z %s", value)
	hasValue := func(id raft.ID) bool { return r.Value(id, "z") != "" }
	r.Until(soon, "a server should apply the Append of c1", func() bool { return slices.ContainsFunc(r.Others(), hasValue) })

	disturb()
	r.Prefix("when c1, whose answer was lost, asks again: ").Answered(soon, 1)
	r.Everywhere(soon, "z", value)
}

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
	r.Answered(soon)
	r.Alike(soon)

	forceRetry(r, func() {
		leader := r.Elected(soon)
		r.Do("crash %v", leader)
		r.Another(soon, leader)
		r.Do("restart %v", leader)
	})
}

func afterACrash(r *lab.T) {
	for i := range 4 {
		deaf(r, "cut", 1)
		r.Do("append c1 x %d.", i)
		r.Wait(lab.Millis(500))
		r.Do("crash all")
		deaf(r, "mend", 1)
		r.Do("restart all")
		r.Answered(soon, 1)
	}
	once(r, 4)
	forceRetry(r, func() { r.DoAll("crash all", "restart all") })
}

// inSnapshots repeats a request whose entry has already been applied and compacted.
func inSnapshots(r *lab.T) {
	offers := servicetest.CountOffers(r)
	r.Ask(1, soon, "append", "x 0.")
	deaf(r, "cut", 1)
	r.Do("append c1 x 1.")
	r.Wait(lab.Millis(300))
	for i := range 40 {
		r.Ask(2, soon, "put", fmt.Sprintf("y another-value-%d", i))
	}
	offers.ExpectSnapshot(r, 40)
	r.DoAll("crash all", "restart all")
	if first := r.Server(1).Raft.FirstIndex(); first < 10 {
		r.AtEntry(1, first).Fatalf("the log of s1 still begins at index %d after 40 operations: it should have been compacted", first)
	}
	deaf(r, "mend", 1)
	r.Answered(soon, 1)
	once(r, 2)
	servicetest.ExpectEqualBytes(r)

	commands := servicetest.Appends(12)
	servicetest.ExpectTrueOffers(r, slices.Concat(commands, commands))
	r.Seedless(func() { servicetest.ExpectNoSecondEffectAfterRestore(r) })
}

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
	r.Settle(2 * soon)
	r.Alike(soon)

	// Slow clients may not have filled a log. These few values do, whatever the size of an entry.
	const operations = 4
	for range operations {
		r.Ask(1, soon, "put", "x "+strings.Repeat("v", r.Config().Snapshot))
	}
	st := r.Stats()
	offers.ExpectSnapshot(r, int(st.Puts+st.Appends))
	r.DoAll("crash all", "restart all")
	r.Ask(1, soon, "put", "x v")
	r.Alike(soon)
}
