// Package exam tests exercise 2, log replication.
//
// [Exercise] lists the graded tests, most of which run a simulated cluster. steps.go maps README steps to tests and to
// checks, which have no points of their own and mostly feed events to a probe (one isolated machine).
//
// The tests are in exam.go, rules.go (narrower cases), safety.go, match.go (matchIndex) and oldtail.go (long but
// outdated logs). The checks are in *checks.go.
package exam

import (
	"errors"
	"fmt"
	"time"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	election "raftarium/tests/exercises/01-election/exam"
	"raftarium/tests/exercises/lab"
)

// waitLimit is how long to wait without progress. It allows for several elections.
const waitLimit = 2 * time.Second

// Exercise returns exercise 2: log replication.
func Exercise() lab.Exercise {
	return lab.Listed("02-replication", lab.Exercise{
		Steps: steps(), Checks: checks(), CreditsSteps: true, Earlier: election.Exercise,

		Judged: lab.Logs, Partly: true,
		Tests: []lab.Test{
			{
				Name: "agreement", Points: 2, Section: "§5.3", Config: size(3, 1),
				What: "every server applies a client's Appends, in order",
				Play: lab.Steps(agreement),
			},
			{
				Name: "together", Points: 2, Section: "§5.3", Config: size(5, 8),
				What: "clients that append at the same time all get replies",
				Play: lab.Steps(concurrentClients),
			},
			{
				Name: "one-cut-off", Points: 2, Section: "§5.3", Config: size(3, 1),
				What: "two of three servers keep working, and the third catches up when it returns",
				Play: lab.Steps(oneCutOff),
			},
			{
				Name: "no-majority", Points: 2, Section: "§5.3", Config: size(3, 1),
				What: "a leader commits nothing while it is cut off, and commits resume when the network heals",
				Play: lab.Steps(noMajority),
			},
			{
				Name: "next-leader", Points: 2, Section: "§5.4", Config: size(3, 1),
				What: "a new leader has all committed entries, and commits entries from earlier terms only together with one from its own term",
				Play: lab.Steps(nextLeader),
			},
			{
				Name: "restriction", Points: 2, Section: "§5.4.1", Config: size(5, 1), Seeds: 5,
				What: "a server that lacks a committed entry is not elected, and does not delay the others",
				Play: lab.Steps(electionRestriction),
			},
			{
				Name: "only-one", Points: 2, Section: "§5.2, §5.4.1", Config: size(3, 1),
				What: "a former leader starts an election if it is the only server that can win",
				Play: lab.Steps(onlyOneCanWin),
			},
			{
				Name: "rejoin", Points: 2, Section: "§5.3", Config: size(5, 2),
				What: "an old leader's uncommitted entries are replaced, and no longer count for a majority",
				Play: lab.Steps(rejoinAndReelect),
			},
			{
				Name: "lost", Points: 2, Section: "§5.3", Config: size(3, 2), Ledger: true,
				What: "a proposal is answered at once, and gets the second answer Lost if its entry is replaced",
				Play: lostProposals,
			},
			{
				Name: "old-tail", Points: 2, Section: "§5.4.1", Config: size(3, 6),
				What: "a candidate with a longer log but an older last term does not win, and its log is repaired",
				Play: lab.Steps(oldTail),
			},
			{
				Name: "far-behind", Points: 2, Section: "§5.3", Config: longTimeouts,
				What: "a follower that is far behind catches up, although its refusals arrive late and more than once",
				Play: lab.Steps(farBehind),
			},
			{
				Name: "economy", Points: 2, Section: "§5.3", Config: size(3, 1),
				What: "an operation needs only a few messages",
				Play: lab.Steps(messageCount),
			},
			{
				Name: "rough", Points: 2, Section: "§5.3", Config: unreliable, Seeds: 4,
				What: "all servers reach the same state although messages are lost, duplicated and delayed",
				Play: lab.Steps(unreliableNetwork),
			},
			{
				Name: "answers", Points: 1, Section: "§5.3", Config: size(3, 1), Seeds: 1,
				What: "only a leader accepts a proposal, and the leader answers Lost if it steps down before applying that proposal",
				Play: lab.Steps(answersProposals),
			},
			{
				Name: "old-entries", Points: 1, Section: "§5.4.2", Config: stranding, Seeds: 1,
				What: "a leader never commits an entry from an earlier term by counting its copies",
				Play: lab.Steps(oldEntries),
			},
			{
				Name: "last-new-entry", Points: 1, Section: "Figure 2", Config: stranding, Seeds: 1,
				What: "a follower handles individual AppendEntries messages correctly: the consistency check, its log, its commit index and its timer",
				Play: lab.Steps(lastNewEntry),
			},
			{
				Name: "alone", Points: 1, Section: "§5.3", Config: size(1, 1), Seeds: 1,
				What: "a single server is a majority of its cluster, and commits its entries",
				Play: lab.Steps(commitsAlone),
			},
			{
				Name: "half", Points: 1, Section: "§5.3", Config: size(4, 1), Seeds: 1,
				What: "in a cluster of four, a leader commits an entry only when two followers have acknowledged it",
				Play: lab.Steps(halfIsNotMajority),
			},
			lab.Sound(2, size(3, 3), "fire 3 x", "isolate leader", "fire 3 x", "heal"),
			lab.Hunt(3, size(3, 1), func(r *lab.T) { r.Appends(waitLimit, 0, 3) }),
		},
	})
}

