// Package exam tests exercise 8, linearizable reads.
//
// [Exercise] lists the graded tests, most of which run a simulated cluster. steps.go maps README steps to tests and to
// checks, which have no points of their own and mostly feed events to a probe (one isolated machine).
//
// The tests are in exam.go, rules.go (narrower cases) and safety.go, and the checks in *checks.go. A follower confirms
// a read by echoing the Round of a request sent after the read arrived.
package exam

import (
	"fmt"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	snapshots "raftarium/tests/exercises/05-snapshots/exam"
	"raftarium/tests/exercises/lab"
)

// waitLimit is how long to wait without progress. It allows for several elections.
const waitLimit = 2 * time.Second

// Exercise returns exercise 8: linearizable reads without a log entry.
func Exercise() lab.Exercise {
	judged := append([]check.Property{check.Linearizability}, lab.Raft...)
	return lab.Listed("08-reads", lab.Exercise{
		Steps: steps(), Checks: checks(), CreditsSteps: true, Earlier: snapshots.Exercise,

		Judged: judged,
		Tests: []lab.Test{
			{
				Name: "no-entry", Points: 3, Config: size(3, 1), Section: "§8",
				What: "a Get returns the latest value without adding an entry to the log",
				Play: lab.Steps(noEntry),
			},
			{
				Name: "old-leader", Points: 3, Config: size(5, 2), Section: "§8",
				What: "an old leader doesn't return a value for a Get, even if it doesn't know about the new leader yet",
				Play: lab.Steps(oldLeader),
			},
			{
				Name: "new-leader", Points: 3, Config: size(3, 3), Section: "§8", Seeds: 6,
				What: "a leader doesn't answer a Get until it has committed an entry from its own term",
				Play: lab.Steps(newLeader),
			},
			{
				Name: "lost", Points: 2, Config: size(3, 1), Section: "§8",
				What: "a leader that steps down answers its pending reads with Lost",
				Play: lab.Steps(lostRead),
			},
			{
				Name: "churn", Points: 2, Config: unreliable, Seeds: 4,
				What: "the clients' history is linearizable despite leader changes and lost messages",
				Play: lab.Steps(churn),
			},
			{
				Name: "own-term", Points: 2, Section: "§8", Config: fixedLatency,
				What: "a new leader commits an entry from its own term before it answers a read, even if a lagging follower has confirmed that read",
				Play: lab.Steps(ownTerm),
			},
			{
				Name: "confirms-again", Points: 2, Section: "dissertation 6.4", Config: fixedLatency,
				What: "a follower's reply confirms only the reads that arrived before the leader sent the request",
				Play: lab.Steps(confirmsAgain),
			},
			{
				Name: "old-round", Points: 1, Section: "dissertation 6.4", Config: fixedLatency, Seeds: 1,
				What: "a follower doesn't copy Round when it refuses a request from an earlier term",
				Play: lab.Steps(oldRound),
			},
			{
				Name: "answers", Points: 1, Section: "§8", Config: fixedLatency, Seeds: 1,
				What: "a follower refuses a read, and so does a leader that steps down before it can confirm the read",
				Play: lab.Steps(refusesUnlessLeader),
			},
			{
				Name: "confirmed", Points: 1, Section: "dissertation 6.4", Config: fixedLatency, Seeds: 1,
				What: "a leader answers a read when a majority has confirmed it",
				Play: lab.Steps(answersWhenConfirmed),
			},
			{
				Name: "alone", Points: 1, Section: "dissertation 6.4", Config: size(1, 1), Seeds: 1,
				What: "a single server confirms a read by itself",
				Play: lab.Steps(answersWhenConfirmed),
			},
			lab.Sound(1, size(5, 4), "load mixed 2", "isolate leader", "heal"),
			lab.Hunt(3, size(3, 1), noEntry),
		},
	})
}

func size(servers, clients int) func(*script.Config) {
	return func(c *script.Config) {
		c.Servers, c.Clients, c.Keys, c.Reads = servers, clients, 2, kv.ReadsByIndex
	}
}

var unreliable = lab.Settings("servers 5", "clients 5", "keys 2", "reads index", "latency 1ms..20ms", "loss 5%", "duplicate 5%", "reorder 10%")

// lastRead returns the value that client c last read.
func lastRead(r *lab.T, c kv.ClientID) string { return string(r.See().Clients[c-1].Last.Value) }

