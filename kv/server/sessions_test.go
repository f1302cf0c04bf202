package server

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/raft"
)

// newSessionRig starts a server with a limit of sessions.
func newSessionRig(t *testing.T, limit int, off ...string) *rig {
	r := &rig{t: t, s: New()}
	r.step(&kv.ServerStart{ID: 1, Without: off, Sessions: limit})
	return r
}

func registers(c kv.ClientID, seq uint64) kv.Command {
	return command(c, seq, kv.Op{Kind: kv.Register})
}

// in returns c with a session.
func in(session raft.Index, c kv.Command) kv.Command {
	c.Session = session
	return c
}

// from returns c with the lowest sequence number that its client waits for.
func from(lowest uint64, c kv.Command) kv.Command {
	c.Lowest = lowest
	return c
}

func TestSessionIDIsTheIndexOfItsRegistration(t *testing.T) {
	r := newSessionRig(t, 2)
	out := r.apply(r.accept(registers(1, 1), 1, 1))
	r.wantReplies("registration at index 1", replies(out), kv.Reply{Client: 1, Seq: 1, Index: 1})
	put := in(1, command(1, 2, put("x", "a")))
	r.wantReplies("Put in session 1", replies(r.apply(r.accept(put, 2, 1))), kv.Reply{Client: 1, Seq: 2, Index: 2})
	r.wantReplies("retry of an applied write", replies(r.request(put)), kv.Reply{Client: 1, Seq: 2, Index: 2, Duplicate: true})
	expect.DeepEqual(t, "sessions", r.status().Sessions, []kv.Session{{Client: 1, Seq: 2, ID: 1, Used: 2}})
	expect.Equal(t, "session limit", r.status().SessionLimit, 2)
}

func TestLeastRecentlyUsedSessionIsEvicted(t *testing.T) {
	r := newSessionRig(t, 2)
	r.apply(entry(1, 1, registers(1, 1)), entry(2, 1, registers(2, 1)), entry(3, 1, in(1, command(1, 2, get("x")))))
	out := r.apply(entry(4, 1, registers(3, 1)))
	p := r.performed(out, 0)
	expect.Equal(t, "evicted session", p.Ended, 2)
	expect.Equal(t, "evicted session's client", p.EndedOf, 2)
	late := r.accept(in(2, command(2, 2, put("x", "late"))), 5, 1)
	out = r.apply(late, entry(6, 1, in(1, command(1, 3, put("x", "kept")))))
	r.wantReplies("Put in the evicted session", replies(out), kv.Reply{Client: 2, Seq: 2, Status: kv.Expired})
	expect.Equal(t, "c2's Put expired", r.performed(out, 0).Expired, true)
	expect.Equal(t, "c1's Put expired", r.performed(out, 1).Expired, false)
	r.wantValue("x", "kept")
}

func TestUnregisteredClientHasNoSession(t *testing.T) {
	r := newSessionRig(t, 2)
	r.wantReplies("Put without a registration", replies(r.apply(r.accept(command(1, 1, put("x", "a")), 1, 1))), kv.Reply{Client: 1, Seq: 1, Status: kv.Expired})
	r.wantValue("x", "")
}

// Requests must not decide which session ends, because each server receives different
// ones.
func TestRequestsDoNotKeepASessionAlive(t *testing.T) {
	for _, off := range [][]string{nil, {"expire-through-log"}} {
		r := newSessionRig(t, 2, off...)
		r.apply(entry(1, 1, registers(1, 1)), entry(2, 1, registers(2, 1)))
		r.request(in(1, command(1, 2, get("x"))))
		r.apply(entry(3, 1, command(9, 1, get("x")))) // increases the applied index
		r.request(in(1, command(1, 3, get("x"))))
		ended := r.apply(entry(4, 1, registers(3, 1))).Performed[0].EndedOf
		if want := kv.ClientID(1 + len(off)); ended != want {
			t.Errorf("with the rules %v off, after uncommitted requests of c1, %v's session was evicted, want %v's", off, ended, want)
		}
	}
}

