package client

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/raft"
)

// newSessionRig starts client c1 with registered sessions and a window.
func newSessionRig(t *testing.T, window int, off ...string) *rig {
	r := &rig{t: t, c: New()}
	r.step(&kv.ClientStart{ID: 1, Servers: []raft.ID{1, 2, 3}, Timing: timing, Without: off, Sessions: true, Window: window})
	return r
}

func (r *rig) wantSent(out *kv.ClientEffects, want ...kv.Command) {
	r.t.Helper()
	if len(out.Sends) != len(want) {
		var sent []kv.Command
		for _, s := range out.Sends {
			sent = append(sent, s.Req.Command)
		}
		r.t.Fatalf("%s: got the requests %+v, want %+v", r.after(), sent, want)
	}
	for i := range want {
		got := out.Sends[i].Req.Command
		got.Op.Key, got.Op.Value = "", ""
		want[i].Client = 1
		if got != want[i] {
			r.t.Errorf("%s: request %d of %d, without its key and value:\n got %+v\nwant %+v", r.after(), i+1, len(want), got, want[i])
		}
	}
}

var (
	register = kv.Op{Kind: kv.Register}
	appends  = kv.Op{Kind: kv.Append}
)

func TestAClientRegistersBeforeItsFirstOperation(t *testing.T) {
	r := newSessionRig(t, 1)
	r.wantSent(r.invoke(), kv.Command{Seq: 1, Op: register})
	st := r.status()
	expect.Equal(t, "while registering: Registration.Seq", st.Registration.Seq, 1)
	expect.Equal(t, "while registering: Status.Session", st.Session, 0)
	expect.Equal(t, "while registering: Status.Busy", st.Busy, true)
	expect.Equal(t, "while registering: Status.Try", st.Try, 0)
	r.wantSent(r.reply(1, kv.Reply{Seq: 1, Index: 9}), kv.Command{Seq: 2, Op: appends, Session: 9})
	out := r.reply(1, kv.Reply{Seq: 2, Index: 10})
	if len(out.Done) != 1 {
		t.Fatalf("%s: got the results %+v, want exactly 1", r.after(), out.Done)
	}
	expect.Equal(t, r.after()+": Result.Expired", out.Done[0].Expired, false)
	r.wantSent(r.invoke(), kv.Command{Seq: 3, Op: appends, Session: 9})
	r.wantSent(r.reply(2, kv.Reply{Seq: 1, Index: 11})) // a second reply to the registration
	expect.Equal(t, "session after a second reply to the registration", r.status().Session, 9)
}

func TestRegistrationIsRetriedWithTheSameSeq(t *testing.T) {
	r := newSessionRig(t, 1)
	r.invoke()
	r.wantSent(r.step(&kv.ClientTimerFired{Key: 1}), kv.Command{Seq: 1, Op: register})
	r.wantSent(r.step(&kv.ClientTimerFired{Key: 0})) // without a request there is no timeout
}

func TestExpiredOperationIsReportedAndNotRetried(t *testing.T) {
	r := newSessionRig(t, 1)
	r.invoke()
	r.reply(1, kv.Reply{Seq: 1, Index: 9})
	out := r.reply(1, kv.Reply{Seq: 2, Status: kv.Expired})
	expect.Len(t, "requests sent after an Expired reply", out.Sends, 0)
	if len(out.Done) != 1 {
		t.Fatalf("%s: got the results %+v, want exactly 1", r.after(), out.Done)
	}
	expect.Equal(t, r.after()+": Result.Expired", out.Done[0].Expired, true)
	expect.Equal(t, "result's sequence number", out.Done[0].Seq, 2)
	r.wantSent(r.step(&kv.ClientTimerFired{})) // a timer that had already expired
	r.wantSent(r.invoke(), kv.Command{Seq: 3, Op: register})
	r.wantSent(r.reply(1, kv.Reply{Seq: 3, Index: 20}), kv.Command{Seq: 4, Op: appends, Session: 20})
}

