package exam

// These checks test followers.

import (
	"fmt"
	"slices"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// followerUpTo returns a check of AppendEntries handling up to the given lesson.
func followerUpTo(lesson spy.Lesson) func(*lab.T) {
	return func(r *lab.T) { spy.ExpectFollower(spy.WithoutSnapshot(r.Code.Raft), lesson) }
}

// storesEntries checks that a follower stores overlapping entries once and acknowledges the right index.
func storesEntries(r *lab.T) {
	log := spy.Log(1, 1, 1)
	p := spy.Fresh(r.Code.Raft)
	for _, c := range []struct {
		got     string
		request *raft.AppendEntries
		want    []raft.Term
	}{
		{"AppendEntries with PrevIndex 0 and entries 1 and 2", &raft.AppendEntries{Term: 1, Entries: log[:2:2]}, []raft.Term{1, 1}},
		{"the same AppendEntries again, with entries 1 and 2", &raft.AppendEntries{Term: 1, Entries: log[:2:2]}, []raft.Term{1, 1}},
		{"AppendEntries with PrevIndex 1 and entries 2 and 3", &raft.AppendEntries{Term: 1, PrevIndex: 1, PrevTerm: 1, Entries: log[1:]}, []raft.Term{1, 1, 1}},
	} {
		m := spy.Mismatch{Had: p.LogInWords(), Got: c.got}
		out := p.DeliverAndWait(2, c.request)
		m.Mistake = "a follower did not store each entry exactly once"
		m.Rule = "A follower must append the entries that it lacks, and skip those that it already has. A leader resends an entry until the follower acknowledges it."
		m.Require(p.HasLog(c.want...), fmt.Sprintf("a log with %d entries", len(c.want)), p.LogInWords())

		last := raft.Index(len(c.want))
		claimsTooMuch := out.Acknowledged(2, last+1)
		if claimsTooMuch || !out.Acknowledged(2, last) {
			m.Mistake = "a follower did not acknowledge its entries"
			if claimsTooMuch {
				m.Mistake = "a follower acknowledged an entry that it does not have"
			}
			m.Expected = fmt.Sprintf("a reply with Success true and Index %d", last)
			m.Found = out.ReplyInWords(2)
			m.Rule = "In a reply with Success true, Index must be PrevIndex plus the number of entries in the request."
			spy.Fail(m)
		}
	}
}

// learnsCommit checks that a follower adopts the leader's commit index, capped at its own last index.
func learnsCommit(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	p.Deliver(2, &raft.AppendEntries{Term: 1, Entries: spy.Log(1, 1, 1), Commit: 2})
	m := spy.Mismatch{
		Mistake: "a follower did not adopt the leader's commit index",
		Had:     "an empty log",
		Got:     "AppendEntries with entries 1 to 3, and Commit 2",
		Rule:    "A follower doesn't know how many servers have an entry, so it must learn from the leader's Commit field which entries are committed.",
	}
	m.Compare("", spy.Is("commit index", p.Status().Commit, 2))

	const rule = "A follower can commit and apply only entries that it has, so its commit index must not pass its last index."
	p.Situation = "with entries 1 to 3"
	p.PanicRule = rule
	p.Deliver(2, &raft.AppendEntries{Term: 1, PrevIndex: 3, PrevTerm: 1, Commit: 9})
	if commit := p.Status().Commit; commit > 3 {
		spy.Fail(spy.Mismatch{
			Mistake:  "a follower committed entries that it does not have",
			Had:      "entries 1 to 3",
			Got:      "AppendEntries with no entries, and Commit 9",
			Expected: "a commit index of at most 3",
			Found:    fmt.Sprintf("commit index %d", commit),
			Rule:     rule,
		})
	}
}

// repliesToGap checks that a follower replies even if PrevIndex is beyond its log.
func repliesToGap(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	out := p.DeliverAndWait(2, &raft.AppendEntries{Term: 1, PrevIndex: 2, PrevTerm: 1})
	if len(spy.Sent[*raft.AppendEntriesReply](out, 2)) == 0 {
		spy.Fail(spy.Mismatch{
			Mistake:  "a follower did not reply when PrevIndex was beyond the end of its log",
			Had:      "an empty log",
			Got:      "AppendEntries with PrevIndex 2",
			Expected: "a reply with Success false and Index 2",
			Found:    "no reply",
			Rule:     "A follower must reply with a refusal, because only a refusal makes the leader try an earlier index.",
		})
	}
}

// replacesConflicts checks that a follower replaces conflicting entries, but doesn't truncate its log for a late
// message.
func replacesConflicts(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	p.Deliver(2, &raft.AppendEntries{Term: 1, Entries: spy.Log(1, 1, 1)})

	m := spy.Mismatch{Had: p.LogInWords(), Got: "AppendEntries with PrevIndex 1, and entries 2 and 3 of term 2"}
	leaderLog := spy.Log(1, 2, 2)
	p.Deliver(3, &raft.AppendEntries{Term: 2, PrevIndex: 1, PrevTerm: 1, Entries: leaderLog[1:]})
	m.Mistake = "a follower did not replace entries that conflict with the leader's"
	m.Rule = "Two entries conflict if they have the same index but different terms. The follower must remove its own entry and all later ones, and then append the leader's entries."
	m.Require(p.HasLog(1, 2, 2), "a log with the terms 1 2 2", p.LogInWords())

	m = spy.Mismatch{Had: p.LogInWords(), Got: "a late AppendEntries with PrevIndex 1, and only entry 2 of term 2"}
	p.Deliver(3, &raft.AppendEntries{Term: 2, PrevIndex: 1, PrevTerm: 1, Entries: leaderLog[1:2:2]})
	m.Mistake = "a late message changed a follower's log"
	m.Rule = "A follower may remove entries only when it finds a conflict. This follower has acknowledged entry 3, so the leader may have committed it."
	m.Require(p.HasLog(1, 2, 2), "a log with the terms 1 2 2", p.LogInWords())

	m = spy.Mismatch{Had: p.LogInWords(), Got: "AppendEntries with PrevIndex 2, and entry 3 of term 3"}
	p.Deliver(2, &raft.AppendEntries{Term: 3, PrevIndex: 2, PrevTerm: 2, Entries: spy.Log(1, 2, 3)[2:]})
	m.Mistake = "a follower did not replace its last entry"
	m.Rule = "A follower must check every entry for a conflict with the leader's, including the last one in its log."
	m.Require(p.HasLog(1, 2, 3), "a log with the terms 1 2 3", p.LogInWords())
}

// clipsLog checks that overwriting entries doesn't corrupt messages that the server sent as leader.
func clipsLog(r *lab.T) {
	p, sent := leaderWithCommand(r)
	sent.Add(p.Step(heartbeatTimeout))
	p.Deliver(3, &raft.AppendEntries{Term: 2, PrevIndex: 1, PrevTerm: 1, Entries: spy.Log(1, 2)[1:]})

	for _, request := range spy.Sent[*raft.AppendEntries](sent, 2) {
		if slices.ContainsFunc(request.Entries, func(e raft.Entry) bool { return e.Term == 2 }) {
			spy.Fail(spy.Mismatch{
				Mistake:  "a server changed a message that is still in flight",
				Had:      "sent its two entries of term 1 to S2, as the leader",
				Got:      "AppendEntries from the next leader, with an entry of term 2 at index 2",
				Expected: "only entries of term 1 in the old message to S2",
				Found:    "the entry of term 2 in that message",
				Rule:     "A message's entries share memory with the log. When you shorten the log, clip it with slices.Clip, so that the next append uses new memory.",
			})
		}
	}
}

// equalLogs checks that an equal log earns a vote. It uses the student's own RequestVote, so it works whichever fields
// the voter compares.
func equalLogs(r *lab.T) {
	withLog := func() *spy.Probe {
		p := spy.Fresh(r.Code.Raft)
		p.Deliver(2, &raft.AppendEntries{Term: 1, Entries: spy.Log(1, 1, 1)})
		return p
	}
	requests := spy.Sent[*raft.RequestVote](withLog().Silence(), 2)
	if len(requests) == 0 {
		return // exercise 1 reports this
	}

	request := requests[0]
	if !withLog().Grants(3, request.LastIndex, request.LastTerm) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a server refused to vote for a candidate whose log equals its own",
			Had:      "a log with the terms 1 1 1",
			Got:      fmt.Sprintf("the RequestVote that your code sends for this log: LastIndex %d, LastTerm %d", request.LastIndex, request.LastTerm),
			Expected: "a granted vote",
			Found:    "no vote",
			Rule:     "A candidate whose log equals the voter's log is up to date, so the voter must not refuse because of the log. Also, a candidate must fill in every field that the voter compares: LastIndex, and from step 11 on also LastTerm.",
		})
	}
}

