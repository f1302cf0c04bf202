package client

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/raft"
)

var timing = kv.ClientTiming{Timeout: 100 * time.Millisecond, Backoff: 8 * time.Millisecond}

// rig drives one client, and simulates the network and the clock.
type rig struct {
	t    *testing.T
	c    kv.Client
	last kv.ClientEvent // for failure messages
}

// newRig starts client c1 with servers s1 to s3. Its first request goes to s1.
func newRig(t *testing.T, off ...string) *rig {
	r := &rig{t: t, c: New()}
	r.step(&kv.ClientStart{ID: 1, Servers: []raft.ID{1, 2, 3}, Timing: timing, Without: off})
	return r
}

func (r *rig) step(ev kv.ClientEvent) *kv.ClientEffects {
	var out kv.ClientEffects
	r.last = ev
	r.c.Step(ev, &out)
	return &out
}

// after describes the client's last event, as the start of a failure message.
func (r *rig) after() string {
	switch ev := r.last.(type) {
	case *kv.Invoke:
		return "after a new operation"
	case *kv.ClientTimerFired:
		return fmt.Sprintf("after timer %d fired", ev.Key)
	case *kv.ClientDeliver:
		return fmt.Sprintf("after %v replied %q to operation %d", ev.From, ev.Reply.Status, ev.Reply.Seq)
	}
	return fmt.Sprintf("after %T", r.last)
}

// recipients lists the servers that get a request.
func recipients(out *kv.ClientEffects) (ids []raft.ID) {
	for _, s := range out.Sends {
		ids = append(ids, s.To)
	}
	return ids
}

func (r *rig) invoke() *kv.ClientEffects {
	return r.step(&kv.Invoke{Op: kv.Op{Kind: kv.Append, Key: "x", Value: "a"}})
}

func (r *rig) reply(from raft.ID, reply kv.Reply) *kv.ClientEffects {
	if reply.Client == 0 {
		reply.Client = 1
	}
	return r.step(&kv.ClientDeliver{From: from, Reply: &reply})
}

func (r *rig) fire() *kv.ClientEffects { return r.step(&kv.ClientTimerFired{}) }

func (r *rig) status() kv.ClientStatus {
	var st kv.ClientStatus
	r.c.Inspect(&st)
	return st
}

// wantRequest checks that the client sends a request to server to and waits for the reply.
func (r *rig) wantRequest(out *kv.ClientEffects, to raft.ID, seq uint64, try uint32) {
	r.t.Helper()
	when := r.after()
	if len(out.Sends) != 1 {
		r.t.Fatalf("%s: got requests to %v, want one to %v (operation %v, try %v)", when, recipients(out), to, seq, try)
	}
	when += fmt.Sprintf(", in try %v of operation %v", try, seq)
	expect.Len(r.t, when+": results", out.Done, 0)
	s := out.Sends[0]
	expect.Equal(r.t, when+": request's recipient", s.To, to)
	expect.Equal(r.t, when+": request's client", s.Req.Client, 1)
	expect.Equal(r.t, when+": request's sequence number", s.Req.Seq, seq)
	expect.Equal(r.t, when+": request's try", s.Req.Try, try)
	expect.Equal(r.t, when+": request's key", s.Req.Op.Key, "x")
	r.wantTimer(out, timing.Timeout)
	st := r.status()
	expect.Equal(r.t, when+": Status.Busy", st.Busy, true)
	expect.Equal(r.t, when+": Status.Resting", st.Resting, false)
	expect.Equal(r.t, when+": Status.Server", st.Server, to)
	expect.Equal(r.t, when+": Status.Seq", st.Seq, seq)
	expect.Equal(r.t, when+": Status.Try", st.Try, try)
}

func (r *rig) wantTimer(out *kv.ClientEffects, length time.Duration) {
	r.t.Helper()
	if want := []kv.ClientTimer{{Min: length, Max: length * 5 / 4}}; !slices.Equal(out.Timers, want) {
		r.t.Errorf("%s: got the timers %+v, want %+v", r.after(), out.Timers, want)
	}
}

func (r *rig) wantBackoff(out *kv.ClientEffects) {
	r.t.Helper()
	if len(out.Sends) != 0 {
		r.t.Fatalf("%s: got requests to %v, want the client to back off first", r.after(), recipients(out))
	}
	expect.Len(r.t, r.after()+": results", out.Done, 0)
	expect.Equal(r.t, r.after()+": backing off (Status.Resting)", r.status().Resting, true)
	r.wantTimer(out, timing.Backoff)
}

