package server

import (
	"bytes"
	"fmt"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/raft"
)

func TestOperationsAreAnsweredWhenTheirEntriesAreApplied(t *testing.T) {
	r := newRig(t)
	a := r.accept(command(1, 1, put("x", "a")), 1, 1)
	b := r.accept(command(2, 1, app("x", "b")), 2, 1)
	c := r.accept(command(3, 1, get("x")), 3, 1)
	r.wantValue("x", "")
	out := r.apply(a, b)
	r.wantReplies("after applying the Put and the Append", replies(out), kv.Reply{Client: 1, Seq: 1, Index: 1}, kv.Reply{Client: 2, Seq: 1, Index: 2})
	if want := []kv.Performed{{Index: 1, Client: 1, Seq: 1, Kind: kv.Put}, {Index: 2, Client: 2, Seq: 1, Kind: kv.Append}}; !slices.Equal(out.Performed, want) {
		t.Errorf("performed %+v, want %+v", out.Performed, want)
	}
	r.wantReplies("after applying the Get", replies(r.apply(c)), kv.Reply{Client: 3, Seq: 1, Index: 3, Value: []byte("ab")})
	expect.Len(t, "waiters after all replies", r.status().Waiting, 0)
}

func TestGetOfAMissingKeyIsEmptyAndCreatesNoKey(t *testing.T) {
	r := newRig(t)
	e := r.accept(command(1, 1, get("x")), 1, 1)
	r.wantReplies("after applying a Get of the missing x", replies(r.apply(e)), kv.Reply{Client: 1, Seq: 1, Index: 1})
	expect.Len(t, "keys after the Get", r.status().Keys, 0)
}

func TestOperationLoggedTwiceTakesEffectOnce(t *testing.T) {
	r := newRig(t)
	c := command(1, 1, app("x", "a"))
	e := r.accept(c, 2, 2)
	out := r.apply(entry(1, 1, c), e)
	r.wantReplies("second entry", replies(out), kv.Reply{Client: 1, Seq: 1, Index: 2, Duplicate: true})
	got := out.Performed
	if len(got) != 2 {
		t.Fatalf("performed operations: got %+v, want exactly 2", got)
	}
	expect.Equal(t, "first entry is a duplicate", got[0].Duplicate, false)
	expect.Equal(t, "second entry is a duplicate", got[1].Duplicate, true)
	r.wantValue("x", "a")
}

func TestRetryOfAnAppliedOperationGetsTheOriginalIndex(t *testing.T) {
	r := newRig(t)
	c := command(1, 1, app("x", "a"))
	r.apply(entry(1, 1, command(2, 1, put("y", ""))), entry(2, 1, c))
	out := r.request(c)
	expect.Len(t, "proposals for the retry", out.Proposals, 0)
	r.wantReplies("retry of the Append applied at index 2", replies(out), kv.Reply{Client: 1, Seq: 1, Index: 2, Duplicate: true})
}

func TestARetriedGetReadsAgain(t *testing.T) {
	r := newRig(t)
	c := command(1, 1, get("x"))
	r.apply(entry(1, 1, c), entry(2, 1, command(2, 1, put("x", "new"))))
	out := r.apply(r.accept(c, 3, 1))
	r.wantReplies("retry of a Get after x changed", replies(out), kv.Reply{Client: 1, Seq: 1, Index: 3, Value: []byte("new")})
	expect.Equal(t, "retried Get is a duplicate", r.performed(out, 0).Duplicate, false)
}

func TestRetryOfAPendingRequestIsNotProposedAgain(t *testing.T) {
	r := newRig(t)
	c := command(1, 1, app("x", "a"))
	p := r.propose(c)
	for _, when := range []string{"before", "after"} {
		if out := r.request(c); len(out.Proposals)+len(out.Replies) != 0 {
			t.Errorf("%s acceptance: a retry led to %s, want it ignored", when, effects(out))
		}
		r.answer(raft.Answer{Handle: p.Handle, Outcome: raft.Accepted, Index: 1, Term: 1})
	}
	r.wantReplies("once the entry is applied", replies(r.apply(raft.Entry{Term: 1, Index: 1, Data: p.Data})), kv.Reply{Client: 1, Seq: 1, Index: 1})
}

