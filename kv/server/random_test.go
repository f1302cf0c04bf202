package server

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"testing"

	"raftarium/kv"
	"raftarium/raft"
)

// randomEvent returns a random event, as any consensus node might cause, even an
// incorrect one.
func randomEvent(r *rand.Rand, next *raft.Index) kv.ServerEvent {
	c := command(kv.ClientID(r.IntN(4)+1), uint64(r.IntN(6)), kv.Op{Kind: kv.Kind(r.IntN(3) + 1), Key: fmt.Sprint(r.IntN(3)), Value: "v"})
	switch r.IntN(8) {
	case 0, 1, 2:
		return &kv.ServerDeliver{Req: &kv.Request{Command: c, Try: 1}}
	case 3, 4:
		return &kv.Answered{Answer: raft.Answer{
			Handle: raft.Handle(r.IntN(30)), Outcome: raft.Outcome(r.IntN(4)),
			Index: raft.Index(r.IntN(int(*next) + 5)), Term: raft.Term(r.IntN(3)), Leader: raft.ID(r.IntN(3)),
		}}
	case 5, 6:
		var ev kv.Applied
		for range r.IntN(4) {
			e := entry(*next, raft.Term(r.IntN(3)), c)
			switch r.IntN(6) {
			case 0:
				e.Kind = raft.EntryNoOp
			case 1:
				e.Data = e.Data[:r.IntN(len(e.Data))]
			}
			if *next++; r.IntN(50) == 0 {
				*next = raft.Index(r.IntN(int(*next) + 5))
			}
			ev.Entries = append(ev.Entries, e)
		}
		return &ev
	}
	var off []string
	for _, rule := range Rules() {
		if r.IntN(8) == 0 {
			off = append(off, rule.Name)
		}
	}
	return &kv.SetRules{Without: off}
}

// trail steps a server through events and returns all effects and states as bytes.
func trail(s kv.Server, events []kv.ServerEvent) []byte {
	var b []byte
	var out kv.ServerEffects
	for _, ev := range events {
		out.Reset()
		s.Step(ev, &out)
		for _, p := range out.Proposals {
			b = fmt.Appendf(b, "propose %d %x\n", p.Handle, p.Data)
		}
		for _, r := range out.Replies {
			b = fmt.Appendf(b, "reply %x\n", r.AppendTo(nil))
		}
		b = s.AppendState(fmt.Appendf(b, "performed %v\n", out.Performed))
	}
	return b
}

func TestServerAndClonesAgreeOnRandomEvents(t *testing.T) {
	for seed := range uint64(300) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 2))
			next := raft.Index(1)
			a := New()
			a.Step(&kv.ServerStart{ID: 1}, new(kv.ServerEffects))
			for range 10 {
				var events, others []kv.ServerEvent
				for range 20 {
					events = append(events, randomEvent(r, &next))
				}
				b, c := a.Clone(), a.Clone()
				for range 20 {
					others = append(others, randomEvent(r, &next))
				}
				trail(c, others) // different events for a clone must not affect the others
				if want, got := trail(a, events), trail(b, events); !bytes.Equal(got, want) {
					same := 0
					for same < min(len(got), len(want)) && got[same] == want[same] {
						same++
					}
					line := bytes.LastIndexByte(got[:same], '\n') + 1
					t.Fatalf("after the same events, a clone's effects or encoded state differ, starting here:\n   clone %.200q\noriginal %.200q", got[line:], want[line:])
				}
				for _, m := range []kv.Server{a, b, c} {
					checkWaiters(t, m.(*machine))
				}
			}
		})
	}
}

// checkWaiters checks the documented invariants of the machine's lists.
func checkWaiters(t *testing.T, s *machine) {
	t.Helper()
	clients := map[kv.ClientID]bool{}
	for i, w := range append(s.proposed[:len(s.proposed):len(s.proposed)], s.waiting...) {
		if clients[w.client] {
			t.Fatalf("%v has two requests waiting, want at most one", w.client)
		}
		clients[w.client] = true
		if i > 0 && i < len(s.proposed) && s.proposed[i-1].handle >= w.handle {
			t.Fatalf("the proposal with handle %d follows handle %d, want increasing handles", w.handle, s.proposed[i-1].handle)
		}
		if at := i - len(s.proposed); at > 0 && s.waiting[at-1].index > w.index {
			t.Fatalf("the waiter for index %d follows index %d, want them sorted", w.index, s.waiting[at-1].index)
		}
	}
}
