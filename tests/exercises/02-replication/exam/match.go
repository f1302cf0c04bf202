package exam

import (
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

func proposal(h raft.Handle) *raft.Propose {
	return &raft.Propose{Proposals: []raft.Proposal{{Handle: h, Data: []byte("command")}}}
}

// matchFromReply repeats the last replies to an idle leader, after its log has grown.
func matchFromReply(p *spy.Probe, followers []raft.ID) {
	term := p.Status().Term
	acknowledged := p.Status().Last()
	p.Step(proposal(spy.Handle))
	for _, id := range followers {
		p.Deliver(id, &raft.AppendEntriesReply{Term: term, Success: true, Index: acknowledged})
	}
	if commit := p.Status().Commit; commit > acknowledged {
		p.Fatalf("a leader appends an entry, and then gets late replies that acknowledge only index %d. It commits index %d, which no follower has. Does it take matchIndex from the reply (Index), and not from the end of its own log?", acknowledged, commit)
	}
}

// forgetsMatch elects a leader again, after a follower has lost the entries that it had acknowledged.
func forgetsMatch(r *lab.T) {
	p := spy.FreshOfFive(r.Code.Raft)
	sent := p.Elect()
	for i := range raft.Handle(3) {
		sent.Add(p.Step(proposal(spy.Handle + i)))
	}
	if !repairs(p, sent, 0) {
		p.Fatalf("the test cannot prepare its situation: a server gets all votes and three proposals, but does not send all its entries to s2")
	}
	acknowledged := p.Status().Last()
	p.Deliver(3, &raft.AppendEntries{Term: 2, Entries: spy.Log(2, 2, 2, 2, 2, 2)})
	if !repairs(p, p.Elect(), 1) {
		p.Fatalf("s2 acknowledges index %d to s1 in term 1. The leader of term 2 replaces these entries, and leaves s2 with one entry. s1 gets all votes in term 3, but does not repair the log of s2. Does a new leader reset nextIndex and matchIndex?", acknowledged)
	}
}

// ignoresOldReplies elects a leader again, and then gives it replies from its first term.
func ignoresOldReplies(r *lab.T) {
	p := spy.FreshOfFive(r.Code.Raft)
	p.Elect()
	p.Step(proposal(spy.Handle))
	p.Deliver(3, &raft.AppendEntries{Term: 2, Entries: spy.Log(2)})
	p.Elect()
	for _, id := range []raft.ID{2, 4} {
		p.Deliver(id, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 2})
	}
	if commit := p.Status().Commit; commit > 0 {
		p.Fatalf("a leader of term 3 gets late replies of term 1, for entries that it has replaced since, and commits index %d: it ignores replies of earlier terms", commit)
	}
}

// repairs reports whether a leader sends all its entries to s2, which has them up to the index last.
func repairs(p *spy.Probe, sent *spy.Effects, last raft.Index) bool {
	return p.Replicate(2, last, sent, spy.UpTo(p.Status().Last()))
}
