package core_test

import (
	"fmt"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
)

// Section 5.3: log replication.

func TestAnEntryIsCommittedOnceAMajorityStoresIt(t *testing.T) {
	for _, size := range []int{1, 2, 3, 4, 5, 9, raft.MaxServers} {
		t.Run(fmt.Sprint(size, " servers"), func(t *testing.T) {
			b := newPlainBench(t, size)
			n := makeLeader(b)
			b.flush(n)
			copies := 1
			for id := raft.ID(2); int(id) <= size && n.st.Commit == 0; id++ {
				b.give(n, id, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 1})
				copies++
			}
			expect.Equal(t, "commit index", n.st.Commit, 1)
			expect.Equal(t, "last applied index", n.applied, 1)
			expect.Equal(t, "copies of the entry when it committed", copies, size/2+1)
		})
	}
}

func TestAClusterOfOneCommitsOnceItsDiskHasTheEntry(t *testing.T) {
	b := newPlainBench(t, 1)
	n := b.nodes[0]
	b.fire(n, raft.TimerElection)
	expect.Equal(t, "role before the vote is saved", n.st.Role, raft.Candidate)
	b.flush(n)
	expect.Equal(t, "after the vote is saved: role", n.st.Role, raft.Leader)
	expect.Equal(t, "after the vote is saved: commit index", n.st.Commit, 1)
	b.propose(n, 2)
	expect.Equal(t, "commit index before the write", n.st.Commit, 1)
	b.flush(n)
	expect.Equal(t, "after the write: commit index", n.st.Commit, 3)
	expect.Equal(t, "after the write: last applied index", n.applied, 3)
}

func TestBatchOfProposalsSharesOneSaveAndOneAppend(t *testing.T) {
	b := newPlainBench(t, 5)
	n := b.elect(1)
	b.propose(n, 10)
	if len(n.out.Saves) != 1 {
		t.Fatalf("Saves for 10 proposals: got %+v, want exactly 1", n.out.Saves)
	}
	expect.Equal(t, "Save's first index", n.out.Saves[0].From, 2)
	expect.Equal(t, "entries in the Save", len(n.out.Saves[0].Entries), 10)
	expect.Len(t, "messages sent for 10 proposals", sendTexts(n.out.Sends), 4)
	for _, s := range n.out.Sends {
		// A leader may send entries while its own disk writes them (dissertation,
		// 10.2.1).
		m := s.Msg.(*raft.AppendEntries)
		where := fmt.Sprintf("append to %v: ", s.To)
		expect.Equal(t, where+"entries", len(m.Entries), 10)
		expect.Equal(t, where+"Save that the message waits for (0 if none)", s.After, 0)
	}
	expect.Len(t, "answers to 10 proposals", n.out.Answers, 10)
	for k, a := range n.out.Answers {
		where := fmt.Sprintf("answer to proposal %v: ", k+1)
		expect.Equal(t, where+"outcome", a.Outcome, raft.Accepted)
		expect.Equal(t, where+"index", a.Index, raft.Index(k+2))
		expect.Equal(t, where+"term", a.Term, 1)
	}
	b.step(n, &raft.Propose{})
	expect.Len(t, "empty Propose: Saves", n.out.Saves, 0)
	expect.Len(t, "empty Propose: messages sent", sendTexts(n.out.Sends), 0)
	expect.Len(t, "empty Propose: answers", n.out.Answers, 0)
}

func TestEntriesAreBatchedWhileTheWindowIsFull(t *testing.T) {
	b := newPlainBench(t, 2, "gather-small-appends")
	n := b.elect(1)
	for range 20 {
		b.propose(n, 1)
	}
	expect.Equal(t, "messages in flight after 20 proposals (one full window)", len(b.net), 8)
	expect.Equal(t, "s2's InFlight after 20 proposals (one full window)", n.st.Peers[0].InFlight, 8)
	follower := b.nodes[1]
	b.deliver(0, false)
	b.flush(follower)
	b.deliver(len(b.net)-1, false)
	rest := sends[*raft.AppendEntries](n)
	if len(rest) != 1 {
		t.Fatalf("after one reply, s1 sends the appends %q, want exactly 1", sendTexts(rest))
	}
	expect.Equal(t, "after one reply: entries in the append", len(rest[0].Msg.(*raft.AppendEntries).Entries), 12)
	b.settle()
	if n.st.Commit != 21 {
		t.Errorf("after all messages have arrived, the commit index is %d, want 21", n.st.Commit)
	}
}

