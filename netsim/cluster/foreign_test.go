package cluster_test

import (
	"math"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// onTimer adds something to the first timeout of a server.
func onTimer(then func(out *raft.Effects)) cluster.Code {
	return spoilt(func(_ raft.ID, ev raft.Event, out *raft.Effects) {
		if _, ok := ev.(*raft.TimerFired); ok {
			then(out)
		}
	})
}

func onStart(then func(id raft.ID, out *raft.Effects)) cluster.Code {
	return spoilt(func(id raft.ID, ev raft.Event, out *raft.Effects) {
		if _, ok := ev.(*raft.Start); ok {
			then(id, out)
		}
	})
}

func timer(lo, hi time.Duration) cluster.Code {
	return onStart(func(_ raft.ID, out *raft.Effects) {
		out.Timers = append(out.Timers, raft.Timer{Key: 7, Min: lo, Max: hi})
	})
}

func TestAServerThatBreaksTheContractIsStopped(t *testing.T) {
	save := func(sv raft.Save) cluster.Code {
		return onStart(func(_ raft.ID, out *raft.Effects) { out.Saves = append(out.Saves, sv) })
	}
	none := ours()
	none.Raft.New = func() raft.Machine { return nil }
	for name, c := range map[string]struct {
		code cluster.Code
		want string
	}{
		"a panic at the start": {onStart(func(raft.ID, *raft.Effects) { panic("ouch") }), "panic: ouch (foreign_test.go:"},
		"a panic later":        {onTimer(func(*raft.Effects) { panic("ouch") }), "panic: ouch"},
		"no machine":           {none, "panic: runtime error: invalid memory address"},
		"a nil message":        {onStart(func(_ raft.ID, out *raft.Effects) { out.Sends = append(out.Sends, raft.Send{To: 2}) }), "sent a nil message"},
		"a message that is a nil pointer": {onTimer(func(out *raft.Effects) {
			out.Sends = append(out.Sends, raft.Send{To: 2, Msg: (*raft.RequestVote)(nil)})
		}), "panic: runtime error"},
		"a message to itself":        {onStart(func(id raft.ID, out *raft.Effects) { out.SendRequestVote(id, 0, raft.RequestVote{}) }), "sent RequestVote to s"},
		"a message to nobody":        {onTimer(func(out *raft.Effects) { out.SendRequestVote(0, 0, raft.RequestVote{}) }), "sent RequestVote to 0, which isn't a server"},
		"a message to an unknown ID": {onTimer(func(out *raft.Effects) { out.SendRequestVote(99, 0, raft.RequestVote{}) }), "sent RequestVote to s99"},
		"a wrong save number":        {save(raft.Save{Seq: 3}), "gave a save the number 3, but the next number must be 1"},
		"a save that leaves a gap":   {save(raft.Save{Seq: 1, From: 5, Entries: []raft.Entry{{Index: 5}}}), "saved entries from index 5 on, but its log ends at 0"},
		"entries without Save.From":  {save(raft.Save{Seq: 1, Entries: []raft.Entry{{Index: 1}}}), "with Save.From set to 0"},
		"an entry out of place":      {save(raft.Save{Seq: 1, From: 1, Entries: []raft.Entry{{Index: 2}}}), "saved an entry with Index 2 at position 1 in its log"},
		"a save never asked for":     {onStart(func(_ raft.ID, out *raft.Effects) { out.SendRequestVote(2, 9, raft.RequestVote{}) }), "waited for save 9, which it never asked for"},
		"an apply for no save":       {onStart(func(_ raft.ID, out *raft.Effects) { out.Applies = append(out.Applies, raft.Apply{After: 9}) }), "waited for save 9"},
		"an answer for no save":      {onStart(func(_ raft.ID, out *raft.Effects) { out.Answers = append(out.Answers, raft.Answer{After: 9}) }), "waited for save 9"},
		"a negative timer":           {timer(-time.Second, time.Second), `set the timer "timer 7" to -1s..1s`},
		"a timer with Min above Max": {timer(2*time.Second, time.Second), "to 2s..1s"},
		"a timer of zero length":     {timer(0, 0), "to 0s..0s"},
		"replies to nobody": {oddServers(func(ev kv.ServerEvent, out *kv.ServerEffects) {
			if _, ok := ev.(*kv.Applied); ok {
				out.Reply(kv.Reply{Client: 99})
			}
		}), "answered a client that does not exist"},
		// A number that does not fit into an int of 32 bits.
		"replies to a client beyond 32 bits": {oddServers(func(ev kv.ServerEvent, out *kv.ServerEffects) {
			if _, ok := ev.(*kv.Applied); ok {
				out.Reply(kv.Reply{Client: 1<<31 + 5})
			}
		}), "answered a client that does not exist"},
		"a reply that is nil": {oddServers(func(ev kv.ServerEvent, out *kv.ServerEffects) {
			if _, ok := ev.(*kv.Applied); ok {
				out.Replies = append(out.Replies, nil)
			}
		}), "answered a client that does not exist"},
		"endless proposals": {oddServers(func(ev kv.ServerEvent, out *kv.ServerEffects) {
			if _, ok := ev.(*kv.Answered); ok {
				out.Proposals = append(out.Proposals, raft.Proposal{Handle: 77})
			}
		}), "endless loop: it kept proposing"},
		"a service that panics": {oddServers(func(ev kv.ServerEvent, _ *kv.ServerEffects) {
			if _, ok := ev.(*kv.Answered); ok {
				panic("ouch")
			}
		}), "panic: ouch"},
	} {
		t.Run(name, func(t *testing.T) {
			s := openCode(t, c.code, config(nil), cluster.Options{Narrate: true, VerifyMessages: true})
			pass(s, 2000)
			expect.Contains(t, "contract violations", violationsOf(s, check.Contract), c.want)
			var v cluster.View
			s.View(&v)
			var failures []string
			for i := range v.Servers {
				if sv := &v.Servers[i]; !sv.Up {
					failures = append(failures, sv.Failed)
				}
			}
			expect.Contains(t, "failures of the servers that the view shows as down", strings.Join(failures, "\n"), c.want)
			// Restarts, clones and the verdict still work.
			if _, err := s.Do("restart all"); err != nil {
				t.Errorf("restart all failed: %v", err)
			}
			pass(s.Clone(), 2500)
			s.Final()
		})
	}
}

func TestTheOthersGoOnWithoutAServerThatPanics(t *testing.T) {
	code := spoilt(func(id raft.ID, ev raft.Event, _ *raft.Effects) {
		if _, ok := ev.(*raft.Deliver); ok && id == 2 {
			panic("ouch")
		}
	})
	s := openCode(t, code, config(nil), cluster.Options{})
	pass(s, 5000)
	v := s.Final()
	if len(v.Violations) != 1 {
		t.Fatalf("got %d violations, want only S2's panic: %+v", len(v.Violations), v.Violations)
	}
	expect.Equal(t, "blamed server", v.Violations[0].Server, 2)
	expect.Equal(t, "progress", v.Progress, check.Yes)
}

func TestStoppedMajorityCausesNoProgressViolation(t *testing.T) {
	code := spoilt(func(id raft.ID, ev raft.Event, _ *raft.Effects) {
		if _, ok := ev.(*raft.Deliver); ok && id <= 3 {
			panic("ouch")
		}
	})
	s := openCode(t, code, config(nil), cluster.Options{})
	pass(s, 8000)
	expect.Equal(t, "progress violations", violationsOf(s, check.Progress), "")
}

func TestStoppedServerRestartsWithoutItsPendingEffects(t *testing.T) {
	// The service panics while it applies entries after a completed save.
	panics := 0
	code := oddServers(func(ev kv.ServerEvent, _ *kv.ServerEffects) {
		if a, ok := ev.(*kv.Applied); ok && len(a.Entries) > 0 && a.Entries[0].Index > 5 && panics == 0 {
			panics++
			panic("ouch")
		}
	})
	s := openCode(t, code, config(func(c *script.Config) { c.Servers, c.Disk = 1, 3*time.Millisecond }), cluster.Options{})
	pass(s, 3000)
	do(t, s, "restart s1")
	pass(s, 6000)
	v := s.Final()
	expect.Equal(t, "panics", panics, 1)
	if len(v.Violations) != 1 {
		t.Fatalf("got %d violations, want only the service's panic: %+v", len(v.Violations), v.Violations)
	}
	expect.Equal(t, "violated property", v.Violations[0].Property, check.Contract)
	expect.Equal(t, "linearizable", v.Linearizable, check.Yes)
}

func TestReleasedEffectStopsAServerOnce(t *testing.T) {
	code := puppets(func(_ raft.ID, ev raft.Event, out *raft.Effects) {
		if _, ok := ev.(*raft.Start); ok {
			e := []raft.Entry{{Term: 1, Index: 1}, {Term: 1, Index: 2}}
			out.Saves = append(out.Saves, raft.Save{Seq: 1, State: raft.HardState{Term: 1}, From: 1, Entries: e})
			out.Applies = append(out.Applies, raft.Apply{After: 1, Entries: e[:1]}, raft.Apply{After: 1, Entries: e[1:]})
			out.Answers = append(out.Answers, raft.Answer{After: 1})
		}
	})
	code.Server.New = oddServers(func(ev kv.ServerEvent, out *kv.ServerEffects) {
		if _, ok := ev.(*kv.Applied); ok {
			out.Reply(kv.Reply{Client: 99})
		}
	}).Server.New
	s := openCode(t, code, config(func(c *script.Config) { c.Servers = 1 }), cluster.Options{})
	pass(s, 100)
	expect.Equal(t, "contract violations", violationsOf(s, check.Contract), "S1: answered a client that does not exist")
}

func TestEndlessTimerIsNotAViolation(t *testing.T) {
	s := openCode(t, timer(math.MaxInt64, math.MaxInt64), config(nil), cluster.Options{})
	pass(s, 2000)
	wantNoViolation(t, s.Final())
	expect.Equal(t, "time after advancing to 2 s", s.Now(), ms(2000))
}

func TestAClientThatBreaksTheContractIsStopped(t *testing.T) {
	none := ours()
	none.Client.New = func() kv.Client { return nil }
	on := func(then func(*kv.ClientEffects)) cluster.Code {
		return oddClients(func(ev kv.ClientEvent, out *kv.ClientEffects) {
			if _, ok := ev.(*kv.Invoke); ok {
				then(out)
			}
		})
	}
	for name, c := range map[string]struct {
		code cluster.Code
		want string
	}{
		"a panic at the start": {oddClients(func(ev kv.ClientEvent, _ *kv.ClientEffects) {
			if _, ok := ev.(*kv.ClientStart); ok {
				panic("ouch")
			}
		}), "panic: ouch"},
		"a panic at an operation": {on(func(*kv.ClientEffects) { panic("ouch") }), "panic: ouch"},
		"a panic at a reply": {oddClients(func(ev kv.ClientEvent, _ *kv.ClientEffects) {
			if _, ok := ev.(*kv.ClientDeliver); ok {
				panic("ouch")
			}
		}), "panic: ouch"},
		"no machine":             {none, "panic: runtime error: invalid memory address"},
		"a negative timer":       {on(func(out *kv.ClientEffects) { out.Timers = append(out.Timers, kv.ClientTimer{Min: -1, Max: 1e9}) }), "to -1ns..1s"},
		"a timer of zero length": {on(func(out *kv.ClientEffects) { out.Timers = append(out.Timers, kv.ClientTimer{}) }), "to 0s..0s"},
		"done without asking":    {on(func(out *kv.ClientEffects) { out.Done = append(out.Done, kv.Result{Seq: 1}) }), "endless loop: it finished 1000 operations"},
		"done twice":             {on(func(out *kv.ClientEffects) { out.Done = append(out.Done, kv.Result{Seq: 1}, kv.Result{Seq: 1}) }), "finished an operation that was not outstanding"},
	} {
		t.Run(name, func(t *testing.T) {
			s := openCode(t, c.code, config(nil), cluster.Options{Narrate: true})
			pass(s, 2000)
			expect.Contains(t, "contract violations", violationsOf(s, check.Contract), c.want)
			var v cluster.View
			if s.View(&v); len(v.Clients) == 0 {
				t.Fatal("the view has no clients, want it to show the stopped ones")
			}
			expect.Contains(t, "C1's failure in the view", v.Clients[0].Failed, c.want)
			wantRefusal(t, s, "append c1 x 1", "c1 was stopped: ")
			if text, err := s.Do("fire 2 x"); err != nil || text != "0 clients append to x at once" {
				t.Errorf("`fire 2 x` gives the sentence %q and the error %v, want \"0 clients append to x at once\"", text, err)
			}
			before := s.Stats().Events
			pass(s.Clone(), 2500)
			pass(s, 2500)
			if s.Final(); s.Stats().Events == before {
				t.Error("no event happens after the clients stopped, want the servers to continue")
			}
			expect.Equal(t, "progress violations", violationsOf(s, check.Progress), "")
		})
	}
}

// liar is a machine of which one method panics.
type liar struct {
	raft.Machine
	method string
}

func (l *liar) Clone() raft.Machine {
	if l.method == "Clone" {
		panic("no copies")
	}
	return &liar{l.Machine.Clone(), l.method}
}

func (l *liar) AppendState(b []byte) []byte {
	if l.method == "AppendState" {
		panic("no state")
	}
	return l.Machine.AppendState(b)
}

type mute struct{ kv.Server }

func (m *mute) Clone() kv.Server         { return &mute{m.Server.Clone()} }
func (m *mute) Inspect(*kv.ServerStatus) { panic("no comment") }

func TestAPanicOutsideStepDoesNotEndTheProgram(t *testing.T) {
	for _, method := range []string{"Clone", "AppendState"} {
		t.Run("panic in "+method, func(t *testing.T) {
			code := ours()
			inner := code.Raft.New
			code.Raft.New = func() raft.Machine { return &liar{inner(), method} }
			s := openCode(t, code, config(nil), cluster.Options{})
			pass(s, 500)
			s.AppendState(nil)
			c := s.Clone()
			if got := violationsOf(c, check.Contract); (method == "Clone") != strings.Contains(got, "panic in Clone: no copies") {
				t.Errorf("the clone has the violations %q, want \"panic in Clone\" if and only if Clone panics", got)
			}
			pass(c, 600)
			pass(s, 600)
			if v := s.Final(); !v.OK() {
				t.Errorf("the original's verdict is %+v, want no violation", v)
			}
		})
	}
	code := ours()
	inner := code.Server.New
	code.Server.New = func() kv.Server { return &mute{inner()} }
	s := openCode(t, code, config(nil), cluster.Options{})
	pass(s, 500)
	var v cluster.View
	s.View(&v)
	expect.Equal(t, "S1's failure in the view", v.Servers[0].Failed, "panic in Inspect: no comment")
	if verdict := s.Final(); verdict.OK() {
		t.Errorf("after a panic in Inspect: got the verdict %+v, want a violation", verdict)
	}
	expect.Contains(t, "contract violations", violationsOf(s, check.Contract), "panic in Inspect: no comment")
}