// noEntry checks that Gets return the latest value without growing the log.
func noEntry(r *lab.T) {
	for i := range 5 {
		want := fmt.Sprintf("v%d", i)
		r.Ask(1, waitLimit, "put", "x "+want)
		leader := r.Elected(waitLimit)
		last := r.Server(leader).Raft.Last()
		for range 3 {
			r.Hint("A Get can finish only if the leader answers its Read with Done and an Index").Ask(1, waitLimit, "get", "x")
			if v := lastRead(r, 1); v != want {
				r.Fatalf("c1 read %q from key x, although it had just set x to %q", v, want)
			}
		}
		if now := r.Server(leader).Raft.Last(); now != last {
			r.AtEntry(leader, now).Fatalf("%v's log ends at index %d after three Gets, but it ended at index %d before them. A Get must not add an entry", leader, now, last)
		}
	}
}

// oldLeader checks that a replaced leader in a minority serves no reads. It also runs needsMajority.
func oldLeader(r *lab.T) {
	r.Ask(1, waitLimit, "put", "x old")
	old := r.Elected(waitLimit)
	others := r.Others(old)
	// One server still follows the old leader, but two of five are not a majority.
	r.Do("partition %v %v c1 | %s c2", old, others[0], lab.Names(others[1:]...))
	r.Ask(2, waitLimit, "put", "x new")
	r.Do("get c1 x")
	r.Always(time.Second, func() error {
		if len(r.Busy(1)) == 0 {
			return fmt.Errorf(`%v can't reach a majority, but it let c1 read %q from key x after x was set to "new". Before it answers a read, a leader must confirm with a majority that it is still the leader`, old, lastRead(r, 1))
		}
		return nil
	})
	r.Do("heal")
	r.Answered(waitLimit, 1)
	if v := lastRead(r, 1); v != "new" {
		r.Fatalf(`c1 read %q from key x after the network healed, although x was set to "new" before this Get began`, v)
	}
	needsMajority(r)
}

// newLeader checks that a new leader returns the latest value, though its commit index may trail its predecessor's. It
// also runs waitsForCommit.
func newLeader(r *lab.T) {
	for round := range 5 {
		for c := kv.ClientID(1); c <= 2; c++ {
			r.Do("append %v x %v.%d,", c, c, round)
		}
		r.Answered(waitLimit)
		leader := r.Elected(waitLimit)
		var want string
		for _, id := range r.Others() { // in some designs, a follower applies an entry before its leader
			if value := r.Value(id, "x"); len(value) > len(want) {
				want = value
			}
		}
		// The followers do not know yet that the entry is committed.
		r.Do("crash %v", leader)
		r.Until(waitLimit, "another server should become leader", func() bool { return r.Leader() != raft.None })
		r.Ask(3, waitLimit, "get", "x")
		if v := lastRead(r, 3); v != want {
			r.Fatalf("c3 read %q from key x under a new leader, although %q was already committed", v, want)
		}
		r.Do("restart all")
	}
	waitsForCommit(r) // in a run, the first commit often beats the client
}

// lostRead checks that a deposed leader drops pending reads, and the client's retry succeeds. It also runs givesUpRead.
func lostRead(r *lab.T) {
	r.Ask(1, waitLimit, "put", "x a")
	old := r.Elected(waitLimit)
	r.Do("partition %v c1 | %s", old, lab.Names(r.Others(old)...))
	r.Do("get c1 x")
	r.Another(waitLimit, old)
	// The old leader learns about the new one. Its client still uses the old leader.
	r.Do("heal")
	r.Until(waitLimit, fmt.Sprintf("the old leader %v should step down", old), func() bool {
		return r.Server(old).Raft.Role != raft.Leader
	})
	if n := r.Server(old).Raft.Reads; n != 0 {
		r.Fatalf("%v stepped down, but its number of pending reads is still %d. A leader that steps down must answer its pending reads with Lost", old, n)
	}
	r.Answered(waitLimit, 1)
	if v := lastRead(r, 1); v != "a" {
		r.Fatalf(`c1 read %q from key x, although x was set to "a"`, v)
	}
	givesUpRead(r, awaitIdle(r)) // the run above would pass even if the read was never pending
}

// churn isolates leaders under a mixed workload, which must stay linearizable.
func churn(r *lab.T) {
	r.Do("load mixed 2")
	for round := range 8 {
		r.Wait(lab.Millis(150 + r.Draw(250, uint64(round))))
		line := "heal"
		if l := r.Leader(); l != raft.None && round%2 == 0 {
			line = fmt.Sprintf("isolate %v", l)
		}
		r.Do("%s", line)
	}
	r.Settle(lab.CatchUp)
	r.Alike(lab.CatchUp)
}
