package core_test

import (
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
)

// Section 8 of the paper and 6.4 of the dissertation: reads without a log entry.

// expectReadIndex checks that a read has exactly one answer, with this index.
func (b *bench) expectReadIndex(t *testing.T, what string, h raft.Handle, index raft.Index) {
	t.Helper()
	a := b.answers[h]
	if len(a) != 1 {
		t.Fatalf("%s: got the outcomes %v, want one: done, with read index %d", what, b.outcomes(h), index)
	}
	expect.Equal(t, what+": outcome", a[0].Outcome, raft.Done)
	expect.Equal(t, what+": read index", a[0].Index, index)
}

func (b *bench) expectNoAnswer(t *testing.T, what string, h raft.Handle) {
	t.Helper()
	if a := b.answers[h]; len(a) != 0 {
		t.Errorf("%s: got the answers %+v, want none yet", what, a)
	}
}

func TestAReadWaitsForARoundOfHeartbeats(t *testing.T) {
	b := newBench(t, 5)
	n := b.elect(1)
	b.propose(n, 2)
	b.settle()
	h := b.read(n, false)
	s := sends[*raft.AppendEntries](n)
	if len(s) != 4 {
		t.Fatalf("heartbeats sent for the read: got %q, want one to each of the 4 followers", sendTexts(s))
	}
	expect.Len(t, "Saves caused by the read", n.out.Saves, 0)
	expect.Equal(t, "pending reads before any reply", n.st.Reads, 1)
	round := sends[*raft.AppendEntries](n)[0].Msg.(*raft.AppendEntries).Round
	b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 3, Round: round})
	b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 3, Round: round})     // a repeated reply
	b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 3, Round: round - 1}) // a delayed one
	b.give(n, 3, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 3, Round: round - 1})
	b.give(n, 4, &raft.AppendEntriesReply{Term: 0, Success: true, Index: 3, Round: round})
	b.give(n, 5, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 3, Round: round + 1}) // no such round
	b.expectNoAnswer(t, "read confirmed by only one of four followers", h)
	b.give(n, 3, &raft.AppendEntriesReply{Term: 1, Index: 3, Round: round}) // a rejection also confirms the leader
	b.expectReadIndex(t, "read confirmed by two of four followers", h, 3)
}

func TestReadsThatArriveDuringARoundShareTheNextRound(t *testing.T) {
	b := newBench(t, 3)
	n := b.elect(1)
	first := b.read(n, false)
	var late []raft.Handle
	for range 10 {
		late = append(late, b.read(n, false))
		if len(n.out.Sends) != 0 {
			t.Fatalf("a read during a round sent %q, want no messages", sendTexts(n.out.Sends))
		}
	}
	round := b.net[0].msg.(*raft.AppendEntries).Round
	b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 1, Round: round})
	b.expectReadIndex(t, "first read after its round", first, 1)
	s := sends[*raft.AppendEntries](n)
	if len(s) != 2 {
		t.Fatalf("heartbeats for the waiting reads: got %q, want one to each of the 2 followers", sendTexts(s))
	}
	expect.Equal(t, "round of the new heartbeats", s[0].Msg.(*raft.AppendEntries).Round, round+1)
	for _, h := range late {
		b.expectNoAnswer(t, "later read after the first round", h)
	}
	b.settle()
	for _, h := range late {
		b.expectReadIndex(t, "later read after the second round", h, 1)
	}
}

func TestHeartbeatRecoversALostReadRound(t *testing.T) {
	b := newBench(t, 3)
	n := b.elect(1)
	h := b.read(n, false)
	late := b.read(n, false)
	b.net = nil
	b.fire(n, raft.TimerHeartbeat)
	b.settle()
	b.expectReadIndex(t, "read whose round was lost", h, 1)
	b.expectReadIndex(t, "read that waited for the lost round", late, 1)
}

func TestNewLeadersReadIndexCoversItsInheritedEntries(t *testing.T) {
	b, n := followerWithLog(t, 3, nil, 1, 1, 1)
	makeLeader(b)
	h := b.read(n, false)
	b.settle()
	b.expectReadIndex(t, "read before the no-op commits", h, 3)
	b.propose(n, 1)
	b.settle()
	h = b.read(n, false)
	b.settle()
	b.expectReadIndex(t, "read after a commit in the new term", h, n.st.Commit)
}