func TestSessionKeepsUnacknowledgedResults(t *testing.T) {
	r := newRig(t)
	r.apply(
		entry(1, 1, from(1, command(1, 2, app("x", "b")))),
		entry(2, 1, from(1, command(1, 4, app("x", "d")))),
		entry(3, 1, from(1, command(1, 1, app("x", "a")))),
		entry(4, 1, from(1, command(1, 2, app("x", "b")))), // repeated
		entry(5, 1, from(1, command(1, 1, app("x", "a")))), // repeated
	)
	r.wantValue("x", "bda")
	r.wantReplies("retry of an applied write", replies(r.request(from(1, command(1, 2, app("x", "b"))))), kv.Reply{Client: 1, Seq: 2, Index: 1, Duplicate: true})
	s := r.status().Sessions[0]
	expect.Equal(t, "session's highest sequence number", s.Seq, 4)
	expect.Equal(t, "lowest unacknowledged sequence number", s.Lowest, 1)
	expect.Equal(t, "sequence numbers of the kept results", fmt.Sprint(s.Kept), "[1 2]")
	// Number 3 takes effect; 1 and 2 are acknowledged.
	r.apply(entry(6, 1, from(3, command(1, 3, app("x", "c")))), entry(7, 1, from(1, command(1, 1, app("x", "a")))))
	r.wantValue("x", "bdac")
	s = r.status().Sessions[0]
	expect.Equal(t, "after acknowledging 1 and 2: lowest unacknowledged sequence number", s.Lowest, 3)
	expect.Equal(t, "after acknowledging 1 and 2: sequence numbers of the kept results", fmt.Sprint(s.Kept), "[3]")
	if out := r.request(from(1, command(1, 1, app("x", "a")))); len(out.Replies)+len(out.Proposals) != 0 {
		t.Errorf("a retry of an acknowledged request led to %s, want it ignored", effects(out))
	}
}

func TestClientCanHaveSeveralPendingOperations(t *testing.T) {
	r := newRig(t)
	a := r.accept(from(1, command(1, 1, app("x", "a"))), 1, 1)
	b := r.accept(from(1, command(1, 2, app("x", "b"))), 2, 1)
	out := r.request(from(1, command(1, 1, app("x", "a"))))
	expect.Len(t, "proposals for a retry of a pending request", out.Proposals, 0)
	r.wantReplies("after applying both operations", replies(r.apply(a, b)), kv.Reply{Client: 1, Seq: 1, Index: 1}, kv.Reply{Client: 1, Seq: 2, Index: 2})
}

func TestSnapshotsHoldSessionsAndAnswers(t *testing.T) {
	for _, limit := range []int{0, 3} {
		t.Run(fmt.Sprint("session limit ", limit), func(t *testing.T) {
			a := newSessionRig(t, limit)
			if limit > 0 {
				a.apply(entry(1, 1, registers(1, 1)), entry(2, 1, registers(2, 1)))
			}
			for i, seq := range []uint64{3, 5, 2, 9} {
				a.apply(entry(raft.Index(3+i), 1, in(1, from(2, command(1, seq, app("x", "a"))))))
			}
			state := a.s.(*machine).appendSnapshot(nil)
			b := newSessionRig(t, limit)
			b.restore(6, state)
			b.wantState("the restored server, compared with the original", a.state())
			again := entry(7, 1, in(1, from(2, command(1, 3, app("x", "a")))))
			expect.Equal(t, "a repeated Append is a duplicate after the restore", b.performed(b.apply(again), 0).Duplicate, true)
		})
	}
}

func TestACloneKeepsItsOwnAnswers(t *testing.T) {
	r := newRig(t)
	r.apply(entry(1, 1, from(1, command(1, 1, app("x", "a")))), entry(2, 1, from(1, command(1, 3, app("x", "c")))))
	c := &rig{t: t, s: r.s.Clone()}
	before := c.state()
	r.apply(entry(3, 1, from(1, command(1, 2, app("x", "b")))), entry(4, 1, from(3, command(1, 4, app("x", "d")))))
	c.wantState("the clone, which the original's steps must not change", before)
}

func TestBusyLeaderRepliesBusyOrNamesItsTransferTarget(t *testing.T) {
	r := newRig(t)
	p := r.propose(command(1, 1, put("x", "a")))
	r.wantReplies("Raft refuses with Busy", r.answer(raft.Answer{Handle: p.Handle, Outcome: raft.Busy}), kv.Reply{Client: 1, Seq: 1, Status: kv.Busy})
	// During a leadership transfer, the refusal names the target.
	p = r.propose(command(1, 1, put("x", "a")))
	r.wantReplies("Raft refuses during a transfer to s3", r.answer(raft.Answer{Handle: p.Handle, Outcome: raft.Busy, Leader: 3}),
		kv.Reply{Client: 1, Seq: 1, Status: kv.NotLeader, Leader: 3})
}

