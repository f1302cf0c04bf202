package spy

// This file tabulates how a follower should respond to AppendEntries. Each course step checks the cases taught so far,
// and exercise 5 repeats them for each way of getting a snapshot.

import (
	"fmt"
	"slices"

	"raftarium/internal/conformance/describe"
	"raftarium/raft"
)

// Lesson is a part of the course that changes how a server treats its log. Each includes the earlier ones.
type Lesson int

// The lessons, in course order.
const (
	Storing   Lesson = iota // step 5 of exercise 2
	Commits                 // step 6
	Refusals                // step 7
	Conflicts               // step 9
	Confirmed               // step 13
	Saving                  // step 3 of exercise 3
	Backup                  // step 2 of exercise 4
	Snapshots               // exercise 5
)

// Origin is a recipe for a follower that holds [SampleLog], in term 4 with commit index 2.
type Origin struct {
	Begin func() *Probe
	Had   string // such as "compacted the first two of them"; may be ""
}

// SampleTerm is the term that an [Origin] leaves its follower in.
const SampleTerm raft.Term = 4

// SampleLog returns the log of an [Origin]. A snapshot may cover its first two entries.
func SampleLog() []raft.Entry { return Log(sampleTerms...) }

var sampleTerms = []raft.Term{1, 2, 3, 3, 4, 4}

// WithoutSnapshot returns an origin whose follower received all its entries by AppendEntries, in a cluster of three.
func WithoutSnapshot(code raft.Implementation) Origin { return WithoutSnapshotOf(code, 3) }

// WithoutSnapshotOf is like [WithoutSnapshot] with the given cluster size.
func WithoutSnapshotOf(code raft.Implementation, size raft.ID) Origin {
	return Origin{Begin: func() *Probe {
		p := FreshOf(code, size)
		p.DeliverAndWait(2, &raft.AppendEntries{Term: SampleTerm, Entries: SampleLog(), Commit: 2})
		return p
	}}
}

func (o Origin) describe() string {
	const log = "six entries with the terms 1 2 3 3 4 4"
	if o.Had == "" {
		return log
	}
	return log + ", " + o.Had
}

// followerCase is a request from term 6's leader, and the expected outcome.
type followerCase struct {
	lesson    Lesson
	prevIndex raft.Index
	prevTerm  raft.Term
	entries   []raft.Term
	commit    raft.Index

	wantLog           []raft.Term // nil means unchanged
	wantCommit        raft.Index
	wantConflictTerm  raft.Term
	wantConflictIndex raft.Index // 0 if the follower accepts the request
}

