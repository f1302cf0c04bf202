package core_test

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
)

// These tests cover pre-vote, leader stickiness and check-quorum.

// preVotes returns the pre-vote requests of a server's last step.
func preVotes(n *node) []raft.Send { return sends[*raft.PreVote](n) }

// Dissertation, section 9.6.
func TestPreVotePrecedesAnElection(t *testing.T) {
	b := newBench(t, 3)
	n := b.nodes[0]
	b.fire(n, raft.TimerElection)
	expect.Equal(t, "after the timeout: role", n.st.Role, raft.Follower)
	expect.Equal(t, "after the timeout: term", n.st.Term, 0)
	expect.Len(t, "after the timeout: Saves", n.out.Saves, 0)
	expect.Len(t, "after the timeout: pre-vote requests", sendTexts(preVotes(n)), 2)
	expect.Equal(t, "after the timeout: election timer", electionTimer(n), "timer restarted")
	expect.DeepEqual(t, "after the timeout: pre-votes", n.st.PreVotes, ids(1))
	b.give(n, 2, &raft.PreVoteReply{Granted: true})
	expect.Equal(t, "with a majority of pre-votes: role", n.st.Role, raft.Candidate)
	expect.Equal(t, "with a majority of pre-votes: term", n.st.Term, 1)
	expect.Len(t, "with a majority of pre-votes: pre-votes", n.st.PreVotes, 0)
}

// Dissertation, section 9.6.
func TestOnlyGrantsForTheCurrentPreVoteCount(t *testing.T) {
	for what, m := range map[string]*raft.PreVoteReply{
		"a refusal":                   {Term: 4, Asked: 4},
		"a grant for an earlier term": {Term: 4, Asked: 3, Granted: true},
		"a grant for a later term":    {Term: 4, Asked: 5, Granted: true},
	} {
		t.Run(what, func(t *testing.T) {
			b, n := followerWithLog(t, 3, nil, 4)
			b.step(n, &raft.SetRules{})
			b.fire(n, raft.TimerElection)
			b.give(n, 3, m)
			expect.Equal(t, "role after a reply that must not start an election", n.st.Role, raft.Follower)
			expect.Equal(t, "term after a reply that must not start an election", n.st.Term, 4)
		})
	}
	b, n := followerWithLog(t, 3, nil, 4)
	b.step(n, &raft.SetRules{})
	for _, id := range ids(2, 3) {
		b.give(n, id, &raft.PreVoteReply{Term: 4, Asked: 4, Granted: true})
	}
	expect.Equal(t, "role after unrequested pre-votes", n.st.Role, raft.Follower)
}

// Dissertation, section 9.6.
func TestAnsweringAPreVoteChangesNoState(t *testing.T) {
	b, n := followerWithLog(t, 3, nil, 2, 3)
	b.step(n, &raft.SetRules{})
	b.fire(n, raft.TimerStickiness)
	expectUnchanged := watchState(t, n)
	for _, c := range []struct {
		what    string
		m       raft.PreVote
		granted bool
	}{
		{"an equal term and log", raft.PreVote{Term: 3, LastIndex: 2, LastTerm: 3}, true},
		{"a higher term", raft.PreVote{Term: 9, LastIndex: 2, LastTerm: 3}, true},
		{"an older term", raft.PreVote{Term: 2, LastIndex: 9, LastTerm: 9}, false},
		{"a shorter log", raft.PreVote{Term: 9, LastIndex: 1, LastTerm: 3}, false},
		{"an older log", raft.PreVote{Term: 9, LastIndex: 9, LastTerm: 2}, false},
	} {
		b.give(n, 3, &c.m)
		want := raft.PreVoteReply{Term: 3, Asked: c.m.Term, Granted: c.granted}
		if got := *b.firstSend(n).Msg.(*raft.PreVoteReply); got != want {
			t.Errorf("pre-vote with %s: the reply is %+v, want %+v", c.what, got, want)
		}
		where := "pre-vote with " + c.what + ": "
		expectUnchanged("pre-vote with " + c.what)
		expect.Len(t, where+"Saves", n.out.Saves, 0)
		expect.Len(t, where+"timers", n.out.Timers, 0)
	}
}

// Dissertation, section 9.6.
func TestPreVoteRefusalWithAHigherTermEndsThePreVote(t *testing.T) {
	b := newBench(t, 3)
	n := b.nodes[0]
	b.fire(n, raft.TimerElection)
	b.give(n, 2, &raft.PreVoteReply{Term: 7})
	expect.Equal(t, "after a refusal from term 7: term", n.st.Term, 7)
	expect.Len(t, "after a refusal from term 7: pre-votes", n.st.PreVotes, 0)
}

