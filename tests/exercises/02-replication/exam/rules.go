package exam

import (
	"fmt"

	"raftarium/kv"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// idleLeader waits until all servers have applied one operation, and returns the leader.
func idleLeader(r *lab.T) raft.ID {
	r.Appends(waitLimit, 0, 1)
	r.Everywhere(waitLimit, "x", lab.Numbers(1))
	r.Wait(lab.Millis(100))
	return r.Elected(waitLimit)
}

// answersProposals checks the answers NotLeader, Accepted and Lost on clones of running servers. It also runs
// onlyLeadersAppend.
func answersProposals(r *lab.T) {
	leader := idleLeader(r)
	follower := r.Others(leader)[0]
	propose := spy.Commands(spy.Handle)

	p := r.Tap.Copy(follower)
	m := spy.Mismatch{
		Mistake: "a follower did not refuse a proposal",
		Had:     "the role of a follower",
		Got:     "Propose with one command",
		Rule:    "A server that isn't the leader must answer NotLeader at once.",
	}
	p.Step(propose).ExpectOutcome(m, spy.Handle, raft.NotLeader)

	p = r.Tap.Copy(leader)
	index, term := p.Status().Last()+1, p.Status().Term
	m.Had = fmt.Sprintf("won term %d, with a log that ends at index %d", term, index-1)
	out := p.Step(propose)
	m.Mistake = "a leader did not accept a proposal"
	m.Rule = "A leader must answer Accepted at once."
	out.ExpectOutcome(m, spy.Handle, raft.Accepted)

	a := out.Answer(spy.Handle)
	m.Mistake = "a leader put the wrong index or term in its answer to a proposal"
	m.Rule = "An Accepted answer must carry the new entry's index and term."
	m.Require(a.Index == index && a.Term == term, fmt.Sprintf("Accepted with Index %d and Term %d", index, term), fmt.Sprintf("Index %d and Term %d", a.Index, a.Term))

	m = spy.Mismatch{
		Mistake: "a leader stepped down without answering Lost for a pending proposal",
		Had:     fmt.Sprintf("accepted a proposal as the leader of term %d, but not yet applied it", term),
		Got:     fmt.Sprintf("an AppendEntries with Term %d", term+1),
		Rule:    "When a leader steps down, it must give each pending proposal a second answer, Lost. Otherwise the service could wait forever, because the next leader may overwrite the entry.",
	}
	p.Depose(follower).ExpectOutcome(m, spy.Handle, raft.Lost)

	onlyLeadersAppend(r)
}

// stranded is the number of entries that strand leaves. A leader with a batch limit needs several messages for them.
const stranded = 9

var stranding = lab.Settings("servers 3", fmt.Sprint("clients ", stranded), "latency 10ms")

// strand isolates the leader, gives it entries that it can't commit, and returns it.
func strand(r *lab.T) raft.ID {
	old := idleLeader(r)
	last := r.Server(old).Raft.Last()
	r.Do("isolate %v", old)
	for c := range kv.ClientID(stranded) {
		r.Do("append %v y %v. via %v", c+1, c+1, old)
	}
	r.Until(waitLimit, fmt.Sprintf("%v was just cut off and should still consider itself the leader, so it should accept its clients' requests", old), func() bool {
		return r.Server(old).Raft.Last() >= last+stranded
	})
	r.Wait(lab.Millis(5)) // allow for disk writes in later exercises
	return old
}

// oldEntries checks that entries from earlier terms aren't committed by counting replicas (§5.4.2). It re-elects a
// leader that has many uncommitted entries. If it sends them in several messages, a majority has some of them before it
// has an entry of the new term.
func oldEntries(r *lab.T) {
	old := strand(r)
	before := r.Server(old).Raft
	last, commit := before.Last(), before.Commit
	partner, third := r.Others(old)[0], r.Others(old)[1]
	r.Tap.Node = func(id raft.ID, _ raft.Event, _ *raft.Effects) error {
		st := r.Tap.Status(id)
		if e := st.Entry(st.Commit); st.Role == raft.Leader && st.Commit > commit && e != nil && lab.MayBeOverwritten(e, st.Term) {
			err := fmt.Errorf("%v, the leader of term %d, raised its commit index to %d, but that entry is from term %d. A leader may count copies only for entries from its own term; earlier entries are committed along with them (§5.4.2)", id, st.Term, e.Index, e.Term)
			return lab.AtEntry(id, e.Index, err)
		}
		return nil
	}
	// The partner starts an election that it cannot win, and so deposes the leader.
	r.Do("partition %v %v | %v", old, partner, third)
	r.Do("cut %v -> %v", old, partner)
	r.Timeout(partner)
	r.Wait(lab.Millis(20))
	r.Do("mend %v -> %v", old, partner)
	r.Explain(r.Stands).Until(2*waitLimit, fmt.Sprintf("%v has the longest log, so it should become leader again and commit its entries", old), func() bool {
		return r.Server(old).Raft.Commit >= last
	})
	spy.ExpectNoOldCommit(r.Code.Raft)
}

// lastNewEntry checks that a follower neither commits nor truncates past the end of a message, and never lowers its
// commit index. A leader sends such short messages if it limits its batches or has backed up too far. It also runs
// consistencyCheck, removesTail, refusalRestartsTimer, [spy.ExpectHonestFollower] and survivesAllRequests.
func lastNewEntry(r *lab.T) {
	old := strand(r)
	p := r.Tap.Copy(old)
	st := p.Status()
	end, last := st.Commit, st.Last()
	previous, entry := st.Entry(end-1), st.Entry(end)
	if previous == nil || entry == nil {
		r.AtEntry(old, end).Fatalf("%v's commit index is %d, but it should have committed both the first entry of its term and a client's operation", old, end)
	}
	m := &raft.AppendEntries{Term: st.Term + 1, PrevIndex: previous.Index, PrevTerm: previous.Term, Entries: []raft.Entry{*entry}, Commit: end + 2}
	p.Deliver(r.Others(old)[0], m)
	had := fmt.Sprintf("entries 1 to %d, and commit index %d", last, end)
	got := fmt.Sprintf("AppendEntries from a new leader: PrevIndex %d, entry %d, Commit %d", m.PrevIndex, end, m.Commit)
	switch st := p.Status(); {
	case st.Commit > end:
		spy.Fail(spy.Mismatch{
			Mistake:  "a follower committed an entry that may differ from the leader's",
			Had:      had,
			Got:      got,
			Expected: fmt.Sprintf("commit index %d", end),
			Found:    fmt.Sprintf("commit index %d", st.Commit),
			Rule:     fmt.Sprintf("This message proves only that the logs agree up to entry %d. So a follower must not raise its commit index beyond the last entry in the message.", end),
		})
	case st.Last() < last:
		spy.Fail(spy.Mismatch{
			Mistake:  "a follower removed entries that may be committed",
			Had:      had,
			Got:      got,
			Expected: fmt.Sprintf("a log that still ends at index %d", last),
			Found:    fmt.Sprintf("a log that ends at index %d", st.Last()),
			Rule:     "A message may be late, or carry only some of the leader's entries. So a follower may remove entries only when one of them conflicts with the leader's.",
		})
	}

	p = spy.Fresh(r.Code.Raft)
	p.Deliver(2, &raft.AppendEntries{Term: 1, Entries: spy.Log(1, 1, 1, 1), Commit: 3})
	before := p.Status().Commit
	p.Deliver(2, &raft.AppendEntries{Term: 1, Entries: spy.Log(1, 1), Commit: 4})
	if now := p.Status().Commit; now < before {
		spy.Fail(spy.Mismatch{
			Mistake:  "a follower lowered its commit index",
			Had:      fmt.Sprintf("entries 1 to 4, and commit index %d", before),
			Got:      "AppendEntries: PrevIndex 0, entries 1 and 2 again, Commit 4",
			Expected: fmt.Sprintf("commit index %d", before),
			Found:    fmt.Sprintf("commit index %d", now),
			Rule:     "A committed entry stays committed. So a follower must never lower its commit index, even if Figure 2's min(leaderCommit, index of last new entry) is lower.",
		})
	}
	consistencyCheck(r)
	removesTail(r)
	refusalRestartsTimer(r)
	spy.ExpectHonestFollower(r.Code.Raft, spy.WithoutSnapshotOf(r.Code.Raft, 5), spy.Confirmed)
	survivesAllRequests(r)
}

// removesTail checks that a conflict also removes all later entries.
func removesTail(r *lab.T) {
	p := spy.FreshOfFive(r.Code.Raft)
	p.Deliver(2, &raft.AppendEntries{Term: 1, Entries: spy.Log(1, 1, 1, 1)})
	p.Deliver(3, &raft.AppendEntries{Term: 2, PrevIndex: 1, PrevTerm: 1, Entries: spy.Log(1, 2)[1:]})
	if last := p.Status().Last(); last > 2 {
		spy.Fail(spy.Mismatch{
			Mistake:  "a follower kept old entries after a conflict",
			Had:      "a log with the terms 1 1 1 1",
			Got:      "AppendEntries: PrevIndex 1, PrevTerm 1, and an entry of term 2 for index 2",
			Expected: "a log that ends at index 2",
			Found:    fmt.Sprintf("a log that ends at index %d", last),
			Rule:     "The entries after a conflicting entry can't match the leader's log either. So " + spy.TruncationRule + ".",
		})
	}
}

// refusalRestartsTimer checks that a request resets the timer even if it fails the consistency check. In a full run,
// fast backup would mask this bug by finishing the repair before the timer fires.
func refusalRestartsTimer(r *lab.T) {
	leaderLog := spy.Log(1, 1, 2, 2, 2)
	for _, previous := range leaderLog[2:4] { // the follower has a different term there, or no entry
		for entries := range raft.Index(2) {
			p := spy.FreshOfFive(r.Code.Raft)
			p.Deliver(2, &raft.AppendEntries{Term: 1, Entries: spy.Log(1, 1, 1)})
			// Introduce the leader first, so that a reset on the term change can't mask the bug.
			if !p.Deliver(3, &raft.AppendEntries{Term: 2}).SetsTimer(raft.TimerElection) {
				return // exercise 1 tests resetting on a heartbeat
			}

			end := previous.Index + entries
			m := &raft.AppendEntries{Term: 2, PrevIndex: previous.Index, PrevTerm: previous.Term, Entries: leaderLog[previous.Index:end:end]}
			if !p.Deliver(3, m).SetsTimer(raft.TimerElection) {
				spy.Fail(spy.Mismatch{
					Mistake:  "a follower did not restart its election timer when it heard from its leader",
					Had:      "a log with the terms 1 1 1, as a follower of S3",
					Got:      fmt.Sprintf("an AppendEntries from S3 that it must refuse: PrevIndex %d, PrevTerm %d", m.PrevIndex, m.PrevTerm),
					Expected: "a restart of TimerElection",
					Found:    "no restart",
					Rule:     "Every AppendEntries from the current leader must restart the timer, even one that the follower refuses. Otherwise the timer could fire while the leader is repairing the log.",
				})
			}
		}
	}
}

// consistencyCheck checks that a follower accepts a request, even an empty one, only if PrevIndex and PrevTerm match,
// and replies with the right Index.
func consistencyCheck(r *lab.T) {
	m := spy.Mismatch{Had: "a log with the terms 1 1 1"}
	leaderLog := spy.Log(1, 1, 2, 2, 2)
	for previous := 1; previous < len(leaderLog); previous++ {
		for entries := range 2 {
			p := spy.FreshOfFive(r.Code.Raft)
			p.Deliver(2, &raft.AppendEntries{Term: 1, Entries: spy.Log(1, 1, 1)})
			p.Situation = "with the terms 1 1 1 in its log"
			end := previous + entries
			request := &raft.AppendEntries{Term: 2, PrevIndex: raft.Index(previous), PrevTerm: leaderLog[previous-1].Term, Entries: leaderLog[previous:end:end]}
			m.Got = fmt.Sprintf("AppendEntries: PrevIndex %d, PrevTerm %d, %s", request.PrevIndex, request.PrevTerm, []string{"no entries", "one entry"}[entries])

			want := spy.Reply(request, 2)
			for _, got := range spy.Sent[*raft.AppendEntriesReply](p.Deliver(3, request), 3) {
				m.Mistake = "a follower got the consistency check wrong"
				m.Rule = "A follower must accept its leader's AppendEntries if its own log has the term PrevTerm at PrevIndex, and refuse otherwise. This applies even if the message has no entries."
				m.Require(got.Success == want.Success, spy.Reaction(want.Success), spy.Reaction(got.Success))

				m.Mistake = "a follower replied with the wrong Index"
				m.Rule = "If Success is true, a reply's Index must be PrevIndex plus the number of entries. In a refusal, it must be PrevIndex."
				m.Require(got.Index == want.Index, fmt.Sprintf("%s, and Index %d", spy.Reaction(want.Success), want.Index), fmt.Sprintf("Index %d", got.Index))
			}
		}
	}
}

// comparesLogs tries the election restriction on a server whose last entry is not committed. It also runs
// refusalKeepsTimer and refusesOutdated.
func comparesLogs(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	p.Situation = "with the terms 1 2 2 in its log"
	p.Deliver(2, &raft.AppendEntries{Term: 3, Entries: spy.Log(1, 2, 2), Commit: 1})
	p.ExpectLogEnd(3, 2, "A RequestVote must describe the candidate's last entry, so that the voter can check that the candidate's log is at least as up to date as its own. The log whose last entry has the later term is more up to date. If those terms are equal, the longer log is more up to date (§5.4.1).")
	refusalKeepsTimer(r)
	refusesOutdated(r)
}

// refusalKeepsTimer checks that refusing an outdated candidate doesn't reset a follower's timer. In a full run, that
// bug would merely delay the election.
func refusalKeepsTimer(r *lab.T) {
	for _, term := range []raft.Term{2, 3} {
		p := spy.Fresh(r.Code.Raft)
		p.Deliver(2, &raft.AppendEntries{Term: 1, Entries: spy.Log(1, 1, 1)})
		p.Deliver(2, &raft.RequestVoteReply{Term: 2}) // clears its leader, so it has no reason to ignore candidates

		out := p.Deliver(3, &raft.RequestVote{Term: term, LastIndex: 2, LastTerm: 1})
		if !out.Granted(3) && out.SetsTimer(raft.TimerElection) {
			spy.Fail(spy.Mismatch{
				Mistake:  "a follower refused a candidate, but restarted its election timer",
				Had:      "a log with the terms 1 1 1, and no vote in term 2",
				Got:      fmt.Sprintf("RequestVote with Term %d: LastIndex 2, LastTerm 1", term),
				Expected: "no change to the timer",
				Found:    "a restart of TimerElection",
				Rule:     "A follower must not restart its election timer when it refuses a candidate. Otherwise a candidate that can't win keeps delaying the servers that can (Figure 2).",
			})
		}
	}
}

// commitsAlone checks that a single server commits its entries.
func commitsAlone(r *lab.T) {
	r.Rule("A single server is a majority by itself and never gets a reply. So it must count its own vote when it starts an election, and count its own copy of an entry when it appends that entry").
		Appends(waitLimit, 0, 2)
}

// halfIsNotMajority checks that two of four servers can't commit. It also runs expectNoCommitOnReplay, matchFromReply
// and needsMajority.
func halfIsNotMajority(r *lab.T) {
	leader := idleLeader(r)
	commit, others := r.Server(leader).Raft.Commit, r.Others(leader)
	expectNoCommitOnReplay(r.Tap.Copy(leader), others)
	r.Do("isolate %v %v", others[0], others[1])
	r.Do("append c1 x 1. via %v", leader)
	r.Rule("A leader may commit an entry only when more than half of all servers have it").Always(lab.Millis(100), func() error {
		if now := r.Server(leader).Raft.Commit; now > commit {
			return lab.AtEntry(leader, now, fmt.Errorf("%v could reach only %v, but committed index %d. Two servers out of four are not a majority", leader, others[2], now))
		}
		return nil
	})
	matchFromReply(r)
	needsMajority(r)
}