func TestStaleRequestIsIgnored(t *testing.T) {
	r := newRig(t)
	r.apply(entry(1, 1, command(1, 5, put("x", "a"))))
	for _, op := range []kv.Op{put("x", "old"), app("x", "old"), get("x")} {
		if out := r.request(command(1, 4, op)); len(out.Proposals)+len(out.Replies) != 0 {
			t.Errorf("%s number 4 after operation 5 led to %s, want it ignored", op.Kind, effects(out))
		}
	}
}

func TestAStaleEntryChangesNothing(t *testing.T) {
	r := newRig(t)
	late := r.accept(command(1, 4, put("x", "old")), 2, 1)
	out := r.apply(entry(1, 1, command(1, 5, put("x", "a"))), late, entry(3, 1, command(1, 3, get("x"))))
	r.wantReplies("after applying the stale entries", replies(out))
	r.wantValue("x", "a")
	expect.Equal(t, "newest Put is a duplicate", r.performed(out, 0).Duplicate, false)
	expect.Equal(t, "stale Put is a duplicate", r.performed(out, 1).Duplicate, true)
	expect.Equal(t, "stale Get is a duplicate", r.performed(out, 2).Duplicate, true)
	expect.Len(t, "waiters", r.status().Waiting, 0)
	expect.DeepEqual(t, "sessions", r.status().Sessions, []kv.Session{{Client: 1, Seq: 5}})
}

func TestNewerRequestReplacesTheClientsOlderOne(t *testing.T) {
	for _, accepted := range []bool{false, true} {
		t.Run(fmt.Sprint("older request accepted=", accepted), func(t *testing.T) {
			r := newRig(t)
			old := r.propose(command(1, 1, put("x", "a")))
			if accepted {
				r.answer(raft.Answer{Handle: old.Handle, Outcome: raft.Accepted, Index: 1, Term: 1})
			}
			r.propose(command(1, 2, put("x", "b")))
			if out := r.request(command(1, 1, put("x", "a"))); len(out.Proposals)+len(out.Replies) != 0 {
				t.Errorf("a late copy of the older request led to %s, want it ignored", effects(out))
			}
			if !accepted {
				r.answer(raft.Answer{Handle: old.Handle, Outcome: raft.Accepted, Index: 1, Term: 1})
			}
			r.wantReplies("older request applied", replies(r.apply(raft.Entry{Term: 1, Index: 1, Data: old.Data})))
			r.wantReplies("older request lost", r.answer(raft.Answer{Handle: old.Handle, Outcome: raft.Lost}))
		})
	}
}

func TestAnotherEntryAtTheProposedIndexRepliesLost(t *testing.T) {
	c := command(1, 1, put("x", "a"))
	lost := kv.Reply{Client: 1, Seq: 1, Status: kv.Lost}
	for _, tc := range []struct {
		name  string
		entry raft.Entry
	}{
		{"another client's command", entry(1, 1, command(2, 1, put("y", "b")))},
		{"another operation of the client", entry(1, 1, command(1, 0, put("y", "b")))},
		{"the same command in another term", entry(1, 2, c)},
		{"a no-op", raft.Entry{Term: 1, Index: 1, Kind: raft.EntryNoOp}},
		{"an unreadable command", raft.Entry{Term: 1, Index: 1, Data: []byte("?")}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			r := newRig(t)
			r.accept(c, 1, 1)
			r.wantReplies("once the entry is applied", replies(r.apply(tc.entry)), lost)
		})
	}
	t.Run("index applied before the acceptance", func(t *testing.T) {
		r := newRig(t)
		p := r.propose(c)
		r.apply(raft.Entry{Term: 1, Index: 1, Kind: raft.EntryNoOp})
		r.wantReplies("once the entry is accepted", r.answer(raft.Answer{Handle: p.Handle, Outcome: raft.Accepted, Index: 1, Term: 1}), lost)
	})
}

