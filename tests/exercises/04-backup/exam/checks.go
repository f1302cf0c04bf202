package exam

// The check in this file has no points. It tests the first step, in which no graded test can pass yet.

import (
	"fmt"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

func namesEnd(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	p.Deliver(3, &raft.AppendEntries{Term: 2, Entries: spy.Log(1, 1, 2)})
	m := spy.Mismatch{
		Mistake:  "a follower did not say where its log ends",
		Had:      p.LogInWords(),
		Got:      "AppendEntries with PrevIndex 9",
		Expected: "a refusal with ConflictTerm 0 and ConflictIndex 4",
		Rule:     "If the log is too short, the refusal has the term 0 and the last index plus 1. The leader can then continue there.",
	}

	out := p.Deliver(2, &raft.AppendEntries{Term: 3, PrevIndex: 9, PrevTerm: 3})
	replies := spy.Sent[*raft.AppendEntriesReply](out, 2)
	if len(replies) == 0 || replies[0].Success {
		m.Found = out.ReplyInWords(2)
		spy.Fail(m)
	}
	if got := replies[0]; got.ConflictTerm != 0 || got.ConflictIndex != 4 {
		m.Found = fmt.Sprintf("a refusal with ConflictTerm %d and ConflictIndex %d", got.ConflictTerm, got.ConflictIndex)
		spy.Fail(m)
	}
}