func (r *rig) wantNothing(what string, out *kv.ClientEffects) {
	r.t.Helper()
	expect.Len(r.t, "servers asked after "+what, recipients(out), 0)
	expect.Len(r.t, "results after "+what, out.Done, 0)
	expect.Len(r.t, "timer changes after "+what, out.Timers, 0)
}

func TestOKReplyCompletesAnOperation(t *testing.T) {
	r := newRig(t)
	r.wantRequest(r.invoke(), 1, 1, 1)
	out := r.reply(1, kv.Reply{Seq: 1, Index: 9, Value: []byte("v")})
	if len(out.Done) != 1 {
		t.Fatalf("results after the OK reply: got %+v, want exactly 1", out.Done)
	}
	expect.Equal(t, "result's sequence number", out.Done[0].Seq, 1)
	expect.Equal(t, "result's index", out.Done[0].Index, 9)
	expect.Equal(t, "result's tries", out.Done[0].Tries, 1)
	expect.Equal(t, "result's value", string(out.Done[0].Value), "v")
	if want := []kv.ClientTimer{{Cancel: true}}; !slices.Equal(out.Timers, want) {
		t.Errorf("timers after the OK reply: got %+v, want %+v", out.Timers, want)
	}
	expect.Equal(t, "busy after the reply", r.status().Busy, false)
	r.wantRequest(r.invoke(), 1, 2, 1)
}

func TestClientsStartAtDifferentServers(t *testing.T) {
	for id, want := range map[kv.ClientID]raft.ID{1: 2, 2: 5, 3: 7, 4: 2, 1<<32 - 1: 7} {
		var out kv.ClientEffects
		c := New()
		c.Step(&kv.ClientStart{ID: id, Servers: []raft.ID{2, 5, 7}, Timing: timing}, &out)
		c.Step(&kv.Invoke{Op: kv.Op{Kind: kv.Get, Key: "x"}}, &out)
		expect.DeepEqual(t, fmt.Sprintf("which of s2, s5 and s7 client %v asks first", id), recipients(&out), []raft.ID{want})
	}
}

func TestTimeoutRetriesAtTheNextServerWithTheSameSeq(t *testing.T) {
	r := newRig(t)
	r.invoke()
	for try, to := range []raft.ID{2, 3, 1, 2} {
		r.wantRequest(r.fire(), to, 1, uint32(try+2))
	}
	out := r.reply(2, kv.Reply{Seq: 1})
	if len(out.Done) != 1 {
		t.Fatalf("results after the OK reply: got %+v, want exactly 1", out.Done)
	}
	expect.Equal(t, "the result's tries after four timeouts", out.Done[0].Tries, 5)
}

func TestTheServerThatAnsweredIsAskedFirstNextTime(t *testing.T) {
	r := newRig(t)
	r.invoke()
	r.fire()
	r.reply(2, kv.Reply{Seq: 1})
	r.wantRequest(r.invoke(), 2, 2, 1)
}

func TestALateOKFromAnyServerCompletesTheOperation(t *testing.T) {
	r := newRig(t)
	r.invoke()
	r.fire()
	out := r.reply(1, kv.Reply{Seq: 1})
	expect.Len(t, "results after a late OK from s1", out.Done, 1)
	r.wantRequest(r.invoke(), 1, 2, 1)

	r.reply(1, kv.Reply{Seq: 2, Status: kv.Lost})
	out = r.reply(1, kv.Reply{Seq: 2})
	expect.Len(t, "results after an OK during a backoff", out.Done, 1)
}

func TestAHintIsFollowedAtOnce(t *testing.T) {
	r := newRig(t)
	r.invoke()
	r.wantRequest(r.reply(1, kv.Reply{Seq: 1, Status: kv.NotLeader, Leader: 3}), 3, 1, 2)
}

func TestRefusalWithoutAHintBacksOff(t *testing.T) {
	for name, leader := range map[string]raft.ID{"no hint": raft.None, "hint names the sender": 1, "hint names a non-member": 9} {
		t.Run(name, func(t *testing.T) {
			r := newRig(t)
			r.invoke()
			r.wantBackoff(r.reply(1, kv.Reply{Seq: 1, Status: kv.NotLeader, Leader: leader}))
			r.wantRequest(r.fire(), 2, 1, 2)
		})
	}
}