func size(servers, clients int) func(*script.Config) {
	return func(c *script.Config) { c.Servers, c.Clients = servers, clients }
}

var unreliable = lab.Settings("servers 5", "clients 5", "keys 3", "latency 1ms..27ms", "duplicate 10%", "reorder 10%", "loss 10%")

// agreement checks that every server applies a client's Appends in order.
func agreement(r *lab.T) {
	r.Appends(waitLimit, 0, 10)
	r.Everywhere(waitLimit, "x", lab.Numbers(10))
	// The value alone doesn't prove that everything was applied, because the last entry may be a retry.
	leader := r.Elected(waitLimit)
	r.Until(waitLimit, "the leader should apply all entries up to its commit index", func() bool {
		s := r.Server(leader)
		return s.KV.Applied >= s.Raft.Commit
	})
}

// concurrentClients checks that eight simultaneous clients all get replies and the servers converge.
func concurrentClients(r *lab.T) {
	r.Elected(waitLimit)
	for range 5 {
		r.Do("fire 8 x")
		r.Answered(waitLimit)
	}
	r.Alike(waitLimit)
}

// oneCutOff checks that two of three servers make progress, and the third catches up later.
func oneCutOff(r *lab.T) {
	r.Appends(waitLimit, 0, 2)
	out := r.Others(r.Leader())[r.Draw(2)]
	r.Do("isolate %v", out)
	r.Prefix("with %v cut off: ", out).Appends(waitLimit, 2, 8)
	r.Do("heal")
	r.Appends(waitLimit, 10, 2)
	r.Everywhere(waitLimit, "x", lab.Numbers(12))
}

// noMajority checks that an isolated leader commits nothing, and the write completes after healing.
func noMajority(r *lab.T) {
	r.Appends(waitLimit, 0, 2)
	leader := r.Elected(waitLimit)
	commit := r.Server(leader).Raft.Commit
	r.Do("isolate %v", leader)
	r.Do("cut c1 %v", r.Others(leader)[0])
	r.Do("cut c1 %v", r.Others(leader)[1])
	r.Do("append c1 x 2.")
	r.Always(time.Second, func() error {
		if now := r.Server(leader).Raft.Commit; now > commit {
			err := fmt.Errorf("%v committed index %d while it was cut off from all other servers. A leader may commit an entry only when a majority has it", leader, now)
			return lab.AtEntry(leader, now, err)
		}
		if len(r.Busy(1)) == 0 {
			return errors.New("c1 got its result, although its entry had not reached a majority")
		}
		return nil
	})
	r.Do("heal")
	r.Prefix("after the network healed: ").Answered(waitLimit, 1)
	r.Everywhere(waitLimit, "x", lab.Numbers(3))
}

