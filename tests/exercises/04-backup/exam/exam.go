// Package exam tests exercise 4, fast backup.
//
// [Exercise] lists the graded tests, most of which run a simulated cluster. steps.go maps README steps to tests and to
// checks, which have no points of their own and mostly feed events to a probe (one isolated machine).
//
// exam.go holds the cluster tests, and checks.go the checks. rules.go tests follower and leader separately, because in
// a cluster one can compensate for the other.
package exam

import (
	"fmt"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	persistence "raftarium/tests/exercises/03-persistence/exam"
	"raftarium/tests/exercises/internal/subject"
	"raftarium/tests/exercises/lab"
)

// waitLimit is how long to wait without progress. It allows for several elections.
const waitLimit = 2 * time.Second

// Exercise returns exercise 4: quickly finding where two logs diverge.
func Exercise() lab.Exercise {
	return lab.Listed("04-backup", lab.Exercise{
		Steps: steps(), Checks: checks(), CreditsSteps: true, Earlier: persistence.Exercise,

		Judged: lab.Raft,
		Tests: []lab.Test{
			{
				Name: "one-long-term", Points: 4, Section: "§5.3", Config: manyClients,
				What: "a follower's log with fifty conflicting entries is repaired in a few messages",
				Play: lab.Steps(oneLongTerm),
			},
			{
				Name: "short-log", Points: 3, Section: "§5.3", Config: manyClients,
				What: "a follower that missed fifty entries is brought up to date in a few messages",
				Play: lab.Steps(shortLog),
			},
			{
				Name: "many-terms", Points: 4, Section: "§5.3", Config: manyClients,
				What: "a server is left with uncommitted entries each time it leads, and each time a few messages repair its log",
				Play: lab.Steps(manyTerms),
			},
			{
				Name: "repeated-refusals", Points: 3, Section: "§5.3", Config: unreliable, Seeds: 4,
				What: "late or duplicate refusals do not mislead the leader",
				Play: lab.Steps(churn),
			},
			{
				Name: "hints", Points: 3, Section: "§5.3", Seeds: 1,
				What: "a refusal reports the conflicting term and that term's first index, or where a short log ends",
				Play: lab.Steps(reportsConflict),
			},
			{
				Name: "next-index", Points: 1, Section: "§5.3", Seeds: 1,
				What: "after a refusal, a leader continues at the right index",
				Play: lab.Steps(choosesNextIndex),
			},
			{
				Name: "late-refusal", Points: 1, Section: "§5.3", Seeds: 1,
				What: "a late refusal does not move nextIndex back to entries that the follower has",
				Play: lab.Steps(lateRefusal),
			},
			lab.Sound(2, func(c *script.Config) { c.Servers, c.Clients = 3, 6 }, "fire 6 x", "isolate leader", "fire 6 x", "heal"),
			lab.Hunt(2, lab.Settings("clients 1"), func(r *lab.T) { r.Appends(waitLimit, 0, 3) }),
		},
	})
}

// strandedClients is the number of clients whose entries stay uncommitted.
const strandedClients = 50

// manyClients has enough clients to write fifty uncommitted entries. A round trip takes 10 ms.
var manyClients = lab.Settings("servers 3", fmt.Sprint("clients ", strandedClients+1), "latency 5ms")

var unreliable = lab.Settings("servers 5", "clients 5", "keys 2", "latency 1ms..30ms", "duplicate 30%", "reorder 30%", "loss 5%")

// backupLimit is the time allowed for finding where a returning follower's log diverges: a heartbeat interval plus a
// few round trips. Backing up one entry at a time would take several times as long.
const backupLimit = 150 * time.Millisecond

// clientNames returns a list like "c1 c2 ...".
func clientNames(from, to int) (s string) {
	for i := from; i <= to; i++ {
		s += kv.ClientID(i).String() + " "
	}
	return s
}

// oneLongTerm checks that an old leader's fifty conflicting entries are repaired quickly.
func oneLongTerm(r *lab.T) {
	last := kv.ClientID(strandedClients + 1)
	r.Ask(last, waitLimit, "append", "x a")
	old := r.Elected(waitLimit)
	others := r.Others(old)
	r.Do("partition %v %s| %s %v", old, clientNames(1, strandedClients), lab.Names(others...), last)
	r.Do("fire %d y", strandedClients)
	r.Until(waitLimit, fmt.Sprintf("%v should accept its clients' requests", old), func() bool {
		return len(r.Server(old).Raft.Log) > strandedClients
	})
	advanceWithout(r, old, last, 30)
	// Disconnect the old leader's clients, so that the result depends only on the logs.
	r.Do("partition s1 s2 s3 %v | %s", last, clientNames(1, strandedClients))
	expectFastRepair(r, old)
}

