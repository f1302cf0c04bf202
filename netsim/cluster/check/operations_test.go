package check

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
)

func TestAnAbandonedOperationTakesEffectUntilItsClientMovesOn(t *testing.T) {
	for _, sessions := range []int{0, 2} {
		for _, c := range []struct {
			name   string
			window int
			lowest uint64 // in the command of the next operation
			want   string
		}{
			{"the next command ends it", 1, 0, "b"},
			{"a window that starts after it ends it", 2, 3, "b"},
			{"a window that contains it keeps it open", 2, 2, "ba"},
		} {
			t.Run(fmt.Sprintf("%s, %d sessions", c.name, sessions), func(t *testing.T) {
				s := newSessionRig(t, sessions, c.window)
				session := s.register(1, 1)
				abandoned := s.asks(1, 2, session, "a")
				s.j.Abandoned(1, 2)
				next := s.asks(1, 3, session, "b")
				next.Lowest = c.lowest
				s.applies(next, kv.Performed{})
				s.j.Returned(1, &kv.Result{Seq: 3})
				s.applies(abandoned, kv.Performed{Duplicate: c.want == "b"})
				s.reads(1, 4, session, c.want)

				s.want("")
				h := keyHistory(s.j, "x")
				expect.Equal(t, "Quick().Linearizable", s.j.Quick().Linearizable, Yes)
				expect.Equal(t, "the abandoned write is pending", h.Operation(0).Pending, true)
				expect.Equal(t, "the abandoned write is in the order", h.Calls[0].Rank > 0, c.want == "ba")
			})
		}
	}
}

func TestAbandonedWriteTakesEffectWhenItsEntryIsApplied(t *testing.T) {
	s := newSessionRig(t, 0, 1)
	abandoned := s.asks(1, 1, 0, "a")
	s.j.Abandoned(1, 1)
	s.j.At(5, 1)
	s.applies(abandoned, kv.Performed{})
	h := keyHistory(s.j, "x")
	if expect.Len(t, "operations on x", h.Calls, 1) {
		expect.Equal(t, "the write's position in the order", h.Calls[0].Rank, 1)
		expect.Equal(t, "the write's linearization point", h.Calls[0].Point, 5)
	}
}

func TestAbandonedOperationCausesNoStall(t *testing.T) {
	checkLiveness(t, Config{}, []livenessCase{{"nothing else is outstanding", func(p *play) {
		p.invoke(2, put("x", "a"))
		p.j.Abandoned(2, 1)
		p.idle(5 * second)
	}, "yes"}})
}

func TestEachCommandKeepsItsSessionAlive(t *testing.T) {
	for name, use := range map[string]func(s *sessionRig, old kv.Command){
		"a new operation":         func(s *sessionRig, _ kv.Command) { s.reads(1, 4, 1, "b") },
		"an obsolete operation":   func(s *sessionRig, old kv.Command) { s.applies(old, kv.Performed{Duplicate: true}) },
		"a repeated registration": func(s *sessionRig, _ kv.Command) { s.applies(registration(1), kv.Performed{}) },
	} {
		t.Run(name, func(t *testing.T) {
			s := newSessionRig(t, 2, 1)
			s.j.ReusesSessions()
			session := s.applies(registration(1), kv.Performed{})
			old := s.asks(1, 2, session, "a")
			s.j.Abandoned(1, 2)
			s.applies(s.asks(1, 3, session, "b"), kv.Performed{})
			s.j.Returned(1, &kv.Result{Seq: 3})

			other := s.applies(registration(2), kv.Performed{})
			use(s, old)
			s.applies(registration(3), kv.Performed{}) // ends the session of c2
			s.applies(s.asks(2, 2, other, "c"), kv.Performed{Expired: true})
			s.reads(1, 5, session, "b")
			s.want("")
		})
	}
}

func registration(c kv.ClientID) kv.Command {
	return kv.Command{Client: c, Seq: 1, Op: kv.Op{Kind: kv.Register, Value: "nonce"}}
}

func TestAnOldCommandOfAnEndedSessionHasNoEffect(t *testing.T) {
	s := newSessionRig(t, 1, 1)
	old := s.asks(1, 2, s.register(1, 1), "a")
	s.register(2, 1)
	s.j.Returned(1, &kv.Result{Seq: 2, Expired: true})
	session := s.register(1, 3)
	s.reads(1, 4, session, "")
	s.applies(old, kv.Performed{Expired: true})
	s.reads(1, 5, session, "")
	s.want("")
}