var followerCases = []followerCase{
	{lesson: Storing, prevIndex: 6, prevTerm: 4, entries: []raft.Term{6, 6}, wantLog: []raft.Term{1, 2, 3, 3, 4, 4, 6, 6}, wantCommit: 2},
	{lesson: Storing, prevIndex: 4, prevTerm: 3, entries: []raft.Term{4, 4, 6}, wantLog: []raft.Term{1, 2, 3, 3, 4, 4, 6}, wantCommit: 2},
	{lesson: Storing, prevIndex: 2, prevTerm: 2, entries: []raft.Term{3}, commit: 2, wantCommit: 2},
	{lesson: Storing, prevIndex: 6, prevTerm: 4, commit: 2, wantCommit: 2},

	{lesson: Commits, prevIndex: 6, prevTerm: 4, commit: 3, wantCommit: 3},
	{lesson: Commits, prevIndex: 6, prevTerm: 4, entries: []raft.Term{6}, commit: 7, wantLog: []raft.Term{1, 2, 3, 3, 4, 4, 6}, wantCommit: 7},
	{lesson: Commits, prevIndex: 6, prevTerm: 4, commit: 9, wantCommit: 6},

	{lesson: Refusals, prevIndex: 7, prevTerm: 6, entries: []raft.Term{6}, commit: 8, wantCommit: 2, wantConflictIndex: 7},
	{lesson: Refusals, prevIndex: 9, prevTerm: 6, commit: 8, wantCommit: 2, wantConflictIndex: 7},
	{lesson: Refusals, prevIndex: 6, prevTerm: 5, entries: []raft.Term{6}, commit: 7, wantCommit: 2, wantConflictTerm: 4, wantConflictIndex: 5},
	{lesson: Refusals, prevIndex: 4, prevTerm: 5, commit: 4, wantCommit: 2, wantConflictTerm: 3, wantConflictIndex: 3},
	{lesson: Refusals, prevIndex: 3, prevTerm: 2, commit: 3, wantCommit: 2, wantConflictTerm: 3, wantConflictIndex: 3},

	{lesson: Conflicts, prevIndex: 4, prevTerm: 3, entries: []raft.Term{5}, wantLog: []raft.Term{1, 2, 3, 3, 5}, wantCommit: 2},
	{lesson: Conflicts, prevIndex: 2, prevTerm: 2, entries: []raft.Term{3, 5, 6}, wantLog: []raft.Term{1, 2, 3, 5, 6}, wantCommit: 2},
	{lesson: Conflicts, prevIndex: 2, prevTerm: 2, entries: []raft.Term{2, 5}, commit: 4, wantLog: []raft.Term{1, 2, 2, 5}, wantCommit: 4},
	{lesson: Conflicts, prevIndex: 5, prevTerm: 4, entries: []raft.Term{5, 5}, wantLog: []raft.Term{1, 2, 3, 3, 4, 5, 5}, wantCommit: 2},

	{lesson: Confirmed, prevIndex: 2, prevTerm: 2, entries: []raft.Term{3}, commit: 5, wantCommit: 3},
	{lesson: Confirmed, prevIndex: 4, prevTerm: 3, commit: 6, wantCommit: 4},
	{lesson: Confirmed, prevIndex: 4, prevTerm: 3, entries: []raft.Term{4, 4}, commit: 5, wantCommit: 5},
}

// followerRules holds each lesson's rule, as worded in reports.
var followerRules = map[Lesson]string{
	Storing:   "A follower must append the entries that it lacks, and skip those that it already has.",
	Commits:   "After storing the entries, a follower must update its commit index from the request's Commit field. Its commit index must never go beyond its last index, and must never decrease.",
	Refusals:  "If a follower's log doesn't have the term PrevTerm at PrevIndex, the follower must not store or commit any entries.",
	Conflicts: "When it finds a conflict, a follower must remove its own entry and all later ones, and append the leader's entries. It must keep the entries before the conflict.",
	Confirmed: "A follower must raise its commit index to the request's Commit field, but not beyond PrevIndex plus the number of entries in the message.",
}

// ExpectFollower checks how a follower handles AppendEntries, up to and including the given lesson.
func ExpectFollower(origin Origin, taught Lesson) {
	for _, c := range followerCases {
		if c.lesson <= taught {
			c.check(origin, taught)
		}
	}
}

func (c followerCase) request() *raft.AppendEntries {
	request := &raft.AppendEntries{Term: 6, PrevIndex: c.prevIndex, PrevTerm: c.prevTerm, Commit: c.commit}
	for i, term := range c.entries {
		request.Entries = append(request.Entries, raft.Entry{Index: c.prevIndex + 1 + raft.Index(i), Term: term, Kind: raft.EntryNoOp})
	}
	request.Entries = slices.Clip(request.Entries)
	return request
}

func (c followerCase) check(origin Origin, taught Lesson) {
	request := c.request()
	m := Mismatch{Had: origin.describe(), Got: "AppendEntries with " + describe.Fields(request), Rule: followerRules[c.lesson]}
	p := origin.Begin()
	p.Situation = "with " + m.Had
	p.PanicRule = m.Rule
	out := p.DeliverAndWait(3, request)

	c.checkLog(p, m)
	c.checkReply(out, m, taught)
	m.Mistake = "a follower did not record the sender of an AppendEntries as its leader"
	m.Rule = "A follower must record the sender of every AppendEntries from the current term as its leader, even if it refuses the entries."
	m.Compare("", Is("st.Leader", p.Status().Leader, 3))

	if taught >= Commits {
		m.Mistake = "a follower has the wrong commit index after an AppendEntries"
		m.Rule = followerRules[Commits]
		if c.lesson == Refusals || c.lesson == Confirmed {
			m.Rule = followerRules[c.lesson]
		}
		m.Compare("", Is("commit index", p.Status().Commit, c.wantCommit))
		p.ExpectApplied(m)
	}
	if taught >= Saving {
		p.ExpectSavedLog(m)
	}
}

