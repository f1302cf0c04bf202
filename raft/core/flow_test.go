package core_test

import (
	"bytes"
	"fmt"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/subtests"
	"raftarium/raft"
)

// Dissertation, section 10.2: batching, pipelining and their limits.

// proposeBytes proposes a command of the given size.
func (b *bench) proposeBytes(n *node, size int) raft.Outcome {
	b.handle++
	b.step(n, &raft.Propose{Proposals: []raft.Proposal{{Handle: b.handle, Data: bytes.Repeat([]byte("x"), size)}}})
	return b.answers[b.handle][0].Outcome
}

func TestABatchIsBoundedInBytes(t *testing.T) {
	for _, c := range []struct {
		sizes []int
		want  string
	}{
		{[]int{4, 4, 4, 4, 4}, "[2 2 1]"},
		{[]int{10, 1, 10, 1}, "[1 1 1 1]"},
		{[]int{50, 1, 9, 1}, "[1 2 1]"}, // an entry above the limit is sent alone
		{[]int{0, 0, 0, 0}, "[4]"},
	} {
		t.Run(fmt.Sprintf("commands of %v bytes", c.sizes), func(t *testing.T) {
			b := newLimitedBench(t, raft.Limits{Batch: 10})
			n := b.elect(1)
			var ev raft.Propose
			for _, size := range c.sizes {
				b.handle++
				ev.Proposals = append(ev.Proposals, raft.Proposal{Handle: b.handle, Data: make([]byte, size)})
			}
			b.step(n, &ev)
			var got []int
			for _, s := range sends[*raft.AppendEntries](n) {
				if s.To == 2 {
					got = append(got, len(s.Msg.(*raft.AppendEntries).Entries))
				}
			}
			expect.Equal(t, "entries in each append to s2, under a 10-byte limit", fmt.Sprint(got), c.want)
			b.settle()
			expect.Equal(t, "commit index after all messages have arrived", n.st.Commit, raft.Index(len(c.sizes)+1))
		})
	}
}

func TestSmallBatchWaitsForTheAppendInFlight(t *testing.T) {
	b := newPlainBench(t, 3)
	n := b.elect(1)
	for range 5 {
		b.propose(n, 1)
	}
	if len(b.net) != 2 {
		t.Fatalf("after 5 proposals, the messages in flight are %q, want one to each of the two followers", b.netTexts())
	}
	b.deliver(0, false)
	b.flush(b.nodes[1])
	b.deliver(len(b.net)-1, false)
	got := sends[*raft.AppendEntries](n)
	if len(got) != 1 {
		t.Fatalf("after s2's reply, s1 sends the appends %q, want exactly 1", sendTexts(got))
	}
	expect.Len(t, "after s2's reply: entries in the append", got[0].Msg.(*raft.AppendEntries).Entries, 4)
	b.settle()
	if n.st.Commit != 6 {
		t.Errorf("after all messages have arrived, the commit index is %d, want 6", n.st.Commit)
	}
}

func TestFullBatchIsSentAtOnce(t *testing.T) {
	for _, c := range []struct {
		what          string
		number, bytes int
		want          int // appends in flight to a follower
	}{
		{"63 entries still wait", 63, 1, 1},
		{"64 entries fill a batch", 64, 1, 2},
		{"100 bytes just fit the limit", 10, 10, 1},
		{"110 bytes exceed the limit", 10, 11, 3},
	} {
		t.Run(c.what, func(t *testing.T) {
			b := newLimitedBench(t, raft.Limits{Batch: 100})
			n := b.elect(1)
			b.propose(n, 1)
			for range c.number {
				b.proposeBytes(n, c.bytes)
			}
			expect.Equal(t, "appends in flight to s2, including an earlier one", n.st.Peers[0].InFlight, c.want)
			b.settle()
			expect.Equal(t, "commit index after all messages have arrived", n.st.Commit, raft.Index(c.number+2))
		})
	}
}

func TestHeartbeatRecoversABatchAfterALostAppend(t *testing.T) {
	b := newPlainBench(t, 3)
	n := b.elect(1)
	b.propose(n, 1)
	b.net = nil
	for range 3 {
		b.propose(n, 1)
	}
	b.settle()
	expect.Equal(t, "commit index before the heartbeat", n.st.Commit, 1)
	b.fire(n, raft.TimerHeartbeat)
	b.settle()
	if n.st.Commit != 5 {
		t.Errorf("the commit index is %d after the heartbeat, want 5", n.st.Commit)
	}
}

func TestTransfereeReceivesBatchedEntriesFirst(t *testing.T) {
	b := newPlainBench(t, 3)
	n := b.elect(1)
	for range 4 {
		b.propose(n, 1)
	}
	b.step(n, &raft.TransferLeadership{Handle: 1, To: 2})
	b.settle()
	got := b.nodes[1].st
	expect.Equal(t, "s2's role after the transfer", got.Role, raft.Leader)
	expect.Equal(t, "s2's commit index after four commands and two no-ops", got.Commit, 6)
}