func TestAtLeastOnceIsJudgedUntilTheFirstRepeatedWrite(t *testing.T) {
	for name, repeat := range map[string]func(s *sessionRig, first kv.Command){
		"a repetition": func(s *sessionRig, first kv.Command) {
			s.applies(first, kv.Performed{})
			s.applies(first, kv.Performed{})
			s.j.Returned(1, &kv.Result{Seq: 1})
		},
		"an overtaken write": func(s *sessionRig, first kv.Command) {
			s.j.Abandoned(1, 1)
			s.applies(s.asks(1, 2, 0, "a"), kv.Performed{})
			s.j.Returned(1, &kv.Result{Seq: 2})
			s.applies(first, kv.Performed{})
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSessionRig(t, 0, 1)
			s.j.AtLeastOnce()
			first := s.asks(1, 1, 0, "a")
			if v := s.j.Quick(); !v.Judges(ExactlyOnce) {
				t.Errorf("before any repeated write, the judged properties are %q, want exactly once among them", v.Judged)
			}
			repeat(s, first)
			s.reads(1, 3, 0, "aa")
			s.j.Report(Violation{Property: Linearizability})

			s.want("")
			v := s.j.Final()
			expect.Equal(t, "Judges(ExactlyOnce) after the repetition", v.Judges(ExactlyOnce), false)
			expect.Equal(t, "Judges(Linearizability) after the repetition", v.Judges(Linearizability), false)
			expect.Equal(t, "Judges(LogMatching) after the repetition", v.Judges(LogMatching), true)
		})
	}
}

func TestDeferredJudgeAdoptsTheRecordedViolationsAndProof(t *testing.T) {
	p := led()
	p.j.Defer()
	p.invoke(1, get("w"))
	p.result(1, "nobody wrote this")
	p.do(1, 1, put("x", "a"), "")
	p.invoke(2, get("x"))
	p.j.Abandoned(2, 1) // a redirection
	p.do(1, 3, put("x", "b"), "")
	p.do(1, 2, get("x"), "b")
	p.vote(3, 2, 1)

	p.j.Adopt(Violation{Property: ElectionSafety, Text: "recorded"})
	p.vote(2, 3, 1)
	if got := p.j.Violations(); expect.Len(t, "violations after adopting one", got, 1) {
		expect.Equal(t, "the adopted violation's text", got[0].Text, "recorded")
	}

	p.j.AdoptProof([]kv.Command{{Client: 1, Seq: 2, Op: put("x", "a")}, {Client: 2, Seq: 2, Op: get("x")}}, "recorded proof")
	keys, suspect := p.j.Keys()
	expect.DeepEqual(t, "keys", keys, []string{"w", "x"})
	expect.DeepEqual(t, "suspect keys, with the proof's key first", suspect, []string{"x", "w"})
	h := keyHistory(p.j, "x")
	expect.Equal(t, "x is linearizable", h.Linearizable, No)
	expect.Equal(t, "x's verdict is adopted", h.Adopted, true)
	expect.Equal(t, "x's reason", h.Reason, "recorded proof")
	expect.DeepEqual(t, "x's proof", h.Proof, []int{0, 2})

	p.j.OmitOrders("too long")
	h = keyHistory(p.j, "w")
	expect.Equal(t, "w is linearizable after OmitOrders", h.Linearizable, Unknown)
	expect.Equal(t, "w's reason after OmitOrders", h.Reason, "too long")
	h = keyHistory(p.j, "unused")
	expect.Equal(t, "an unused key is linearizable", h.Linearizable, Yes)
	expect.Len(t, "operations on an unused key", h.Calls, 0)
}

func TestAProofNamesItsOperationsAndTheirTimes(t *testing.T) {
	long := strings.Repeat("v", 30)
	for _, c := range []struct {
		name  string
		run   func(p *play)
		proof []int
		want  string
	}{
		{"a stale read at once", func(p *play) {
			p.do(1, 1, put("x", "a"), "")
			p.do(1, 1, put("x", long), "")
			p.do(1, 2, get("x"), "a")
		}, []int{0, 1, 2}, `C1's Put of "…vvvvvvvvvvvvvvvvvvvvvvvv" returned before C2's Get began (both at 0.000 s), *`},
		{"a stale read 1.5 s later", func(p *play) {
			p.do(1, 1, app("x", "a"), "")
			p.idle(1500 * milli)
			p.do(1, 2, get("x"), "")
		}, []int{0, 1}, `C1's Append of "a" returned before C2's Get began (at 0.000 s and 1.500 s), *`},
		{"writes in the opposite order", func(p *play) {
			p.invoke(3, get("x"))
			p.do(1, 1, app("x", "a"), "")
			p.do(1, 2, app("x", "b"), "")
			p.result(3, "ba")
		}, []int{0, 1, 2}, `C1's Append of "a" returned before C2's Append of "b" began * in the opposite order.`},
		{"a swap from a value that was never written", func(p *play) {
			p.commitCommand(p.invoke(1, kv.Op{Kind: kv.CompareAndSwap, Key: "x", Old: "z", Value: "b"}))
			p.j.Returned(1, &kv.Result{Seq: 1, Swapped: true})
		}, []int{0}, `C1's compare-and-swap from "z" to "b" *. No order explains this, even if *`},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := led()
			c.run(p)
			h := keyHistory(p.j, "x")
			expect.DeepEqual(t, "indices of the proof's operations", h.Proof, c.proof)
			if !matches(h.Reason, c.want) {
				t.Errorf("reason (* matches anything):\n got %s\nwant %s", h.Reason, c.want)
			}
		})
	}
}