func TestWithoutGiveUpExpiredTheOperationGoesOnInANewSession(t *testing.T) {
	r := newSessionRig(t, 1, "give-up-expired")
	r.invoke()
	r.reply(1, kv.Reply{Seq: 1, Index: 9})
	r.wantSent(r.reply(1, kv.Reply{Seq: 2, Status: kv.Expired}), kv.Command{Seq: 3, Op: register})
	r.wantSent(r.reply(1, kv.Reply{Seq: 3, Index: 20}), kv.Command{Seq: 2, Op: appends, Session: 20})
}

func TestExpiredReplyCompletesNothingWithoutSessions(t *testing.T) {
	r := newRig(t)
	r.invoke()
	out := r.reply(1, kv.Reply{Seq: 1, Status: kv.Expired})
	expect.Len(t, "results after an Expired reply", out.Done, 0)
}

func TestWindowLimitsOutstandingOperations(t *testing.T) {
	r := &rig{t: t, c: New()}
	r.step(&kv.ClientStart{ID: 1, Servers: []raft.ID{1, 2, 3}, Timing: timing, Window: 3})
	r.wantSent(r.invoke(), kv.Command{Seq: 1, Op: appends, Lowest: 1})
	r.wantSent(r.invoke(), kv.Command{Seq: 2, Op: appends, Lowest: 1})
	r.wantSent(r.invoke(), kv.Command{Seq: 3, Op: appends, Lowest: 1})
	r.wantSent(r.invoke()) // exceeds the window
	if out := r.reply(1, kv.Reply{Seq: 2, Index: 5}); len(out.Done) != 1 || out.Done[0].Seq != 2 {
		t.Fatalf("after the reply to operation 2, the results are %+v, want only that operation's", out.Done)
	}
	r.wantSent(r.invoke(), kv.Command{Seq: 4, Op: appends, Lowest: 1})
	r.reply(1, kv.Reply{Seq: 1, Index: 6})
	r.wantSent(r.invoke(), kv.Command{Seq: 5, Op: appends, Lowest: 3})
	// Only the timer of the third operation fires. Its next request goes to another
	// server.
	out := r.step(&kv.ClientTimerFired{Key: 2})
	r.wantSent(out, kv.Command{Seq: 3, Op: appends, Lowest: 3})
	expect.Equal(t, "the server asked after operation 3 timed out at s1", out.Sends[0].To, 2)
	if len(out.Timers) != 1 {
		t.Fatalf("timers set for the retry: got %+v, want exactly 1", out.Timers)
	}
	expect.Equal(t, "the key of the retry's timer", out.Timers[0].Key, 2)
	st := r.status()
	expect.Equal(t, "Status.Window", st.Window, 3)
	if len(st.Outstanding) != 3 {
		t.Fatalf("outstanding operations: got %+v, want exactly 3", st.Outstanding)
	}
	expect.Equal(t, "first outstanding operation's Seq", st.Seq, 3)
	expect.Equal(t, "first outstanding operation's try", st.Try, 2)
	expect.Equal(t, "second outstanding operation's Seq", st.Outstanding[1].Seq, 4)
	expect.Equal(t, "third outstanding operation's Seq", st.Outstanding[2].Seq, 5)
}

func TestWaitingOperationsAreSentOnceRegistered(t *testing.T) {
	r := newSessionRig(t, 2)
	r.wantSent(r.invoke(), kv.Command{Seq: 1, Op: register, Lowest: 1})
	r.wantSent(r.invoke()) // a registration is already outstanding
	r.wantSent(r.reply(1, kv.Reply{Seq: 1, Index: 7}),
		kv.Command{Seq: 2, Op: appends, Session: 7, Lowest: 2}, kv.Command{Seq: 3, Op: appends, Session: 7, Lowest: 2})
	// The session of the first operation has ended. The second took effect before that.
	r.reply(1, kv.Reply{Seq: 2, Status: kv.Expired})
	out := r.reply(1, kv.Reply{Seq: 3, Index: 9})
	if len(out.Done) != 1 {
		t.Fatalf("%s: got the results %+v, want exactly 1", r.after(), out.Done)
	}
	expect.Equal(t, "Result.Expired of operation 3, which succeeded before the session expired", out.Done[0].Expired, false)
}

