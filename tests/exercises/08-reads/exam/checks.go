package exam

// The check in this file has no points. It tests the first step, whose graded test does not need a refusal.

import (
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

func refusesRead(r *lab.T) {
	out := spy.Fresh(r.Code.Raft).Step(&raft.Read{Handle: spy.Handle})
	if !out.Answered(spy.Handle, raft.NotLeader, raft.Lost) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a follower did not refuse a read",
			Had:      "the role of a follower",
			Got:      "Read",
			Expected: "an Answer with the read's Handle and the Outcome NotLeader",
			Found:    out.Outcome(spy.Handle),
			Rule:     "A follower may lack the latest writes, so only a leader answers reads.",
		})
	}
}