func (c followerCase) checkLog(p *Probe, m Mismatch) {
	st := p.Status()
	want := Log(sampleTerms...)
	if c.wantLog != nil {
		want = Log(c.wantLog...)
	}
	// The entry at PrevIndex conflicts with the leader's, so a follower may remove it at once.
	if c.wantConflictTerm != 0 && st.Last() == c.prevIndex-1 {
		want = want[:st.Last()]
	}
	want = slices.DeleteFunc(want, func(e raft.Entry) bool { return e.Index < st.FirstIndex() })

	m.Mistake = "a follower has the wrong log after an AppendEntries"
	m.Require(slices.EqualFunc(st.Log, want, equalEntries), describe.Entries(want), describe.Entries(st.Log))
}

func (c followerCase) checkReply(out *Effects, m Mismatch, taught Lesson) {
	accepts := c.wantConflictIndex == 0
	index := c.prevIndex
	if accepts {
		index += raft.Index(len(c.entries))
	}

	m.Mistake = "a follower gave the wrong reply to an AppendEntries"
	m.Rule = "A follower must send one reply, with its own term. If Success is true, Index must be PrevIndex plus the number of entries. If the follower has no matching entry at PrevIndex, it must refuse, with Index equal to PrevIndex."
	replies := Sent[*raft.AppendEntriesReply](out, 3)
	m.Require(len(replies) == 1, "one reply", fmt.Sprintf("%d replies", len(replies)))
	reply := replies[0]
	m.Compare("a reply", Is("Term", reply.Term, 6), Is("Success", reply.Success, accepts), Is("Index", reply.Index, index))

	if taught >= Backup && !accepts {
		m.Rule = "In a refusal, ConflictTerm must be the follower's term at PrevIndex, and ConflictIndex the first index with that term. If the follower's log is too short, ConflictTerm must be 0, and ConflictIndex must be the last index plus 1."
		m.Compare("a refusal", Is("ConflictTerm", reply.ConflictTerm, c.wantConflictTerm), Is("ConflictIndex", reply.ConflictIndex, c.wantConflictIndex))
	}
}

// ExpectSavedTerms gives a follower each kind of event that changes its term or its vote, and checks its disk.
func ExpectSavedTerms(origin Origin) {
	const newer = SampleTerm + 1
	for _, ev := range []raft.Event{
		&raft.TimerFired{Key: raft.TimerElection},
		From(3, &raft.RequestVote{Term: newer}),
		From(3, &raft.RequestVote{Term: newer, LastIndex: 6, LastTerm: SampleTerm}),
		From(3, &raft.RequestVoteReply{Term: newer}),
		From(3, &raft.AppendEntries{Term: newer, PrevIndex: 6, PrevTerm: SampleTerm}),
		From(3, &raft.AppendEntriesReply{Term: newer}),
	} {
		p := origin.Begin()
		m := Mismatch{Had: origin.describe(), Got: describe.Event(ev)}
		p.StepAndExpectRest(m, ev)
		p.ExpectSavedState(m)
	}
}

// ExpectRefusalLikeProposal checks that a follower's only answer to request is NotLeader, with the same leader hint as
// for a proposal. The request must use [Handle].
func ExpectRefusalLikeProposal(code raft.Implementation, request raft.Event, m Mismatch) {
	p := Fresh(code)
	p.Deliver(2, &raft.AppendEntries{Term: 1})
	var leader raft.ID
	if refusal := p.Step(Commands(Handle - 1)).Answer(Handle - 1); refusal != nil {
		leader = refusal.Leader
	}

	out := p.Step(request)
	m.Had = "the role of a follower of S2"
	answer := p.ExpectAnswers(m, Handle, raft.NotLeader)
	if leader != raft.None {
		m.Compare("an Answer", Is("Leader", answer.Leader, leader))
	}
	m.Require(p.HasLog(), "an empty log", p.LogInWords())
	m.Require(len(Sent[*raft.AppendEntries](out, 2)) == 0, "no AppendEntries", "an AppendEntries to S2")
}
