package exam

import (
	"fmt"
	"slices"

	"raftarium/internal/conformance/promise"
	"raftarium/kv"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

var fixedLatency = lab.Settings("servers 3", "clients 3", "reads index", "latency 10ms")

// awaitIdle waits until all servers have applied one Put, and returns the leader.
func awaitIdle(r *lab.T) raft.ID {
	r.Ask(1, waitLimit, "put", "x old")
	r.Everywhere(waitLimit, "x", "old")
	r.Wait(lab.Millis(100))
	return r.Elected(waitLimit)
}

// forbidStaleReads fails the run if reader serves any future read from a state that lacks writer's last operation.
func forbidStaleReads(r *lab.T, writer kv.ClientID, reader raft.ID, rule string) {
	written := r.See().Clients[writer-1].Last.Index
	later := map[raft.Handle]bool{}
	r.Tap.Node = func(id raft.ID, ev raft.Event, out *raft.Effects) error {
		if id != reader {
			return nil
		}
		if read, ok := ev.(*raft.Read); ok {
			later[read.Handle] = true
		}
		for _, a := range out.Answers {
			if later[a.Handle] && a.Outcome == raft.Done && max(a.Index, r.Tap.Status(id).Commit) < written {
				err := fmt.Errorf("%v answered a read with index %d, although a Put at index %d had completed before the read arrived. %s", id, a.Index, written, rule)
				return lab.AtEntry(id, written, err)
			}
		}
		return nil
	}
}

// ownTerm checks that reads wait for a commit in the leader's term. It elects a leader that does not know the last
// commit. Its only follower lacks that entry, so the follower's refusal confirms the leader before anything is
// committed. It also runs waitsForCommit, waitsInEachTerm and readsAloneAfterRestart.
func ownTerm(r *lab.T) {
	old := awaitIdle(r)
	next, lagging := r.Others(old)[0], r.Others(old)[1]
	r.Do("crash %v", lagging)
	r.Do("latency c1 %v 1ms", old)
	r.Do("latency c3 %v 1ms", next)
	r.Ask(1, waitLimit, "put", "x new")
	r.Do("isolate %v", old) // this also drops the messages with the new commit index
	r.Do("restart %v", lagging)
	forbidStaleReads(r, 1, next, "A new leader's commit index may be too low, so it must commit an entry from its own term before it answers reads")
	r.Until(2*waitLimit, fmt.Sprintf("%v has the longer log, so it should become leader", next), func() bool { return r.Leader() == next })
	r.Do("get c3 x via %v", next)
	r.Wait(lab.Millis(200))
	r.Ask(2, waitLimit, "get", "x")
	waitsForCommit(r)
	waitsInEachTerm(r)
	readsAloneAfterRestart(r)
}

// waitsForCommit gives a read to a new leader whose first messages are lost. The old leader has committed
// index 2, but has announced only index 1. The follower confirms the leader with each reply.
func waitsForCommit(r *lab.T) {
	for _, followerEnd := range []raft.Index{1, 2} {
		p := spy.Fresh(r.Code.Raft)
		p.Deliver(3, &raft.AppendEntries{Term: 1, Entries: spy.Log(1, 1), Commit: 1})
		p.Elect()
		p.Replicate(2, followerEnd, p.Step(&raft.Read{Handle: spy.Handle}), func(out *spy.Effects, _ raft.Index) bool {
			a := out.Answer(spy.Handle)
			if a != nil && a.Outcome == raft.Done && max(a.Index, p.Applied()) < 2 {
				spy.Fail(spy.Mismatch{
					Mistake:  "a new leader allowed a read on a state that may be stale",
					Had:      "just become leader, with two entries from an earlier term and commit index 1",
					Got:      "a Read, and then replies from a follower",
					Expected: "Done with an index of at least 2",
					Found:    fmt.Sprintf("Done with index %d", a.Index),
					Rule:     "The old leader may have committed both entries. So a new leader must first commit an entry from its own term, and then answer with its commit index.",
				})
			}
			return a != nil
		})
	}
}

// earlierMessages checks that a heartbeat sent before a read can't confirm it.
func earlierMessages(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	p.Replicate(2, 0, p.Elect(), spy.UpTo(1))
	heartbeat := p.Step(&raft.TimerFired{Key: raft.TimerHeartbeat})
	out := p.Step(&raft.Read{Handle: spy.Handle})
	for _, m := range spy.Sent[*raft.AppendEntries](heartbeat, 2) {
		out.Add(p.Deliver(2, spy.Reply(m, 1)))
	}
	if out.Answered(spy.Handle, raft.Done) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a leader confirmed a read with a reply to an earlier message",
			Had:      "sent a heartbeat as the leader",
			Got:      "a Read, and then only the reply to that heartbeat",
			Expected: "no answer yet",
			Found:    "the answer Done",
			Rule:     "A leader may answer a read only after a majority, including itself, has confirmed it. A follower's reply counts only if it answers a message that was sent after the read arrived.",
		})
	}
}

