package core_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"testing"

	"raftarium/raft"
	"raftarium/raft/core"
)

// TestMessagesDependOnlyOnState sends the same events to a leader and its
// clone. Without append-consistency-check, terms may decrease along a log. Even then,
// replies must depend only on the state, not on the pieces of the log.
func TestMessagesDependOnlyOnState(t *testing.T) {
	for seed := range uint64(400) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 1))
			var a, b raft.Machine
			var outA, outB raft.Effects
			step := func(ev raft.Event) {
				outA.Reset()
				a.Step(ev, &outA)
				if b == nil {
					return
				}
				outB.Reset()
				b.Step(ev, &outB)
				if !bytes.Equal(a.AppendState(nil), b.AppendState(nil)) {
					t.Fatalf("after %s, the clone's state differs from its original's; %s", eventText(ev), statusDiff(inspected(b), inspected(a)))
				}
				if len(outB.Sends) != len(outA.Sends) {
					t.Fatalf("after %s, the clone sends %q, want the original's %q", eventText(ev), sendTexts(outB.Sends), sendTexts(outA.Sends))
				}
				for i := range outA.Sends {
					x, y := outA.Sends[i].Msg, outB.Sends[i].Msg
					if !bytes.Equal(x.AppendTo(nil), y.AppendTo(nil)) {
						var st raft.Status
						a.Inspect(&st)
						var terms []raft.Term
						for _, e := range st.Log {
							terms = append(terms, e.Term)
						}
						t.Fatalf("after %s, with the terms %v in both logs, the clone's message differs from its original's:\n got %+v\nwant %+v", eventText(ev), terms, y, x)
					}
				}
			}
			a = core.New()
			step(&raft.Start{ID: 1, Servers: []raft.ID{1, 2, 3}, Timing: raft.DefaultTiming,
				Without: []string{"append-consistency-check", "pre-vote", "save-before-send"}})
			step(&raft.TimerFired{Key: raft.TimerElection})
			step(&raft.Saved{Seq: 1})
			step(&raft.Deliver{From: 2, Msg: &raft.RequestVoteReply{Term: 1, Granted: true}})
			b = a.Clone()
			step(&raft.Propose{Proposals: []raft.Proposal{{Handle: 1, Data: []byte("x")}}})
			n := raft.Index(2)
			for range 3 + r.IntN(5) {
				e := raft.Entry{Term: raft.Term(1 + r.IntN(5)), Index: n + 1, Kind: raft.EntryCommand}
				step(&raft.Deliver{From: 2, Msg: &raft.AppendEntries{Term: 9, PrevIndex: n, Entries: []raft.Entry{e}}})
				n++
			}

			// With the check back on, each probe is rejected, and its hint needs a search of the log.
			step(&raft.SetRules{})
			for prev := raft.Index(1); prev <= n; prev++ {
				step(&raft.Deliver{From: 2, Msg: &raft.AppendEntries{Term: 9, PrevIndex: prev, PrevTerm: 8}})
				if reply := outA.Sends[0].Msg.(*raft.AppendEntriesReply); reply.ConflictTerm == 0 {
					t.Fatalf("the reply to a mismatched append after index %d is %+v, want a rejection with ConflictTerm set", prev, reply)
				}
			}
		})
	}
}
