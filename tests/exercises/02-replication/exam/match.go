package exam

import (
	"fmt"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

func proposal(h raft.Handle) *raft.Propose {
	return &raft.Propose{Proposals: []raft.Proposal{{Handle: h, Data: []byte("command")}}}
}

// expectNoCommitOnReplay replays the followers' last replies after an idle leader's log has grown.
func expectNoCommitOnReplay(p *spy.Probe, followers []raft.ID) {
	term := p.Status().Term
	acknowledged := p.Status().Last()
	p.Step(proposal(spy.Handle))
	for _, id := range followers {
		p.Deliver(id, &raft.AppendEntriesReply{Term: term, Success: true, Index: acknowledged})
	}
	if commit := p.Status().Commit; commit > acknowledged {
		spy.Fail(spy.Mismatch{
			Mistake:  "a leader committed an entry that no follower has",
			Had:      fmt.Sprintf("a new entry at index %d, as leader", acknowledged+1),
			Got:      fmt.Sprintf("late replies that acknowledge only index %d", acknowledged),
			Expected: fmt.Sprintf("the commit index %d", acknowledged),
			Found:    fmt.Sprintf("the commit index %d", commit),
			Rule:     "The log of the leader may have grown since it sent the request. So matchIndex is the Index of the reply.",
		})
	}
}

// repairsAfterReelection checks that a re-elected leader repairs a follower that has lost acknowledged entries. With
// three servers, those entries would have been committed.
func repairsAfterReelection(r *lab.T) {
	p := spy.FreshOfFive(r.Code.Raft)
	sent := p.Elect()
	for i := range raft.Handle(3) {
		sent.Add(p.Step(proposal(spy.Handle + i)))
	}
	if !repairsFollower(p, sent, 0) {
		p.Fatalf("the test cannot prepare its situation: a server gets all votes and three proposals, but does not send all its entries to s2")
	}
	acknowledged := p.Status().Last()
	p.Deliver(3, &raft.AppendEntries{Term: 2, Entries: spy.Log(2, 2, 2, 2, 2, 2)})
	if !repairsFollower(p, p.Elect(), 1) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a leader did not repair the log of a follower after it was elected again",
			Had:      fmt.Sprintf("led term 1, in which s2 acknowledged index %d. The leader of term 2 replaced these entries, and left s2 with one entry", acknowledged),
			Got:      "all votes in term 3, and then the replies of s2",
			Expected: "all its entries on s2",
			Found:    "that s2 never gets them",
			Rule:     "A follower may lose entries that it has acknowledged in an earlier term. So a new leader begins again with nextIndex and matchIndex.",
		})
	}
}

// repairsFollower reports whether the leader brings S2, whose log ends at last, up to date.
func repairsFollower(p *spy.Probe, sent *spy.Effects, last raft.Index) bool {
	return p.Replicate(2, last, sent, spy.UpTo(p.Status().Last()))
}
