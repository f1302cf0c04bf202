package server

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/raft"
)

func swap(key, old, value string) kv.Op {
	return kv.Op{Kind: kv.CompareAndSwap, Key: key, Old: old, Value: value}
}

func TestCompareAndSwapWritesOnlyIfTheValueIsEqual(t *testing.T) {
	r := newRig(t)
	for i, step := range []struct {
		old, value string
		swapped    bool
		after      string
	}{
		{"a", "b", false, ""}, {"", "a", true, "a"}, {"", "b", false, "a"}, {"ab", "c", false, "a"},
		{"a", "a", true, "a"}, {"a", "", true, ""}, {"", "", true, ""},
	} {
		seq, index := uint64(i+1), raft.Index(i+1)
		what := fmt.Sprintf("swap from %q to %q while x is %q", step.old, step.value, r.value("x"))
		out := r.apply(r.accept(command(1, seq, swap("x", step.old, step.value)), index, 1))
		r.wantReplies(what, replies(out), kv.Reply{Client: 1, Seq: seq, Index: index, Swapped: step.swapped})
		expect.Equal(t, what+": Performed.Swapped", r.performed(out, 0).Swapped, step.swapped)
		expect.Equal(t, what+": x afterwards", r.value("x"), step.after)
	}
}

// Client 1 takes a lock, and client 2 fails. Then the lock is released, so a second
// comparison would succeed for both.
func TestRetriedSwapGetsItsFirstResult(t *testing.T) {
	winner, loser := command(1, 1, swap("lock", "", "c1")), command(2, 1, swap("lock", "", "c2"))
	bothWays(t, "keep-swap-result", func(t *testing.T, r *rig, off bool) {
		r.apply(entry(1, 1, winner), entry(2, 1, loser))
		r.wantReplies("retry of the swap that took the lock", replies(r.request(winner)), kv.Reply{Client: 1, Seq: 1, Index: 1, Duplicate: true, Swapped: !off})
		r.apply(entry(3, 1, command(3, 1, put("lock", ""))))
		r.wantReplies("retry of the failed swap after the lock's release", replies(r.request(loser)), kv.Reply{Client: 2, Seq: 1, Index: 2, Duplicate: true, Swapped: off})
		r.wantValue("lock", "")
	})
}

func TestSecondEntryOfASwapGetsTheFirstResult(t *testing.T) {
	c := command(1, 1, swap("lock", "", "c1"))
	bothWays(t, "keep-swap-result", func(t *testing.T, r *rig, off bool) {
		second := r.accept(c, 2, 2)
		r.wantReplies("second entry of a successful swap", replies(r.apply(entry(1, 1, c), second)), kv.Reply{Client: 1, Seq: 1, Index: 2, Duplicate: true, Swapped: !off})
	})
}

func TestSnapshotKeepsTheResultsOfAClientsConcurrentSwaps(t *testing.T) {
	for results := range 8 { // one bit for each of three operations
		t.Run(fmt.Sprintf("swaps succeed=%v,%v,%v", results&1 != 0, results&2 != 0, results&4 != 0), func(t *testing.T) {
			a, b := newSessionRig(t, 2), newSessionRig(t, 2)
			a.apply(entry(1, 1, registers(1, 1)))
			commands := map[raft.Index]kv.Command{}
			for i, seq := range []uint64{3, 4, 2} {
				old := a.value("x")
				if results>>i&1 == 0 {
					old += "other"
				}
				index := raft.Index(i + 2)
				commands[index] = in(1, from(2, command(1, seq, swap("x", old, old+"+"))))
				a.apply(entry(index, 1, commands[index]))
			}
			snapshot := Snapshot(a.s)
			if newFormat := snapshot.State[0] == swapSessions; newFormat != (results != 0) {
				t.Errorf("the snapshot has format %d, want format %d if and only if a swap succeeded", snapshot.State[0], swapSessions)
			}
			b.restore(snapshot.Index, snapshot.State)
			for index, c := range commands {
				want := kv.Reply{Client: 1, Seq: c.Seq, Index: index, Duplicate: true, Swapped: results>>(index-2)&1 == 1}
				b.wantReplies(fmt.Sprintf("retry of the swap at index %d after the restore", index), replies(b.request(c)), want)
			}
		})
	}
}