func TestEntryAppliedBeforeItsAcceptanceGetsOneReply(t *testing.T) {
	r := newRig(t)
	r.apply(entry(1, 1, command(2, 1, put("x", "a"))))
	p := r.propose(command(1, 1, get("x")))
	r.wantReplies("once the entry is applied", replies(r.apply(raft.Entry{Term: 1, Index: 2, Data: p.Data})),
		kv.Reply{Client: 1, Seq: 1, Index: 2, Value: []byte("a")})
	r.wantReplies("once the entry is accepted", r.answer(raft.Answer{Handle: p.Handle, Outcome: raft.Accepted, Index: 2, Term: 1}))
}

func TestRefusalsArePassedOn(t *testing.T) {
	r := newRig(t)
	p := r.propose(command(1, 1, put("x", "a")))
	r.wantReplies("not leader", r.answer(raft.Answer{Handle: p.Handle, Outcome: raft.NotLeader, Leader: 3}),
		kv.Reply{Client: 1, Seq: 1, Status: kv.NotLeader, Leader: 3})
	p = r.propose(command(1, 1, put("x", "a")))
	r.wantReplies("proposal lost before its acceptance", r.answer(raft.Answer{Handle: p.Handle, Outcome: raft.Lost}), kv.Reply{Client: 1, Seq: 1, Status: kv.Lost})
	r.accept(command(1, 1, put("x", "a")), 1, 1) // handle 3
	r.wantReplies("proposal lost after its acceptance", r.answer(raft.Answer{Handle: 3, Outcome: raft.Lost}), kv.Reply{Client: 1, Seq: 1, Status: kv.Lost})
	r.wantReplies("unknown handle", r.answer(raft.Answer{Handle: 77, Outcome: raft.Accepted, Index: 1, Term: 1}))
}

func TestAcceptedOutOfOrderIsAnsweredInOrder(t *testing.T) {
	r := newRig(t)
	a, b := r.propose(command(1, 1, put("x", "a"))), r.propose(command(2, 1, put("x", "b")))
	r.answer(raft.Answer{Handle: b.Handle, Outcome: raft.Accepted, Index: 2, Term: 1})
	r.answer(raft.Answer{Handle: a.Handle, Outcome: raft.Accepted, Index: 1, Term: 1})
	want := []kv.Waiter{{Client: 1, Seq: 1, Index: 1, Term: 1}, {Client: 2, Seq: 1, Index: 2, Term: 1}}
	if got := r.status().Waiting; !slices.Equal(got, want) {
		t.Errorf("waiters after accepting index 2, then 1: got %+v, want %+v", got, want)
	}
	r.wantReplies("once the entry is applied", replies(r.apply(raft.Entry{Term: 1, Index: 1, Data: a.Data}, raft.Entry{Term: 1, Index: 2, Data: b.Data})),
		kv.Reply{Client: 1, Seq: 1, Index: 1}, kv.Reply{Client: 2, Seq: 1, Index: 2})
}

func TestUnreadableEntriesAreSkipped(t *testing.T) {
	r := newRig(t)
	out := r.apply(
		raft.Entry{Term: 1, Index: 1, Kind: raft.EntryNoOp, Data: entry(1, 1, command(1, 1, put("x", "no-op"))).Data},
		raft.Entry{Term: 1, Index: 2},
		raft.Entry{Term: 1, Index: 3, Data: []byte("\x01\x01\x09rubbish")},
		raft.Entry{Term: 1, Index: 4, Kind: 99, Data: entry(4, 1, command(1, 1, put("x", "kind"))).Data},
	)
	st := r.status()
	expect.Equal(t, "after four unreadable entries: Status.Applied", st.Applied, 4)
	expect.Len(t, "after four unreadable entries: keys", st.Keys, 0)
	expect.Len(t, "after four unreadable entries: sessions", st.Sessions, 0)
	expect.Len(t, "after four unreadable entries: performed", out.Performed, 0)
}

