package exam

import (
	"fmt"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// fixedLatency configures n servers with 5 ms latency.
func fixedLatency(n int) func(*script.Config) {
	return lab.Settings(fmt.Sprint("servers ", n), "latency 5ms")
}

// narrowTimeouts makes election timeouts predictable.
var narrowTimeouts = lab.Settings("servers 3", "latency 5ms", "election 200ms..210ms")

// electionTimer checks the timer's range, and that S2 resets it on granting a vote that never reaches the candidate. It
// also runs keepsTimer.
func electionTimer(r *lab.T) {
	timing := r.Config().Timing
	r.Wait(lab.Millis(140))
	for _, id := range r.Others() {
		if e := r.Server(id).Election; e.Running && (e.Total < timing.ElectionMin || e.Total > timing.ElectionMax) {
			r.Fatalf("%v's election timer was set to run for %v. The timer's Min and Max must be between Timing.ElectionMin and Timing.ElectionMax, which are %v and %v in this test",
				id, e.Total.Round(lab.Millis(1)), timing.ElectionMin, timing.ElectionMax)
		}
	}
	r.DoAll("cut s2 -> s1", "cut s3 -> s1")
	r.Timeout(1)
	voted := false
	r.Always(timing.ElectionMin-lab.Millis(10), func() error {
		s2 := &r.Server(2).Raft
		voted = voted || s2.Vote == 1
		if voted && s2.Role != raft.Follower {
			return fmt.Errorf("s2 started an election less than %v after it voted for s1. A server must restart its election timer when it grants a vote", timing.ElectionMin)
		}
		return nil
	})
	r.Do("heal")
	r.Timeout(1)
	r.Elected(waitLimit)
	if !voted { // a server may ignore candidates right after starting
		resetsTimerOnVote(r)
	}
	keepsTimer(r)
}

// resetsTimerOnVote checks that granting a vote after a long silence resets the timer.
func resetsTimerOnVote(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	p.Silence()
	out := p.Deliver(2, &raft.RequestVote{Term: p.Status().Term + 1})

	m := spy.Mismatch{
		Had:      "heard from no leader for a long time",
		Got:      "a RequestVote with a newer term from S2",
		Expected: "a granted vote, and a restart of TimerElection",
		Rule:     "This server had not voted in the new term, so it must grant its vote. It must then restart its election timer.",
	}
	switch {
	case !out.Granted(2):
		m.Mistake = "a server did not grant its vote"
		m.Found = "no vote"
	case !out.SetsTimer(raft.TimerElection):
		m.Mistake = "a server granted its vote, but did not restart its election timer"
		m.Found = "no restart"
	default:
		return
	}
	spy.Fail(m)
}

// keepsTimer sends a follower messages that must not reset its timer. Otherwise, once there are logs, hopeless
// candidates could keep delaying the only server that can win.
func keepsTimer(r *lab.T) {
	const rule = "A follower may restart its election timer only when it grants a vote or hears from the leader of its current term."
	p := newCandidate(r, 5)
	p.Deliver(2, &raft.AppendEntries{Term: 1})
	if p.Status().Role != raft.Follower {
		return // yieldsToLeader reports this
	}
	out := p.Deliver(3, &raft.RequestVote{Term: 1})
	replies := spy.Sent[*raft.RequestVoteReply](out, 3)
	granted := len(replies) > 0 && replies[0].Granted
	if !granted && out.SetsTimer(raft.TimerElection) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a follower restarted its election timer without granting a vote",
			Had:      "voted for itself in term 1, and then become a follower of S2",
			Got:      "a RequestVote with Term 1 from S3",
			Expected: "no change to the timer",
			Found:    "a restart of TimerElection",
			Rule:     rule,
		})
	}
	if p.Deliver(3, &raft.RequestVoteReply{Term: 2}).SetsTimer(raft.TimerElection) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a follower restarted its election timer just because it saw a newer term",
			Had:      "been following S2 in term 1",
			Got:      "a late RequestVoteReply with Term 2",
			Expected: "no change to the timer",
			Found:    "a restart of TimerElection",
			Rule:     rule,
		})
	}
}