func TestHeartbeatRecoversLostAppends(t *testing.T) {
	for lost := range 9 {
		name := fmt.Sprintf("append %d of 8 lost", lost+1)
		if lost == 8 {
			name = "all appends lost"
		}
		t.Run(name, func(t *testing.T) {
			b := newPlainBench(t, 3, "gather-small-appends")
			n := b.elect(1)
			for range 8 {
				b.propose(n, 1)
			}
			if lost < 8 {
				b.net = append(b.net[:2*lost:2*lost], b.net[2*lost+2:]...)
			} else {
				b.net = nil
			}
			b.settle()
			b.fire(n, raft.TimerHeartbeat)
			b.settle()
			expect.Equal(t, "s1's commit index after one heartbeat", n.st.Commit, 9)
			b.fire(n, raft.TimerHeartbeat)
			b.settle()
			for _, f := range b.nodes {
				expect.Equal(t, f.id.String()+"'s last applied index after two heartbeats", f.applied, 9)
			}
		})
	}
}

func TestHeartbeatRecoversLostReplies(t *testing.T) {
	b := newPlainBench(t, 2, "gather-small-appends")
	n := b.elect(1)
	for range 12 {
		b.propose(n, 1)
	}
	for range 8 {
		b.deliver(0, false)
	}
	b.flush(b.nodes[1])
	b.net = nil
	b.fire(n, raft.TimerHeartbeat)
	b.settle()
	if n.st.Commit != 13 {
		t.Errorf("after the heartbeat, the commit index is %d, want 13", n.st.Commit)
	}
}

func TestFollowersLearnTheCommitIndexWithTheNextMessage(t *testing.T) {
	b := newPlainBench(t, 3)
	n := b.elect(1)
	b.propose(n, 1)
	b.settle()
	expect.Equal(t, "before the heartbeat: s1's commit index", n.st.Commit, 2)
	expect.Equal(t, "before the heartbeat: s2's commit index", b.nodes[1].st.Commit, 1)
	b.fire(n, raft.TimerHeartbeat)
	b.settle()
	for _, f := range b.nodes {
		where := fmt.Sprintf("%v after the heartbeat: ", f.id)
		expect.Equal(t, where+"commit index", f.st.Commit, 2)
		expect.Equal(t, where+"last applied index", f.applied, 2)
	}
}

func TestFollowerAcknowledgesOnlyDurableEntries(t *testing.T) {
	b := newPlainBench(t, 3)
	n := b.nodes[0]
	m := &raft.AppendEntries{Term: 1, Entries: entries(1, 1, 1)}
	b.give(n, 2, m)
	expect.Equal(t, "first append: Save that the reply waits for", b.firstSend(n).After, 1)
	expect.Len(t, "first append: messages in flight", b.netTexts(), 0)
	b.give(n, 2, &raft.AppendEntries{Term: 1, PrevIndex: 2, PrevTerm: 1, Entries: entries(3, 1)})
	expect.Equal(t, "second append: Save that the reply waits for", b.firstSend(n).After, 2)
	b.give(n, 2, m)
	expect.Len(t, "duplicate during its Save: Saves", n.out.Saves, 0)
	expect.Equal(t, "duplicate during its Save: Save that the reply waits for", b.firstSend(n).After, 1)
	r := b.firstSend(n).Msg.(*raft.AppendEntriesReply)
	expect.Equal(t, "reply to the duplicate: success", r.Success, true)
	expect.Equal(t, "reply to the duplicate: index", r.Index, 2)
	b.written(n)
	b.give(n, 2, m)
	expect.Equal(t, "duplicate after its Save: Save that the reply waits for (0 if none)", b.firstSend(n).After, 0)
	b.give(n, 2, &raft.AppendEntries{Term: 1, PrevIndex: 3, PrevTerm: 1})
	expect.Equal(t, "heartbeat after unsaved entries: Save that the reply waits for", b.firstSend(n).After, 2)
}

