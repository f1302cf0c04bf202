package exam

// The checks in this file have no points. They test a follower in the steps that no graded test fits.

import (
	"fmt"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

func storesEntries(r *lab.T) {
	log := spy.Log(1, 1, 1)
	p := spy.Fresh(r.Code.Raft)
	for _, c := range []struct {
		got     string
		request *raft.AppendEntries
		want    []raft.Term
	}{
		{"AppendEntries with PrevIndex 0 and the entries 1 and 2", &raft.AppendEntries{Term: 1, Entries: log[:2:2]}, []raft.Term{1, 1}},
		{"the same AppendEntries again, with the entries 1 and 2", &raft.AppendEntries{Term: 1, Entries: log[:2:2]}, []raft.Term{1, 1}},
		{"AppendEntries with PrevIndex 1 and the entries 2 and 3", &raft.AppendEntries{Term: 1, PrevIndex: 1, PrevTerm: 1, Entries: log[1:]}, []raft.Term{1, 1, 1}},
	} {
		m := spy.Mismatch{Had: p.LogInWords(), Got: c.got}
		out := p.DeliverAndWait(2, c.request)
		if !p.HasLog(c.want...) {
			m.Mistake = "a follower did not store each entry once"
			m.Expected = fmt.Sprintf("a log with %d entries", len(c.want))
			m.Found = p.LogInWords()
			m.Rule = "A follower appends the entries that it lacks. It skips those that it has, because a leader sends an entry until it is acknowledged."
			spy.Fail(m)
		}
		if last := raft.Index(len(c.want)); !out.Acknowledged(2, last) {
			m.Mistake = "a follower did not acknowledge its entries"
			m.Expected = fmt.Sprintf("a reply with Success true and Index %d", last)
			m.Found = out.ReplyInWords(2)
			m.Rule = "The Index of a successful reply is PrevIndex plus the number of entries in the request."
			spy.Fail(m)
		}
	}
}

func learnsCommit(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	p.Deliver(2, &raft.AppendEntries{Term: 1, Entries: spy.Log(1, 1, 1), Commit: 2})
	if commit := p.Status().Commit; commit != 2 {
		spy.Fail(spy.Mismatch{
			Mistake:  "a follower did not take over the leader's commit index",
			Had:      "an empty log",
			Got:      "AppendEntries with the entries 1 to 3, and Commit 2",
			Expected: "the commit index 2",
			Found:    fmt.Sprintf("the commit index %d", commit),
			Rule:     "A follower cannot count copies, so it learns from the leader which entries are committed.",
		})
	}
}

func replacesConflicts(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	p.Deliver(2, &raft.AppendEntries{Term: 1, Entries: spy.Log(1, 1, 1)})

	m := spy.Mismatch{Had: p.LogInWords(), Got: "AppendEntries with PrevIndex 1, and the entries 2 and 3 of term 2"}
	leaderLog := spy.Log(1, 2, 2)
	p.Deliver(3, &raft.AppendEntries{Term: 2, PrevIndex: 1, PrevTerm: 1, Entries: leaderLog[1:]})
	if !p.HasLog(1, 2, 2) {
		m.Mistake = "a follower did not replace entries that conflict with the leader's"
		m.Expected = "a log with the terms 1 2 2"
		m.Found = p.LogInWords()
		m.Rule = "Two entries conflict if they have the same index and different terms. The follower removes its own entry and all after it, and appends the leader's."
		spy.Fail(m)
	}

	m = spy.Mismatch{Had: p.LogInWords(), Got: "a late AppendEntries with PrevIndex 1, and only entry 2 of term 2"}
	p.Deliver(3, &raft.AppendEntries{Term: 2, PrevIndex: 1, PrevTerm: 1, Entries: leaderLog[1:2:2]})
	if !p.HasLog(1, 2, 2) {
		m.Mistake = "a late message changed the log of a follower"
		m.Expected = "a log with the terms 1 2 2"
		m.Found = p.LogInWords()
		m.Rule = "A follower removes entries only at a conflict. It has acknowledged entry 3, and the leader may have committed it."
		spy.Fail(m)
	}
}