// confirmsAgain checks that confirmations can't be reused. It replays one read's confirmations after a second read
// arrives. Between the two, a new leader commits a Put. In the first round the replies are duplicates; in the second,
// the first read is still waiting for them. It also runs earlierMessages, ignoresOldConfirmations, commitConfirmsNoRead
// and [promise.Reads].
func confirmsAgain(r *lab.T) {
	for round, repliesArrive := range []bool{true, false} {
		old := awaitIdle(r)
		others := r.Others(old)
		if !repliesArrive {
			r.Do("cut %v -> %v", others[0], old)
			r.Do("cut %v -> %v", others[1], old)
		}
		r.Do("get c1 x via %v", old)
		r.Wait(lab.Millis(100)) // longer than a heartbeat interval and a round trip
		r.Do("partition %v c1 c3 | %s c2", old, lab.Names(others...))
		r.Ask(2, waitLimit, "put", fmt.Sprintf("x new%d", round))
		forbidStaleReads(r, 2, old, "A leader may answer a read only after a majority, including itself, has confirmed it. A follower's reply counts only if it answers a message that was sent after the read arrived. A reply that confirmed an earlier read doesn't count")
		r.Do("get c3 x via %v", old)
		r.Wait(lab.Millis(15))
		r.Do("resend %v -> %v", others[0], old)
		r.Wait(lab.Millis(50))
		r.Tap.Node = nil
		r.Do("heal")
		r.Answered(waitLimit)
	}
	earlierMessages(r)
	r.Rule("This test also requires the leader to answer a read, because a leader that never answers would otherwise pass").Ask(1, waitLimit, "get", "x")
	ignoresOldConfirmations(r)
	commitConfirmsNoRead(r)
	r.Seedless(func() { spy.ExpectPromises(r.Code.Raft, promise.Reads()) })
}

// oldRound checks that a follower refuses an older term's request without echoing its Round. It also runs
// inventsNoRound.
func oldRound(r *lab.T) {
	awaitIdle(r)
	r.Ask(1, waitLimit, "get", "x")
	const round = 5
	p := spy.Fresh(r.Code.Raft)
	p.Follow(2, &raft.AppendEntries{Term: 3})
	replies := spy.Sent[*raft.AppendEntriesReply](p.DeliverAndWait(2, &raft.AppendEntries{Term: 1, Round: round}), 2)
	m := spy.Mismatch{
		Mistake: "a follower did not reply to a request from an older term",
		Had:     "term 3",
		Got:     fmt.Sprintf("a late AppendEntries with Term 1 and Round %d", round),
		Rule:    "A server must refuse a request from an older term and change nothing. Its reply must carry its own, newer term.",
	}
	m.Require(len(replies) > 0, "a refusal without that Round", "no reply")

	for _, reply := range replies {
		m.Mistake = "a follower copied the Round of a request from an older term"
		m.Rule = "The sender is now the leader of term 3. If its round counter was reset, for example by a restart, the sender could mistake the old Round for a confirmation of a new read. So this refusal must not copy Round."
		m.Require(reply.Round != round, "a refusal without that Round", fmt.Sprintf("a refusal with Round %d", round))
	}
	inventsNoRound(r)
}

// refusesUnlessLeader checks that a running follower refuses a read. It also runs givesUpRead.
func refusesUnlessLeader(r *lab.T) {
	leader := awaitIdle(r)
	follower := r.Others(leader)[0]
	read := &raft.Read{Handle: spy.Handle}

	p := r.Tap.Copy(follower)
	m := spy.Mismatch{
		Mistake: "a follower did not refuse a read",
		Had:     "been a follower",
		Got:     "a Read",
		Rule:    "A server that isn't the leader must answer NotLeader.",
	}
	p.Step(read).ExpectOutcome(m, spy.Handle, raft.NotLeader, raft.Lost)

	givesUpRead(r, leader)
}

// givesUpRead checks that a clone of leader keeps a read pending, and refuses it when deposed.
func givesUpRead(r *lab.T, leader raft.ID) {
	p := r.Tap.Copy(leader)
	if out := p.Step(&raft.Read{Handle: spy.Handle}); out.Answer(spy.Handle) != nil {
		spy.Fail(spy.Mismatch{
			Mistake:  "a leader answered a read before any follower had replied",
			Had:      "been the leader",
			Got:      "a Read",
			Expected: "no answer yet",
			Found:    out.Outcome(spy.Handle),
			Rule:     "Another server may have become leader. So before it answers a read, a leader must confirm with a majority that it is still the leader.",
		})
	}
	m := spy.Mismatch{
		Mistake: "a leader stepped down without refusing its pending read",
		Had:     "been the leader, with a read that no follower had confirmed",
		Got:     "an AppendEntries from the next term",
		Rule:    "A former leader can no longer get the read confirmed, so it must answer Lost.",
	}
	p.Depose(r.Others(leader)[0]).ExpectOutcome(m, spy.Handle, raft.Lost, raft.NotLeader)
}

// answersWhenConfirmed checks that confirmation alone releases a read. The leader is idle, so no commit can.
func answersWhenConfirmed(r *lab.T) {
	leader := awaitIdle(r)
	done := false
	r.Tap.Node = func(_ raft.ID, _ raft.Event, out *raft.Effects) error {
		done = done || slices.ContainsFunc(out.Answers, func(a raft.Answer) bool { return a.Outcome == raft.Done })
		return nil
	}
	r.Do("get c1 x via %v", leader)
	r.Hint("A leader must answer Done once a majority, including itself, has confirmed the read. It must check for that majority when the read arrives, and after each reply").
		Until(waitLimit, fmt.Sprintf("%v should answer c1's read", leader), func() bool { return done })
}