// In the following two tests, the server learns of term 2 before it receives entries of
// that term. So no Save of the term covers the entries by accident.

func TestEntriesThatReplaceOthersAreAcknowledgedAfterTheirOwnSave(t *testing.T) {
	b := newPlainBench(t, 3)
	n := b.nodes[0]
	b.give(n, 2, &raft.AppendEntries{Term: 1, Entries: entries(1, 1, 1, 1)}) // Save 1
	b.give(n, 3, &raft.RequestVote{Term: 2})                                 // Save 2
	replace := &raft.AppendEntries{Term: 2, PrevIndex: 1, PrevTerm: 1, Entries: entries(2, 2)}
	b.give(n, 3, replace)
	s := b.firstSave(n)
	expect.Equal(t, "Save that overwrites index 2: number", s.Seq, 3)
	expect.Equal(t, "Save that overwrites index 2: first index", s.From, 2)
	expect.Len(t, "Save that overwrites index 2: entries", s.Entries, 1)
	expect.Equal(t, "Save that overwrites index 2: term", s.State.Term, 2)
	for done := range 3 {
		if after := b.firstSend(n).After; after != 3 {
			t.Errorf("with %d Saves done the reply waits for Save %d, want 3", done, after)
		}
		b.written(n)
		b.give(n, 3, replace)
	}
	// After all three Saves, the reply waits for none that is not durable.
	if after := b.firstSend(n).After; after > n.done {
		t.Errorf("with all Saves done the reply waits for Save %d, want at most %v", after, n.done)
	}
}

func TestReplacedEntryDoesNotMakeItsReplacementDurable(t *testing.T) {
	b, n := followerWithLog(t, 3, nil, 1, 1, 1)
	b.give(n, 3, &raft.RequestVote{Term: 2})
	b.flush(n)
	b.give(n, 3, &raft.AppendEntries{Term: 2, PrevIndex: 1, PrevTerm: 1, Entries: entries(2, 2)})
	if b.firstSend(n).After != 3 {
		t.Errorf("the reply to the overwriting append waits for Save %d, want 3", b.firstSend(n).After)
	}
	b.give(n, 3, &raft.AppendEntries{Term: 2, PrevIndex: 2, PrevTerm: 2})
	if b.firstSend(n).After != 3 {
		t.Errorf("the reply to the following heartbeat waits for Save %d, want 3", b.firstSend(n).After)
	}
}

func TestStaleRejectionChangesNothing(t *testing.T) {
	b := newPlainBench(t, 3)
	n := makeLeader(b)
	b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 1})
	b.propose(n, 1)
	b.propose(n, 1)
	expectUnchanged := watchState(t, n)
	for _, c := range []struct {
		name string
		m    raft.AppendEntriesReply
	}{
		{"rejection of an acknowledged index", raft.AppendEntriesReply{Term: 1, Index: 1, ConflictIndex: 1}},
		{"rejection of an index not sent yet", raft.AppendEntriesReply{Term: 1, Index: 3, ConflictIndex: 1}},
		{"rejection beyond the log", raft.AppendEntriesReply{Term: 1, Index: 4, ConflictIndex: 1}},
		{"rejection from an earlier term", raft.AppendEntriesReply{Term: 0, Index: 2, ConflictIndex: 1}},
	} {
		b.give(n, 2, &c.m)
		expectUnchanged(c.name)
		expect.Len(t, c.name+": messages sent", sendTexts(n.out.Sends), 0)
	}
	// A probe is about one index, and accepts one rejection.
	refusal := &raft.AppendEntriesReply{Term: 1, Index: 2, ConflictIndex: 2}
	b.give(n, 2, refusal)
	got := n.st.Peers[0]
	expect.Equal(t, "after a current rejection: next index", got.Next, 2)
	expect.Equal(t, "after a current rejection: appends in flight", got.InFlight, 1)
	expect.Len(t, "after a current rejection: messages sent", sendTexts(n.out.Sends), 1)
	for _, again := range []raft.Index{2, 3} {
		b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Index: again, ConflictIndex: 2})
		got := n.st.Peers[0]
		where := fmt.Sprintf("after a stale rejection at %v: ", again)
		expect.Equal(t, where+"next index", got.Next, 2)
		expect.Len(t, where+"messages sent", sendTexts(n.out.Sends), 0)
	}
}

