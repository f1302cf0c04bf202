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
	r.Rule("A leader counts its own copy of an entry only when Saved has reported it").Always(lab.Millis(190), func() error {
		if r.Value(leader, "x") == "b" || r.Value(follower, "x") == "b" {
			return fmt.Errorf("a Put is applied, but of three disks at most that of %v has it", follower)
		}
		return nil
	})
	r.Do("disk %v 1ms", leader) // lets a server that saves more than necessary catch up
	r.Everywhere(waitLimit, "x", "b", leader, follower)
	ownCopyOfSecondTerm(r)
	countsOnlyDurable(r)
}

// commitsAlone checks that a single server commits entries once they are durable, and recovers them.
func commitsAlone(r *lab.T) {
	counting := r.Rule("A single server is a majority by itself and gets no replies, so it counts its own copies when Saved reports them")
	counting.Appends(waitLimit, 0, 2)
	r.DoAll("crash s1", "restart s1")
	counting.Everywhere(waitLimit, "x", lab.Numbers(2))

	// The second entry arrives while the first is being written. The checkers catch a premature commit.
	r.Do("disk 20ms")
	r.Do("latency 1ms")
	r.Do("put c1 y a")
	r.Wait(lab.Millis(10))
	r.Do("put c2 y b")
	r.Rule("Saved reports only the saves up to its number, and an entry of a later save does not count yet").Answered(waitLimit)
}

// restoresVote checks that a restarted server honours its saved vote.
func restoresVote(r *lab.T) {
	p := spy.Restarted(r.Code.Raft, raft.HardState{Term: 5, Vote: 2}, nil)
	for _, reply := range spy.Sent[*raft.RequestVoteReply](p.Deliver(3, &raft.RequestVote{Term: 5}), 3) {
		if reply.Granted {
			spy.Fail(spy.Mismatch{
				Mistake:  "a server voted twice in one term, before and after a restart",
				Had:      "a disk with a vote for s2 in term 5",
				Got:      "Start, and then a RequestVote of term 5 from s3",
				Expected: "no vote for s3",
				Found:    "a granted vote",
				Rule:     "A server votes only once in a term, even if it crashes in between. Start.State has the term and the vote that it has saved.",
			})
		}
	}
}

// waitsForTheDisk duplicates requests during a write. The duplicate changes nothing, but its reply must still wait for
// that write.
func waitsForTheDisk(r *lab.T) {
	const rule = "A message that depends on unsaved state waits for its save, even if an earlier step has requested that save."
	for _, request := range []raft.Message{&raft.RequestVote{Term: 1}, &raft.AppendEntries{Term: 1, Entries: spy.Log(1)}} {
		p := spy.Fresh(r.Code.Raft)
		for _, copies := range []string{"once", "twice"} {
			out := p.StepWithoutDisk(&raft.Deliver{From: 2, Msg: request})
			out.Sends = slices.DeleteFunc(out.Sends, p.Waits)
			if out.Granted(2) || out.Acknowledged(2, 1) {
				spy.Fail(spy.Mismatch{
					Mistake:  "a server agreed before its disk had the change",
					Had:      "an empty disk, which completes no write",
					Got:      fmt.Sprintf("%v of term 1, %s", request.Kind(), copies),
					Expected: "a reply that waits for the save",
					Found:    "a reply that leaves at once",
					Rule:     rule,
				})
			}
		}
	}

	p := spy.Fresh(r.Code.Raft)
	out := p.StepWithoutDisk(&raft.TimerFired{Key: raft.TimerElection})
	out.Sends = slices.DeleteFunc(out.Sends, p.Waits)
	if len(spy.Sent[*raft.RequestVote](out, 2)) > 0 {
		spy.Fail(spy.Mismatch{
			Mistake:  "a candidate asked for votes before its own vote was durable",
			Had:      "an empty disk, which completes no write",
			Got:      "TimerFired of its election timer",
			Expected: "a RequestVote that waits for the save",
			Found:    "a RequestVote that leaves at once",
			Rule:     rule,
		})
	}
}

// savesVoteInSameTerm checks that a vote is saved even if the term is unchanged.
func savesVoteInSameTerm(r *lab.T) {
	p := spy.Restarted(r.Code.Raft, raft.HardState{Term: 5}, nil)
	out := p.Deliver(2, &raft.RequestVote{Term: 5})
	hasVote := func(s raft.Save) bool { return s.State.Vote == 2 }
	if out.Granted(2) && !slices.ContainsFunc(out.Saves, hasVote) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a server voted and did not save its vote",
			Had:      "the term 5 on its disk, and no vote",
			Got:      "a RequestVote of term 5 from s2",
			Expected: "a Save with the vote for s2",
			Found:    "a granted vote without such a Save",
			Rule:     "A vote must be durable even if the term stays the same.",
		})
	}
}
