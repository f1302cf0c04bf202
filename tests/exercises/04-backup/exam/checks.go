package exam

import (
	"fmt"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// reportsLogEnd checks that a follower whose log is too short refuses with ConflictTerm 0 and its last index plus 1.
func reportsLogEnd(r *lab.T) {
	for _, prevIndex := range []raft.Index{9, 4} {
		expectLogEndReported(r, prevIndex)
	}
}

func expectLogEndReported(r *lab.T, prevIndex raft.Index) {
	p := spy.Fresh(r.Code.Raft)
	p.Deliver(3, &raft.AppendEntries{Term: 2, Entries: spy.Log(1, 1, 2)})
	m := spy.Mismatch{
		Mistake:  "a follower's refusal did not say correctly where its log ends",
		Had:      p.LogInWords(),
		Got:      fmt.Sprintf("AppendEntries with PrevIndex %d", prevIndex),
		Expected: "a refusal with ConflictTerm 0 and ConflictIndex 4",
		Rule:     "If its log is too short, a follower must refuse with ConflictTerm 0, and with its last index plus 1 as ConflictIndex. The reply's Index must still repeat PrevIndex.",
	}

	out := p.Deliver(2, &raft.AppendEntries{Term: 3, PrevIndex: prevIndex, PrevTerm: 3})
	replies := spy.Sent[*raft.AppendEntriesReply](out, 2)
	if len(replies) == 0 || replies[0].Success {
		m.Found = out.ReplyInWords(2)
		spy.Fail(m)
	}
	got := replies[0]
	m.Compare("a refusal", spy.Is("ConflictTerm", got.ConflictTerm, 0), spy.Is("ConflictIndex", got.ConflictIndex, 4), spy.Is("Index", got.Index, prevIndex))
}

// followerHints rechecks the follower's rules, now including the conflict fields.
func followerHints(r *lab.T) { spy.ExpectFollower(spy.WithoutSnapshot(r.Code.Raft), spy.Backup) }

// jumpsBack checks that a leader resumes at ConflictIndex. It avoids refusals whose handling changes in step 4.
func jumpsBack(r *lab.T) {
	for _, log := range []terms{{1, 1, 2}, {1, 1, 2, 2, 2, 3, 4, 4, 4, 4, 4, 4}} {
		p, first := newLeader(r)
		refusal := log.reply(first)
		if refusal.Success {
			return // step 4 tests the first attempt
		}

		second := nextAttempt(p, p.Deliver(2, refusal))
		m := spy.Mismatch{
			Mistake: "a leader continued at the wrong index after a refusal",
			Had:     fmt.Sprintf("a log with the terms %v", leaderLog),
			Got:     fmt.Sprintf("a refusal with ConflictTerm %d and ConflictIndex %d", refusal.ConflictTerm, refusal.ConflictIndex),
			Rule:    "After this refusal, a leader must set nextIndex to ConflictIndex, and send again.",
		}
		m.Require(second != nil, "another AppendEntries", "no such message")
		m.Compare("an AppendEntries", spy.Is("PrevIndex", second.PrevIndex, refusal.ConflictIndex-1))
	}
}
