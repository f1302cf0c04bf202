package exam

// These checks cover the answers to proposals.

import (
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// refusesCommands checks that followers and candidates answer each proposal with NotLeader and append nothing.
func refusesCommands(r *lab.T) {
	const first, second = spy.Handle, spy.Handle + 1
	m := spy.Mismatch{
		Mistake: "a server that isn't the leader mishandled a command",
		Got:     "Propose with two commands",
		Rule:    "Only a leader may add entries. Any other server must answer each proposal with NotLeader, and name the leader if it knows one.",
	}
	for _, c := range []struct {
		had    string
		event  raft.Event
		leader raft.ID
	}{
		{"the role of a follower of S2", spy.From(2, &raft.AppendEntries{Term: 1}), 2},
		{"the role of a candidate", electionTimeout, raft.None},
	} {
		p := spy.Fresh(r.Code.Raft)
		p.Step(c.event)
		p.Step(spy.Commands(first, second))

		m.Had = c.had
		for _, h := range []raft.Handle{first, second} {
			answer := p.ExpectAnswers(m, h, raft.NotLeader)
			m.Compare("an Answer", spy.IsOrUnset("Leader", answer.Leader, c.leader))
		}
		m.Require(p.HasLog(), "an empty log", p.LogInWords())
	}
}

// losesOnce deposes a leader twice. Its two pending proposals must get Lost once, and its applied proposal never.
func losesOnce(r *lab.T) {
	const applied, open, last = spy.Handle, spy.Handle + 1, spy.Handle + 2
	for _, newer := range []raft.Message{&raft.AppendEntries{Term: 2}, &raft.AppendEntriesReply{Term: 2}} {
		p, sent := leaderWithCommand(r)
		p.Replicate(2, 0, sent, func(*spy.Effects, raft.Index) bool { return p.Applied() == 2 })
		p.Step(spy.Commands(open, last))
		p.Deliver(3, newer)

		m := spy.Mismatch{
			Mistake: "a leader that stepped down gave a proposal the wrong answers",
			Had:     "accepted three proposals in term 1, and applied the first of them",
			Got:     "an " + newer.Kind().String() + " with Term 2",
			Rule:    "A leader must remove a proposal from its list when it applies the proposal's entry. When it steps down, it must answer each remaining proposal with Lost, and clear the list.",
		}
		expectAnswers := func() {
			p.ExpectAnswers(m, applied, raft.Accepted)
			p.ExpectAnswers(m, open, raft.Accepted, raft.Lost)
			p.ExpectAnswers(m, last, raft.Accepted, raft.Lost)
		}
		expectAnswers()

		p.LeadBriefly()
		m.Got += ". Then it won term 3, and stepped down again"
		expectAnswers()
	}
}
