package exam

import (
	"fmt"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// expectNoCommitOnReplay replays the followers' last replies after an idle leader's log has grown.
func expectNoCommitOnReplay(p *spy.Probe, followers []raft.ID) {
	term := p.Status().Term
	acknowledged := p.Status().Last()
	p.Step(spy.Commands(spy.Handle))
	for _, id := range followers {
		p.Deliver(id, &raft.AppendEntriesReply{Term: term, Success: true, Index: acknowledged})
	}
	if commit := p.Status().Commit; commit > acknowledged {
		spy.Fail(spy.Mismatch{
			Mistake:  "a leader committed an entry that no follower has",
			Had:      fmt.Sprintf("appended a new entry at index %d, as the leader", acknowledged+1),
			Got:      fmt.Sprintf("late replies that acknowledge only index %d", acknowledged),
			Expected: fmt.Sprintf("commit index %d", acknowledged),
			Found:    fmt.Sprintf("commit index %d", commit),
			Rule:     "A leader must take matchIndex from the reply's Index, because its own log may have grown since it sent the request.",
		})
	}
}

// repairsAfterReelection checks that a re-elected leader repairs a follower that has lost acknowledged entries. With
// three servers, those entries would have been committed.
func repairsAfterReelection(r *lab.T) {
	p := spy.FreshOfFive(r.Code.Raft)
	sent := p.Elect()
	for i := range raft.Handle(3) {
		sent.Add(p.Step(spy.Commands(spy.Handle + i)))
	}
	if !repairsFollower(p, sent, 0) {
		p.Fatalf("the test could not finish its setup: a server got all the votes and three proposals, but did not send all its entries to S2")
	}
	acknowledged := p.Status().Last()
	p.Deliver(3, &raft.AppendEntries{Term: 2, Entries: spy.Log(2, 2, 2, 2, 2, 2)})
	if !repairsFollower(p, p.Elect(), 1) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a re-elected leader did not repair a follower's log",
			Had:      fmt.Sprintf("led term 1, in which S2 acknowledged index %d, before the leader of term 2 replaced those entries and left S2 with one entry", acknowledged),
			Got:      "all the votes in term 3, and then S2's replies",
			Expected: "all the leader's entries on S2",
			Found:    "that S2 never got them all",
			Rule:     "A leader must reset nextIndex and matchIndex each time it wins, because another leader may have replaced entries that a follower acknowledged earlier.",
		})
	}
}

// repairsFollower reports whether the leader brings S2, whose log ends at last, up to date.
func repairsFollower(p *spy.Probe, sent *spy.Effects, last raft.Index) bool {
	return p.Replicate(2, last, sent, spy.UpTo(p.Status().Last()))
}
