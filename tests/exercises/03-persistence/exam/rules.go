package exam

import (
	"fmt"
	"slices"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// longTimeouts keeps a slow disk from deposing the leader.
var longTimeouts = lab.Settings("servers 3", "clients 1", "election 600ms..900ms")

// ownCopy checks that a leader counts its copy only once it is durable, using a slow disk and one reachable follower.
// It also runs ownCopyOfSecondTerm and countsOnlyDurable.
func ownCopy(r *lab.T) {
	r.Ask(1, 2*waitLimit, "put", "x a")
	r.Everywhere(waitLimit, "x", "a")
	leader := r.Elected(waitLimit)
	follower := r.Others(leader)[0]
	r.Do("isolate %v", r.Others(leader)[1])
	r.Do("disk %v 200ms", leader)
	r.Do("put c1 x b via %v", leader)
	r.Rule("A leader may count its own copy of an entry only after Saved reports that it is durable").Always(lab.Millis(190), func() error {
		if r.Value(leader, "x") == "b" || r.Value(follower, "x") == "b" {
			return fmt.Errorf("a server applied a Put, although only %v could have its entry on disk, and one of three servers is not a majority", follower)
		}
		return nil
	})
	r.Do("disk %v 1ms", leader) // lets a server that saves more than necessary catch up
	r.Everywhere(waitLimit, "x", "b", leader, follower)
	ownCopyOfSecondTerm(r)
	countsOnlyDurable(r)
}

// commitsAlone checks that a single server commits entries once they are durable, and recovers them. It also runs
// leadsWhenDurable.
func commitsAlone(r *lab.T) {
	counting := r.Rule("A single server is a majority by itself and never gets a reply. So it must count its own copy of an entry when Saved reports that it is durable, and not before")
	counting.Appends(waitLimit, 0, 2)
	r.DoAll("crash s1", "restart s1")
	counting.Everywhere(waitLimit, "x", lab.Numbers(2))

	// The second entry arrives while the first is being written. The checkers catch a premature commit.
	r.Do("disk 20ms")
	r.Do("latency 1ms")
	r.Do("put c1 y a")
	r.Wait(lab.Millis(10))
	r.Do("put c2 y b")
	r.Rule("Saved reports only that the saves up to its Seq are durable. So a leader must not yet count its own copy of an entry in a later save").Answered(waitLimit)
	leadsWhenDurable(r)
}

// restoresVote checks that a restarted server honours its saved vote.
func restoresVote(r *lab.T) {
	p := spy.Restarted(r.Code.Raft, raft.HardState{Term: 5, Vote: 2}, nil)
	for _, reply := range spy.Sent[*raft.RequestVoteReply](p.Deliver(3, &raft.RequestVote{Term: 5}), 3) {
		if reply.Granted {
			spy.Fail(spy.Mismatch{
				Mistake:  "a server voted twice in one term, before and after a restart",
				Had:      "a disk with a vote for S2 in term 5",
				Got:      "Start, and then a RequestVote with Term 5 from S3",
				Expected: "no vote for S3",
				Found:    "a granted vote",
				Rule:     "A server must not vote for two candidates in one term, even if it crashes in between. Start.State holds the saved term and vote.",
			})
		}
	}
}

// waitsForTheDisk duplicates requests during a write. The duplicate changes nothing, but its reply must still wait for
// that write.
func waitsForTheDisk(r *lab.T) {
	const rule = "A message that depends on a change must wait until that change is durable, even if an earlier call to Step requested the Save."
	for _, request := range []raft.Message{&raft.RequestVote{Term: 1}, &raft.AppendEntries{Term: 1, Entries: spy.Log(1)}} {
		p := spy.Fresh(r.Code.Raft)
		for _, copies := range []string{"once", "twice"} {
			out := p.StepWithoutDisk(&raft.Deliver{From: 2, Msg: request})
			out.Sends = slices.DeleteFunc(out.Sends, p.Waits)
			mistake := "a server acknowledged an entry before that entry was durable"
			if out.Granted(2) {
				mistake = "a server granted its vote before that vote was durable"
			}
			if out.Granted(2) || out.Acknowledged(2, 1) {
				spy.Fail(spy.Mismatch{
					Mistake:  mistake,
					Had:      "an empty disk, which is so slow that no Save is durable yet",
					Got:      fmt.Sprintf("%v with Term 1, %s", request.Kind(), copies),
					Expected: "a reply that waits for the Save",
					Found:    "a reply that is sent at once",
					Rule:     rule,
				})
			}
		}
	}

	expectNoEarlyWin(r, rule)

	p := spy.Fresh(r.Code.Raft)
	p.SlowDisk = true
	p.Deliver(2, &raft.AppendEntries{Term: 1, Entries: spy.Log(1)})
	p.Step(electionTimeout)
	if slices.ContainsFunc(sentAlready[*raft.RequestVote](p), func(m *raft.RequestVote) bool { return m.LastIndex > 0 }) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a candidate asked for votes with an entry that a crash would lose",
			Had:      "an empty disk, which is so slow that no Save is durable yet",
			Got:      "AppendEntries with one entry, and then TimerFired for TimerElection",
			Expected: "a RequestVote that waits for the Save",
			Found:    "a RequestVote that is sent at once",
			Rule:     rule,
		})
	}
}