// advanceWithout has the majority append n entries without server out, and then elect a new leader, which doesn't know
// where out's log ends.
func advanceWithout(r *lab.T, out raft.ID, c kv.ClientID, n int) {
	for range n {
		r.Prefix("in the partition that has the majority: ").Ask(c, waitLimit, "append", "x b")
	}
	leader := r.Leader()
	if leader == raft.None || leader == out {
		r.Fatalf("the servers other than %v have no leader, although they have just committed entries", out)
	}
	term := r.Server(leader).Raft.Term
	r.DoAll(fmt.Sprintf("crash %v", leader), fmt.Sprintf("restart %v", leader))
	r.Until(waitLimit, "a new leader should commit an entry from its own term", func() bool {
		l := r.Leader()
		if l == raft.None || l == out {
			return false
		}
		s := r.Server(l).Raft
		e := s.Entry(s.Commit)
		return s.Term > term && e != nil && e.Term == s.Term
	})
}

// expectFastRepair waits until a follower's log matches the leader's. backupLimit applies only to the first missing
// entry, because a leader may send small batches.
func expectFastRepair(r *lab.T, id raft.ID) {
	start := r.Now()
	shared := sharedUpTo(r, id)
	what := fmt.Sprintf("%v's log should match the leader's", id)
	r.Explain(r.Stands).Until(waitLimit, what, func() bool {
		if r.Leader() == raft.None { // the follower's return may cause an election
			start = r.Now()
		}
		return sharedUpTo(r, id) > shared
	})
	// The time starts with the follower's return, or after an election, and includes the wait for a heartbeat.
	if took := r.Now().Sub(start); took > backupLimit {
		r.Fatalf("%v got its first missing entry %v after a leader could reach it. The limit is %v, and a round trip takes 10ms. After a refusal, a leader must use ConflictTerm and ConflictIndex to jump back, and try again at once", id, took, backupLimit)
	}
	r.Explain(r.Stands).Until(lab.CatchUp, what, func() bool {
		last := sharedUpTo(r, id)
		return last > 0 && last == r.Server(id).Raft.Last() && last == r.Server(r.Leader()).Raft.Last()
	})
}

// sharedUpTo returns the last index at which id's log matches the leader's, or 0 if no other server leads.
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

// shortLog checks that a follower that missed fifty entries is repaired quickly.
func shortLog(r *lab.T) {
	last := kv.ClientID(strandedClients + 1)
	r.Ask(last, waitLimit, "append", "x a")
	leader := r.Elected(waitLimit)
	out := r.Others(leader)[0]
	// Crash the server so that it can't start elections. It returns to a new leader that doesn't know where its log
	// ends.
	r.Do("crash %v", out)
	r.Do("fire %d y", strandedClients)
	r.Answered(waitLimit)
	advanceWithout(r, out, last, 1)
	r.Do("restart %v", out)
	expectFastRepair(r, out)
}

// manyTerms checks that repair stays fast when the same server is left with uncommitted entries in three different
// terms.
func manyTerms(r *lab.T) {
	last := kv.ClientID(strandedClients + 1)
	r.Ask(last, waitLimit, "append", "x a")
	old := r.Elected(waitLimit)
	// The old leader crashes three times with uncommitted entries, each time as the leader of a
	// later term.
	for round := range 3 {
		if round > 0 {
			reelect(r, old)
		}
		r.Do("partition %v %s| %s %v", old, clientNames(1, strandedClients), lab.Names(r.Others(old)...), last)
		before := len(r.Server(old).Raft.Log)
		r.Do("fire %d y", strandedClients)
		r.Until(waitLimit, fmt.Sprintf("%v should accept its clients' requests", old), func() bool {
			return len(r.Server(old).Raft.Log) >= before+10
		})
		r.Do("crash %v", old)
		advanceWithout(r, old, last, 25)
		r.Do("partition s1 s2 s3 %v | %s", last, clientNames(1, strandedClients))
		r.Do("restart %v", old)
		expectFastRepair(r.Prefix("round %d: ", round+1), old)
	}
}

// reelect makes id the leader again.
func reelect(r *lab.T, id raft.ID) {
	for range 20 {
		if r.Leader() == id {
			return
		}
		r.Campaign(id)
		r.Wait(lab.Millis(100))
	}
	r.Fatalf("the test could not finish its setup: %v did not become leader in twenty elections, although it has all committed entries", id)
}

// churn checks that the servers converge despite leader changes and duplicated or reordered messages. It also runs
// repeatRefusal.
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

// repeatRefusal makes a follower miss entries and refuse the next leader's first attempt, and replays that refusal
// after the repair. The follower returns before the election, because a leader that gets no reply may fall back on
// sending its whole log, which always matches.
func repeatRefusal(r *lab.T) {
	behind := r.Others(r.Elected(waitLimit))[0]
	r.Do("crash %v", behind)
	r.Appends(waitLimit, 0, 2)
	r.Do("crash %v", r.Elected(waitLimit))
	r.Wait(lab.Millis(20)) // drain the leader's last messages, which carry the missed entries

	var leader raft.ID
	refusal := subject.Message(r, func(from, to raft.ID, m *raft.AppendEntriesReply) bool {
		refuses := from == behind && !m.Success
		if refuses {
			leader = to
		}
		return refuses
	})
	r.Do("restart %v", behind)
	refusal.Await(r, fmt.Sprintf("%v lacks entries, so it should refuse an AppendEntries from the new leader", behind))
	r.Do("restart all")
	r.Alike(lab.CatchUp)

	r.Do("resend %v -> %v", behind, leader)
	r.Appends(waitLimit, 2, 1)
	r.Alike(lab.CatchUp)
}
