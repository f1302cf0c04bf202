package rule

import (
	"iter"
	"math"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Switching a rule back on doesn't repair the harm that was done without it. So the cause of a violation is in the
// run's history, and not in its present switches.

// IsDamage reports whether v is permanent, unlike a stall.
func IsDamage(v check.Violation) bool { return !v.Property.IsStall() }

// MayLeadTo reports whether later can be a mere consequence of earlier. Damage can lead to anything, but a stall only
// to further stalls.
func MayLeadTo(earlier, later check.Violation) bool { return IsDamage(earlier) || !IsDamage(later) }

// LastSwitchedOff returns the number of events before the latest action that switched off a rule other than a harmless
// one, or 0. performed must yield the newest action first.
func LastSwitchedOff(performed iter.Seq2[int, script.Step]) netsim.EventID {
	for _, step := range performed {
		if without, ok := step.Action.(script.Without); ok && slices.ContainsFunc(without.Rules, isNeeded) {
			return step.Event
		}
	}
	return 0
}

// Lapse is a part of a run in which a rule was off.
type Lapse struct {
	Rule raft.Rule
	// Start is the action that switched the rule off, with the time and event count at which it happened. It's zero if
	// the rule was off from the beginning, or a "when" switched it off.
	Start script.Step

	end netsim.EventID // the number of events before the rule was switched on again, or stillOff
}

const stillOff = netsim.EventID(math.MaxUint64)

// mayCause reports whether the lapse began before v, and its rule guards against that kind of violation.
func (l Lapse) mayCause(v check.Violation) bool {
	guards := l.Rule.Kind == raft.Safety || (l.Rule.Kind == raft.Liveness && !IsDamage(v))
	return guards && l.Start.Event < v.Event
}

// lapseList holds a run's lapses.
type lapseList struct {
	rules  []raft.Rule
	lapses []Lapse
}

// open returns the index of the named rule's unfinished lapse, or -1.
func (list *lapseList) open(name string) int {
	return slices.IndexFunc(list.lapses, func(l Lapse) bool { return l.Rule.Name == name && l.end == stillOff })
}

func (list *lapseList) switchOff(names []string, step script.Step) {
	for _, r := range list.rules {
		if slices.Contains(names, r.Name) && list.open(r.Name) < 0 {
			list.lapses = append(list.lapses, Lapse{Rule: r, Start: step, end: stillOff})
		}
	}
}

func (list *lapseList) switchOn(names []string, step script.Step) {
	for _, name := range names {
		if i := list.open(name); i >= 0 {
			list.lapses[i].end = step.Event
		}
	}
}

// add records an action. Call it for each action, oldest first.
func (list *lapseList) add(step script.Step) {
	switch a := step.Action.(type) {
	case script.Without:
		list.switchOff(a.Rules, step)
	case script.With:
		list.switchOn(a.Rules, step)
	}
}

// ruleNames returns the rules of the lapses, without repeats.
func ruleNames(lapses []Lapse) (names []string) {
	for _, l := range lapses {
		if !slices.Contains(names, l.Rule.Name) {
			names = append(names, l.Rule.Name)
		}
	}
	return names
}

// indexOfRule returns the index of the named rule's first lapse, or -1.
func indexOfRule(lapses []Lapse, name string) int {
	return slices.IndexFunc(lapses, func(l Lapse) bool { return l.Rule.Name == name })
}
