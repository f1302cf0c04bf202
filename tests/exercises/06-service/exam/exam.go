// Package exam tests exercise 6, the key-value service.
//
// [Exercise] lists the graded tests, most of which run a simulated cluster. steps.go maps README steps to tests and to
// checks, which have no points of their own and mostly feed events to a probe (one isolated machine).
//
// The tests are in exam.go and rules.go (narrower cases), and the checks in *checks.go. repeats.go allows for repeated
// writes. An offer is the encoded state that a server hands to Raft for compaction.
package exam

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	compaction "raftarium/tests/exercises/05-snapshots/exam"
	"raftarium/tests/exercises/internal/servicetest"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/internal/driver"
)

// waitLimit is how long to wait without progress. It allows for several elections.
const waitLimit = 2 * time.Second

// Exercise returns exercise 6: the key-value service.
func Exercise() lab.Exercise {
	return lab.Listed("06-service", lab.Exercise{
		Steps: steps(), Checks: checks(), CreditsSteps: true, Earlier: compaction.Exercise,

		// The first two are only checked until a write is repeated; see check.Judge.AtLeastOnce.
		Judged: []check.Property{check.ExactlyOnce, check.Linearizability, check.StateMachineSafety, check.Progress},
		Tests: []lab.Test{
			{
				Name: "put-append-get", Points: 3, Config: size(3, 1),
				What: "a client reads what it has put and appended",
				Play: lab.Steps(putAppendGet),
			},
			{
				Name: "many-clients", Points: 2, Config: manyClients, Section: "§8",
				What: "concurrent clients see one order of all operations",
				Play: lab.Steps(func(r *lab.T) { runLoad(r, 2*time.Second) }),
			},
			{
				Name: "who-leads", Points: 2, Config: size(5, 3), Section: "§8", Machine: "client",
				What: "a client finds the leader, and finds the next leader after a crash",
				Play: lab.Steps(findsLeader),
			},
			{
				Name: "not-before-commit", Points: 3, Config: size(3, 2), Section: "§8", Machine: "server",
				What: "a leader that can't reach a majority doesn't tell a client that a write succeeded",
				Play: lab.Steps(notBeforeCommit),
			},
			{
				Name: "another-entry", Points: 3, Config: size(3, 2), Section: "§8",
				What: "a client doesn't get an OK reply if another leader replaced its request's entry",
				Play: lab.Steps(overwrittenGet),
			},
			{
				Name: "snapshots", Points: 2, Config: compacting, Section: "§7", Machine: "server",
				What: "the service saves its state in snapshots and restores it from them",
				Play: lab.Steps(snapshots),
			},
			lab.Course(2, "TestBasic", "the course's first test: one client, for three rounds"),
			lab.Course(2, "TestOnePartition", "the course's test that only the majority side of a partition makes progress"),
			servicetest.OneServer(3),
			{
				Name: "lost", Points: 1, Section: "§8", Config: size(3, 2), Seeds: 1, Machine: "server",
				What: "a server refuses a request whose entry was replaced",
				Play: lab.Steps(lostRequest),
			},
			{
				Name: "performed", Points: 1, Section: "§8", Config: size(3, 1), Seeds: 1, Machine: "server",
				What: "a server reports each applied write in Performed",
				Play: lab.Steps(reportsPerformed),
			},
			{
				Name: "log-limit", Points: 1, Section: "§7", Config: compacting, Seeds: 1, Machine: "server",
				What: "a server offers its state each time it has applied LogLimit bytes, and sets its applied index when it restores a state",
				Play: lab.Steps(logLimit),
			},
			{
				Name: "own-result", Points: 1, Section: "§8", Config: size(3, concurrent), Seeds: 1, Machine: "server",
				What: "a server gives each of several waiting requests its own result",
				Play: lab.Steps(ownResult),
			},
			{
				Name: "late-reply", Points: 1, Section: "§8", Config: size(3, 2), Seeds: 1, Machine: "client",
				What: "a client ignores a reply to an earlier operation",
				Play: lab.Steps(lateReply),
			},
			lab.Sound(1, manyClients, "load mixed 4", "load none"),
			lab.Hunt(2, size(3, 1), putAppendGet),
		},
	})
}

func size(servers, clients int) func(*script.Config) {
	return func(c *script.Config) { c.Servers, c.Clients, c.Keys = servers, clients, 4 }
}

func manyClients(c *script.Config) { size(5, 6)(c) }

var compacting = lab.Settings("servers 3", "clients 2", "keys 4", "snapshot 200")

// runLoad runs a mixed workload, and requires at least ten operations of each kind.
func runLoad(r *lab.T, length time.Duration) {
	r.Do("load mixed 4")
	r.Wait(length)
	enough := func() bool {
		st := r.Stats()
		return min(st.Gets, st.Puts, st.Appends) >= 10
	}
	// Allow extra time for a client that pauses for long and searches for the leader on every operation.
	run := driver.Run{Session: r.Session}
	firstEnd := r.Now()
	end := func() netsim.Time { return run.Postpone(max(firstEnd, netsim.Time(run.PauseAllowance(5*length)))) }
	for !enough() && r.Now() < end() {
		r.Wait(min(length, end().Sub(r.Now())))
	}
	loaded := r.Now()

	r.Do("load none")
	r.Answered(waitLimit)
	if st := r.Stats(); !enough() {
		r.Fatalf("the clients completed only %d Gets, %d Puts and %d Appends in %v. They must complete at least ten of each kind%s", st.Gets, st.Puts, st.Appends, loaded, run.ExcessivePause())
	}
	r.Alike(waitLimit)
}

