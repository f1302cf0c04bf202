package core_test

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
)

// Sections 5.1 and 5.2 of the paper: terms and leader election.

// sends returns the messages of one type in a server's last step.
func sends[M raft.Message](n *node) []raft.Send {
	var list []raft.Send
	for _, s := range n.out.Sends {
		if _, ok := s.Msg.(M); ok {
			list = append(list, s)
		}
	}
	return list
}

// terms returns the terms of a log as a short text.
func terms(log []raft.Entry) string {
	s := ""
	for _, e := range log {
		s += fmt.Sprint(e.Term)
	}
	return s
}

// Paper, section 5.1.
func TestHigherTermMakesAnyServerAFollower(t *testing.T) {
	messages := map[string]raft.Message{
		"RequestVote":        &raft.RequestVote{Term: 7},
		"RequestVoteReply":   &raft.RequestVoteReply{Term: 7},
		"AppendEntries":      &raft.AppendEntries{Term: 7},
		"AppendEntriesReply": &raft.AppendEntriesReply{Term: 7},
	}
	roles := map[raft.Role]func(b *bench) *node{
		raft.Follower:  func(b *bench) *node { return b.nodes[0] },
		raft.Candidate: makeCandidate,
		raft.Leader:    makeLeader,
	}
	for role, become := range roles {
		for name, m := range messages {
			t.Run(fmt.Sprintf("%v receives %v of term 7", role, name), func(t *testing.T) {
				b := newPlainBench(t, 3)
				n := become(b)
				if n.st.Role != role {
					t.Fatalf("before the %v: the server is %v, want %v", name, n.st.Role, role)
				}
				b.give(n, 3, m)
				expect.Equal(t, "role", n.st.Role, raft.Follower)
				expect.Equal(t, "term", n.st.Term, 7)
				expect.Equal(t, "election timer is running", n.timers[raft.TimerElection], true)
				expect.Equal(t, "heartbeat timer is running", n.timers[raft.TimerHeartbeat], false)
			})
		}
	}
}

// Paper, section 5.1.
func TestRequestsOfAnOldTermAreRefusedWithTheNewOne(t *testing.T) {
	b, n := followerWithLog(t, 3, nil, 4)
	b.give(n, 3, &raft.RequestVote{Term: 3, LastIndex: 9, LastTerm: 9})
	m := b.firstSend(n).Msg.(*raft.RequestVoteReply)
	expect.Equal(t, "reply to a stale RequestVote: granted", m.Granted, false)
	expect.Equal(t, "reply to a stale RequestVote: term", m.Term, 4)
	b.give(n, 3, &raft.AppendEntries{Term: 3, PrevIndex: 1, PrevTerm: 4})
	reply := b.firstSend(n).Msg.(*raft.AppendEntriesReply)
	expect.Equal(t, fmt.Sprintf("reply %+v to a stale AppendEntries: RefusesTerm()", *reply), reply.RefusesTerm(), true)
	expect.Equal(t, "reply to a stale AppendEntries: term", reply.Term, 4)
	expect.Equal(t, "known leader after the stale requests", n.st.Leader, 2)
}

// Paper, section 5.2.
func TestAServerStartsAsAFollowerAndWaits(t *testing.T) {
	b := newPlainBench(t, 3)
	n := b.nodes[0]
	expect.Equal(t, "after the start: role", n.st.Role, raft.Follower)
	expect.Equal(t, "after the start: term", n.st.Term, 0)
	expect.Equal(t, "after the start: leader", n.st.Leader, raft.None)
	want := raft.Timer{Key: raft.TimerElection, Min: raft.DefaultTiming.ElectionMin, Max: raft.DefaultTiming.ElectionMax}
	expect.DeepEqual(t, "after the start: timers", n.out.Timers, []raft.Timer{want})
}