func TestDeposedLeaderServesNoReads(t *testing.T) {
	b := newBench(t, 3)
	old := b.elect(1)
	h := b.read(old, false)
	b.net = nil
	for _, id := range []raft.ID{2, 3} {
		b.give(old, id, &raft.AppendEntriesReply{Term: 2, Round: 1})
	}
	expect.DeepEqual(t, "pending read's outcomes", b.outcomes(h), []raft.Outcome{raft.Lost})
	expect.Equal(t, "pending reads after the step-down", old.st.Reads, 0)
	h = b.read(old, false)
	expect.DeepEqual(t, "later read's outcomes", b.outcomes(h), []raft.Outcome{raft.NotLeader})
}

func TestAClusterOfOneReadsAtOnce(t *testing.T) {
	b := newBench(t, 1)
	n := b.elect(1)
	b.expectReadIndex(t, "read by index", b.read(n, false), 1)
	b.expectReadIndex(t, "read by lease", b.read(n, true), 1)
}

func TestADeposedLeadersRoundsDoNotCountInItsNextTerm(t *testing.T) {
	b := newPlainBench(t, 3)
	n := b.elect(1)
	for range 5 {
		b.fire(n, raft.TimerHeartbeat)
	}
	b.give(n, 2, &raft.RequestVoteReply{Term: 2})
	makeLeader(b)
	h := b.read(n, false)
	b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 1, Round: 1})
	b.expectNoAnswer(t, "read after a reply from the earlier term", h)
}

// leaseTimers returns the lease timers that a server's last step started.
func leaseTimers(n *node) []raft.Timer {
	var list []raft.Timer
	for _, t := range n.out.Timers {
		if (t.Key == raft.TimerLeaseA || t.Key == raft.TimerLeaseB) && !t.Cancel {
			list = append(list, t)
		}
	}
	return list
}

// Dissertation, section 6.4.1.
func TestLeaseReadsAreAnsweredAtOnceUntilTheLeaseExpires(t *testing.T) {
	b := newBench(t, 3)
	n := b.elect(1)
	h := b.read(n, true) // there is no lease yet
	timers := leaseTimers(n)
	if len(timers) != 1 {
		t.Fatalf("lease timers started by the first lease read: got %+v, want exactly 1", timers)
	}
	expect.Equal(t, "lease timer's minimum with the default timing", timers[0].Min, 135*time.Millisecond)
	expect.Equal(t, "lease timer's maximum, compared with its minimum", timers[0].Max, timers[0].Min)
	b.expectNoAnswer(t, "first lease read before its round", h)
	b.settle()
	b.expectReadIndex(t, "first lease read after its round", h, 1)
	h = b.read(n, true)
	b.expectReadIndex(t, "lease read during the lease", h, 1)
	expect.Len(t, "messages sent for a lease read", sendTexts(n.out.Sends), 0)
	expect.Equal(t, "has a lease after a confirmed round", n.st.Lease, true)
	b.expectNoAnswer(t, "read by index during the lease", b.read(n, false)) // a read without a lease needs a round
	b.settle()
	b.fire(n, raft.TimerLeaseA)
	b.fire(n, raft.TimerLeaseB)
	expect.Equal(t, "has a lease after both timers fired", n.st.Lease, false)
	b.expectNoAnswer(t, "lease read after the lease has expired", b.read(n, true))
}

// Dissertation, section 6.4.1.
func TestALeaseCountsFromTheTimeOfSending(t *testing.T) {
	b := newBench(t, 3)
	n := b.elect(1)
	h := b.read(n, true)
	b.fire(n, raft.TimerLeaseA) // it expires before the replies arrive
	b.settle()
	b.expectReadIndex(t, "read whose lease expired before the replies", h, 1)
	expect.Equal(t, "has a lease after late replies", n.st.Lease, false)

	b.read(n, true)
	b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 1, Round: 2})
	expect.Equal(t, "has a lease after a timely reply", n.st.Lease, true)
	expect.DeepEqual(t, "timers that the reply restarts", leaseTimers(n), nil)
}

// Dissertation, section 6.4.1.
func TestHeartbeatsRenewALease(t *testing.T) {
	b := newBench(t, 3)
	n := b.elect(1)
	b.read(n, true)
	b.settle()
	for beat := range 6 {
		b.fire(n, raft.TimerHeartbeat)
		if len(leaseTimers(n)) != 1 {
			t.Fatalf("heartbeat %d started the lease timers %+v, want exactly 1", beat+1, leaseTimers(n))
		}
		b.settle()
		// The older of the two leases may end now.
		key := raft.TimerLeaseA + raft.TimerKey(beat%2)
		b.fire(n, key)
		if !n.st.Lease {
			t.Fatalf("s1 has no lease once the older one expires, want heartbeat %d to have renewed it", beat+1)
		}
	}
}

