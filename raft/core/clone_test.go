package core_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"reflect"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/raft"
)

// lists returns copies of the lists of effects, without their shared memory.
func lists(e *raft.Effects) []any {
	return []any{
		append([]raft.Save(nil), e.Saves...), append([]raft.Timer(nil), e.Timers...),
		append([]raft.Apply(nil), e.Applies...), append([]raft.Answer(nil), e.Answers...),
		append([]raft.Send(nil), e.Sends...),
	}
}

// twin is a machine with an earlier clone. The clone receives the same events and must
// behave the same.
type twin struct {
	raft.Machine
	other raft.Machine
	fail  func(format string, args ...any)
}

func (w *twin) Step(ev raft.Event, out *raft.Effects) {
	w.Machine.Step(ev, out)
	var theirs raft.Effects
	w.other.Step(ev, &theirs)
	want := lists(out)
	for i, got := range lists(&theirs) {
		if !reflect.DeepEqual(got, want[i]) {
			w.fail("after %s, a machine and its clone emit different %T, want them equal:\n%s\n%s", eventText(ev), got, effectsText(want[i]), effectsText(got))
		}
	}
	if !bytes.Equal(w.AppendState(nil), w.other.AppendState(nil)) {
		w.fail("after %s, a machine and its clone have different states, want them equal; %s", eventText(ev), statusDiff(inspected(w), inspected(w.other)))
	}
}

// effectsText prints one of the lists of effects.
func effectsText(list any) string {
	if sent, ok := list.([]raft.Send); ok {
		list = sendTexts(sent)
	}
	return fmt.Sprintf("%+v", list)
}

func TestCloneBehavesLikeItsOriginal(t *testing.T) {
	for seed := range uint64(slow.Count(15, 60)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 3))
			var off []string
			if seed%3 == 0 {
				off = someRules(r)
			}
			b := newBench(t, 1+r.IntN(5), off...)
			b.allowViolations = off != nil
			for range 40 {
				for _, n := range b.nodes {
					if w, ok := n.m.(*twin); ok {
						n.m = w.Machine
					}
					if r.IntN(2) == 0 {
						n.m = &twin{n.m, n.m.Clone(), t.Fatalf}
					} else {
						// The clone replaces the machine.
						n.m = &twin{n.m.Clone(), n.m, t.Fatalf}
					}
				}
				if off != nil {
					b.violation = nil
				}
				b.chaos(r, 40)
			}
		})
	}
}

// TestACloneAndItsOriginalDoNotDisturbEachOther gives each clone different events, and
// checks that the state of idle machines does not change.
func TestACloneAndItsOriginalDoNotDisturbEachOther(t *testing.T) {
	type still struct {
		m     raft.Machine
		bytes []byte
	}
	for seed := range uint64(30) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 4))
			b := newBench(t, 3+r.IntN(3))
			var kept []still
			for range 30 {
				b.chaos(r, 50)
				for _, n := range b.nodes {
					c := n.m.Clone()
					kept = append(kept, still{c, c.AppendState(nil)})
					// A second clone receives other events than the original: another leader
					// overwrites all uncommitted entries.
					wild := n.m.Clone()
					before := n.m.AppendState(nil)
					var out raft.Effects
					var log []raft.Entry
					for i := n.st.Commit + 1; i < n.st.Commit+8; i++ {
						log = append(log, raft.Entry{Term: n.st.Term + 1, Index: i, Data: []byte("wild")})
					}
					var prev raft.Term
					if i := n.st.Commit - n.st.First; n.st.Commit >= n.st.First && int(i) < len(n.st.Log) {
						prev = n.st.Log[i].Term
					}
					wild.Step(&raft.Deliver{From: n.id%raft.ID(len(b.nodes)) + 1, Msg: &raft.AppendEntries{
						Term: n.st.Term + 1, PrevIndex: n.st.Commit, PrevTerm: prev, Entries: log,
					}}, &out)
					wild.Step(&raft.TimerFired{Key: raft.TimerElection}, &out)
					kept = append(kept, still{wild, wild.AppendState(nil)})
					if !bytes.Equal(n.m.AppendState(nil), before) {
						t.Fatalf("overwriting a clone's log and timing it out changed the original, %v; want no shared state; %s", n.id, statusDiff(inspected(n.m), n.st))
					}
				}
			}
			for _, k := range kept {
				if !bytes.Equal(k.m.AppendState(nil), k.bytes) {
					t.Fatalf("an idle clone of %v changed while the original ran on, want no shared state", inspected(k.m).ID)
				}
			}
		})
	}
}

// TestSentMessagesNeverChange records all messages when they are sent, and
// checks at the end that they have not changed.
func TestSentMessagesNeverChange(t *testing.T) {
	for seed := range uint64(30) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 5))
			b := newBench(t, 3+r.IntN(3), "truncate-only-on-conflict")
			b.allowViolations = true
			type record struct {
				m     raft.Message
				bytes []byte
			}
			var records []record
			for range 400 {
				b.violation = nil
				from := len(b.net)
				b.chaos(r, 5)
				for _, e := range b.net[min(from, len(b.net)):] {
					records = append(records, record{e.msg, e.msg.AppendTo(nil)})
				}
			}
			for _, k := range records {
				if !bytes.Equal(k.m.AppendTo(nil), k.bytes) {
					sent, _ := raft.DecodeMessage(k.bytes)
					t.Fatalf("a sent %v changed afterwards:\n got %+v\nwant %+v", k.m.Kind(), k.m, sent)
				}
			}
		})
	}
}
