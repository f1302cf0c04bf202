package server

import (
	"bytes"
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/raft"
)

// readingRig starts a server with a read mode other than the log.
func readingRig(t *testing.T, by kv.Reads, off ...string) *rig {
	r := &rig{t: t, s: New()}
	r.step(&kv.ServerStart{ID: 1, Without: off, Reads: by})
	return r
}

// ask delivers a Get and returns the read that the server must request.
func (r *rig) ask(c kv.Command) raft.Read {
	r.t.Helper()
	out := r.request(c)
	if len(out.Reads) != 1 || len(out.Proposals)+len(out.Replies) != 0 {
		r.t.Fatalf("request %+v led to %s, want only one read", c, effects(out))
	}
	return out.Reads[0]
}

func done(h raft.Handle, index raft.Index, lease bool) raft.Answer {
	return raft.Answer{Handle: h, Outcome: raft.Done, Index: index, Lease: lease}
}

func TestAGetAsksTheNodeAndWaitsUntilItsIndexIsApplied(t *testing.T) {
	for _, by := range []kv.Reads{kv.ReadsByIndex, kv.ReadsByLease} {
		t.Run(fmt.Sprint("reads by ", by), func(t *testing.T) {
			r := readingRig(t, by)
			r.apply(entry(1, 1, command(2, 1, put("x", "a"))))
			q := r.ask(command(1, 1, get("x")))
			expect.Equal(t, "the read may use a lease", q.Lease, by == kv.ReadsByLease)
			expect.Equal(t, "read mode", r.status().Reads, by)
			expect.DeepEqual(t, "readers", r.status().Reading, []kv.Reader{{Client: 1, Seq: 1, Key: "x"}})

			r.wantReplies("confirmed at index 3", r.answer(done(q.Handle, 3, q.Lease)))
			expect.DeepEqual(t, "confirmed readers", r.status().Reading, []kv.Reader{{Client: 1, Seq: 1, Key: "x", Confirmed: true, Index: 3}})
			r.wantReplies("index 2 applied", replies(r.apply(entry(2, 1, command(2, 2, app("x", "b"))))))

			// Entry 4 was applied in the same step: a newer state is correct too.
			got := replies(r.apply(entry(3, 1, command(2, 3, app("x", "c"))), entry(4, 1, command(2, 4, app("x", "d")))))
			r.wantReplies("index 4 applied", got, kv.Reply{Client: 1, Seq: 1, Index: 4, Value: []byte("abcd"), By: by})
			expect.Len(t, "readers after the reply", r.status().Reading, 0)
		})
	}
}

func TestGetAtAnAppliedIndexIsAnsweredAtOnce(t *testing.T) {
	r := readingRig(t, kv.ReadsByLease)
	r.apply(entry(1, 1, command(2, 1, put("x", "a"))))
	q := r.ask(command(1, 1, get("x")))
	r.wantReplies("without a lease", r.answer(done(q.Handle, 1, false)), kv.Reply{Client: 1, Seq: 1, Index: 1, Value: []byte("a"), By: kv.ReadsByIndex})
	r.wantReplies("duplicate answer", r.answer(done(q.Handle, 1, false)))
}

func TestARefusedReadSendsTheClientElsewhere(t *testing.T) {
	for _, outcome := range []raft.Outcome{raft.NotLeader, raft.Lost, raft.Busy, raft.Invalid} {
		t.Run(outcome.String(), func(t *testing.T) {
			r := readingRig(t, kv.ReadsByIndex)
			q := r.ask(command(1, 1, get("x")))
			got := r.answer(raft.Answer{Handle: q.Handle, Outcome: outcome, Leader: 3})
			r.wantReplies("Raft refuses the read and names s3 as leader", got, kv.Reply{Client: 1, Seq: 1, Status: kv.NotLeader, Leader: 3})
			r.ask(command(1, 1, get("x"))) // a retry is accepted
		})
	}
}

