package server

import (
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/raft"
)

// Each test shows the fault that a rule prevents, with and without the rule.

func bothWays(t *testing.T, rule string, test func(t *testing.T, r *rig, off bool)) {
	t.Run("rule on", func(t *testing.T) { test(t, newRig(t), false) })
	t.Run("rule off", func(t *testing.T) { test(t, newRig(t, rule), true) })
	t.Run("switched off while running", func(t *testing.T) {
		r := newRig(t)
		r.step(&kv.SetRules{Without: []string{rule}})
		test(t, r, true)
	})
	t.Run("switched on again", func(t *testing.T) {
		r := newRig(t, rule)
		r.step(&kv.SetRules{})
		test(t, r, false)
	})
}

func TestWithoutSessionTableARetryTakesEffectTwice(t *testing.T) {
	bothWays(t, "session-table", func(t *testing.T, r *rig, off bool) {
		c := command(1, 1, app("x", "a"))
		out := r.apply(entry(1, 1, c), entry(2, 1, c))
		if off {
			r.wantValue("x", "aa")
			r.propose(c)
		} else {
			r.wantValue("x", "a")
			r.wantReplies("retry of the applied Append", replies(r.request(c)), kv.Reply{Client: 1, Seq: 1, Index: 1, Duplicate: true})
		}
		expect.Equal(t, "the Append's second entry is a duplicate", r.performed(out, 1).Duplicate, !off)
	})
}

func TestWithoutDedupAtApplyTwoEntriesTakeEffectTwice(t *testing.T) {
	bothWays(t, "dedup-at-apply", func(t *testing.T, r *rig, off bool) {
		c := command(1, 1, app("x", "a"))
		r.apply(entry(1, 1, c), entry(2, 1, c))
		if off {
			r.wantValue("x", "aa")
		} else {
			r.wantValue("x", "a")
		}
		// The session table still applies to requests.
		r.wantReplies("retry of the applied Append", replies(r.request(c)), kv.Reply{Client: 1, Seq: 1, Index: 1, Duplicate: true})
	})
}

func TestWithoutAnswerAfterCommitUncommittedOperationsAreAnswered(t *testing.T) {
	bothWays(t, "answer-after-commit", func(t *testing.T, r *rig, off bool) {
		r.apply(entry(1, 1, command(3, 1, put("x", "old"))))
		p := r.propose(command(1, 1, put("x", "a")))
		g := r.propose(command(2, 1, get("x")))
		early := r.answer(raft.Answer{Handle: p.Handle, Outcome: raft.Accepted, Index: 2, Term: 1})
		earlyGet := r.answer(raft.Answer{Handle: g.Handle, Outcome: raft.Accepted, Index: 3, Term: 1})
		late := replies(r.apply(raft.Entry{Term: 1, Index: 2, Data: p.Data}))
		if off {
			r.wantReplies("accepted put", early, kv.Reply{Client: 1, Seq: 1, Index: 2})
			r.wantReplies("accepted get", earlyGet, kv.Reply{Client: 2, Seq: 1, Index: 3, Value: []byte("old")})
			r.wantReplies("once the entry is applied", late)
		} else {
			r.wantReplies("accepted put", early)
			r.wantReplies("accepted get", earlyGet)
			r.wantReplies("once the entry is applied", late, kv.Reply{Client: 1, Seq: 1, Index: 2})
		}
	})
}

func TestWithoutReadsThroughLogAGetIsAnsweredFromOldState(t *testing.T) {
	bothWays(t, "reads-through-log", func(t *testing.T, r *rig, off bool) {
		r.apply(entry(1, 1, command(2, 1, put("x", "old"))))
		out := r.request(command(1, 1, get("x")))
		if off {
			r.wantReplies("Get that bypasses the log", replies(out), kv.Reply{Client: 1, Seq: 1, Value: []byte("old")})
		} else {
			r.wantReplies("Get before its entry is applied", replies(out))
			expect.Len(t, "proposals for the Get", out.Proposals, 1)
		}
		r.propose(command(3, 1, put("x", "writes still go through the log")))
	})
}

