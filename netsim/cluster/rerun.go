package cluster

import (
	"bytes"
	"reflect"
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// To find the steps in which a disabled rule matters, the world runs a comparison machine: a copy of a machine with
// that rule switched back on. Both handle the same event, and any difference in their effects or state is due to the
// rule. Options.Twins and Options.Compare enable this.
//
// A rule is switched off either openly by the user (rules.without) or secretly by a seeded bug (rules.bug).

// ruleRerun holds the settings and results of these comparisons.
type ruleRerun struct {
	twins   bool                      // compare every step with a machine that lacks the seeded bug
	selects func(netsim.EventID) bool // see Options.Compare

	departures  []netsim.EventID // see World.Departures
	differences []Difference     // see World.Differences
	states      [2][]byte        // buffers for sameState
}

func (r *ruleRerun) clone() ruleRerun {
	return ruleRerun{twins: r.twins, selects: r.selects, departures: slices.Clone(r.departures), differences: slices.Clone(r.differences)}
}

// active reports whether any step may need a comparison machine.
func (r *ruleRerun) active() bool { return r.twins || r.selects != nil }

// comparedRules returns the switched-off rules that need a comparison machine in the current event.
func (r *ruleRerun) comparedRules(sys *system, ev any) []string {
	switch ev.(type) {
	case *raft.SetRules, *kv.SetRules:
		return nil // the rules of the two machines differ by design
	}
	switch {
	case r.twins:
		return []string{sys.rules.bug}
	case r.selects != nil && r.selects(sys.event):
		return sys.rules.without
	}
	return nil
}

// record notes that rule made a difference in the current event.
func (r *ruleRerun) record(sys *system, rule string) {
	if rule == sys.rules.bug {
		if n := len(r.departures); n == 0 || r.departures[n-1] != sys.event {
			r.departures = append(r.departures, sys.event)
		}
		return
	}

	// An event can span several steps, but gets at most one difference per rule, so only the tail can hold a duplicate.
	d := Difference{Event: sys.event, Rule: rule}
	for declared := range sys.code.effectiveRules {
		if declared.Name == rule {
			d.Kind = declared.Kind
		}
	}
	recent := r.differences[max(0, len(r.differences)-len(sys.rules.without)):]
	if !slices.Contains(recent, d) {
		r.differences = append(r.differences, d)
	}
}

// machine is a node, a service or a client. M is its own type.
type machine[M, Event, Effects any] interface {
	Step(Event, *Effects)
	Clone() M
	AppendState([]byte) []byte
}

// stepAndCompare steps m and its comparison machines, and records any differences. create returns a new machine of the
// same kind, and setRules builds the event that tells it which rules are off.
func stepAndCompare[M machine[M, Event, Effects], Event, Effects any](
	r *ruleRerun, sys *system, m M, ev Event, out *Effects,
	create func() M, setRules func(off []string) Event, sameEffects func(a, b *Effects) bool,
) {
	rules := r.comparedRules(sys, ev)
	others := make([]M, len(rules))
	effects := make([]Effects, len(rules))
	for i, rule := range rules {
		off := sys.rules.allOffExcept(rule)
		if start, isStart := startWithout(ev, off).(Event); isStart {
			others[i] = create()
			others[i].Step(start, &effects[i])
		} else {
			others[i] = m.Clone()
			others[i].Step(setRules(off), &effects[i])
			others[i].Step(ev, &effects[i])
		}
	}

	m.Step(ev, out)
	for i, rule := range rules {
		others[i].Step(setRules(sys.rules.allOff()), new(Effects)) // the rules are part of the state
		if !sameEffects(&effects[i], out) || !r.sameState(others[i], m) {
			r.record(sys, rule)
		}
	}
}

// startWithout returns a copy of a start event in which the given rules are off. For other events, it returns nil.
func startWithout(ev any, off []string) any {
	switch ev := ev.(type) {
	case *raft.Start:
		start := *ev
		start.Without = off
		return &start
	case *kv.ServerStart:
		start := *ev
		start.Without = off
		return &start
	case *kv.ClientStart:
		start := *ev
		start.Without = off
		return &start
	}
	return nil
}

// stepRaft steps a node and its comparison machines. A Raft without rules isn't compared, since cloning it may be slow.
func (r *ruleRerun) stepRaft(sys *system, m raft.Machine, ev raft.Event, out *raft.Effects) {
	if len(sys.code.Raft.Rules) == 0 {
		m.Step(ev, out)
		return
	}
	setRules := func(off []string) raft.Event { return &raft.SetRules{Without: off} }
	stepAndCompare(r, sys, m, ev, out, sys.code.Raft.New, setRules, sameRaftEffects)
}

func (r *ruleRerun) stepService(sys *system, m kv.Server, ev kv.ServerEvent, out *kv.ServerEffects) {
	setRules := func(off []string) kv.ServerEvent { return &kv.SetRules{Without: off} }
	stepAndCompare(r, sys, m, ev, out, sys.code.Server.New, setRules, sameServiceEffects)
}

func (r *ruleRerun) stepClient(sys *system, m kv.Client, ev kv.ClientEvent, out *kv.ClientEffects) {
	setRules := func(off []string) kv.ClientEvent { return &kv.SetRules{Without: off} }
	stepAndCompare(r, sys, m, ev, out, sys.code.Client.New, setRules, sameClientEffects)
}

// sameState reports whether two machines are in the same state. It reuses its buffers, because a state includes the
// whole log.
func (r *ruleRerun) sameState(a, b interface{ AppendState([]byte) []byte }) bool {
	r.states[0] = a.AppendState(r.states[0][:0])
	r.states[1] = b.AppendState(r.states[1][:0])
	return bytes.Equal(r.states[0], r.states[1])
}

// sameRaftEffects and the next two functions compare field by field, because the effect structs also hold scratch
// memory.
func sameRaftEffects(a, b *raft.Effects) bool {
	return equalEffects(a.Saves, b.Saves) &&
		equalEffects(a.Timers, b.Timers) &&
		equalEffects(a.Applies, b.Applies) &&
		equalEffects(a.Answers, b.Answers) &&
		slices.EqualFunc(a.Sends, b.Sends, sameSend)
}

func sameServiceEffects(a, b *kv.ServerEffects) bool {
	return equalEffects(a.Proposals, b.Proposals) && equalEffects(a.Reads, b.Reads) && equalEffects(a.Replies, b.Replies) &&
		equalEffects(a.Performed, b.Performed) && equalEffects(a.Compacts, b.Compacts) && a.Refused == b.Refused
}

func sameClientEffects(a, b *kv.ClientEffects) bool {
	return equalEffects(a.Timers, b.Timers) && equalEffects(a.Sends, b.Sends) && equalEffects(a.Done, b.Done)
}

// sameSend compares two sends, using their messages' encodings.
func sameSend(a, b raft.Send) bool {
	return a.After == b.After && a.To == b.To && a.Msg.Kind() == b.Msg.Kind() &&
		bytes.Equal(a.Msg.AppendTo(nil), b.Msg.AppendTo(nil))
}

func equalEffects[T any](a, b []T) bool {
	return slices.EqualFunc(a, b, func(x, y T) bool { return reflect.DeepEqual(x, y) })
}