func TestPendingGetIgnoresRetriesAndYieldsToANewerRequest(t *testing.T) {
	r := readingRig(t, kv.ReadsByIndex)
	q := r.ask(command(1, 2, get("x")))
	for _, c := range []kv.Command{command(1, 2, get("x")), command(1, 1, get("y")), command(1, 1, put("y", ""))} {
		if out := r.request(c); len(out.Reads)+len(out.Proposals)+len(out.Replies) != 0 {
			t.Errorf("while Get number 2 is pending, request %d (%v) led to %s, want it ignored", c.Seq, c.Op, effects(out))
		}
	}
	r.propose(command(1, 3, put("x", "a")))
	r.wantReplies("answer to the replaced Get", r.answer(done(q.Handle, 0, false)))
	if out := r.request(command(1, 2, get("x"))); len(out.Reads)+len(out.Replies) != 0 {
		t.Errorf("a late copy of the replaced Get led to %s, want it ignored", effects(out))
	}
}

// The index from the node was the last one in its log. It may since have lost its
// leadership and that entry.
func TestRetryOfAConfirmedGetRequestsANewReadIndex(t *testing.T) {
	for name, lowest := range map[string]uint64{"without a window": 0, "with a window": 2} {
		t.Run(name, func(t *testing.T) {
			again := func(seq uint64) kv.Command {
				c := command(1, seq, get("x"))
				c.Lowest = lowest
				return c
			}
			r := readingRig(t, kv.ReadsByIndex)
			r.apply(entry(1, 1, command(2, 1, put("x", "a"))))
			first := r.ask(again(2))
			if got := r.answer(done(first.Handle, 9, false)); len(got) != 0 {
				t.Fatalf("replied %s before the read index 9 was applied, want no reply yet", describe(got))
			}
			second := r.ask(again(2))
			expect.DeepEqual(t, "readers after the retry", r.status().Reading, []kv.Reader{{Client: 1, Seq: 2, Key: "x"}})
			got := r.answer(raft.Answer{Handle: second.Handle, Outcome: raft.NotLeader, Leader: 3})
			r.wantReplies("retry at a deposed leader", got, kv.Reply{Client: 1, Seq: 2, Status: kv.NotLeader, Leader: 3})
			third := r.ask(again(2))
			r.wantReplies("retry after it leads again", r.answer(done(third.Handle, 1, false)), kv.Reply{Client: 1, Seq: 2, Index: 1, Value: []byte("a"), By: kv.ReadsByIndex})
		})
	}
}

func TestStaleGetIsIgnoredInEveryReadMode(t *testing.T) {
	for _, by := range []kv.Reads{kv.ReadsByLog, kv.ReadsByIndex, kv.ReadsByLease} {
		r := readingRig(t, by)
		r.apply(entry(1, 1, command(1, 5, put("x", "a"))))
		if out := r.request(command(1, 4, get("x"))); len(out.Reads)+len(out.Proposals)+len(out.Replies) != 0 {
			t.Errorf("read mode %v: Get number 4 after operation 5 led to %s, want it ignored", by, effects(out))
		}
	}
}

func TestAGetLeavesNoTraceInTheSessions(t *testing.T) {
	r := readingRig(t, kv.ReadsByIndex)
	q := r.ask(command(1, 1, get("x")))
	expect.Len(t, "replies to the Get", r.answer(done(q.Handle, 0, false)), 1)
	expect.Len(t, "sessions after a Get", r.status().Sessions, 0)
	r.ask(command(1, 1, get("x"))) // the client retries because the reply was lost
}

func TestARestoredStateAnswersReads(t *testing.T) {
	from := newRig(t)
	from.apply(entry(1, 1, command(2, 1, put("x", "a"))), entry(2, 1, command(2, 2, app("x", "b"))))
	state := from.s.(*machine).appendSnapshot(nil)
	r := readingRig(t, kv.ReadsByIndex)
	q := r.ask(command(1, 1, get("x")))
	r.answer(done(q.Handle, 2, false))
	got := replies(r.restore(2, state))
	r.wantReplies("after restoring a snapshot at the read index", got, kv.Reply{Client: 1, Seq: 1, Index: 2, Value: []byte("ab"), By: kv.ReadsByIndex})
}