func TestWithoutCheckAppliedEntryALostOperationIsAcknowledged(t *testing.T) {
	bothWays(t, "check-applied-entry", func(t *testing.T, r *rig, off bool) {
		p := r.propose(command(1, 1, put("x", "a")))
		r.answer(raft.Answer{Handle: p.Handle, Outcome: raft.Accepted, Index: 1, Term: 1})
		g := r.propose(command(2, 1, get("x")))
		r.answer(raft.Answer{Handle: g.Handle, Outcome: raft.Accepted, Index: 2, Term: 1})
		lost := r.answer(raft.Answer{Handle: p.Handle, Outcome: raft.Lost})
		out := replies(r.apply(entry(1, 2, command(3, 1, put("y", "other"))), entry(2, 2, command(3, 2, get("y")))))
		if off {
			r.wantReplies("leadership lost", lost)
			r.wantReplies("after c3's entries replaced the proposed ones", out, kv.Reply{Client: 1, Seq: 1, Index: 1}, kv.Reply{Client: 2, Seq: 1, Index: 2, Value: []byte("other")})
		} else {
			r.wantReplies("leadership lost", lost, kv.Reply{Client: 1, Seq: 1, Status: kv.Lost})
			r.wantReplies("after c3's entries replaced the proposed ones", out, kv.Reply{Client: 2, Seq: 1, Status: kv.Lost})
		}
		r.wantValue("x", "")
	})
}

func TestWithoutAnswerAfterCommitASwapComparesTheCurrentValue(t *testing.T) {
	r := newRig(t, "answer-after-commit")
	r.apply(entry(1, 1, command(2, 1, put("x", "a"))))
	for i, old := range []string{"a", "b"} {
		seq := uint64(i + 1)
		p := r.propose(command(1, seq, swap("x", old, "c")))
		got := r.answer(raft.Answer{Handle: p.Handle, Outcome: raft.Accepted, Index: 2, Term: 1})
		r.wantReplies("swap that expects "+old+" while x is a", got, kv.Reply{Client: 1, Seq: seq, Index: 2, Swapped: old == "a"})
	}
}

func TestWithoutCheckAppliedEntryANoOpConfirmsAnOperation(t *testing.T) {
	r := newRig(t, "check-applied-entry")
	r.accept(command(1, 1, put("x", "a")), 1, 1)
	got := replies(r.apply(raft.Entry{Term: 2, Index: 1, Kind: raft.EntryNoOp}))
	r.wantReplies("after the no-op", got, kv.Reply{Client: 1, Seq: 1, Index: 1})
}

func TestWithoutKeepAnswersAnEarlierOperationOfAWindowTakesEffectTwice(t *testing.T) {
	r := newRig(t, "keep-answers")
	first := from(1, command(1, 1, app("x", "a")))
	r.apply(entry(1, 1, first), entry(2, 1, from(1, command(1, 2, app("x", "b")))), entry(3, 1, first))
	r.wantValue("x", "aba")
}

func TestWithoutRegisterThroughLogOneServerOpensTheSession(t *testing.T) {
	r := newSessionRig(t, 2, "register-through-log")
	out := r.request(registers(1, 1))
	r.wantReplies("the registration", replies(out), kv.Reply{Client: 1, Seq: 1, Index: 1})
	if len(out.Proposals) != 0 {
		t.Errorf("the server proposes %+v, want the registration to bypass the log", out.Proposals)
	}
}

func TestWithoutExpireThroughLogAnEntryDoesNotRefreshItsSession(t *testing.T) {
	r := newSessionRig(t, 2, "expire-through-log")
	r.apply(entry(1, 1, registers(1, 1)), entry(2, 1, in(1, command(1, 2, get("x")))))
	if sessions := r.status().Sessions; expect.Len(t, "sessions", sessions, 1) {
		expect.Equal(t, "index of the session's last use, after registering at 1 and a Get at 2", sessions[0].Used, 1)
	}
}

func TestPutNeverReportsASwap(t *testing.T) {
	r := newRig(t, "answer-after-commit", "keep-swap-result")
	c := command(1, 1, put("x", ""))
	got := r.answer(raft.Answer{Handle: r.propose(c).Handle, Outcome: raft.Accepted, Index: 1, Term: 1})
	r.wantReplies("once the entry is accepted", got, kv.Reply{Client: 1, Seq: 1, Index: 1})
	r.apply(entry(1, 1, c))
	r.wantReplies("retry", replies(r.request(c)), kv.Reply{Client: 1, Seq: 1, Index: 1, Duplicate: true})
}