func TestBackoffGrowsWhileTheLeaderIsBusy(t *testing.T) {
	r := newRig(t)
	r.invoke()
	last := timing.Backoff / 2
	for try := uint32(2); ; try++ {
		out := r.reply(1, kv.Reply{Seq: 1, Status: kv.Busy})
		if len(out.Timers) != 1 {
			t.Fatalf("timers after a Busy reply: got %+v, want exactly 1", out.Timers)
		}
		if out.Timers[0].Min <= last {
			t.Fatalf("after %v tries, the backoff is %v, want more than %v", try-1, out.Timers[0].Min, last)
		}
		expect.Len(t, fmt.Sprintf("try %v: requests sent after a Busy reply", try-1), out.Sends, 0)
		last = out.Timers[0].Min
		st := r.status()
		expect.Equal(t, fmt.Sprintf("try %v: Status.Resting after a Busy reply", try-1), st.Resting, true)
		expect.Equal(t, fmt.Sprintf("try %v: Status.Refused after a Busy reply", try-1), st.Refused, true)
		if out = r.fire(); len(out.Sends) != 1 {
			t.Fatalf("after the backoff, the client sent %v requests, want 1", len(out.Sends))
		}
		if to := out.Sends[0].To; to != 1 {
			expect.Equal(t, "the server asked after the busy s1", to, 2)
			expect.Equal(t, "last backoff before leaving s1", last, timing.Timeout)
			return
		}
	}
}

func TestATimeoutResetsTheDelayAtABusyLeader(t *testing.T) {
	r := newRig(t)
	r.invoke()
	for range 2 {
		r.reply(1, kv.Reply{Seq: 1, Status: kv.Busy})
		r.fire()
	}
	r.wantRequest(r.fire(), 2, 1, 4)
	r.wantBackoff(r.reply(2, kv.Reply{Seq: 1, Status: kv.Busy}))
}

func TestAnOperationKeepsWaitingIfTheReplyNamesNoSession(t *testing.T) {
	r := newSessionRig(t, 1)
	r.invoke()
	r.wantSent(r.reply(1, kv.Reply{Seq: 1, Index: 0}))
}

func TestWithoutGiveUpExpiredAllOperationsMoveToOneNewSession(t *testing.T) {
	r := newSessionRig(t, 2, "give-up-expired")
	r.invoke()
	r.invoke()
	r.reply(1, kv.Reply{Seq: 1, Index: 9})
	r.reply(1, kv.Reply{Seq: 2, Status: kv.Busy})

	out := r.reply(1, kv.Reply{Seq: 2, Status: kv.Expired})
	r.wantSent(out, kv.Command{Seq: 4, Op: register, Lowest: 2})
	if want := (kv.ClientTimer{Key: 0, Cancel: true}); len(out.Timers) == 0 || out.Timers[0] != want {
		t.Errorf("after the Expired reply, the timers are %+v, want the backoff canceled first: %+v", out.Timers, want)
	}
	st := r.status()
	expect.Equal(t, "while waiting for a session: Status.Resting", st.Resting, false)
	expect.Equal(t, "while waiting for a session: Status.Server", st.Server, raft.None)

	r.wantSent(r.reply(1, kv.Reply{Seq: 4, Index: 20}), kv.Command{Seq: 2, Op: appends, Session: 20, Lowest: 2})
	r.wantSent(r.reply(1, kv.Reply{Seq: 3, Status: kv.Expired}), kv.Command{Seq: 3, Op: appends, Session: 20, Lowest: 2})
}