func TestARestartReplaysToTheSameState(t *testing.T) {
	log := []raft.Entry{
		entry(1, 1, command(1, 1, put("b", "1"))), entry(2, 1, command(2, 1, app("a", "2"))),
		entry(3, 2, command(1, 1, put("b", "1"))), entry(4, 2, command(1, 2, app("b", "3"))),
	}
	r := newRig(t)
	for i := range log {
		r.apply(log[i])
	}
	before := r.state()
	r.step(&kv.ServerStart{ID: 1})
	r.apply(log...)
	r.wantState("after restarting and replaying the log", before)
}

func TestInspectIsSortedAndReusesItsSlices(t *testing.T) {
	r := newRig(t)
	r.apply(entry(1, 1, command(9, 1, put("z", "1"))), entry(2, 1, command(3, 7, put("a", "2"))), entry(3, 1, command(5, 1, put("m", "3"))))
	r.accept(command(4, 1, put("x", "a")), 4, 1)
	var st kv.ServerStatus
	r.s.Inspect(&st)
	if len(st.Keys) != 3 {
		t.Fatalf("keys: got %+v, want exactly 3", st.Keys)
	}
	expect.Equal(t, "first key", st.Keys[0].Key, "a")
	expect.Equal(t, "second key", st.Keys[1].Key, "m")
	expect.Equal(t, "third key", st.Keys[2].Key, "z")
	if want := []kv.Session{{Client: 3, Seq: 7}, {Client: 5, Seq: 1}, {Client: 9, Seq: 1}}; fmt.Sprint(st.Sessions) != fmt.Sprint(want) {
		t.Errorf("sessions, sorted by client: got %+v, want %+v", st.Sessions, want)
	}
	if n := testing.AllocsPerRun(10, func() { r.s.Inspect(&st) }); n != 0 {
		t.Errorf("inspecting again allocates %v times, want 0", n)
	}
}

func TestProposedBytesAreNeverWrittenAgain(t *testing.T) {
	r := newRig(t)
	type proposed struct {
		data []byte
		c    kv.Command
	}
	var all []proposed
	for i := range 500 {
		c := command(kv.ClientID(i+1), 1, put("key", string(bytes.Repeat([]byte("v"), i*i%5000))))
		all = append(all, proposed{r.propose(c).Data, c})
		if i%7 == 0 {
			clone := &rig{t: t, s: r.s.Clone()}
			other := command(1000, 1, put("key", "of the clone"))
			all = append(all, proposed{clone.propose(other).Data, other})
		}
	}
	for _, p := range all {
		if cap(p.data) != len(p.data) {
			t.Fatalf("%v's proposal has %d bytes of spare capacity, want 0, so that an append can't write into shared memory", p.c.Client, cap(p.data)-len(p.data))
		}
		if got, err := kv.DecodeCommand(p.data); err != nil || got != p.c {
			t.Fatalf("after later proposals, an earlier one decodes as %+v with error %v, want %+v", got, err, p.c)
		}
	}
}

func TestCloneSharesNothingThatEitherWrites(t *testing.T) {
	r := newRig(t)
	e := r.accept(command(1, 1, app("x", "a")), 3, 1)
	r.apply(entry(1, 1, command(2, 1, put("x", "p"))), entry(2, 1, command(2, 2, app("x", "q"))))
	c := &rig{t: t, s: r.s.Clone()}
	c.wantState("a fresh clone, compared with its original", r.state())
	before := c.state()
	r.apply(e, entry(4, 1, command(3, 1, put("y", "new"))), entry(5, 1, command(2, 3, app("x", "original"))))
	r.propose(command(4, 1, put("original", "original")))
	c.wantState("the clone, which the original's steps must not change", before)
	after := r.state()
	c.wantReplies("after the clone applied the pending entry", replies(c.apply(e)), kv.Reply{Client: 1, Seq: 1, Index: 3})
	c.apply(entry(4, 1, command(2, 3, app("x", "clone"))))
	c.propose(command(4, 1, put("clone", "clone")))
	c.wantValue("x", "pqaclone")
	r.wantValue("x", "pqaoriginal")
	r.wantState("the original, which the clone's steps must not change", after)
}