// Dissertation, section 9.6.
func TestSingleServerSendsNoPreVote(t *testing.T) {
	b := newBench(t, 1)
	expect.Equal(t, "after the election timeout: role", makeCandidate(b).st.Role, raft.Leader)
	expect.Len(t, "after the election timeout: messages", b.netTexts(), 0)
}

// Dissertation, section 9.6.
func TestRejoiningServerDoesNotDeposeTheLeader(t *testing.T) {
	for _, off := range [][]string{nil, {"pre-vote"}} {
		t.Run(rulesName(off), func(t *testing.T) {
			b := newBench(t, 5, off...)
			n := b.elect(1)
			away := b.nodes[4]
			for range 10 { // it times out repeatedly, and its messages are lost
				b.fire(away, raft.TimerStickiness)
				b.fire(away, raft.TimerElection)
				b.flush(away)
				b.net = nil
			}
			b.fire(away, raft.TimerElection)
			b.settle()
			for range 3 {
				b.fire(n, raft.TimerHeartbeat)
				b.settle()
			}
			if off == nil {
				expect.Equal(t, "after s5 rejoined: s1's role", n.st.Role, raft.Leader)
				expect.Equal(t, "after s5 rejoined: s1's term", n.st.Term, 1)
				expect.Equal(t, "after s5 rejoined: s5's leader", away.st.Leader, 1)
			}
			if off != nil && n.st.Role == raft.Leader && n.st.Term == 1 {
				t.Error("without pre-vote, s1 still leads term 1, want s5 to depose it")
			}
		})
	}
}

// Dissertation, section 4.2.3.
func TestALiveLeaderAndItsFollowerIgnoreVoteRequests(t *testing.T) {
	requests := []raft.Message{
		&raft.RequestVote{Term: 9, LastIndex: 9, LastTerm: 9},
		&raft.PreVote{Term: 9, LastIndex: 9, LastTerm: 9},
	}
	b := newBench(t, 3)
	leader := b.elect(1)
	for _, n := range []*node{leader, b.nodes[1]} {
		for _, m := range requests {
			b.give(n, 3, m)
			where := fmt.Sprintf("%v after a %v of term 9, with s1 as leader: ", n.id, m.Kind())
			expect.Equal(t, where+"term", n.st.Term, 1)
			expect.Len(t, where+"messages sent", sendTexts(n.out.Sends), 0)
			expect.Len(t, where+"Saves", n.out.Saves, 0)
			expect.Len(t, where+"timers", n.out.Timers, 0)
			expect.Equal(t, where+"ignores vote requests (Sticky)", n.st.Sticky, true)
		}
	}
	n := b.nodes[1]
	b.fire(n, raft.TimerStickiness)
	b.give(n, 3, requests[0])
	expect.Equal(t, "after the stickiness timeout: term", n.st.Term, 9)
	expect.Equal(t, "after the stickiness timeout: reply", answer(n), "granted")
	expect.Equal(t, "after the stickiness timeout: ignores vote requests (Sticky)", n.st.Sticky, false)
}

// Dissertation, section 4.2.3.
func TestEachLeaderMessageRenewsStickiness(t *testing.T) {
	b, n := followerWithLog(t, 3, nil, 1)
	want := raft.Timer{Key: raft.TimerStickiness, Min: raft.DefaultTiming.ElectionMin, Max: raft.DefaultTiming.ElectionMin}
	for _, m := range []raft.Message{
		&raft.AppendEntries{Term: 1, PrevIndex: 1, PrevTerm: 1},
		&raft.AppendEntries{Term: 1, PrevIndex: 7, PrevTerm: 1},
	} {
		b.give(n, 2, m)
		found := false
		for _, timer := range n.out.Timers {
			found = found || timer == want
		}
		if !found {
			t.Errorf("after %+v, the timers are %+v, want the stickiness timer %+v among them", m, n.out.Timers, want)
		}
	}
	b.give(n, 3, &raft.AppendEntries{Term: 0})
	expect.Len(t, "timers set by an append from an old term", n.out.Timers, 0)
}