// countsOnce checks that duplicates of one vote can't win a five-server election. It also runs votesOnce,
// countsOwnTerm, keepsVote, needsMajority and keepsPromises.
func countsOnce(r *lab.T) {
	r.Do("partition s1 s2 | s3 s4 s5")
	r.Timeout(1)
	r.Wait(lab.Millis(20))
	counting := r.Rule("The network may duplicate a reply, so a candidate must count each server's vote only once")
	for range 3 {
		_, _ = r.Session.Do("resend s2 -> s1") // other tests catch a missing reply
		counting.Wait(lab.Millis(10))
		if r.Server(1).Raft.Role == raft.Leader {
			counting.Fatalf("s1 became the leader of five servers with only two votes: its own and s2's")
		}
	}
	r.Do("heal")
	r.Elected(waitLimit)
	votesOnce(r)
	countsOwnTerm(r)
	keepsVote(r)
	needsMajority(r)
	keepsPromises(r)
}

// votesOnce checks that a server refuses a second candidate, both before and after the winner's first heartbeat.
func votesOnce(r *lab.T) {
	voter := spy.Fresh(r.Code.Raft)
	if !voter.Deliver(2, &raft.RequestVote{Term: 1}).Granted(2) {
		return // a server may ignore candidates right after starting
	}
	candidate := newCandidate(r, 5) // with three servers, S2 couldn't beat two other candidates

	expectRefusal := func(p *spy.Probe, had string) {
		if p.Deliver(3, &raft.RequestVote{Term: 1}).Granted(3) {
			spy.Fail(spy.Mismatch{
				Mistake:  "a server voted twice in one term",
				Had:      had,
				Got:      "a RequestVote with Term 1 from S3",
				Expected: "no vote for S3",
				Found:    "a granted vote",
				Rule:     "A server must vote for at most one candidate in each term, so it may clear its vote only when its term changes.",
				Exercise: 1,
				Step:     7,
			})
		}
	}
	for _, c := range []struct {
		probe *spy.Probe
		had   string
	}{
		{voter, "voted for S2 in term 1"},
		{candidate, "voted for itself in term 1"},
	} {
		expectRefusal(c.probe, c.had)
		c.probe.Deliver(2, &raft.AppendEntries{Term: 1})
		expectRefusal(c.probe, c.had+", and then received a heartbeat from S2")
	}
}

// countsOwnTerm gives a candidate one vote in each of two elections, followed by replies that must not count.
func countsOwnTerm(r *lab.T) {
	p := newCandidate(r, 5)
	p.Deliver(2, &raft.RequestVoteReply{Term: 1, Granted: true})
	p.Step(&raft.TimerFired{Key: raft.TimerElection})
	for _, c := range []struct {
		had, got string
		from     raft.ID
		reply    *raft.RequestVoteReply
	}{
		{"received S2's vote in term 1, and then started an election in term 2", "S3's vote for term 2", 3, &raft.RequestVoteReply{Term: 2, Granted: true}},
		{"votes from itself and S3 in term 2", "a late vote from S4, for term 1", 4, &raft.RequestVoteReply{Term: 1, Granted: true}},
		{"votes from itself and S3 in term 2", "a refusal from S5, for term 2", 5, &raft.RequestVoteReply{Term: 2}},
	} {
		p.Deliver(c.from, c.reply)
		if p.Status().Role == raft.Leader {
			spy.Fail(spy.Mismatch{
				Mistake:  "a candidate won with only two votes out of five",
				Had:      c.had,
				Got:      c.got,
				Expected: "a candidate",
				Found:    "a leader",
				Rule:     "A candidate may count a reply only if Granted is true and the reply has the candidate's current term.",
			})
		}
	}
}

// knowsLeader checks that followers learn of a leader promptly, and forget it when the term changes. It also runs
// yieldsToLeader.
func knowsLeader(r *lab.T) {
	r.Timeout(1)
	r.Until(waitLimit, "s1, the only candidate, should become leader", func() bool { return r.Leader() == 1 })
	r.Hint("A new leader must send its first heartbeats at once, and each receiver must record the sender as the leader").
		Within(lab.Millis(15), "s2 and s3 should follow s1, which has just won", func() bool {
			return r.Server(2).Raft.Leader == 1 && r.Server(3).Raft.Leader == 1
		})
	r.Wait(lab.Millis(20))
	term := r.Server(2).Raft.Term
	for _, c := range []struct {
		what  string
		event raft.Event
	}{
		{"a RequestVote for the next term", &raft.Deliver{From: 3, Msg: &raft.RequestVote{Term: term + 1}}},
		{"TimerFired for TimerElection", &raft.TimerFired{Key: raft.TimerElection}},
	} {
		p := r.Tap.Copy(2)
		p.Step(c.event)
		if st := p.Status(); st.Term > term && st.Leader != raft.None {
			spy.Fail(spy.Mismatch{
				Mistake:  "a server still reported a leader after its term had changed",
				Had:      fmt.Sprintf("been following S1 in term %d", term),
				Got:      c.what,
				Expected: fmt.Sprintf("no leader in term %d", st.Term),
				Found:    fmt.Sprintf("%v as the leader", st.Leader),
				Rule:     "A server must forget the old leader whenever its term changes.",
			})
		}
	}
	yieldsToLeader(r)
}