// Dissertation, section 6.4.1.
func TestLaterRoundConfirmsAPendingLease(t *testing.T) {
	b := newBench(t, 3)
	n := b.elect(1)
	b.read(n, true)
	b.net = nil // lost
	b.fire(n, raft.TimerHeartbeat)
	expect.Len(t, "lease timers started while a lease is pending", leaseTimers(n), 0)
	b.settle()
	expect.Equal(t, "has a lease after the second round", n.st.Lease, true)
}

// Dissertation, section 6.4.1.
func TestATransferEndsTheLeaseForGood(t *testing.T) {
	b := newBench(t, 3)
	n := b.elect(1)
	b.read(n, true)
	b.settle()
	expect.Equal(t, "has a lease before the transfer", n.st.Lease, true)
	b.transfer(n, 2)
	b.net = nil // the request is delayed
	b.fire(n, raft.TimerTransfer)
	b.fire(n, raft.TimerHeartbeat)
	b.settle()
	h := b.read(n, true)
	b.expectNoAnswer(t, "lease read after an aborted transfer, before its round", h)
	b.settle()
	b.expectReadIndex(t, "lease read after an aborted transfer and a round", h, 1)
	expect.Equal(t, "has a lease while the TimeoutNow may still arrive", n.st.Lease, false)
}

// challengeLease lets s5, which received nothing since the partition, try to take over while s1
// holds a lease. Then s1 answers a read.
func challengeLease(t *testing.T, prepare func(b *bench, n *node), off ...string) *bench {
	b := newBench(t, 5, off...)
	b.allowViolations = off != nil
	n := b.elect(1)
	b.group = 1 << 5 // s5 is partitioned
	b.read(n, true)
	b.settle()
	if !n.st.Lease {
		t.Fatal("s1 has no lease after a confirmed read, want one")
	}
	prepare(b, n)
	b.group = 1 << 1 // now s1 is partitioned and unaware of the election
	rival := b.nodes[4]
	b.fire(rival, raft.TimerElection)
	b.settle()
	if rival.st.Role == raft.Leader {
		b.propose(rival, 1)
		b.settle()
	}
	b.read(n, true)
	return b
}

// Dissertation, section 6.4.1.
func TestLeaseReadsAreNotStaleAfterRestartsOrATransfer(t *testing.T) {
	restart := func(b *bench, _ *node) {
		for _, n := range b.nodes[1:4] {
			b.crash(n, 0)
			b.start(n)
		}
	}
	handOver := func(b *bench, n *node) {
		b.group = 0
		b.read(n, true)
		b.settle()
		b.transfer(n, 5)
		b.settleOnly(5)
	}
	for _, c := range []struct {
		rule    string
		prepare func(b *bench, n *node)
	}{
		{"abstain-after-restart", restart},
		{"transfer-ends-lease", handOver},
	} {
		t.Run("with "+c.rule, func(t *testing.T) { challengeLease(t, c.prepare) }) // the bench reports a stale read
		t.Run("without "+c.rule, func(t *testing.T) {
			if b := challengeLease(t, c.prepare, c.rule); b.violation == nil {
				t.Error("got no violation, want s5 to take over during s1's lease and make s1's read stale")
			}
		})
	}
}

// Dissertation, section 6.4.1.
func TestWithoutStickinessThereAreNoLeases(t *testing.T) {
	b := newBench(t, 3, "leader-stickiness")
	n := b.elect(1)
	b.read(n, true)
	b.settle()
	h := b.read(n, true)
	b.expectNoAnswer(t, "lease read without stickiness, before its round", h)
	b.settle()
	b.expectReadIndex(t, "lease read without stickiness, after its round", h, 1)
	b.step(n, &raft.SetRules{})
	expect.Equal(t, "has a lease once stickiness is switched on", n.st.Lease, true)
	b.step(n, &raft.SetRules{Without: []string{"leader-stickiness"}})
	expect.Equal(t, "has a lease once stickiness is switched off", n.st.Lease, false)
}

func TestReadStartsNoRoundIfAHeartbeatAlreadyHas(t *testing.T) {
	b := newBench(t, 3)
	n := b.elect(1)
	first := b.read(n, false)
	b.read(n, false)
	b.fire(n, raft.TimerHeartbeat)
	b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 1, Round: 1})
	b.expectReadIndex(t, "first read after its round", first, 1)
	expect.DeepEqual(t, "servers sent an extra round for the second read", receivers(n), nil)
}
