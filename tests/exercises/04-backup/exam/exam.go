// Package exam contains the tests of exercise 4.
package exam

import (
	"fmt"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/subject"
	"raftarium/tests/exercises/lab"
)

// soon is the time without progress after which a wait ends. It allows several elections.
const soon = 2 * time.Second

// Exercise returns exercise 4: a fast search for the point at which two logs differ.
func Exercise() lab.Exercise {
	return lab.Listed("04-backup", lab.Exercise{
		Steps: steps(), Checks: checks(), CreditsSteps: true, Earlier: earlier,

		Judged: lab.Raft,
		Tests: []lab.Test{
			{
				Name: "one-long-term", Points: 4, Section: "§5.3", Config: many,
				What: "a follower's log with fifty conflicting entries is repaired in a few messages",
				Play: lab.Steps(oneLongTerm),
			},
			{
				Name: "short-log", Points: 3, Section: "§5.3", Config: many,
				What: "a follower that missed fifty entries is brought up to date in a few messages",
				Play: lab.Steps(shortLog),
			},
			{
				Name: "many-terms", Points: 4, Section: "§5.3", Config: many,
				What: "a server that repeatedly leads and leaves uncommitted entries has its log repaired in a few messages each time",
				Play: lab.Steps(manyTerms),
			},
			{
				Name: "repeated-refusals", Points: 3, Section: "§5.3", Config: twice, Seeds: 4,
				What: "late or duplicate refusals do not mislead the leader",
				Play: lab.Steps(churn),
			},
			{
				Name: "hints", Points: 3, Section: "§5.3", Seeds: 1,
				What: "a refusal names the conflicting term and its first index, or the end of a short log",
				Play: lab.Steps(hints),
			},
			{
				Name: "next-index", Points: 1, Section: "§5.3", Seeds: 1,
				What: "a leader continues at the index that follows from a refusal",
				Play: lab.Steps(nextIndex),
			},
			{
				Name: "late-refusal", Points: 1, Section: "§5.3", Seeds: 1,
				What: "a late refusal does not move nextIndex back to entries that the follower has",
				Play: lab.Steps(lateRefusal),
			},
			lab.Sound(2, func(c *script.Config) { c.Servers, c.Clients = 3, 6 }, "fire 6 x", "isolate leader", "fire 6 x", "heal"),
			lab.Hunt(2, lab.Settings("clients 1"), func(r *lab.T) { r.Appends(soon, 0, 3) }),
		},
	})
}

// waiters is the number of clients whose entries stay uncommitted.
const waiters = 50

// many configures a cluster of three with enough clients to write fifty uncommitted entries. A
// round trip takes 10 ms.
var many = lab.Settings("servers 3", fmt.Sprint("clients ", waiters+1), "latency 5ms")

var twice = lab.Settings("servers 5", "clients 5", "keys 2", "latency 1ms..30ms", "duplicate 30%", "reorder 30%", "loss 5%")

// caughtUp is the time limit for finding the point at which a follower's log differs, after its return:
// the wait for a heartbeat and a few round trips. One entry per round trip would take several times as
// long.
const caughtUp = 150 * time.Millisecond

// clients returns a list of clients: "c1 c2 ...".
func clients(from, to int) (s string) {
	for i := from; i <= to; i++ {
		s += kv.ClientID(i).String() + " "
	}
	return s
}

// oneLongTerm leaves fifty uncommitted entries on an old leader.
func oneLongTerm(r *lab.T) {
	last := kv.ClientID(waiters + 1)
	r.Ask(last, soon, "append", "x a")
	old := r.Elected(soon)
	others := r.Others(old)
	r.Do("partition %v %s| %s %v", old, clients(1, waiters), lab.Names(others...), last)
	r.Do("fire %d y", waiters)
	r.Until(soon, fmt.Sprintf("%v should accept its clients' requests", old), func() bool {
		return len(r.Server(old).Raft.Log) > waiters
	})
	elsewhere(r, old, last, 30)
	// Disconnect the clients of the old leader, so that the result depends only on the logs.
	r.Do("partition s1 s2 s3 %v | %s", last, clients(1, waiters))
	evenWithin(r, old)
}

// elsewhere lets the majority append many entries without the server out, and then elect a new
// leader. That leader does not know the end of out's log.
func elsewhere(r *lab.T, out raft.ID, c kv.ClientID, n int) {
	for range n {
		r.Prefix("in the majority, ").Ask(c, soon, "append", "x b")
	}
	leader := r.Leader()
	if leader == raft.None || leader == out {
		r.Fatalf("nobody leads the majority without %v, which has just committed", out)
	}
	term := r.Server(leader).Raft.Term
	r.DoAll(fmt.Sprintf("crash %v", leader), fmt.Sprintf("restart %v", leader))
	r.Until(soon, "a new leader should commit an entry of its term", func() bool {
		l := r.Leader()
		if l == raft.None || l == out {
			return false
		}
		s := r.Server(l).Raft
		e := s.Entry(s.Commit)
		return s.Term > term && e != nil && e.Term == s.Term
	})
}