func TestALeaderThatCannotCommitRefusesProposalsBeyondItsLimit(t *testing.T) {
	b := newLimitedBench(t, raft.Limits{Uncommitted: 10})
	n := b.elect(1)
	expect.Equal(t, "outcome of a large command with nothing uncommitted", b.proposeBytes(n, 99), raft.Accepted)
	got := b.proposeBytes(n, 1)
	expect.Equal(t, "command beyond the limit: outcome", got, raft.Busy)
	expect.Len(t, "command beyond the limit: Saves", n.out.Saves, 0)
	expect.Len(t, "command beyond the limit: messages sent", sendTexts(n.out.Sends), 0)
	expect.Equal(t, "outcome of an empty command beyond the limit", b.proposeBytes(n, 0), raft.Busy)
	b.settle()
	expect.Equal(t, "uncommitted bytes after the commit", n.st.Uncommitted, 0)
	for k, want := range []raft.Outcome{raft.Accepted, raft.Accepted, raft.Busy} {
		if got := b.proposeBytes(n, 5); got != want {
			t.Errorf("5-byte command %d under a limit of 10 bytes: the outcome is %v, want %v", k+1, got, want)
		}
	}
	if n.st.Uncommitted != 10 {
		t.Errorf("after two accepted 5-byte commands, %d bytes are uncommitted, want 10", n.st.Uncommitted)
	}
}

func TestNewLeaderCountsInheritedUncommittedEntries(t *testing.T) {
	b := newLimitedBench(t, raft.Limits{Uncommitted: 10})
	n := b.nodes[0]
	n.log, n.state = entries(1, 1, 1, 1), raft.HardState{Term: 1} // of three bytes each
	b.start(n)
	b.forget()
	b.fire(n, raft.TimerElection)
	b.give(n, 2, &raft.PreVoteReply{Term: 1, Asked: 1, Granted: true})
	b.flush(n)
	b.give(n, 2, &raft.RequestVoteReply{Term: 2, Granted: true})
	expect.Equal(t, "after the election: role", n.st.Role, raft.Leader)
	expect.Equal(t, "uncommitted bytes after inheriting three 3-byte entries", n.st.Uncommitted, 9)
	b.settle()
	expect.Equal(t, "after replication: uncommitted bytes", n.st.Uncommitted, 0)
	expect.Equal(t, "after replication: commit index", n.st.Commit, 4)
}

func TestAConfigurationCountsAsUncommittedUntilItIsCommitted(t *testing.T) {
	b := newBenchWith(t, 3, 1)
	n := b.elect(1)
	b.settle()
	b.change(n, ids(1, 2, 3), ids(4))
	if n.st.Uncommitted == 0 {
		t.Error("0 bytes are uncommitted while the change is pending, want its entry to count")
	}
	b.beat(n)
	expect.Equal(t, "uncommitted bytes after the commit", n.st.Uncommitted, 0)
}

func TestBatchedEntriesShareOneSave(t *testing.T) {
	b := newPlainBench(t, 3)
	n := b.elect(1)
	b.propose(n, 1) // is sent
	b.flush(n)
	for range 5 {
		b.propose(n, 1)
	}
	expect.Len(t, "pending Saves while the entries wait", n.saves, 0)
	b.deliver(0, false)
	b.flush(b.nodes[1])
	b.deliver(len(b.net)-1, false)
	if len(n.saves) != 1 {
		t.Fatalf("after the next append, the pending Saves are %+v, want exactly 1", n.saves)
	}
	expect.Equal(t, "after the next append: entries in the Save", len(n.saves[0].Entries), 5)
	b.settle()
	if n.st.Commit != 7 {
		t.Errorf("after all messages have arrived, the commit index is %d, want 7", n.st.Commit)
	}
}

func TestHeartbeatSavesWaitingEntries(t *testing.T) {
	b := newPlainBench(t, 3)
	n := b.elect(1)
	b.propose(n, 1)
	b.net = nil // lost
	b.flush(n)
	b.propose(n, 1)
	b.fire(n, raft.TimerHeartbeat)
	if len(n.saves) != 1 {
		t.Fatalf("after the heartbeat, the pending Saves are %+v, want exactly 1", n.saves)
	}
	expect.Len(t, "after the heartbeat: entries in the Save", n.saves[0].Entries, 1)
}

func TestStepDownSavesWaitingEntries(t *testing.T) {
	b := newPlainBench(t, 3)
	n := b.elect(1)
	b.propose(n, 1)
	b.flush(n)
	b.propose(n, 1)
	b.step(n, &raft.Deliver{From: 2, Msg: &raft.AppendEntriesReply{Term: n.st.Term + 1}})
	expect.Equal(t, "after a reply from a later term: role", n.st.Role, raft.Follower)
	if len(n.saves) != 1 {
		t.Fatalf("after a reply from a later term, the pending Saves are %+v, want exactly 1", n.saves)
	}
	expect.Len(t, "after a reply from a later term: entries in the Save", n.saves[0].Entries, 1)
}