func TestLostReplyRetriesAtTheNextServerWithTheSameSeq(t *testing.T) {
	r := newRig(t)
	r.invoke()
	r.wantBackoff(r.reply(1, kv.Reply{Seq: 1, Status: kv.Lost, Leader: 3})) // only NotLeader carries a hint
	r.wantRequest(r.fire(), 2, 1, 2)
}

func TestClientEscapesARedirectLoop(t *testing.T) {
	r := newRig(t)
	r.invoke()
	at, rests, asked := raft.ID(1), 0, map[raft.ID]bool{}
	for range 40 {
		asked[at] = true
		if at == 3 { // this server does not reply, which ends the loop
			break
		}
		out := r.reply(at, kv.Reply{Seq: 1, Status: kv.NotLeader, Leader: 3 - at})
		if len(out.Sends) == 0 {
			rests++
			r.wantBackoff(out)
			out = r.fire()
		}
		if len(out.Sends) == 0 {
			t.Fatal("got no request after the backoff, want a retry")
		}
		at = out.Sends[0].To
	}
	if rests == 0 {
		t.Error("the client never backed off while s1 and s2 redirected to each other, want at least one backoff")
	}
	expect.Equal(t, "the client left the loop between s1 and s2 to try s3", asked[3], true)
}

func TestHintsAreFollowedAgainAfterABackoff(t *testing.T) {
	r := newRig(t)
	r.invoke()
	for range 3 {
		at := r.status().Server
		for range maxRedirects {
			to := at%3 + 1
			out := r.reply(at, kv.Reply{Seq: 1, Status: kv.NotLeader, Leader: to})
			if len(out.Sends) != 1 || out.Sends[0].To != to {
				t.Fatalf("after %v named %v as leader, the client asked %v, want one request to %v", at, to, recipients(out), to)
			}
			at = to
		}
		r.wantBackoff(r.reply(at, kv.Reply{Seq: 1, Status: kv.NotLeader, Leader: at%3 + 1}))
		r.fire()
	}
}

func TestLateAndForeignRepliesAreIgnored(t *testing.T) {
	r := newRig(t)
	r.wantNothing("a reply before the first operation", r.reply(1, kv.Reply{Seq: 0}))
	r.invoke()
	r.reply(1, kv.Reply{Seq: 1})
	r.wantNothing("a second answer", r.reply(1, kv.Reply{Seq: 1}))
	r.wantNothing("a timer while idle", r.fire())
	r.invoke()
	r.wantNothing("an answer to the last operation", r.reply(1, kv.Reply{Seq: 1}))
	r.wantNothing("another client's answer", r.reply(1, kv.Reply{Client: 2, Seq: 2}))
	r.wantNothing("an answer to a later operation", r.reply(1, kv.Reply{Seq: 3}))
	r.fire() // the client now asks s2
	r.wantNothing("a refusal of a server asked before", r.reply(1, kv.Reply{Seq: 2, Status: kv.NotLeader, Leader: 3}))
	r.wantBackoff(r.reply(2, kv.Reply{Seq: 2, Status: kv.Lost}))
	r.wantNothing("a repeated refusal", r.reply(2, kv.Reply{Seq: 2, Status: kv.NotLeader, Leader: 3}))
	r.wantNothing("an operation while one is outstanding", r.invoke())
}

func TestClientWithoutServersSendsNothing(t *testing.T) {
	r := &rig{t: t, c: New()}
	r.step(&kv.ClientStart{ID: 1, Timing: timing})
	for _, event := range []func() *kv.ClientEffects{r.invoke, r.fire} {
		out := event()
		expect.Len(t, r.after()+": servers asked", recipients(out), 0)
		r.wantTimer(out, timing.Timeout)
	}
}

func TestWithoutOneSequenceNumberEachTryHasItsOwn(t *testing.T) {
	r := newRig(t, "one-sequence-number")
	r.invoke()
	r.wantRequest(r.fire(), 2, 2, 2)
	r.wantRequest(r.reply(2, kv.Reply{Seq: 2, Status: kv.NotLeader, Leader: 3}), 3, 3, 3)
	r.wantNothing("the answer to the first try", r.reply(1, kv.Reply{Seq: 1}))
	r.step(&kv.SetRules{})
	r.wantRequest(r.fire(), 2, 3, 4)
	r.reply(1, kv.Reply{Seq: 3})
	r.wantRequest(r.invoke(), 1, 4, 1)
}