// describesLog checks that a candidate sends its last index, and a voter refuses a shorter log but adopts the term.
func describesLog(r *lab.T) {
	p := spy.WithoutSnapshot(r.Code.Raft).Begin()
	m := spy.Mismatch{
		Mistake: "a candidate's RequestVote did not match the end of its log",
		Had:     "six entries",
		Got:     "TimerFired for TimerElection",
		Rule:    "A candidate must put the index of its last entry in LastIndex.",
	}
	for _, request := range spy.Sent[*raft.RequestVote](p.Silence(), 2) {
		m.Compare("a RequestVote", spy.Is("LastIndex", request.LastIndex, 6))
	}

	term := p.Status().Term + 1
	out := p.Deliver(3, &raft.RequestVote{Term: term, LastIndex: 5, LastTerm: spy.SampleTerm})
	m.Mistake = "a server mishandled a candidate with a shorter log"
	m.Got = "a RequestVote with a newer term and LastIndex 5"
	m.Rule = "If both logs end in the same term and the candidate's log is shorter, a server must refuse its vote. It must still adopt the candidate's newer term."
	m.Require(!out.Granted(3), "no vote", "a granted vote")
	m.Compare("", spy.Is("st.Term", p.Status().Term, term), spy.Is("st.Vote", p.Status().Vote, raft.None))
}

// claimsOwnLog checks that RequestVote describes the candidate's last entry. It tolerates unset fields, because later
// checks expose them.
func claimsOwnLog(r *lab.T) {
	p := spy.WithoutSnapshot(r.Code.Raft).Begin()
	m := spy.Mismatch{
		Mistake: "a candidate's RequestVote did not match the end of its log",
		Had:     p.LogInWords(),
		Got:     "TimerFired for TimerElection",
		Rule:    "A candidate must put the index of its last entry in LastIndex. From step 11 on, it must also put that entry's term in LastTerm.",
	}
	for range 2 { // the second time, the last entry isn't from the previous term
		for _, request := range spy.Sent[*raft.RequestVote](p.Step(electionTimeout), 2) {
			m.Compare("a RequestVote", spy.IsOrUnset("LastIndex", request.LastIndex, 6), spy.IsOrUnset("LastTerm", request.LastTerm, spy.SampleTerm))
		}
	}
}