func TestAStaleReadAmongManyOverlappingWritesIsProvedWithoutAFullSearch(t *testing.T) {
	p := led()
	p.do(1, 1, app("x", "first"), "")
	for c := kv.ClientID(2); c < 16; c++ {
		p.invoke(c, app("x", string(rune('A'+c))))
	}
	p.invoke(1, get("x"))
	p.result(1, "")
	h := p.j.KeyHistory("x")
	if !h.Work(2000) {
		t.Fatal("the search is still running after 2000 steps, want it finished")
	}
	expect.Equal(t, "linearizable with a stale read", h.Linearizable, No)
}

func TestOperationWithoutAnEntryIsLinearizedAtItsMidpoint(t *testing.T) {
	p := led()
	p.invoke(1, get("x"))
	p.idle(second)
	p.result(1, "")
	if got := keyHistory(p.j, "x").Calls[0].Point.Duration().Round(milli); got != 500*milli {
		t.Errorf("a Get from 0s to 1s takes effect at %v, want 500ms", got)
	}
}

func TestTheWitnessAcceptsTheValueAtTheInvocation(t *testing.T) {
	p := led()
	p.do(1, 1, put("x", "a"), "")
	p.invoke(2, get("x"))
	p.do(1, 1, put("x", "b"), "")
	p.result(2, "a")
	expect.Equal(t, "Quick().Linearizable after a Get missed a concurrent Put", p.j.Quick().Linearizable, Yes)
}

func TestAFailedSearchNamesTheFirstResultThatNoOrderExplains(t *testing.T) {
	p := led()
	for c := kv.ClientID(4); c < 8; c++ {
		p.invoke(c, put("x", "given up"))
		p.j.Abandoned(c, 1)
	}
	p.invoke(1, kv.Op{Kind: kv.CompareAndSwap, Key: "x", Old: "", Value: "a"})
	p.invoke(2, get("x"))
	p.result(2, "a")
	p.j.Returned(1, &kv.Result{Seq: 1}) // it claims that it has not swapped
	p.do(1, 3, put("x", "later"), "")
	if got := reportOf(p.j); len(got) == 0 || !matches(got[len(got)-1], `linearizability: key "x": no order of the operations explains C1's cas *`) {
		t.Errorf("the violations are %q, want the last to say that no order explains C1's cas", got)
	}
}

func TestThePageOfAHistoryShowsTheValueAfterEachOperation(t *testing.T) {
	p := led()
	p.do(1, 1, put("x", "one"), "")
	p.do(1, 1, app("x", "two"), "")
	p.do(1, 1, app("x", strings.Repeat("v", 30)), "")
	var page bytes.Buffer
	if err := p.j.History().WriteHTML(&page); err != nil {
		t.Fatalf("WriteHTML: %v", err)
	}
	const quote = `\u0026#34;` // in HTML, and then in JSON
	for _, state := range []string{quote + "one" + quote, quote + "onetwo" + quote, "36 bytes that end in " + quote + strings.Repeat("v", 24) + quote} {
		if !strings.Contains(page.String(), state) {
			t.Errorf("the page lacks the value %s", strings.ReplaceAll(state, quote, `"`))
		}
	}
}

func TestAnAbandonedOperationDoesNotHideAnUnreadableCommand(t *testing.T) {
	stranger := kv.Command{Client: 9, Seq: 1, Op: put("x", "a")}
	for name, command := range map[string][]byte{"an undecodable command": []byte("?"), "an unknown client's command": stranger.AppendTo(nil)} {
		p := led()
		p.invoke(1, put("x", "a"))
		p.j.Abandoned(1, 1)
		p.commitCommand(command)
		if got := p.j.Quick().Linearizable; got != Unknown {
			t.Errorf("after committing %s, Quick().Linearizable is %s, want unknown", name, got)
		}
	}
}

func TestARetryInANewSessionMayExpireWithIt(t *testing.T) {
	s := newSessionRig(t, 2, 1)
	command := s.asks(1, 2, s.register(1, 1), "a")
	command.Seq = 3
	command.Session = 77 // no entry has opened it
	s.sends(command)
	s.j.Returned(1, &kv.Result{Seq: 3, Expired: true})
	s.want("")
}
