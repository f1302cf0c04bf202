package cluster

import (
	"slices"

	"raftarium/raft"
)

// switches says which rules are off. It never changes a list in place, because machines, views and clones may refer
// to the old one.
type switches struct {
	declared []string // the names of all rules of the code
	bug      string   // the rule that the seeded bug switches off in secret, or ""
	without  []string // the rules that are openly switched off
	// wasOff is a rule that the proofs need and that has been off, or "". Its effects can outlast the switch.
	wasOff string
}

func newSwitches(code *Code, bug string, without []string) switches {
	s := switches{declared: code.RuleNames(), bug: bug, without: slices.Clone(without)}
	s.noteRulesOff(code)
	return s
}

// set switches rules off or on.
func (s *switches) set(code *Code, rules []string, off bool) {
	for _, r := range rules {
		i := slices.Index(s.without, r)
		switch {
		case off && i < 0:
			s.without = append(slices.Clip(s.without), r)
		case !off && i >= 0:
			s.without = slices.Delete(slices.Clone(s.without), i, i+1)
		}
	}
	s.noteRulesOff(code)
}

// noteRulesOff updates wasOff.
func (s *switches) noteRulesOff(code *Code) {
	for i := range code.Raft.Rules {
		r := &code.Raft.Rules[i]
		protectsLogs := r.Kind == raft.Safety && r.Needs != raft.NeedsReads
		if protectsLogs && slices.Contains(s.without, r.Name) {
			s.wasOff = r.Name
		}
	}
}

// allOff returns all rules that are switched off, including that of the seeded bug.
func (s *switches) allOff() []string {
	if s.bug == "" {
		return s.without
	}
	return append(slices.Clip(s.without), s.bug)
}

// allOffExcept returns the switched-off rules except one.
func (s *switches) allOffExcept(rule string) []string {
	return slices.DeleteFunc(slices.Clone(s.allOff()), func(name string) bool { return name == rule })
}

func (s *switches) declares(rule string) bool { return slices.Contains(s.declared, rule) }

// isOn reports whether the code has a rule, and neither the user nor a seeded bug has switched it off.
func (s *switches) isOn(rule string) bool {
	return s.declares(rule) && rule != s.bug && !slices.Contains(s.without, rule)
}