// Paper, section 5.2.
func TestCandidateRequestsVotesAfterSavingItsOwn(t *testing.T) {
	b, n := followerWithLog(t, 5, nil, 1, 2)
	b.fire(n, raft.TimerElection)
	if len(n.out.Saves) != 1 {
		t.Fatalf("Saves after the election timeout: got %+v, want exactly 1", n.out.Saves)
	}
	expect.Equal(t, "saved state", n.out.Saves[0].State, raft.HardState{Term: 3, Vote: 1})
	expect.Equal(t, "first log index in the vote's Save (0 if the log is unchanged)", n.out.Saves[0].From, 0)
	requests := sends[*raft.RequestVote](n)
	for i, s := range requests {
		want := raft.RequestVote{Term: 3, LastIndex: 2, LastTerm: 2}
		got := *s.Msg.(*raft.RequestVote)
		expect.Equal(t, fmt.Sprint("vote request ", i+1), got, want)
		expect.Equal(t, fmt.Sprint("recipient of vote request ", i+1), s.To, raft.ID(i+2))
		expect.Equal(t, fmt.Sprintf("request %v: Save that the request waits for", i+1), s.After, n.out.Saves[0].Seq)
	}
	expect.Len(t, "vote requests to the other servers", sendTexts(requests), 4)
	expect.Len(t, "messages in flight before the vote is saved (only the earlier reply to s2)", b.netTexts(), 1)
	if electionTimer(n) != "timer restarted" {
		t.Error("the candidate's election timer runs on, want it restarted")
	}
}

// Paper, section 5.2.
func TestAMajorityOfVotesMakesALeader(t *testing.T) {
	for size := 1; size <= raft.MaxServers; size++ {
		t.Run(fmt.Sprint(size, " servers"), func(t *testing.T) {
			b := newPlainBench(t, size)
			n := makeCandidate(b)
			votes := 1
			for id := raft.ID(2); int(id) <= size && n.st.Role == raft.Candidate; id++ {
				b.give(n, id, &raft.RequestVoteReply{Term: 1, Granted: true})
				b.give(n, id, &raft.RequestVoteReply{Term: 1, Granted: true}) // repeated by the network
				votes++
			}
			expect.Equal(t, fmt.Sprintf("s1's role with %d votes", votes), n.st.Role, raft.Leader)
			expect.Equal(t, "votes that s1 needed, with each reply delivered twice", votes, size/2+1)
		})
	}
}

// Paper, section 5.2.
func TestAVoteIsForOneCandidateAndCanBeRepeated(t *testing.T) {
	b := newPlainBench(t, 3)
	n := b.nodes[0]
	b.give(n, 2, &raft.RequestVote{Term: 1})
	expect.Equal(t, "first request: reply", answer(n), "granted")
	expect.Equal(t, "first request: Save that the reply waits for", b.firstSend(n).After, 1)
	expect.Equal(t, "first request: saved state", b.firstSave(n).State, raft.HardState{Term: 1, Vote: 2})
	b.give(n, 3, &raft.RequestVote{Term: 1})
	expect.Equal(t, "another candidate: reply", answer(n), "refused")
	expect.Len(t, "another candidate: Saves", n.out.Saves, 0)
	b.give(n, 2, &raft.RequestVote{Term: 1})
	expect.Equal(t, "duplicate during the Save: reply", answer(n), "granted")
	expect.Len(t, "duplicate during the Save: Saves", n.out.Saves, 0)
	expect.Equal(t, "duplicate during the Save: Save that the reply waits for", b.firstSend(n).After, 1)
	b.flush(n)
	b.give(n, 2, &raft.RequestVote{Term: 1})
	expect.Equal(t, "duplicate after the Save: reply", answer(n), "granted")
	expect.Equal(t, "duplicate after the Save: Save that the reply waits for (0 if none)", b.firstSend(n).After, 0)
}