// The followers do not matter: a partitioned learner delays nothing.
func TestALeaderThatIsAMajorityByItselfWritesAtOnce(t *testing.T) {
	b := newBenchWith(t, 1, 1, plainRules...)
	n := b.elect(1)
	b.change(n, []raft.ID{1}, []raft.ID{2})
	b.settle()
	for k := range 3 {
		b.propose(n, 1)
		b.flush(n)
		expect.Equal(t, fmt.Sprintf("commit index after %d undelivered proposals", k+1), n.st.Commit, n.last())
	}
}

func TestNewLeaderCommitsEntriesThatItSavedAsAFollower(t *testing.T) {
	b := newPlainBench(t, 3)
	n := b.elect(1)
	b.propose(n, 1)
	b.settle()
	b.propose(n, 1)
	b.deliver(0, false) // only s2 has it
	follower := b.nodes[1]
	if len(follower.saves) == 0 {
		t.Fatal("s2 has no pending Save after the append, want one for the new entry")
	}
	for _, s := range follower.saves {
		if !s.Quiet {
			t.Errorf("follower s2's Save %d asks for a Saved event, want it to be Quiet", s.Seq)
		}
	}
	b.flush(follower)
	b.group = 1 << 1 // s1 is partitioned
	b.net = nil
	b.fire(follower, raft.TimerElection)
	b.settle()
	expect.Equal(t, "s2's role after its election", follower.st.Role, raft.Leader)
	expect.Equal(t, "s2's commit index after two commands and two no-ops", follower.st.Commit, 4)
}

func TestAppendsPostponeTheHeartbeatUnlessLeasesAreUsed(t *testing.T) {
	again := func(n *node) bool {
		return slices.ContainsFunc(n.out.Timers, func(t raft.Timer) bool { return t.Key == raft.TimerHeartbeat && !t.Cancel })
	}
	b := newPlainBench(t, 3)
	n := b.elect(1)
	b.settle()
	b.propose(n, 1)
	expect.Equal(t, "heartbeat postponed by an append to all followers", again(n), true)
	b.propose(n, 1)
	expect.Equal(t, "heartbeat postponed by a proposal that sends nothing", again(n), false)
	b.settle()
	b.read(n, true) // from now on heartbeats extend leases
	b.settle()
	b.propose(n, 1)
	expect.Equal(t, "heartbeat postponed while leases are used", again(n), false)
}

func TestAppendsToALaggingFollowerRespectTheByteLimit(t *testing.T) {
	appends := 0
	for missed := range 80 {
		t.Run(fmt.Sprintf("%d missed commits, %d pending", missed/2, missed%2), func(t *testing.T) {
			b := newLimitedBench(t, raft.Limits{Batch: 100})
			b.group = 1 << 3
			n := b.elect(1)
			for range missed / 2 {
				b.proposeBytes(n, 60)
				b.settle()
			}
			if missed%2 == 1 {
				b.proposeBytes(n, 60) // stays uncommitted
			}
			for index := raft.Index(1); index < n.last(); index++ {
				b.give(n, 3, &raft.AppendEntriesReply{Term: 1, Success: true, Index: index})
				for _, s := range n.out.Sends {
					appends++
					if got := len(s.Msg.(*raft.AppendEntries).Entries); got != 1 {
						t.Errorf("after s3 acknowledged index %v, an append has %v 60-byte entries, want 1 under a limit of 100 bytes", index, got)
					}
				}
			}
		})
	}
	if appends == 0 && !subtests.Filtered() {
		t.Error("the leader sent the lagging s3 no append, want some to check")
	}
}

func TestAppendHasAtMost1024Entries(t *testing.T) {
	b := newBench(t, 2)
	n := b.elect(1)
	b.propose(n, 1025)
	expect.Equal(t, "entries in the first append of 1025 proposals", len(b.firstSend(n).Msg.(*raft.AppendEntries).Entries), 1024)
}

func TestAppendsBeforeAHeartbeatDoNotPostponeTheNextOne(t *testing.T) {
	b := newBench(t, 3)
	n := b.elect(1)
	b.propose(n, 1)
	b.propose(n, 1) // goes to each follower when it replies
	b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 2})
	b.fire(n, raft.TimerHeartbeat)
	b.give(n, 3, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 2})
	expect.Equal(t, "an append to s3 alone resets the heartbeat timer", timerOf(n, raft.TimerHeartbeat) != raft.Timer{}, false)
}

func TestAppendsToARemovedServerDoNotPostponeTheHeartbeat(t *testing.T) {
	b := newBench(t, 3)
	b.crash(b.nodes[2], 0)
	n := b.elect(1)
	b.propose(n, 1)
	expect.Equal(t, "outcome of s2's forced removal", b.ask(n, raft.ChangeMembership{Voters: ids(1, 3), Force: true}), raft.Accepted)
	expect.Equal(t, "s2's removal resets the heartbeat timer", timerOf(n, raft.TimerHeartbeat) != raft.Timer{}, false)
}