func TestAcknowledgementBeyondTheLeadersLogIsIgnored(t *testing.T) {
	b := newPlainBench(t, 3)
	n := makeLeader(b)
	b.flush(n)
	b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 2})
	got := n.st.Peers[0]
	expect.Equal(t, "after an acknowledgement beyond the log: match index", got.Match, 0)
	expect.Equal(t, "after an acknowledgement beyond the log: commit index", n.st.Commit, 0)
}

// While a probe waits for its reply, the leader sends nothing else. A rejection at
// another index belongs to an earlier append.
func TestProbeAcceptsOnlyARejectionOfItsOwnIndex(t *testing.T) {
	b, n := followerWithLog(t, 3, nil, 1, 1, 1, 1, 1, 1)
	makeLeader(b)
	b.give(n, 2, &raft.AppendEntriesReply{Term: 2, Index: 6, ConflictIndex: 5})
	got := n.st.Peers[0]
	expect.Equal(t, "after the first rejection: next index", got.Next, 5)
	expect.Equal(t, "after the first rejection: appends in flight", got.InFlight, 1)
	for _, stale := range []raft.Index{6, 5, 3, 2} {
		b.give(n, 2, &raft.AppendEntriesReply{Term: 2, Index: stale, ConflictIndex: 1})
		got := n.st.Peers[0]
		where := fmt.Sprintf("after a stale rejection at %v: ", stale)
		expect.Equal(t, where+"next index", got.Next, 5)
		expect.Len(t, where+"messages sent", sendTexts(n.out.Sends), 0)
	}
	b.give(n, 2, &raft.AppendEntriesReply{Term: 2, Index: 4, ConflictIndex: 2})
	got = n.st.Peers[0]
	expect.Equal(t, "after the probe's rejection: next index", got.Next, 2)
	expect.Equal(t, "after the probe's rejection: appends in flight", got.InFlight, 1)
}

func TestAReplyFreesTheAppendsThatItCovers(t *testing.T) {
	b := newPlainBench(t, 3, "gather-small-appends")
	n := makeLeader(b)
	b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 1})
	for range 6 {
		b.propose(n, 1) // indices 2 to 7
	}
	for _, c := range []struct {
		index    raft.Index
		inFlight int
	}{{3, 4}, {2, 4}, {3, 4}, {6, 1}, {7, 0}} {
		b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: c.index})
		got := n.st.Peers[0]
		where := fmt.Sprintf("after a reply for index %v: ", c.index)
		expect.Equal(t, where+"appends in flight", got.InFlight, c.inFlight)
		expect.Equal(t, where+"next index", got.Next, 8)
	}
}

// The logs of Figure 7, with the leader's at the top.
func TestLeaderRepairsEachLogOfFigure7(t *testing.T) {
	leader := []raft.Term{1, 1, 1, 4, 4, 5, 5, 6, 6, 6}
	for name, follower := range map[string][]raft.Term{
		"a": {1, 1, 1, 4, 4, 5, 5, 6, 6},
		"b": {1, 1, 1, 4},
		"c": {1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6},
		"d": {1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7},
		"e": {1, 1, 1, 4, 4, 4, 4},
		"f": {1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3},
	} {
		for _, off := range [][]string{nil, {"fast-backup"}} {
			t.Run(fmt.Sprintf("follower %s, %s", name, rulesName(off)), func(t *testing.T) {
				b := newPlainBench(t, 3, off...)
				for i, log := range [][]raft.Term{leader, follower, leader[:3]} {
					n := b.nodes[i]
					n.log, n.state = entries(1, log...), raft.HardState{Term: 7}
					b.start(n)
				}
				n := b.nodes[0]
				b.fire(n, raft.TimerElection)
				b.flush(n)
				b.net = nil
				b.give(n, 3, &raft.RequestVoteReply{Term: 8, Granted: true})
				b.settle()
				expect.Equal(t, "terms in the follower's log, compared with the leader's (one digit per entry)", terms(b.nodes[1].st.Log), terms(n.st.Log))
			})
		}
	}
}