// yieldsToLeader checks that a candidate becomes a follower on the winner's heartbeat.
func yieldsToLeader(r *lab.T) {
	p := newCandidate(r, 3)
	p.Deliver(2, &raft.AppendEntries{Term: 1})
	if role := p.Status().Role; role != raft.Follower {
		spy.Fail(spy.Mismatch{
			Mistake:  "a candidate did not become a follower when another server won",
			Had:      "the role of a candidate in term 1",
			Got:      "an AppendEntries with Term 1 from S2",
			Expected: "a follower",
			Found:    fmt.Sprintf("a %v", role),
			Rule:     "A candidate that hears from the leader of its own term has lost the election, so it must become a follower.",
		})
	}
}

// oldTerms checks that a follower refuses requests from older terms, even if it hasn't voted. It also runs newerTerms.
func oldTerms(r *lab.T) {
	oneLeader(r)
	const term = 7
	for _, request := range []raft.Message{&raft.AppendEntries{Term: term - 1}, &raft.RequestVote{Term: term - 1}} {
		p := spy.Fresh(r.Code.Raft)
		p.Follow(2, &raft.AppendEntries{Term: term})
		out := p.Deliver(3, request)
		fail := func(expected, found string) {
			spy.Fail(spy.Mismatch{
				Mistake:  "a follower mishandled a request from an older term",
				Had:      fmt.Sprintf("been following S2 in term %d", term),
				Got:      fmt.Sprintf("%v with Term %d from S3", request.Kind(), term-1),
				Expected: expected,
				Found:    found,
				Rule:     "If a request has an older term, a server must refuse it, and put its own current term in the reply. Such a request must not change the server's state.",
			})
		}
		votes, appends := spy.Sent[*raft.RequestVoteReply](out, 3), spy.Sent[*raft.AppendEntriesReply](out, 3)
		switch st := p.Status(); {
		case len(votes)+len(appends) == 0:
			fail("a refusal", "no reply")
		case len(votes) > 0 && votes[0].Granted:
			fail("a refusal", "a granted vote")
		case len(appends) > 0 && appends[0].Success:
			fail("a refusal", "a reply with Success")
		case len(votes) > 0 && votes[0].Term != term, len(appends) > 0 && appends[0].Term != term:
			fail(fmt.Sprintf("a refusal with Term %d", term), "a refusal with another term")
		case st.Term != term || st.Leader != 2:
			fail("the same term and leader", fmt.Sprintf("term %d and leader %v", st.Term, st.Leader))
		case out.SetsTimer(raft.TimerElection):
			fail("no change to the timer", "a restart of TimerElection")
		}
	}
	newerTerms(r)
}

// newerTerms checks that candidates and leaders step down on a heartbeat or reply from a newer term.
func newerTerms(r *lab.T) {
	const term = 5
	for _, m := range []raft.Message{&raft.AppendEntries{Term: term}, &raft.AppendEntriesReply{Term: term}, &raft.RequestVoteReply{Term: term}} {
		candidate := spy.Fresh(r.Code.Raft)
		candidate.Elect()
		candidate.Depose(2)
		candidate.Step(&raft.TimerFired{Key: raft.TimerElection})
		leader := spy.Fresh(r.Code.Raft)
		leader.Elect()

		for _, p := range []*spy.Probe{candidate, leader} {
			before := p.Status()
			had := fmt.Sprintf("the role of a %v in term %d", before.Role, before.Term)
			p.Deliver(2, m)
			if st := p.Status(); st.Role != raft.Follower || st.Term != term {
				spy.Fail(spy.Mismatch{
					Mistake:  "a server did not become a follower in a newer term",
					Had:      had,
					Got:      fmt.Sprintf("%v with Term %d", m.Kind(), term),
					Expected: fmt.Sprintf("a follower in term %d", term),
					Found:    fmt.Sprintf("a %v in term %d", st.Role, st.Term),
					Rule:     "A server that sees a newer term, in a request or a reply, must adopt that term and become a follower.",
				})
			}
		}
	}
}