func TestReadModeChangesAtRunTime(t *testing.T) {
	r := newRig(t)
	p := r.propose(command(1, 1, get("x")))
	r.step(&kv.SetReads{Reads: kv.ReadsByIndex})
	if out := r.request(command(1, 1, get("x"))); len(out.Reads)+len(out.Proposals) != 0 {
		t.Errorf("after switching to reads by index, a retry of a proposed Get led to %s, want it ignored", effects(out))
	}
	q := r.ask(command(2, 1, get("x")))
	if q.Handle == p.Handle {
		t.Errorf("the read and the proposal share handle %v, want different handles", q.Handle)
	}
	late := r.ask(command(4, 1, get("x")))
	r.answer(done(late.Handle, 1, false))
	r.wantReplies("after switching to reads by log", replies(r.step(&kv.SetReads{})), kv.Reply{Client: 2, Seq: 1, Status: kv.NotLeader})
	r.propose(command(2, 1, get("x")))
	r.wantReplies("answer to the redirected Get", r.answer(done(q.Handle, 0, false)))
	r.wantReplies("after applying the confirmed Get's read index", replies(r.apply(entry(1, 1, command(3, 1, put("x", "a"))))), kv.Reply{Client: 4, Seq: 1, Index: 1, Value: []byte("a"), By: kv.ReadsByIndex})
}

func TestGetWithoutTheIndexWaitReadsTheCurrentStore(t *testing.T) {
	r := readingRig(t, kv.ReadsByIndex, "wait-for-read-index")
	q := r.ask(command(1, 1, get("x")))
	r.wantReplies("Get confirmed at the unapplied index 7", r.answer(done(q.Handle, 7, false)), kv.Reply{Client: 1, Seq: 1, By: kv.ReadsByIndex})
}

func TestPendingReadsAreClonedAndEncoded(t *testing.T) {
	r := readingRig(t, kv.ReadsByLease)
	states := map[string]bool{}
	seen := func(step string) {
		t.Helper()
		b := string(r.s.AppendState(nil))
		if states[b] {
			t.Errorf("the state after %s is encoded like an earlier one, want each step to change it; status: %+v", step, r.status())
		}
		states[b] = true
	}
	seen("the start")
	q := r.ask(command(1, 1, get("x")))
	seen("the Get")
	other := &rig{t: t, s: r.s.Clone()}
	r.answer(done(q.Handle, 5, true))
	seen("the confirmation")
	r.step(&kv.SetReads{Reads: kv.ReadsByIndex})
	seen("the change of read mode")
	st := other.status()
	if expect.Len(t, "clone's pending reads", st.Reading, 1) {
		expect.Equal(t, "confirming the original's read also confirmed the clone's", st.Reading[0].Confirmed, false)
	}
	expect.Equal(t, "clone's read mode", st.Reads, kv.ReadsByLease)
	other.answer(done(q.Handle, 5, true))
	if bytes.Equal(other.s.AppendState(nil), r.s.AppendState(nil)) {
		t.Error("servers that read in different ways have the same state, want different encodings")
	}
	other.step(&kv.SetReads{Reads: kv.ReadsByIndex})
	other.wantState("the clone after the same steps as the original", r.state())
}

func TestAReplySaysThatALeaseJustifiedIt(t *testing.T) {
	r := readingRig(t, kv.ReadsByIndex)
	read := r.ask(command(1, 1, get("x")))
	r.wantReplies("after switching to lease reads", replies(r.step(&kv.SetReads{Reads: kv.ReadsByLease})))
	r.wantReplies("read confirmed by a lease", r.answer(done(read.Handle, 0, true)), kv.Reply{Client: 1, Seq: 1, By: kv.ReadsByLease})
}

func TestAppliedEntriesDoNotAnswerAnUnconfirmedGet(t *testing.T) {
	r := readingRig(t, kv.ReadsByIndex)
	r.ask(command(1, 1, get("x")))
	r.wantReplies("entry applied before the Get is confirmed", replies(r.apply(entry(1, 1, command(2, 1, put("x", "a"))))))
}
