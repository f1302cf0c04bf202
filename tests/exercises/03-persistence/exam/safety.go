package exam

// Graded tests call these functions to force situations that random runs rarely reach. They fail only on actual harm,
// so any safe design passes.

import (
	"fmt"

	"raftarium/internal/conformance/describe"
	"raftarium/internal/conformance/promise"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// ownCopyOfSecondTerm re-elects S1 after its long log was replaced by a short one, so its next index was once durable,
// but with a different entry. The checkers catch a premature commit.
func ownCopyOfSecondTerm(r *lab.T) {
	r.Scripted("clients 5")
	r.Try("timeout s1")
	r.Try("partition s1 c1 c2 c3 c4 | s2 s3 c5", "put c1 x a via s1", "put c2 x b via s1", "put c3 x c via s1", "put c4 x d via s1")
	r.Try("timeout s2")
	r.Try("partition s1 s2 s3 c5 | c1 c2 c3 c4")
	r.Try("timeout s1")
	r.Rule(ownCopyRule).Try("partition s1 s2 c5 | s3 c1 c2 c3 c4", "disk s1 500ms", "put c5 y paid via s1")
}

const ownCopyRule = "A leader may count its own copy of an entry only after Saved reports that it is durable, and must reset its own matchIndex each time it wins"

// countsOnlyDurable has one follower acknowledge entries while the leader's saves complete one at a time. The leader
// previously had a longer log, which was overwritten.
func countsOnlyDurable(r *lab.T) {
	commands := spy.Commands(1, 2, 3, 4, 5)
	for _, past := range []struct {
		had  string
		play func(*spy.Probe)
	}{
		{"saved six entries as a follower", func(p *spy.Probe) {
			// Entries of the sender's own term would be safe on two of three servers, and couldn't be replaced.
			p.Deliver(2, &raft.AppendEntries{Term: 3, Entries: spy.Log(1, 1, 1, 1, 1, 1)})
		}},
		{"saved six entries as a leader", func(p *spy.Probe) {
			p.Elect()
			p.Step(commands)
		}},
		{"begun to save six entries as a leader", func(p *spy.Probe) {
			p.Elect()
			p.SlowDisk = true
			p.Step(commands)
		}},
	} {
		p := spy.Fresh(r.Code.Raft)
		past.play(p)
		p.Deliver(3, &raft.AppendEntries{Term: 4, Entries: spy.Log(2)})
		p.FinishWrites()
		expectDurableCommits(p, past.had+", which the leader of term 4 replaced with one entry")
	}
}

func expectDurableCommits(p *spy.Probe, had string) {
	m := spy.Mismatch{
		Mistake: "a leader committed an entry that was on only one of the three disks",
		Had:     had,
		Got:     "the votes to win term 5, some commands, and S2's acknowledgements, while its own disk was slow",
		Rule:    ownCopyRule + ".",
	}
	peers := p.Campaign()
	p.FinishWrites()
	completed := len(p.Total().Saves)
	p.SlowDisk = true
	peers.Vote(2)
	for h := range raft.Handle(3) {
		p.Step(spy.Commands(spy.Handle + h))
		peers.Follow(2)
		p.ExpectOnlyDurableCommits(m)
		if saves := p.Total().Saves; completed < len(saves) && !saves[completed].Quiet {
			p.Step(&raft.Saved{Seq: saves[completed].Seq})
			completed++
			p.ExpectOnlyDurableCommits(m)
		}
	}
}

// honestFollower runs [spy.ExpectHonestFollower] with the persistence rules.
func honestFollower(r *lab.T) {
	spy.ExpectHonestFollower(r.Code.Raft, spy.WithoutSnapshotOf(r.Code.Raft, 5), spy.Saving)
}

// keepsVoteOnDisk checks that a vote survives later saves and a restart.
func keepsVoteOnDisk(r *lab.T) {
	spy.ExpectOneVote(r.Code.Raft, spy.Saving,
		spy.From(2, &raft.AppendEntries{Term: 2}),
		spy.From(2, &raft.AppendEntries{Term: 2, Entries: spy.Log(1, 1)}))

	for _, vote := range []raft.ID{1, 2} {
		p := spy.Started(r.Code.Raft, raft.Start{ID: 1, Servers: []raft.ID{1, 2, 3}, State: raft.HardState{Term: 2, Vote: vote}, Log: spy.Log(1)})
		m := spy.Mismatch{
			Mistake: "a server voted twice in one term, before and after a restart",
			Had:     fmt.Sprintf("a disk with a vote for S%d in term 2", vote),
			Got:     "Start, and then a RequestVote with Term 2 from S3",
			Rule:    "A server must restore its vote from Start, even a vote for itself.",
		}
		m.Require(!p.Deliver(3, &raft.RequestVote{Term: 2, LastIndex: 1, LastTerm: 1}).Granted(3), "no vote for S3", "a granted vote")
	}
}

// remembersLeadersTerm checks that a server that follows a leader has saved its term, whichever message introduced that
// term.
func remembersLeadersTerm(r *lab.T) {
	const term = 5
	heartbeat := &raft.AppendEntries{Term: term}
	for _, news := range []raft.Message{
		heartbeat,
		&raft.AppendEntries{Term: term, PrevIndex: 3, PrevTerm: 2},
		&raft.AppendEntriesReply{Term: term},
		&raft.RequestVoteReply{Term: term},
	} {
		p := spy.Fresh(r.Code.Raft)
		p.Elect()
		p.Deliver(2, news)
		p.DeliverAndWait(2, heartbeat)
		m := spy.Mismatch{
			Mistake: "a server followed a leader without saving that leader's term",
			Had:     "won term 1",
			Got:     describe.Event(spy.From(2, news)) + ", and then a heartbeat from that term",
			Rule:    "A server must save every new term, even one in which it doesn't vote. Otherwise, after a crash, it could follow a leader that it knew had been replaced.",
		}
		m.Compare("a disk", spy.Is("Term", p.Disk().State.Term, term))
	}
}

// keepsPromises runs package promise's request and reply combinations for disks.
func keepsPromises(r *lab.T) {
	r.Seedless(func() {
		spy.ExpectPromises(r.Code.Raft, promise.Requests(promise.Disks))
		spy.ExpectPromises(r.Code.Raft, promise.Replies(promise.Disks))
	})
}