// Dissertation, section 6.2.
func TestLeaderStepsDownWithoutRepliesFromAQuorum(t *testing.T) {
	b := newBench(t, 5)
	n := b.elect(1)
	want := raft.Timer{Key: raft.TimerQuorum, Min: raft.DefaultTiming.ElectionMax, Max: raft.DefaultTiming.ElectionMax}
	b.fire(n, raft.TimerQuorum) // all have replied until now
	expect.Equal(t, "role after all followers replied", n.st.Role, raft.Leader)
	expect.DeepEqual(t, "timers set by the quorum check", n.out.Timers, []raft.Timer{want})
	// A rejection counts as a reply. A reply of an earlier term does not.
	b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Index: 9})
	b.give(n, 3, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 1})
	b.give(n, 4, &raft.AppendEntriesReply{Term: 0, Success: true, Index: 1})
	for _, p := range n.st.Peers {
		expect.Equal(t, p.ID.String()+" counts as active after only s2 and s3 replied in this term", p.Active, p.ID <= 3)
	}
	b.fire(n, raft.TimerQuorum)
	if n.st.Role != raft.Leader {
		t.Fatalf("after two of four followers replied, s1 is a %v, want leader", n.st.Role)
	}
	b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 1})
	open := b.propose(n, 1)[0]
	b.fire(n, raft.TimerQuorum)
	expect.Equal(t, "after one of four followers replied: role", n.st.Role, raft.Follower)
	expect.Equal(t, "after one of four followers replied: term", n.st.Term, 1)
	expect.Equal(t, "after one of four followers replied: leader", n.st.Leader, raft.None)
	expect.DeepEqual(t, "after the step-down: the pending proposal's outcomes", b.outcomes(open), []raft.Outcome{raft.Accepted, raft.Lost})
	expect.Equal(t, "after the step-down: heartbeat timer is running", n.timers[raft.TimerHeartbeat], false)
	expect.Equal(t, "after the step-down: quorum timer is running", n.timers[raft.TimerQuorum], false)
	expect.Equal(t, "after the step-down: election timer is running", n.timers[raft.TimerElection], true)
}

// Dissertation, section 6.4.1.
func TestRestartedServerIgnoresVoteRequestsUntilItsStickinessTimeout(t *testing.T) {
	b := newBench(t, 3)
	n := b.nodes[0]
	expect.Equal(t, "ignores vote requests (Sticky) at the first start", n.st.Sticky, false)
	b.give(n, 2, &raft.RequestVote{Term: 1})
	b.flush(n)
	b.crash(n, 0)
	b.start(n)
	b.give(n, 2, &raft.RequestVote{Term: 2})
	expect.Equal(t, "vote request right after the restart: term", n.st.Term, 1)
	expect.Len(t, "vote request right after the restart: messages sent", sendTexts(n.out.Sends), 0)
	expect.Equal(t, "vote request right after the restart: ignores vote requests (Sticky)", n.st.Sticky, true)
	b.fire(n, raft.TimerStickiness)
	b.give(n, 2, &raft.RequestVote{Term: 2})
	expect.Equal(t, "reply after the stickiness timeout", answer(n), "granted")
}

func TestCheckQuorumCountsALeaderUnlessItsDiskIsFull(t *testing.T) {
	for _, c := range []struct {
		full    bool
		replies raft.ID
		want    raft.Role
	}{{false, 1, raft.Leader}, {true, 2, raft.Leader}, {true, 1, raft.Follower}} {
		t.Run(fmt.Sprintf("%d of 2 followers reply, DiskFull=%v", c.replies, c.full), func(t *testing.T) {
			b := newBench(t, 3)
			n := b.elect(1)
			b.fire(n, raft.TimerQuorum)
			b.propose(n, 1) // its write never ends
			for range 10 {
				for id := range c.replies {
					b.give(n, 2+id, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 1})
				}
				b.step(n, &raft.TimerFired{Key: raft.TimerQuorum, DiskFull: c.full})
			}
			expect.Equal(t, "s1's role after 10 quorum checks during an unfinished write", n.st.Role, c.want)
		})
	}
}

func TestFullDiskDeposesOnlyALeaderWithAPendingWriteAndOtherVoters(t *testing.T) {
	for _, c := range []struct {
		name            string
		size, proposals int
		want            raft.Role
	}{
		{"a pending write", 2, 1, raft.Follower},
		{"nothing to write", 2, 0, raft.Leader},
		{"the only voter", 1, 1, raft.Leader},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := newBench(t, c.size)
			n := b.elect(1)
			b.propose(n, c.proposals)
			b.step(n, &raft.TimerFired{Key: raft.TimerQuorum, DiskFull: true})
			expect.Equal(t, "s1's role after a quorum check with a full disk", n.st.Role, c.want)
		})
	}
}

func TestLeaderWithAFullDiskStillSendsEntries(t *testing.T) {
	b := newBench(t, 3)
	n := b.elect(1)
	b.propose(n, 1)
	b.propose(n, 1)
	b.step(n, &raft.Deliver{From: 2, Msg: &raft.AppendEntriesReply{Term: 1, Success: true, Index: 2}, DiskFull: true})
	expect.Equal(t, "the disk write that the AppendEntries waits for (0 if none)", b.firstSend(n).After, 0)
}
