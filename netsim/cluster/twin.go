package cluster

import (
	"bytes"
	"reflect"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// A twin is a copy of a machine in which one switched-off rule is on again. Both handle the same
// event. If their effects or states differ, that rule made the difference.

// compares reports whether machines may have twins.
func (w *World) compares() bool { return w.opt.Twins && w.hidden != "" || w.opt.Compare != nil }

// twinned returns the disabled rules whose effect on the current event is tested with a twin.
func (w *World) twinned() []string {
	switch {
	case w.opt.Twins && w.hidden != "":
		return []string{w.hidden}
	case w.opt.Compare != nil && w.opt.Compare(w.event):
		return w.without
	}
	return nil
}

// but returns the switched-off rules except one.
func (w *World) but(rule string) []string {
	return slices.DeleteFunc(slices.Clone(w.off()), func(name string) bool { return name == rule })
}

// beside steps a machine and its twins, and records the differences. twin creates and steps a
// twin with the rules in but switched off. step steps the machine. same resets a twin's rules to
// those of the machine and compares the two.
func beside[M, E any](w *World, twin func(but []string, want *E) M, step func(), same func(t M, want *E) bool) {
	rules := w.twinned()
	twins, wants := make([]M, len(rules)), make([]E, len(rules))
	for i, rule := range rules {
		twins[i] = twin(w.but(rule), &wants[i])
	}
	step()
	for i, rule := range rules {
		if !same(twins[i], &wants[i]) {
			w.depart(rule)
		}
	}
}

// SetRules needs no twins, because their rules differ by design.

// stepTwin steps a node and its twins. A Raft without rules has none: its clones may be slow.
func (w *World) stepTwin(s *server, ev raft.Event, out *raft.Effects) {
	if _, set := ev.(*raft.SetRules); set || len(w.code.Raft.Rules) == 0 {
		s.raft.Step(ev, out)
		return
	}
	beside(w, func(but []string, want *raft.Effects) raft.Machine {
		if start, first := ev.(*raft.Start); first {
			right, t := *start, w.code.Raft.New()
			right.Without = but
			t.Step(&right, want)
			return t
		}
		t := s.raft.Clone()
		t.Step(&raft.SetRules{Without: but}, want)
		t.Step(ev, want)
		return t
	}, func() { s.raft.Step(ev, out) }, func(t raft.Machine, want *raft.Effects) bool {
		t.Step(&raft.SetRules{Without: w.off()}, new(raft.Effects))
		return w.sameEffects(want, out) && bytes.Equal(t.AppendState(nil), s.raft.AppendState(nil))
	})
}

// sameEffects reports whether the effects of two nodes are equal.
func (w *World) sameEffects(a, b *raft.Effects) bool {
	return alike(a.Saves, b.Saves) && alike(a.Timers, b.Timers) && alike(a.Applies, b.Applies) &&
		alike(a.Answers, b.Answers) && slices.EqualFunc(a.Sends, b.Sends, func(x, y raft.Send) bool {
		return x.After == y.After && x.To == y.To && x.Msg.Kind() == y.Msg.Kind() &&
			bytes.Equal(x.Msg.AppendTo(nil), y.Msg.AppendTo(nil))
	})
}

// stepServerTwin is stepTwin for the service.
func (w *World) stepServerTwin(s *server, ev kv.ServerEvent, out *kv.ServerEffects) {
	if _, set := ev.(*kv.SetRules); set {
		s.kv.Step(ev, out)
		return
	}
	beside(w, func(but []string, want *kv.ServerEffects) kv.Server {
		if start, first := ev.(*kv.ServerStart); first {
			right, t := *start, w.code.Server.New()
			right.Without = but
			t.Step(&right, want)
			return t
		}
		t := s.kv.Clone()
		t.Step(&kv.SetRules{Without: but}, want)
		t.Step(ev, want)
		return t
	}, func() { s.kv.Step(ev, out) }, func(t kv.Server, want *kv.ServerEffects) bool {
		t.Step(&kv.SetRules{Without: w.off()}, new(kv.ServerEffects))
		return alike(want.Proposals, out.Proposals) && alike(want.Reads, out.Reads) && alike(want.Replies, out.Replies) &&
			alike(want.Performed, out.Performed) && alike(want.Compacts, out.Compacts) && want.Refused == out.Refused &&
			bytes.Equal(t.AppendState(nil), s.kv.AppendState(nil))
	})
}

// stepClientTwin is stepTwin for a client.
func (w *World) stepClientTwin(c *client, ev kv.ClientEvent, out *kv.ClientEffects) {
	if _, set := ev.(*kv.SetRules); set {
		c.m.Step(ev, out)
		return
	}
	beside(w, func(but []string, want *kv.ClientEffects) kv.Client {
		if start, first := ev.(*kv.ClientStart); first {
			right, t := *start, w.code.Client.New()
			right.Without = but
			t.Step(&right, want)
			return t
		}
		t := c.m.Clone()
		t.Step(&kv.SetRules{Without: but}, want)
		t.Step(ev, want)
		return t
	}, func() { c.m.Step(ev, out) }, func(t kv.Client, want *kv.ClientEffects) bool {
		t.Step(&kv.SetRules{Without: w.off()}, new(kv.ClientEffects))
		return alike(want.Timers, out.Timers) && alike(want.Sends, out.Sends) && alike(want.Done, out.Done) &&
			bytes.Equal(t.AppendState(nil), c.m.AppendState(nil))
	})
}

// alike reports whether two lists of effects are deeply equal.
func alike[T any](a, b []T) bool {
	return slices.EqualFunc(a, b, func(x, y T) bool { return reflect.DeepEqual(x, y) })
}
