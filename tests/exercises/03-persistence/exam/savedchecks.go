package exam

// These checks trigger two writes but send Saved only for the second.

import (
	"fmt"
	"slices"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// afterOneSaved delivers events while the disk is stalled, followed by one Saved for all their writes. It returns a
// Mismatch describing that situation.
func afterOneSaved(p *spy.Probe, had, got string, events ...raft.Event) spy.Mismatch {
	p.SlowDisk = true
	for _, ev := range events {
		if ev != electionTimeout || p.Runs(raft.TimerElection) { // some candidates only start their timer on Saved
			p.Step(ev)
		}
	}
	p.FinishWrites()

	return spy.Mismatch{
		Mistake: "a server kept waiting for a save that was already durable",
		Had:     had,
		Got:     got + ", and then Saved only for its last Save",
		Rule:    "A Saved event means that all saves up to its Seq are durable. The earlier saves may never get a Saved of their own.",
	}
}

// countsAllSaved checks that a single server treats Saved as covering all earlier saves.
func countsAllSaved(r *lab.T) {
	const got = "Propose twice"
	proposals := []raft.Event{spy.Commands(spy.Handle), spy.Commands(spy.Handle + 1)}
	expectCommit := func(p *spy.Probe, m spy.Mismatch) {
		p.FireOtherTimers() // some leaders only count copies on a heartbeat
		st := p.Status()
		m.Require(st.Commit == st.Last(), fmt.Sprintf("commit index %d", st.Last()), fmt.Sprintf("commit index %d", st.Commit))
	}

	p := spy.Alone(r.Code.Raft)
	p.Step(electionTimeout)
	expectCommit(p, afterOneSaved(p, "been leading a one-server cluster", got, proposals...))

	p = spy.Alone(r.Code.Raft)
	m := afterOneSaved(p, "no other server in its cluster", "TimerFired for TimerElection twice", electionTimeout, electionTimeout)
	m.Require(p.Status().Role == raft.Leader, "a leader", fmt.Sprintf("a %v", p.Status().Role))
	expectCommit(p, m)
}

// sendsAllSaved checks that Saved releases messages waiting for earlier saves. It targets servers that hold messages
// back themselves instead of setting After.
func sendsAllSaved(r *lab.T) {
	const had = "just started, as a follower in term 0"

	p := spy.Fresh(r.Code.Raft)
	m := afterOneSaved(p, had, "TimerFired for TimerElection twice", electionTimeout, electionTimeout)
	term := p.Status().Term
	asks := slices.ContainsFunc(sentAlready[*raft.RequestVote](p), func(m *raft.RequestVote) bool { return m.Term == term })
	m.Require(asks, fmt.Sprintf("a RequestVote with Term %d to S2", term), "no such request that is ready to be sent")

	p = spy.Fresh(r.Code.Raft)
	m = afterOneSaved(p, had, "TimerFired for TimerElection, and a RequestVote with Term 2", electionTimeout, spy.From(2, &raft.RequestVote{Term: 2}))
	m.Require(released(p).Granted(2), "a vote for S2", "no such reply that is ready to be sent")

	p = spy.Fresh(r.Code.Raft)
	first := &raft.AppendEntries{Term: 1, Entries: spy.Log(1)}
	second := &raft.AppendEntries{Term: 1, PrevIndex: 1, PrevTerm: 1, Entries: spy.Log(1, 1)[1:]}
	m = afterOneSaved(p, had, "an AppendEntries with entry 1, and another with entry 2", spy.From(2, first), spy.From(2, second))
	p.FireOtherTimers() // a follower may batch its replies
	m.Require(released(p).Acknowledged(2, 2), "a reply with Success and Index 2", "no such reply that is ready to be sent")

	p = spy.Fresh(r.Code.Raft)
	p.Elect()
	m = afterOneSaved(p, "been leading a cluster of three", "Propose twice", spy.Commands(spy.Handle), spy.Commands(spy.Handle+1))
	m.Got += ". S2 acknowledged each request"
	last := p.Status().Last()
	isCommitted := func(*spy.Effects, raft.Index) bool { return p.Status().Commit == last }
	p.Replicate(2, 0, released(p), isCommitted)
	m.Compare("", spy.Is("st.Commit", p.Status().Commit, last))
}