func TestRejectionHintLetsTheLeaderSkipAWholeTerm(t *testing.T) {
	b, n := followerWithLog(t, 3, nil, 1, 1, 2, 2, 2, 3)
	for _, c := range []struct {
		prev  raft.Index
		term  raft.Term
		wants raft.AppendEntriesReply
	}{
		{9, 4, raft.AppendEntriesReply{Term: 4, Index: 9, ConflictIndex: 7}},
		{9, 0, raft.AppendEntriesReply{Term: 4, Index: 9, ConflictIndex: 7}},
		{5, 4, raft.AppendEntriesReply{Term: 4, Index: 5, ConflictTerm: 2, ConflictIndex: 3}},
		{2, 4, raft.AppendEntriesReply{Term: 4, Index: 2, ConflictTerm: 1, ConflictIndex: 1}},
	} {
		b.give(n, 2, &raft.AppendEntries{Term: 4, PrevIndex: c.prev, PrevTerm: c.term})
		if got := *b.firstSend(n).Msg.(*raft.AppendEntriesReply); got != c.wants {
			t.Errorf("reply to an append after index %d of term %d, from a log with the terms 1 1 2 2 2 3:\n got %+v\nwant %+v", c.prev, c.term, got, c.wants)
		}
	}

	makeLeader(b)
	b.give(n, 2, &raft.AppendEntriesReply{Term: 5, Index: 6, ConflictTerm: 1, ConflictIndex: 1})
	expect.Equal(t, "s2's next index after a hint of term 1, which ends at index 2 in the leader's log", n.st.Peers[0].Next, 3)
}

func TestALeaderNeverOverwritesItsOwnLog(t *testing.T) {
	b, n := followerWithLog(t, 3, nil, 1, 1, 1)
	makeLeader(b)
	b.propose(n, 2)
	want := terms(n.st.Log)
	b.give(n, 2, &raft.AppendEntriesReply{Term: 2, Index: 3, ConflictIndex: 1})
	b.give(n, 3, &raft.AppendEntries{Term: 1, PrevIndex: 3, PrevTerm: 1, Entries: entries(4, 1)})
	expect.Equal(t, "terms in the leader's log after a rejection and a stale append (one digit per entry)", terms(n.st.Log), want)
}

func TestRefusalOfAnOldTermDoesNotRepeatAProbe(t *testing.T) {
	b := newPlainBench(t, 3)
	n := makeLeader(b)
	b.give(n, 2, &raft.AppendEntriesReply{Term: 1})
	expect.DeepEqual(t, "servers probed again after the refusal", receivers(n), nil)
}

func TestLeaderContinuesAfterTheLastAcknowledgedEntry(t *testing.T) {
	b, n := followerWithLog(t, 3, []string{"batching"}, slices.Repeat([]raft.Term{1}, 20)...)
	makeLeader(b)
	for _, index := range []raft.Index{1, 15} { // below the next index, then above it
		b.give(n, 2, &raft.AppendEntriesReply{Term: 2, Success: true, Index: index})
		expect.Equal(t, fmt.Sprintf("PrevIndex of the append after an acknowledgement of index %v", index), b.firstSend(n).Msg.(*raft.AppendEntries).PrevIndex, index)
	}
}

func TestEachAppendCarriesTheLatestCommitIndex(t *testing.T) {
	b := newPlainBench(t, 5)
	n := b.elect(1)
	b.propose(n, 1)
	b.flush(n)
	b.propose(n, 1) // goes to each follower when it replies
	for _, c := range []struct {
		from   raft.ID
		commit raft.Index
	}{{2, 1}, {3, 2}} {
		b.give(n, c.from, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 2})
		expect.Equal(t, fmt.Sprintf("commit index in the append to %v", c.from), b.firstSend(n).Msg.(*raft.AppendEntries).Commit, c.commit)
	}
}
