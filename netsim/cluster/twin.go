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

// usesTwins reports whether machines may have twins.
func (w *World) usesTwins() bool { return w.opt.Twins && w.bugRule != "" || w.opt.Compare != nil }

// twinRules returns the disabled rules whose effect on the current event is tested with a twin.
func (w *World) twinRules() []string {
	switch {
	case w.opt.Twins && w.bugRule != "":
		return []string{w.bugRule}
	case w.opt.Compare != nil && w.opt.Compare(w.event):
		return w.without
	}
	return nil
}

// rulesOffExcept returns the switched-off rules except one.
func (w *World) rulesOffExcept(rule string) []string {
	return slices.DeleteFunc(slices.Clone(w.rulesOff()), func(name string) bool { return name == rule })
}

// stepWithTwins steps a machine and its twins, and records the differences. twin creates and steps a
// twin with the rules in but switched off. step steps the machine. same resets a twin's rules to
// those of the machine and compares the two.
func stepWithTwins[M, E any](w *World, twin func(but []string, want *E) M, step func(), same func(t M, want *E) bool) {
	rules := w.twinRules()
	twins, wants := make([]M, len(rules)), make([]E, len(rules))
	for i, rule := range rules {
		twins[i] = twin(w.rulesOffExcept(rule), &wants[i])
	}
	step()
	for i, rule := range rules {
		if !same(twins[i], &wants[i]) {
			w.recordDifference(rule)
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
	stepWithTwins(w, func(but []string, want *raft.Effects) raft.Machine {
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
		t.Step(&raft.SetRules{Without: w.rulesOff()}, new(raft.Effects))
		return w.sameEffects(want, out) && w.sameState(t, s.raft)
	})
}

// sameState reports whether two machines are in the same state. A state has the whole log, so this reuses its memory.
func (w *World) sameState(a, b interface{ AppendState([]byte) []byte }) bool {
	w.twinStates[0] = a.AppendState(w.twinStates[0][:0])
	w.twinStates[1] = b.AppendState(w.twinStates[1][:0])
	return bytes.Equal(w.twinStates[0], w.twinStates[1])
}

// sameEffects reports whether the effects of two nodes are equal.
func (w *World) sameEffects(a, b *raft.Effects) bool {
	return equalEffects(a.Saves, b.Saves) && equalEffects(a.Timers, b.Timers) && equalEffects(a.Applies, b.Applies) &&
		equalEffects(a.Answers, b.Answers) && slices.EqualFunc(a.Sends, b.Sends, func(x, y raft.Send) bool {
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
	stepWithTwins(w, func(but []string, want *kv.ServerEffects) kv.Server {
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
		t.Step(&kv.SetRules{Without: w.rulesOff()}, new(kv.ServerEffects))
		return equalEffects(want.Proposals, out.Proposals) && equalEffects(want.Reads, out.Reads) && equalEffects(want.Replies, out.Replies) &&
			equalEffects(want.Performed, out.Performed) && equalEffects(want.Compacts, out.Compacts) && want.Refused == out.Refused &&
			w.sameState(t, s.kv)
	})
}

// stepClientTwin is stepTwin for a client.
func (w *World) stepClientTwin(c *client, ev kv.ClientEvent, out *kv.ClientEffects) {
	if _, set := ev.(*kv.SetRules); set {
		c.m.Step(ev, out)
		return
	}
	stepWithTwins(w, func(but []string, want *kv.ClientEffects) kv.Client {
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
		t.Step(&kv.SetRules{Without: w.rulesOff()}, new(kv.ClientEffects))
		return equalEffects(want.Timers, out.Timers) && equalEffects(want.Sends, out.Sends) && equalEffects(want.Done, out.Done) &&
			w.sameState(t, c.m)
	})
}

// equalEffects reports whether two lists of effects are deeply equal.
func equalEffects[T any](a, b []T) bool {
	return slices.EqualFunc(a, b, func(x, y T) bool { return reflect.DeepEqual(x, y) })
}