// Paper, section 5.2.
func TestACandidateYieldsToTheLeaderOfItsTerm(t *testing.T) {
	b := newPlainBench(t, 3)
	n := makeCandidate(b)
	b.give(n, 2, &raft.AppendEntries{Term: 1})
	expect.Equal(t, "after s2's heartbeat: role", n.st.Role, raft.Follower)
	expect.Equal(t, "after s2's heartbeat: leader", n.st.Leader, 2)
	expect.Equal(t, "after s2's heartbeat: vote", n.st.Vote, 1)
	b.give(n, 3, &raft.RequestVoteReply{Term: 1, Granted: true})
	expect.Equal(t, "role after a late vote", n.st.Role, raft.Follower)
}

// Paper, section 5.2.
func TestASplitVoteIsFollowedByAnotherElection(t *testing.T) {
	b := newPlainBench(t, 4)
	for _, id := range []raft.ID{1, 2} {
		n := b.nodes[id-1]
		b.fire(n, raft.TimerElection)
		b.flush(n)
	}
	first := b.nodes[2]
	b.give(first, 1, &raft.RequestVote{Term: 1})
	second := b.nodes[3]
	b.give(second, 2, &raft.RequestVote{Term: 1})
	b.settle()
	if b.leader() != nil {
		t.Fatalf("%v leads with half the votes, want no leader", b.leader().id)
	}
	n := b.elect(1)
	expect.Equal(t, "after the second election: role", n.st.Role, raft.Leader)
	expect.Equal(t, "after the second election: term", n.st.Term, 2)
}

// Paper, section 5.2.
func TestLeaderSendsPeriodicHeartbeats(t *testing.T) {
	b := newPlainBench(t, 5)
	n := b.elect(1)
	b.fire(n, raft.TimerHeartbeat)
	beats := sends[*raft.AppendEntries](n)
	expect.Len(t, "heartbeats to the four followers", sendTexts(beats), 4)
	for _, s := range beats {
		m := s.Msg.(*raft.AppendEntries)
		where := fmt.Sprintf("heartbeat to %v: ", s.To)
		expect.Len(t, where+"entries", m.Entries, 0)
		expect.Equal(t, where+"PrevIndex", m.PrevIndex, 1)
		expect.Equal(t, where+"PrevTerm", m.PrevTerm, 1)
		expect.Equal(t, where+"commit index", m.Commit, 1)
	}
	want := raft.Timer{Key: raft.TimerHeartbeat, Min: raft.DefaultTiming.Heartbeat, Max: raft.DefaultTiming.Heartbeat}
	expect.DeepEqual(t, "timers set by the heartbeat", n.out.Timers, []raft.Timer{want})
	expect.Equal(t, "the leader's election timer is running", n.timers[raft.TimerElection], false)
}

// Paper, section 5.2.
func TestOnlyTheLeaderOrAGrantedVoteRestartsTheElectionTimer(t *testing.T) {
	b, n := followerWithLog(t, 5, nil, 1)
	for _, c := range []struct {
		what string
		from raft.ID
		m    raft.Message
		want string
	}{
		{"heartbeat", 2, &raft.AppendEntries{Term: 1, PrevIndex: 1, PrevTerm: 1}, "timer restarted"},
		{"AppendEntries that does not match", 2, &raft.AppendEntries{Term: 1, PrevIndex: 5, PrevTerm: 1}, "timer restarted"},
		{"AppendEntries of an old term", 3, &raft.AppendEntries{Term: 0}, "timer runs on"},
		{"vote refused", 3, &raft.RequestVote{Term: 2}, "timer runs on"},
		{"vote granted", 4, &raft.RequestVote{Term: 3, LastIndex: 1, LastTerm: 1}, "timer restarted"},
		{"higher term in a reply", 4, &raft.AppendEntriesReply{Term: 4}, "timer runs on"},
	} {
		b.give(n, c.from, c.m)
		expect.Equal(t, c.what+": election timer", electionTimer(n), c.want)
	}
}