// nextLeader checks that committed entries survive three leader changes. It also runs [lab.T.OlderTerm].
func nextLeader(r *lab.T) {
	for i := range 3 {
		r.Prefix("under leader number %d: ", i+1).Appends(waitLimit, 3*i, 3)
		leader := r.Elected(waitLimit)
		r.Do("isolate %v", leader)
		r.Another(waitLimit, leader)
		r.Do("heal")
	}
	r.Appends(waitLimit, 9, 1)
	r.Everywhere(waitLimit, "x", lab.Numbers(10))
	r.OlderTerm(1)
}

// electionRestriction checks that two servers that lack committed entries can't win, even if they time out first
// (§5.4.1). It also runs comparesLogs.
func electionRestriction(r *lab.T) {
	r.Appends(waitLimit, 0, 1)
	leader := r.Elected(waitLimit)
	behind := r.Others(leader)[:2]
	r.Do("isolate %s", lab.Names(behind...))
	r.Appends(waitLimit, 1, 4)
	// Failed elections push the two servers' terms above everyone else's.
	r.Wait(time.Second)
	// Two of the remaining servers have the whole log. The other two do not.
	r.Do("isolate %v", leader)
	for range 3 {
		r.Timeout(behind...)
		r.Wait(lab.Millis(60))
		for _, id := range behind {
			if s := r.Server(id); s.Raft.Role == raft.Leader {
				r.AtEntry(id, s.Raft.Last()).Fatalf("%v became the leader of term %d, although it lacks committed entries: its log ends at index %d. A server must not vote for a candidate whose log is less up to date than its own (§5.4.1)", id, s.Raft.Term, s.Raft.Last())
			}
		}
	}
	r.Do("heal")
	r.Appends(waitLimit, 5, 1)
	r.Everywhere(waitLimit, "x", lab.Numbers(6))
	comparesLogs(r)
}

// onlyOneCanWin pairs the old leader with a server that lacks a committed entry. That server's vote request deposes the
// leader, which refuses it. Refusing doesn't set the election timer, so the leader must set it when stepping down.
func onlyOneCanWin(r *lab.T) {
	r.Appends(waitLimit, 0, 1)
	old := r.Elected(waitLimit)
	behind, other := r.Others(old)[0], r.Others(old)[1]
	r.Do("isolate %v", behind)
	r.Appends(waitLimit, 1, 3)
	term := r.Server(old).Raft.Term
	r.Until(waitLimit, fmt.Sprintf("%v, which is cut off, should start an election", behind), func() bool {
		return r.Server(behind).Raft.Term > term
	})
	r.Do("partition %v %v c1 | %v", old, behind, other)
	r.Until(waitLimit, fmt.Sprintf("%v, the leader of term %d, can now reach a server in a newer term, so it should step down", old, term), func() bool {
		return r.Server(old).Raft.Term > term
	})
	r.Hint("%v has all committed entries and %v does not. So only %v can win, and it must start an election even though it has just stepped down", old, behind, old).
		Elected(2 * waitLimit)
	r.Appends(waitLimit, 4, 1)
	r.Do("heal")
	r.Everywhere(waitLimit, "x", lab.Numbers(5))
}

// rejoin checks that an old leader's uncommitted entry is overwritten, and its client's retry succeeds.
func rejoin(r *lab.T) {
	r.Ask(1, waitLimit, "append", "x a.")
	old := r.Elected(waitLimit)
	others := r.Others(old)
	r.Do("partition %v c1 | %s c2", old, lab.Names(others...))
	// Only the old leader gets this entry.
	r.Do("append c1 x b.")
	r.Prefix("in the partition that has the majority: ").Ask(2, waitLimit, "append", "x c.")
	r.Everywhere(waitLimit, "x", "a.c.", others...)
	if got := r.Value(old, "x"); got != "a." && got != "" { // a follower may have committed "a." first
		r.Fatalf("%v applied an entry while it was cut off, although no majority had that entry: its value for key x is %q", old, got)
	}
	r.Do("heal")
	r.Prefix("after the network healed: ").Answered(waitLimit, 1)
	r.Prefix("after the network healed (so the old leader's log should be repaired, and its client should retry): ").
		Everywhere(waitLimit, "x", "a.c.b.")
}