// putAppendGet checks that a client reads what it wrote.
func putAppendGet(r *lab.T) {
	log := replayLog(r)
	for i, ask := range []string{"append x a", "append x b", "put y c", "put x d", "append x e"} {
		verb, rest := ask[:len(ask)-4], ask[len(ask)-3:]
		r.Prefix("operation %d, %q: ", i+1, ask).Ask(1, waitLimit, verb, rest)
	}
	read := func(key, once string) string {
		got, want := log.read(r, 1, key, once)
		if got != want {
			r.Fatalf("c1 read %q from key %s, but its writes should have left %q there", got, key, want)
		}
		return got
	}
	x := read("x", "de")
	read("y", "c")
	read("z", "")
	r.Everywhere(waitLimit, "x", x)
}

// findsLeader checks that clients find the new leader after each crash.
func findsLeader(r *lab.T) {
	const hint = "After a timeout or a refusal, a client must try another server, until it gets a result"
	for round := range 3 {
		r.Do("fire 3 x")
		r.Prefix("round %d: ", round+1).Hint(hint).Answered(waitLimit)
		leader := r.Elected(waitLimit)
		r.Do("crash %v", leader)
		r.Elected(waitLimit)
		r.Do("fire 3 y")
		r.Prefix("round %d, with %v down: ", round+1, leader).Hint(hint).Answered(waitLimit)
		r.Do("restart %v", leader)
	}
}

// notBeforeCommit checks that an isolated leader neither applies nor confirms a write.
func notBeforeCommit(r *lab.T) {
	r.Ask(1, waitLimit, "put", "x a")
	leader := r.Elected(waitLimit)
	others := r.Others(leader)
	r.Do("partition %v c1 | %s c2", leader, lab.Names(others...))
	r.Do("put c1 x b")
	r.Always(time.Second, func() error {
		if len(r.Busy(1)) == 0 {
			return errors.New("c1's Put completed, although its server can't reach a majority. A server must reply when it applies the entry, not when Raft accepts the proposal")
		}
		if r.Value(leader, "x") == "" {
			return fmt.Errorf("c1's first Put completed, although %v hasn't applied it. A server must reply when it applies the entry, not when Raft accepts the proposal", leader)
		}
		if r.Value(leader, "x") != "a" {
			return fmt.Errorf("%v has the value %q for key x, although only the first Put is committed. A server must change its values only when it applies an entry", leader, r.Value(leader, "x"))
		}
		return nil
	})
}

// overwrittenGet checks that a Get whose entry is overwritten still returns a written value. If it never got an entry,
// similarEntry runs too.
func overwrittenGet(r *lab.T) {
	r.Ask(1, waitLimit, "put", "x a")
	old := r.Elected(waitLimit)
	others := r.Others(old)
	r.Do("partition %v c1 | %s c2", old, lab.Names(others...))
	last := r.Server(old).Raft.Last()
	// Use a read, because repeating it is harmless.
	r.Do("get c1 x")
	r.Another(waitLimit, old)
	for _, v := range []string{"b", "c"} {
		r.Ask(2, waitLimit, "put", "x "+v)
	}
	hasEntry := r.Server(old).Raft.Last() > last
	r.Do("heal")
	r.Prefix("after the network healed and a new leader replaced c1's entry: ").Answered(waitLimit, 1)
	if got := string(r.See().Clients[0].Last.Value); got != "c" && got != "a" && got != "b" {
		r.Fatalf(`c1 read %q from key x, but x has only had the values "a", "b" and "c"`, got)
	}
	if !hasEntry { // the client may have tried other servers first
		similarEntry(r)
	}
}

// snapshots checks that values survive a restart from snapshots, and equal states encode identically. It also runs
// offersAtItsIndex, and checks that snapshots keep any text and any saved results.
func snapshots(r *lab.T) {
	log := replayLog(r)
	offers := servicetest.CountOffers(r)
	for i := range 40 {
		r.Ask(1, waitLimit, "append", fmt.Sprintf("x %d.", i%10))
	}
	offers.ExpectSnapshot(r, 40)
	_, want := log.read(r, 1, "x", strings.Repeat("0.1.2.3.4.5.6.7.8.9.", 4))

	r.DoAll("crash all", "restart all")
	r.Ask(2, waitLimit, "put", "y z")
	r.Prefix("after all servers crashed and restarted: ").Hint("After a restart, a server must rebuild all its values from the snapshot in Restored and the later entries in Applied").
		Everywhere(waitLimit, "x", want)
	r.Alike(waitLimit)

	r.Seedless(func() {
		const maxInterludes = 2 // exercise 7 tries more
		servicetest.ExpectEqualBytes(r)
		offersAtItsIndex(r)
		servicetest.ExpectTrueResultsAfterRestore(r, maxInterludes)
		servicetest.ExpectAnyText(r)
	})
}