// An Expire entry ends only the session that it names. Without registered sessions, it
// has no effect.
func TestExpireEntryEndsOnlyItsSession(t *testing.T) {
	expire := func(c kv.ClientID, session raft.Index) kv.Command {
		return in(session, command(c, 0, kv.Op{Kind: kv.Expire}))
	}
	r := newSessionRig(t, 3)
	r.apply(entry(1, 1, registers(1, 1)), entry(2, 1, registers(2, 1)), entry(3, 1, in(1, command(1, 2, put("x", "a")))))
	out := r.apply(entry(4, 1, expire(1, 1)), entry(5, 1, expire(1, 1)))
	expect.Equal(t, "session ended by the first Expire", r.performed(out, 0).Ended, 1)
	expect.Equal(t, "client of the ended session", r.performed(out, 0).EndedOf, 1)
	expect.Equal(t, "session ended by the second Expire (0 for none)", r.performed(out, 1).Ended, 0)
	r.wantReplies("retry in the ended session", replies(r.apply(r.accept(in(1, command(1, 2, put("x", "again"))), 6, 1))), kv.Reply{Client: 1, Seq: 2, Status: kv.Expired})
	r.wantReplies("Put in c2's session", replies(r.apply(r.accept(in(2, command(2, 2, put("y", "b"))), 7, 1))), kv.Reply{Client: 2, Seq: 2, Index: 7})
	r.wantValue("x", "a")
	st := r.status()
	if len(st.Sessions) != 1 {
		t.Fatalf("sessions after c1's Expire: got %+v, want only c2's", st.Sessions)
	}
	expect.Equal(t, "remaining session's client", st.Sessions[0].Client, 2)

	r = newSessionRig(t, 0)
	r.apply(entry(1, 1, command(1, 1, put("x", "a"))), entry(2, 1, expire(1, 1)))
	st = r.status()
	if len(st.Sessions) != 1 {
		t.Fatalf("without registration: sessions: got %+v, want exactly 1", st.Sessions)
	}
	expect.Equal(t, "without registration: session's Seq", st.Sessions[0].Seq, 1)
}

func TestRepeatedRegistrationOpensOneSession(t *testing.T) {
	for _, c := range []struct {
		name, first, second string // the last two are nonces
		used                bool
		want                raft.Index
	}{
		{"retry", "a", "a", false, 2},
		{"retry without a nonce", "", "", false, 2},
		{"delayed retry", "a", "a", true, 2},
		{"another client with the ID", "a", "b", false, 4},
		{"reused ID without a nonce", "", "", true, 4},
	} {
		t.Run(c.name, func(t *testing.T) {
			register := func(nonce string) kv.Command { return command(2, 1, kv.Op{Kind: kv.Register, Value: nonce}) }
			third := in(1, command(1, 2, get("x")))
			if c.used {
				third = in(2, command(2, 2, get("x")))
			}
			r := newSessionRig(t, 2)
			r.apply(entry(1, 1, registers(1, 1)), entry(2, 1, register(c.first)), entry(3, 1, third))
			r.restore(3, r.s.(*machine).appendSnapshot(nil))
			out := r.apply(r.accept(register(c.second), 4, 1))
			r.wantReplies("second registration (Index is the session's ID)", replies(out), kv.Reply{Client: 2, Seq: 1, Index: c.want})
			expect.Equal(t, "a session was evicted", r.performed(out, 0).Ended != 0, c.want != 2)
		})
	}
}

func TestSessionOfAnotherClientIsRefused(t *testing.T) {
	r := newSessionRig(t, 2)
	r.apply(entry(1, 1, registers(1, 1)), entry(2, 1, in(1, command(1, 2, put("x", "a")))))
	out := r.apply(r.accept(in(1, command(2, 2, put("x", "b"))), 3, 1))
	r.wantReplies("c2's Put in c1's session", replies(out), kv.Reply{Client: 2, Seq: 2, Status: kv.Expired})
	r.wantValue("x", "a")
}

func TestARepeatedRegistrationRefreshesItsSession(t *testing.T) {
	r := newSessionRig(t, 2)
	r.apply(entry(1, 1, registers(1, 1)), entry(2, 1, registers(2, 1)), entry(3, 1, registers(1, 1)))
	if got := r.apply(entry(4, 1, registers(3, 1))).Performed[0]; got.Ended != 2 {
		t.Errorf("session %d was evicted, want 2, because session 1 registered again since", got.Ended)
	}
}

func TestARequestDropsTheWaitersBelowItsWindow(t *testing.T) {
	r := newRig(t)
	for seq := uint64(1); seq <= 3; seq++ {
		r.accept(from(1, command(1, seq, put("x", "a"))), raft.Index(seq), 1)
	}
	r.propose(from(3, command(1, 4, put("x", "a"))))
	got := r.status().Waiting
	if len(got) != 1 {
		t.Fatalf("waiters after acknowledging 1 and 2: got %+v, want only number 3", got)
	}
	expect.Equal(t, "remaining waiter's Seq", got[0].Seq, 3)
}

func TestACommandWithoutAWindowEndsTheEarlierOnes(t *testing.T) {
	r := newRig(t)
	r.apply(entry(1, 1, from(1, command(1, 2, app("x", "b")))), entry(2, 1, command(1, 3, app("x", "c"))))
	r.apply(entry(3, 1, from(1, command(1, 1, app("x", "a")))))
	r.wantValue("x", "bc")
}

func TestRegisterIsAnOrdinaryOperationWithoutASessionLimit(t *testing.T) {
	bothWays(t, "register-through-log", func(t *testing.T, r *rig, _ bool) {
		r.apply(r.accept(registers(1, 1), 1, 1))
		r.wantReplies("retry", replies(r.request(registers(1, 1))), kv.Reply{Client: 1, Seq: 1, Index: 1, Duplicate: true})
	})
}
