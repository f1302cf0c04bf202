package core_test

import (
	"testing"

	"raftarium/raft"
)

// transferAfterRestart counts the heartbeats that a snapshot of 62 chunks takes after its
// follower restarted in the middle. With overtaken, the first chunk arrives after the other
// seven of its window.
func transferAfterRestart(t *testing.T, overtaken bool) int {
	b := newBench(t, 3)
	b.limits.Chunk = 1
	for _, n := range b.nodes {
		b.start(n)
	}
	b.crash(b.nodes[2], 0)
	leader, far := b.elect(1), b.nodes[2]
	b.propose(leader, 3)
	b.settle()
	b.silence(leader)
	for _, n := range b.nodes[:2] {
		b.compact(n, 4)
		b.flush(n)
	}
	b.start(far)
	b.fire(leader, raft.TimerHeartbeat)
	for far.st.Have < 20 && len(b.net) > 0 {
		b.deliver(0, false)
		b.flush(far)
	}
	if far.st.Have != 20 {
		t.Fatalf("setup: before its crash, s3 has %v bytes of the snapshot, want 20", far.st.Have)
	}
	b.crash(far, 9)
	b.start(far)
	// The window that is in flight arrives after the restart.
	for i := 0; i < len(b.net); {
		if _, ok := b.net[i].msg.(*raft.InstallSnapshot); ok {
			b.deliver(i, false)
			b.flush(far)
		} else {
			i++
		}
	}
	for { // until the leader begins anew
		at := -1
		for i, e := range b.net {
			if m, ok := e.msg.(*raft.InstallSnapshot); ok && m.Offset == 0 {
				at = i
			}
		}
		if at >= 0 {
			if overtaken { // by the other seven
				first := b.net[at]
				b.net = append(append(b.net[:at:at], b.net[at+1:]...), first)
			}
			break
		}
		if len(b.net) == 0 {
			b.fire(leader, raft.TimerHeartbeat)
		}
		b.deliver(0, false)
		b.flush(far)
	}
	beats := 0
	for ; far.applied < 4 && beats < 200; beats++ {
		b.settle()
		if far.applied >= 4 {
			break
		}
		b.fire(leader, raft.TimerHeartbeat)
	}
	return beats
}

func TestChunksSentBeforeARestartDoNotFillTheWindow(t *testing.T) {
	for name, overtaken := range map[string]bool{"chunks in order": false, "first chunk overtaken": true} {
		t.Run(name, func(t *testing.T) {
			if beats := transferAfterRestart(t, overtaken); beats > 4 {
				t.Errorf("after s3 restarted mid-transfer, resending the snapshot takes %d heartbeats (the test stops at 200), want at most 4", beats)
			}
		})
	}
}

// A new leader may compact its log before a follower's first reply.
func TestNewLeaderKeepsEntriesUntilItsFirstQuorumCheck(t *testing.T) {
	b := newBench(t, 3, "gather-small-appends")
	n := b.elect(1)
	b.propose(n, 5)
	b.settle()
	b.fire(n, raft.TimerHeartbeat)
	b.settle()
	// s2 takes over; the way to s3 takes a little longer.
	b.forget()
	b.fire(b.nodes[1], raft.TimerElection)
	m := b.nodes[1]
	for range 40 {
		b.flush(m)
		b.settleOnly(1)
		b.flush(b.nodes[0])
		b.settleOnly(2)
		b.flush(m)
	}
	if m.st.Role != raft.Leader {
		t.Fatalf("setup: after its election, s2 is a %v, want leader", m.st.Role)
	}
	b.propose(m, 1)
	b.flush(m)
	b.settleOnly(1)
	b.flush(b.nodes[0])
	b.settleOnly(2)
	b.compact(m, m.applied)
	b.flush(m)
	sent := false
	for len(b.net) > 0 {
		b.deliver(0, false)
		for _, x := range b.nodes {
			b.flush(x)
		}
		sent = sent || b.snapshots(3) > 0
	}
	if sent {
		t.Error("the new leader s2 compacted its log before s3's first reply and sent s3 a snapshot, want only the few entries that s3 lacks")
	}
}
