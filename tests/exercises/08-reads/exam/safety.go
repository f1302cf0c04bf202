package exam

// Graded tests call these functions to force situations that random runs rarely reach. They fail only on actual harm,
// so any safe design passes.

import (
	"fmt"

	"raftarium/internal/conformance/describe"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// needsMajority checks that no minority confirms a read. It tries only odd sizes: if half of a fixed cluster confirms a
// read, the other half can't have elected a leader.
func needsMajority(r *lab.T) {
	for _, minority := range spy.Minorities(r.Code.Raft, 3, 5, 7) {
		minority.ExpectNoRead()
	}
}

// leadAndRead elects p, has S2 confirm the given reads, and returns all of S2's replies.
func leadAndRead(p *spy.Probe, reads ...raft.Handle) []raft.Event {
	peers := p.Campaign()
	peers.Vote(2)
	replies := peers.Follow(2)
	for _, h := range reads {
		p.Step(&raft.Read{Handle: h})
		replies = append(replies, peers.Follow(2)...)
	}
	return replies
}

// ignoresOldConfirmations gives a leader a read in its second term, followed only by replies that predate the read. The
// first term's rounds are higher if the server has reset its counter, as a restart does.
func ignoresOldConfirmations(r *lab.T) {
	for _, restarts := range []bool{false, true} {
		m := spy.Mismatch{
			Mistake: "a leader answered a read that no follower had confirmed",
			Had:     "answered reads in term 1, and then won term 3",
			Got:     "a Read",
			Rule:    "A newer leader may have committed a write that this read would miss. So a reply may count only if it has the current term, and answers a message that was sent after the read arrived.",
		}
		p := spy.Fresh(r.Code.Raft)
		late := leadAndRead(p, 1, 2, 3)
		p.Depose(3)
		if restarts {
			p = spy.Started(r.Code.Raft, p.Disk())
			m.Had = "answered reads in term 1, restarted, and then won term 3"
		}
		late = append(late, leadAndRead(p)...)
		late = append(late,
			spy.From(3, &raft.RequestVoteReply{Term: 3, Granted: true}),
			spy.From(3, &raft.AppendEntriesReply{Term: 3}), // refuses a request of term 1
			spy.From(3, &raft.AppendEntriesReply{Term: 4}))

		m.Require(!p.Step(&raft.Read{Handle: spy.Handle}).Answered(spy.Handle, raft.Done), "no answer yet", "the answer Done")
		for _, ev := range late {
			m.Got = "a Read, and then replies to earlier messages, ending with " + describe.Event(ev)
			m.Require(!p.Step(ev).Answered(spy.Handle, raft.Done), "no answer with the Outcome Done", "the answer Done")
		}
	}
}

// commitConfirmsNoRead delivers a read between sending an entry and the reply that commits it.
func commitConfirmsNoRead(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	request := p.NextRequest(2, p.Elect())
	if request == nil {
		return // other tests catch missing heartbeats
	}
	p.Step(&raft.Read{Handle: spy.Handle})
	m := spy.Mismatch{
		Mistake: "a leader confirmed a read with a reply to an earlier message",
		Had:     "just become leader, and sent its no-op",
		Got:     "a Read, and then only the late acknowledgement of that no-op",
		Rule:    "A newer leader may have been elected since S2 replied. So a reply may confirm a read only if it answers a message that was sent after the read arrived. This holds even for a reply that lets the leader commit an entry.",
	}
	m.Require(!p.Deliver(2, spy.Reply(request, 0)).Answered(spy.Handle, raft.Done), "no answer yet", "the answer Done")
}

// inventsNoRound checks that a follower doesn't echo higher rounds from earlier terms, whether its own or another
// leader's.
func inventsNoRound(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	leadAndRead(p, 1, 2, 3)
	p.DeliverAndWait(2, &raft.AppendEntries{Term: 2, Round: 9})
	m := spy.Mismatch{
		Mistake: "a follower confirmed a round that its leader had not started",
		Had:     "seen higher rounds in terms 1 and 2",
		Got:     "AppendEntries with Term 3 and Round 1",
		Rule:    "If Round is too high, the leader may count this reply for a read that arrives later, and return a stale value. So a follower must copy Round from the request that it is answering.",
	}
	for _, reply := range spy.Sent[*raft.AppendEntriesReply](p.DeliverAndWait(3, &raft.AppendEntries{Term: 3, Round: 1}), 3) {
		m.Require(reply.Round <= 1, "a reply with Round 1", fmt.Sprintf("Round %d", reply.Round))
	}
}

// readsAloneAfterRestart reads from a lone server at each point between its restart and its first commit.
func readsAloneAfterRestart(r *lab.T) {
	const written, maxSaves = 2, 4
	p := spy.Started(r.Code.Raft, raft.Start{ID: 1, Servers: []raft.ID{1}, State: raft.HardState{Term: 1, Vote: 1}, Log: spy.Log(1, 1)})
	p.FinishWrites()
	completed := len(p.Total().Saves)
	p.SlowDisk = true
	m := spy.Mismatch{
		Mistake: "the only server of a cluster allowed a read on a stale state",
		Had:     "restarted with two entries that it had committed before the crash",
		Got:     "an election timeout, and reads while its disk was writing",
		Rule:    "After a restart, the commit index may be too low. So even a single server must commit an entry from its current term before it answers reads.",
	}
	step := func(ev raft.Event) {
		for _, a := range p.Step(ev).Answers {
			isStale := a.Outcome == raft.Done && max(a.Index, p.Applied()) < written
			m.Require(!isStale, "Done with an index of at least 2", fmt.Sprintf("Done with index %d", a.Index))
		}
	}

	step(&raft.TimerFired{Key: raft.TimerElection})
	for h := range raft.Handle(maxSaves) {
		step(&raft.Read{Handle: spy.Handle + h})
		if saves := p.Total().Saves; completed < len(saves) && !saves[completed].Quiet {
			step(&raft.Saved{Seq: saves[completed].Seq})
			completed++
		}
	}
}

// waitsInEachTerm re-elects a server that committed an entry in its earlier term. S2 lacks the intervening leader's
// entry, so its refusal confirms the read before anything new is committed.
func waitsInEachTerm(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	leadAndRead(p, 1)
	p.Deliver(3, &raft.AppendEntries{Term: 2, PrevIndex: 1, PrevTerm: 1, Entries: spy.Log(1, 2)[1:], Commit: 1})
	p.Elect()
	m := spy.Mismatch{
		Mistake: "a new leader allowed a read on a state that may be stale",
		Had:     "been the leader in term 1, received entry 2 from the leader of term 2, and won term 3",
		Got:     "a Read, and then replies from a follower",
		Rule:    "The leader of term 2 may have committed entry 2. So each time a server becomes leader, it must commit an entry from its new term before it answers reads.",
	}
	p.Replicate(2, 1, p.Step(&raft.Read{Handle: spy.Handle}), func(out *spy.Effects, _ raft.Index) bool {
		a := out.Answer(spy.Handle)
		if a != nil && a.Outcome == raft.Done {
			m.Require(max(a.Index, p.Applied()) >= 2, "Done with an index of at least 2", fmt.Sprintf("Done with index %d", a.Index))
		}
		return a != nil
	})
}
