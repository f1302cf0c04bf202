package exam

import (
	"slices"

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
		sent.Sends = append(sent.Sends, p.Step(proposal(spy.Handle+i)).Sends...)
	}
	if !repairs(p, sent, nil) {
		p.Fatalf("the test cannot prepare its situation: a server gets all votes and three proposals, but does not send all its entries to s2")
	}
	acknowledged := p.Status().Last()
	p.Deliver(3, &raft.AppendEntries{Term: 2, Entries: spy.Log(2, 2, 2, 2, 2, 2)})
	if !repairs(p, p.Elect(), spy.Log(2)) {
		p.Fatalf("s2 acknowledges index %d to s1 in term 1. The leader of term 2 replaces these entries, and leaves s2 with one entry. s1 gets all votes in term 3, but does not repair the log of s2. Does a new leader reset nextIndex and matchIndex?", acknowledged)
	}
}

// repairs replies to a leader as a correct s2 with a log would. It reports whether s2 gets all entries.
func repairs(p *spy.Probe, sent *spy.Effects, log []raft.Entry) bool {
	const maxSteps = 200
	queue := spy.Sent[*raft.AppendEntries](sent, 2)
	for range maxSteps {
		if len(queue) == 0 {
			queue = spy.Sent[*raft.AppendEntries](p.Step(&raft.TimerFired{Key: raft.TimerHeartbeat}), 2)
			continue
		}
		m := queue[0]
		last := raft.Index(len(log))
		reply := &raft.AppendEntriesReply{Term: m.Term, Index: m.PrevIndex, Round: m.Round}
		if m.PrevIndex > last { // the log is a prefix of the leader's, so no term conflicts
			reply.ConflictIndex = last + 1
		} else {
			reply.Success = true
			reply.Index += raft.Index(len(m.Entries))
			if reply.Index > last {
				log = slices.Concat(log[:m.PrevIndex], m.Entries)
			}
		}
		queue = append(queue[1:], spy.Sent[*raft.AppendEntries](p.Deliver(2, reply), 2)...)
		if reply.Success && reply.Index == p.Status().Last() {
			return true
		}
	}
	return false
}
