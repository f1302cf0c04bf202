package rulelist_test

import (
	"errors"
	"reflect"
	"testing"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/dialog/rulelist"
	"raftarium/viz/internal/rule"
	"raftarium/viz/internal/widget/widgettest"
)

func TestEachRuleHasOneTopic(t *testing.T) {
	code := builtin.Code()
	rules := append(code.Rules(), raft.Rule{Name: "new"})
	listed := map[string]int{}
	for _, g := range rulelist.ByTopic(rules) {
		for _, r := range g.Rules {
			listed[r.Name]++
			if r.Name == "new" {
				expect.Equal(t, "the topic of an unknown rule", g.Name, "Other rules")
			} else if g.Name == "Other rules" {
				t.Errorf("the rule %q is under 'Other rules', want it assigned to a topic in topics.go", r.Name)
			}
		}
	}
	for _, r := range rules {
		expect.Equal(t, "the number of topics that list the rule "+r.Name, listed[r.Name], 1)
	}
}

type emptyLibrary struct{}

func (emptyLibrary) Find(string) (*scenarios.Scenario, error) { return nil, errors.New("not found") }

func TestASwitchAndAPresetChangeOnlyWhatDiffers(t *testing.T) {
	code := builtin.Code()
	first := rulelist.ByTopic(code.Rules())[0].Rules[0].Name
	in := &rulelist.In{
		Switches: rule.Switches{Rules: code.Rules(), View: &cluster.View{Without: []string{first}}},
		State:    new(rulelist.State),
		Library:  emptyLibrary{},
		Lesson:   func(string) (string, bool) { return "", false },
	}
	in.State.Show(first)
	s := widgettest.New(t, nil, func(s *widgettest.Screen) { rulelist.Draw(s.Surface, s.Dialog, in) })

	on := script.With{Rules: []string{first}}
	if got := s.Press("rule/" + first); !reflect.DeepEqual(got, on) {
		t.Errorf("pressing the switch of the rule %q, which is off, gives the action %v, want %v", first, got, on)
	}
	want := []script.Action{on, script.Without{Rules: rule.BeyondFigure2(code.Rules())}}
	if got := s.Press("preset/figure2").(rulelist.Preset).Actions; !reflect.DeepEqual(got, want) {
		t.Errorf("with only %q off, the Figure 2 preset's actions:\n got %q\nwant %q", first, got, want)
	}
}