func TestWithoutRetryElsewhereTheClientStaysWithOneServer(t *testing.T) {
	r := newRig(t, "retry-elsewhere")
	r.invoke()
	for try := range uint32(5) {
		r.wantRequest(r.fire(), 1, 1, try+2)
	}
	r.wantBackoff(r.reply(1, kv.Reply{Seq: 1, Status: kv.NotLeader}))
	r.wantRequest(r.fire(), 1, 1, 7)
	r.step(&kv.SetRules{})
	r.wantRequest(r.fire(), 2, 1, 8)
}

func TestWithoutLeaderHintTheNextServerIsAskedInstead(t *testing.T) {
	r := newRig(t, "leader-hint")
	r.invoke()
	r.wantBackoff(r.reply(1, kv.Reply{Seq: 1, Status: kv.NotLeader, Leader: 3}))
	r.wantRequest(r.fire(), 2, 1, 2)
	r.step(&kv.SetRules{})
	r.wantRequest(r.reply(2, kv.Reply{Seq: 1, Status: kv.NotLeader, Leader: 1}), 1, 1, 3)
}

// trail steps a client through events and returns all effects and states as bytes.
func trail(c kv.Client, events []kv.ClientEvent) []byte {
	var b []byte
	var out kv.ClientEffects
	for _, ev := range events {
		out.Reset()
		c.Step(ev, &out)
		for _, s := range out.Sends {
			b = s.Req.AppendTo(append(b, byte(s.To)))
		}
		b = c.AppendState(fmt.Appendf(b, "%v %v", out.Timers, out.Done))
	}
	return b
}

func TestClientAndClonesAgreeOnRandomEvents(t *testing.T) {
	for seed := range uint64(300) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 3))
			random := func() []kv.ClientEvent {
				var events []kv.ClientEvent
				for range 20 {
					switch r.IntN(5) {
					case 0:
						events = append(events, &kv.Invoke{Op: kv.Op{Kind: kv.Kind(r.IntN(3) + 1), Key: "x", Value: "v"}})
					case 1:
						events = append(events, &kv.ClientTimerFired{})
					case 2:
						var off []string
						if i := r.IntN(2 * len(Rules())); i < len(Rules()) {
							off = append(off, Rules()[i].Name)
						}
						events = append(events, &kv.SetRules{Without: off})
					default:
						events = append(events, &kv.ClientDeliver{From: raft.ID(r.IntN(5)), Reply: &kv.Reply{
							Client: 1, Seq: uint64(r.IntN(20)), Status: kv.Status(r.IntN(4)), Leader: raft.ID(r.IntN(5)),
						}})
					}
				}
				return events
			}
			a := newRig(t).c
			for round := range 5 {
				events := random()
				b, c := a.Clone(), a.Clone()
				trail(c, random())
				if !bytes.Equal(trail(a, events), trail(b, events)) {
					t.Fatalf("round %d: after the same 20 events, a clone's effects or state differ from its original's; their final statuses:\n   clone %+v\noriginal %+v",
						round, (&rig{c: b}).status(), (&rig{c: a}).status())
				}
			}
		})
	}
}

// BenchmarkClient measures a client's cost for an operation that succeeds in the first
// try.
func BenchmarkClient(b *testing.B) {
	c, out := New(), new(kv.ClientEffects)
	c.Step(&kv.ClientStart{ID: 1, Servers: []raft.ID{1, 2, 3}, Timing: timing}, out)
	invoke := &kv.Invoke{Op: kv.Op{Kind: kv.Append, Key: "x", Value: "a"}}
	reply := kv.Reply{Client: 1}
	deliver := &kv.ClientDeliver{From: 1, Reply: &reply}
	b.ReportAllocs()
	for b.Loop() {
		out.Reset()
		c.Step(invoke, out)
		reply.Seq++
		out.Reset()
		c.Step(deliver, out)
		if len(out.Done) != 1 {
			b.Fatalf("got %v results, want 1", len(out.Done))
		}
	}
}