// evenWithin waits until a follower's log equals the leader's. It limits only the time until the
// follower gets the first entry that it lacks, because a leader may send few entries in a message.
func evenWithin(r *lab.T, id raft.ID) {
	start := r.Now()
	shared := sharedUpTo(r, id)
	what := fmt.Sprintf("the log of %v should be the leader's", id)
	r.Explain(r.Stands).Until(soon, what, func() bool {
		if r.Leader() == raft.None { // the follower's return may cause an election
			start = r.Now()
		}
		return sharedUpTo(r, id) > shared
	})
	// The time starts with the follower's return, or after an election, and includes the wait for a heartbeat.
	if took := r.Now().Sub(start); took > caughtUp {
		r.Fatalf("%v gets the first entry that it lacks only %v after a leader can reach it; the limit is %v, and a round trip takes 10ms. After a refusal, a leader skips a whole term, and tries again at once", id, took, caughtUp)
	}
	r.Explain(r.Stands).Until(lab.CatchUp, what, func() bool {
		last := sharedUpTo(r, id)
		return last > 0 && last == r.Server(id).Raft.Last() && last == r.Server(r.Leader()).Raft.Last()
	})
}

// sharedUpTo returns the last index at which a follower has the leader's entry. It is 0 if no other
// server leads.
func sharedUpTo(r *lab.T, id raft.ID) raft.Index {
	l := r.Leader()
	if l == raft.None || l == id {
		return 0
	}
	leader, follower := r.Server(l).Raft, r.Server(id).Raft
	for i := min(leader.Last(), follower.Last()); i > 0; i-- {
		if e, f := leader.Entry(i), follower.Entry(i); e != nil && f != nil && e.Term == f.Term {
			return i
		}
	}
	return 0
}

func shortLog(r *lab.T) {
	last := kv.ClientID(waiters + 1)
	r.Ask(last, soon, "append", "x a")
	leader := r.Elected(soon)
	out := r.Others(leader)[0]
	// The server is crashed, so that it starts no elections. When it returns, there is a new leader
	// that does not know the end of its log.
	r.Do("crash %v", out)
	r.Do("fire %d y", waiters)
	r.Answered(soon)
	elsewhere(r, out, last, 1)
	r.Do("restart %v", out)
	evenWithin(r, out)
}

// manyTerms repeatedly leaves uncommitted entries on a leader that loses and regains its
// leadership. The logs then contain many terms.
func manyTerms(r *lab.T) {
	last := kv.ClientID(waiters + 1)
	r.Ask(last, soon, "append", "x a")
	old := r.Elected(soon)
	// The old leader crashes three times with uncommitted entries, each time as the leader of a
	// later term.
	for round := range 3 {
		if round > 0 {
			leads(r, old)
		}
		r.Do("partition %v %s| %s %v", old, clients(1, waiters), lab.Names(r.Others(old)...), last)
		before := len(r.Server(old).Raft.Log)
		r.Do("fire %d y", waiters)
		r.Until(soon, fmt.Sprintf("%v should accept its clients' requests", old), func() bool {
			return len(r.Server(old).Raft.Log) >= before+10
		})
		r.Do("crash %v", old)
		elsewhere(r, old, last, 25)
		r.Do("partition s1 s2 s3 %v | %s", last, clients(1, waiters))
		r.Do("restart %v", old)
		evenWithin(r.Prefix("round %d: ", round+1), old)
	}
}

// leads makes a server leader again.
func leads(r *lab.T, id raft.ID) {
	for range 20 {
		if r.Leader() == id {
			return
		}
		r.Campaign(id)
		r.Wait(lab.Millis(100))
	}
	r.Fatalf("the test cannot prepare its situation: %v does not lead, though it has all committed entries and has started twenty elections", id)
}

func churn(r *lab.T) {
	r.Do("load append 2")
	for round := range 10 {
		r.Wait(lab.Millis(150 + r.Draw(250, uint64(round))))
		line := "heal"
		if id := r.Leader(); round%2 == 0 && id != raft.None {
			line = "isolate " + id.String()
		}
		r.Do("%s", line)
	}
	r.Settle(lab.CatchUp)
	r.Alike(lab.CatchUp)
	repeatRefusal(r)
}

// repeatRefusal lets a follower miss some entries, so that it must refuse the first attempt of the next leader. It
// is back before the election, because a leader that gets no reply may go on with its whole log, which always
// matches. The network repeats the refusal after the repair.
func repeatRefusal(r *lab.T) {
	behind := r.Others(r.Elected(soon))[0]
	r.Do("crash %v", behind)
	r.Appends(soon, 0, 2)
	r.Do("crash %v", r.Elected(soon))
	r.Wait(lab.Millis(20)) // the last messages of the leader would bring the follower its entries

	var leader raft.ID
	refusal := subject.Message(r, func(from, to raft.ID, m *raft.AppendEntriesReply) bool {
		refuses := from == behind && !m.Success
		if refuses {
			leader = to
		}
		return refuses
	})
	r.Do("restart %v", behind)
	refusal.Await(r, fmt.Sprintf("%v, which lacks entries, should refuse an AppendEntries of the new leader", behind))
	r.Do("restart all")
	r.Alike(lab.CatchUp)

	r.Do("resend %v -> %v", behind, leader)
	r.Appends(soon, 2, 1)
	r.Alike(lab.CatchUp)
}