// expectNoEarlyWin checks a candidate that asks for votes while it's saving its own. That is safe if it doesn't count
// its own vote yet, and sends nothing as the leader.
func expectNoEarlyWin(r *lab.T, rule string) {
	p := spy.Fresh(r.Code.Raft)
	p.SlowDisk = true
	p.Step(electionTimeout)
	if len(sentAlready[*raft.RequestVote](p)) == 0 {
		return
	}

	m := spy.Mismatch{
		Mistake: "a candidate asked for votes before its own vote was durable, and then won too early",
		Had:     "an empty disk, which is so slow that no Save is durable yet",
		Got:     "TimerFired for TimerElection, and then a vote from S2",
		Rule:    rule,
	}
	const expected = "a RequestVote that waits for the Save, or a candidate that waits for Saved"
	vote := &raft.RequestVoteReply{Term: 1, Granted: true}
	p.Deliver(2, vote)
	m.Require(p.Status().Role != raft.Leader, expected, "a leader")

	m.Got += " and one from S3"
	p.Deliver(3, vote)
	p.FireOtherTimers()
	m.Require(len(sentAlready[*raft.AppendEntries](p)) == 0, expected, "an AppendEntries that is sent at once")
}

// sentAlready returns the messages to S2 that aren't waiting for the disk.
func sentAlready[M raft.Message](p *spy.Probe) []M { return spy.Sent[M](released(p), 2) }

// released returns all of a node's messages that aren't waiting for the disk.
func released(p *spy.Probe) *spy.Effects {
	out := new(spy.Effects)
	out.Sends = slices.DeleteFunc(slices.Clone(p.Total().Sends), p.Waits)
	return out
}

// savesVoteInSameTerm checks that a vote is saved even if the term is unchanged.
func savesVoteInSameTerm(r *lab.T) {
	p := spy.Restarted(r.Code.Raft, raft.HardState{Term: 5}, nil)
	out := p.Deliver(2, &raft.RequestVote{Term: 5})
	hasVote := func(s raft.Save) bool { return s.State.Vote == 2 }
	if out.Granted(2) && !slices.ContainsFunc(out.Saves, hasVote) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a server granted its vote without saving it",
			Had:      "term 5 and no vote on its disk",
			Got:      "a RequestVote with Term 5 from S2",
			Expected: "a Save with the vote for S2",
			Found:    "a granted vote without such a Save",
			Rule:     "A server must save its vote even if its term hasn't changed.",
		})
	}
}
