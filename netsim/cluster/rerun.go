package cluster

import (
	"bytes"
	"reflect"
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// To find the steps in which a switched-off rule matters, the world runs a comparison machine: a copy of
// a machine in which that rule is on again. Both handle the same event. If their effects or states differ,
// the rule made the difference. Options.Twins and Options.Compare ask for this.

// ruleRerun has the settings and the results of these second runs of a step. It sees the world only through a stepIn.
type ruleRerun struct {
	twins   bool                      // each step is compared with that of a machine without the seeded bug
	selects func(netsim.EventID) bool // see Options.Compare

	departures  []netsim.EventID // see World.Departures
	differences []Difference     // see World.Differences
	states      [2][]byte        // the memory of sameState
}

// stepIn has the facts about the world that a ruleRerun needs for one step.
type stepIn struct {
	code  *Code
	rules *switches
	event netsim.EventID
}

func (w *World) stepIn() stepIn { return stepIn{code: &w.code, rules: &w.rules, event: w.event} }

func (r *ruleRerun) clone() ruleRerun {
	return ruleRerun{twins: r.twins, selects: r.selects, departures: slices.Clone(r.departures), differences: slices.Clone(r.differences)}
}

// active reports whether any step may need a comparison machine.
func (r *ruleRerun) active() bool { return r.twins || r.selects != nil }

// comparedRules returns the switched-off rules that need a comparison machine in the current event.
func (r *ruleRerun) comparedRules(in stepIn) []string {
	switch {
	case r.twins:
		return []string{in.rules.bug}
	case r.selects != nil && r.selects(in.event):
		return in.rules.without
	}
	return nil
}

// record records that a machine differs from its comparison machine for a rule in the current event.
func (r *ruleRerun) record(in stepIn, rule string) {
	if rule == in.rules.bug {
		if n := len(r.departures); n == 0 || r.departures[n-1] != in.event {
			r.departures = append(r.departures, in.event)
		}
		return
	}

	// An event can have several steps. It has at most one difference for each rule, so those are the last ones.
	d := Difference{Event: in.event, Rule: rule}
	recent := r.differences[max(0, len(r.differences)-len(in.rules.without)):]
	if !slices.Contains(recent, d) {
		r.differences = append(r.differences, d)
	}
}

// stepAndCompare steps a machine and its comparison machines, and records the differences.
//
// stepCopy creates and steps a comparison machine without the given rules. step steps the machine itself.
// same resets the rules of a comparison machine to those of the machine, and compares the two.
func stepAndCompare[M, E any](r *ruleRerun, in stepIn, stepCopy func(without []string, want *E) M, step func(), same func(other M, want *E) bool) {
	rules := r.comparedRules(in)
	copies := make([]M, len(rules))
	wants := make([]E, len(rules))
	for i, rule := range rules {
		copies[i] = stepCopy(in.rules.allOffExcept(rule), &wants[i])
	}

	step()
	for i, rule := range rules {
		if !same(copies[i], &wants[i]) {
			r.record(in, rule)
		}
	}
}

// The event SetRules is not compared, because the rules of the two machines differ by design.

// stepRaft steps a node and its comparison machines. A Raft without rules has none: its clones may be slow.
func (r *ruleRerun) stepRaft(in stepIn, m raft.Machine, ev raft.Event, out *raft.Effects) {
	if _, setsRules := ev.(*raft.SetRules); setsRules || len(in.code.Raft.Rules) == 0 {
		m.Step(ev, out)
		return
	}

	stepCopy := func(without []string, want *raft.Effects) raft.Machine {
		if start, isStart := ev.(*raft.Start); isStart {
			other := in.code.Raft.New()
			withRule := *start
			withRule.Without = without
			other.Step(&withRule, want)
			return other
		}
		other := m.Clone()
		other.Step(&raft.SetRules{Without: without}, want)
		other.Step(ev, want)
		return other
	}
	step := func() { m.Step(ev, out) }
	same := func(other raft.Machine, want *raft.Effects) bool {
		other.Step(&raft.SetRules{Without: in.rules.allOff()}, new(raft.Effects))
		return sameEffects(want, out) && r.sameState(other, m)
	}
	stepAndCompare(r, in, stepCopy, step, same)
}

// sameState reports whether two machines are in the same state. A state has the whole log, so this reuses its memory.
func (r *ruleRerun) sameState(a, b interface{ AppendState([]byte) []byte }) bool {
	r.states[0] = a.AppendState(r.states[0][:0])
	r.states[1] = b.AppendState(r.states[1][:0])
	return bytes.Equal(r.states[0], r.states[1])
}

// sameEffects reports whether the effects of two nodes are equal.
func sameEffects(a, b *raft.Effects) bool {
	return equalEffects(a.Saves, b.Saves) &&
		equalEffects(a.Timers, b.Timers) &&
		equalEffects(a.Applies, b.Applies) &&
		equalEffects(a.Answers, b.Answers) &&
		slices.EqualFunc(a.Sends, b.Sends, sameSend)
}

// sameSend reports whether two sends are equal. It compares their messages by their encodings.
func sameSend(a, b raft.Send) bool {
	return a.After == b.After && a.To == b.To && a.Msg.Kind() == b.Msg.Kind() &&
		bytes.Equal(a.Msg.AppendTo(nil), b.Msg.AppendTo(nil))
}

// stepService is stepRaft for the service.
func (r *ruleRerun) stepService(in stepIn, m kv.Server, ev kv.ServerEvent, out *kv.ServerEffects) {
	if _, setsRules := ev.(*kv.SetRules); setsRules {
		m.Step(ev, out)
		return
	}

	stepCopy := func(without []string, want *kv.ServerEffects) kv.Server {
		if start, isStart := ev.(*kv.ServerStart); isStart {
			other := in.code.Server.New()
			withRule := *start
			withRule.Without = without
			other.Step(&withRule, want)
			return other
		}
		other := m.Clone()
		other.Step(&kv.SetRules{Without: without}, want)
		other.Step(ev, want)
		return other
	}
	step := func() { m.Step(ev, out) }
	same := func(other kv.Server, want *kv.ServerEffects) bool {
		other.Step(&kv.SetRules{Without: in.rules.allOff()}, new(kv.ServerEffects))
		return equalEffects(want.Proposals, out.Proposals) && equalEffects(want.Reads, out.Reads) && equalEffects(want.Replies, out.Replies) &&
			equalEffects(want.Performed, out.Performed) && equalEffects(want.Compacts, out.Compacts) && want.Refused == out.Refused &&
			r.sameState(other, m)
	}
	stepAndCompare(r, in, stepCopy, step, same)
}

// stepClient is stepRaft for a client.
func (r *ruleRerun) stepClient(in stepIn, m kv.Client, ev kv.ClientEvent, out *kv.ClientEffects) {
	if _, setsRules := ev.(*kv.SetRules); setsRules {
		m.Step(ev, out)
		return
	}

	stepCopy := func(without []string, want *kv.ClientEffects) kv.Client {
		if start, isStart := ev.(*kv.ClientStart); isStart {
			other := in.code.Client.New()
			withRule := *start
			withRule.Without = without
			other.Step(&withRule, want)
			return other
		}
		other := m.Clone()
		other.Step(&kv.SetRules{Without: without}, want)
		other.Step(ev, want)
		return other
	}
	step := func() { m.Step(ev, out) }
	same := func(other kv.Client, want *kv.ClientEffects) bool {
		other.Step(&kv.SetRules{Without: in.rules.allOff()}, new(kv.ClientEffects))
		return equalEffects(want.Timers, out.Timers) && equalEffects(want.Sends, out.Sends) && equalEffects(want.Done, out.Done) &&
			r.sameState(other, m)
	}
	stepAndCompare(r, in, stepCopy, step, same)
}

// equalEffects reports whether two lists of effects are deeply equal.
func equalEffects[T any](a, b []T) bool {
	return slices.EqualFunc(a, b, func(x, y T) bool { return reflect.DeepEqual(x, y) })
}
