package cluster

import (
	"fmt"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// ruleProbe is a machine with three rules. In each step, "state" changes its state, "effect" causes an effect, and
// "idle" does nothing.
type ruleProbe struct {
	without      []string
	steps, count int
}

func (p *ruleProbe) step(ev any) (effects int) {
	switch ev := ev.(type) {
	case *raft.SetRules:
		p.without = ev.Without
		return 0
	case *kv.SetRules:
		p.without = ev.Without
		return 0
	case *raft.Start:
		p.without = ev.Without
	case *kv.ServerStart:
		p.without = ev.Without
	case *kv.ClientStart:
		p.without = ev.Without
	}

	p.steps++
	if !slices.Contains(p.without, "state") {
		p.count++
	}
	if slices.Contains(p.without, "effect") {
		return 0
	}
	return 1
}

func (p *ruleProbe) AppendState(b []byte) []byte { return fmt.Append(b, *p) }

type (
	probeNode    struct{ ruleProbe }
	probeService struct{ ruleProbe }
	probeClient  struct{ ruleProbe }
)

func (p *probeNode) Clone() raft.Machine { return new(*p) }
func (p *probeService) Clone() kv.Server { return new(*p) }
func (p *probeClient) Clone() kv.Client  { return new(*p) }

func (*probeNode) Inspect(*raft.Status)        {}
func (*probeService) Inspect(*kv.ServerStatus) {}
func (*probeClient) Inspect(*kv.ClientStatus)  {}

func (p *probeNode) Step(ev raft.Event, out *raft.Effects) { out.Saves = make([]raft.Save, p.step(ev)) }

func (p *probeService) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	out.Reads = make([]raft.Read, p.step(ev))
}

func (p *probeClient) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	out.Done = make([]kv.Result, p.step(ev))
}

// rerunProbe starts a machine in event 1, steps it twice in event 2, and switches all its rules on in event 3.
func rerunProbe(r *ruleRerun, machine string, rules *switches) *ruleProbe {
	var code Code
	code.Raft.Rules = []raft.Rule{{Name: "state"}, {Name: "effect"}, {Name: "idle"}}
	code.Raft.New = func() raft.Machine { return new(probeNode) }
	code.Server.New = func() kv.Server { return new(probeService) }
	code.Client.New = func() kv.Client { return new(probeClient) }
	events := []netsim.EventID{1, 2, 2, 3}
	in := func(step int) *system { return &system{code: code, rules: *rules, event: events[step]} }
	off := rules.allOff()

	switch machine {
	case "node":
		m := new(probeNode)
		for i, ev := range []raft.Event{&raft.Start{Without: off}, &raft.Saved{}, &raft.Saved{}, &raft.SetRules{}} {
			r.stepRaft(in(i), m, ev, new(raft.Effects))
		}
		return &m.ruleProbe
	case "service":
		m := new(probeService)
		for i, ev := range []kv.ServerEvent{&kv.ServerStart{Without: off}, &kv.Applied{}, &kv.Applied{}, &kv.SetRules{}} {
			r.stepService(in(i), m, ev, new(kv.ServerEffects))
		}
		return &m.ruleProbe
	}
	m := new(probeClient)
	for i, ev := range []kv.ClientEvent{&kv.ClientStart{Without: off}, &kv.Invoke{}, &kv.Invoke{}, &kv.SetRules{}} {
		r.stepClient(in(i), m, ev, new(kv.ClientEffects))
	}
	return &m.ruleProbe
}

func TestRerunFindsTheRulesThatChangeAStep(t *testing.T) {
	for name, test := range map[string]struct {
		rerun       ruleRerun
		rules       switches
		differences []Difference
		departures  []netsim.EventID
	}{
		"each rule counts once in an event": {
			rerun:       ruleRerun{selects: func(netsim.EventID) bool { return true }},
			rules:       switches{without: []string{"state", "idle", "effect"}},
			differences: []Difference{{Event: 1, Rule: "state"}, {Event: 1, Rule: "effect"}, {Event: 2, Rule: "state"}, {Event: 2, Rule: "effect"}},
		},
		"only selected events count, and the bug stays secret": {
			rerun:       ruleRerun{selects: func(event netsim.EventID) bool { return event == 2 }},
			rules:       switches{bug: "state", without: []string{"idle", "effect"}},
			differences: []Difference{{Event: 2, Rule: "effect"}},
		},
		"twins find the bug": {
			rerun:      ruleRerun{twins: true},
			rules:      switches{bug: "effect", without: []string{"state"}},
			departures: []netsim.EventID{1, 2},
		},
		"twins ignore the other rules": {
			rerun: ruleRerun{twins: true},
			rules: switches{bug: "idle", without: []string{"state", "effect"}},
		},
	} {
		for _, machine := range []string{"node", "service", "client"} {
			t.Run(name+"/"+machine, func(t *testing.T) {
				r := test.rerun.clone()
				probe := rerunProbe(&r, machine, &test.rules)
				if !slices.Equal(r.differences, test.differences) {
					t.Errorf("disabled rules that would change a step: got %+v, want %+v", r.differences, test.differences)
				}
				if !slices.Equal(r.departures, test.departures) {
					t.Errorf("events in which the bug changes a step: got %v, want %v", r.departures, test.departures)
				}
				expect.Equal(t, "steps of the original machine (reruns must use copies)", probe.steps, 3)
				expect.Equal(t, `steps of the original machine with the disabled rule "state" on`, probe.count, 0)
			})
		}
	}
}