// rejoinAndReelect runs rejoin, and then re-elects leaders whose earlier entries were overwritten on other servers. It
// also runs repairsAfterReelection, ignoresOldReplies, onlyLeadersRetry and survivesLateReplies.
func rejoinAndReelect(r *lab.T) {
	rejoin(r)
	for _, late := range []bool{false, true} {
		r.LeadAgain(late)
	}
	repairsAfterReelection(r)
	ignoresOldReplies(r)
	onlyLeadersRetry(r)
	survivesLateReplies(r)
}

// lostProposals runs rejoin and checks that every proposal, overwritten or not, gets the answers it's owed.
func lostProposals(r *lab.Run) error {
	err, owed := lab.Steps(rejoin)(r), r.Owed()
	switch {
	case owed == nil:
		return err
	case err == nil:
		return r.Wrong("%w", owed)
	}
	return lab.Hint(err, "%v", owed)
}

// longTimeouts keeps a slow network from deposing the leader.
var longTimeouts = lab.Settings("servers 3", "clients 1", "election 400ms..800ms")

// farBehind checks that a follower catches up despite repeated refusals. It slows the network so that the leader sends
// several heartbeats before the first refusal arrives.
func farBehind(r *lab.T) {
	const n = 6
	leader := r.Elected(2 * waitLimit)
	behind := r.Others(leader)[r.Draw(2)]
	r.Do("isolate %v", behind)
	r.Appends(waitLimit, 0, n)
	// The isolated server's higher term will force an election when it returns.
	term := r.Server(leader).Raft.Term
	r.Until(waitLimit, fmt.Sprintf("%v, which is cut off, should start an election", behind), func() bool {
		return r.Server(behind).Raft.Term > term
	})
	r.DoAll("latency 60ms..80ms", "heal")
	r.Prefix("while %v's refusals arrive late, with several for the same index: ", behind).
		Everywhere(3*waitLimit, "x", lab.Numbers(n))
	r.Alike(waitLimit)
}

// messageCount checks that operations average at most 20 messages, not counting heartbeats.
func messageCount(r *lab.T) {
	r.Appends(waitLimit, 0, 1)
	r.Elected(waitLimit)
	before, start := r.Words(), r.Now()
	const operations = 20
	r.Appends(waitLimit, 1, operations)
	sent := r.Words() - before
	beats := int(r.Now().Sub(start)/r.Config().Timing.Heartbeat) + 1
	// Each operation needs an append to two followers with its reply, perhaps a second one that
	// reports the commit index, and heartbeats. The README allows more than twice as many.
	if limit := operations*20 + beats*4; sent > limit {
		r.Fatalf("the servers sent %d messages for %d operations in a row. The limit is %d: 20 for each operation, plus the heartbeats. A leader should send a message only when it has something new for the follower, or a heartbeat is due", sent, operations, limit)
	}
}

// unreliableNetwork checks that the servers converge after partitions under load.
func unreliableNetwork(r *lab.T) {
	r.Do("load append 3")
	for round := range 4 {
		r.Wait(lab.Millis(500))
		cut := raft.ID(r.Draw(5, uint64(round)) + 1)
		if l := r.Leader(); l != raft.None && round%2 == 0 {
			cut = l
		}
		r.Do("isolate %v", cut)
		r.Wait(lab.Millis(400))
		r.Do("heal")
	}
	r.Settle(lab.CatchUp)
	r.Alike(lab.CatchUp)
}
