// Package blame decides which of a run's disabled rules led to a violation, and in which event.
//
// A disabled rule can change many events without doing any harm. Free play switches off pre-vote, for example, which
// changes every election, but can't lose a committed entry. [LastChance] finds the one event to blame for a violation.
// A stall has no such event, so [Select] only narrows down its rules. [Search] and [Selection] do the same work in small
// steps, for a caller that must keep drawing frames.
package blame

import (
	"slices"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

const (
	// maxReplayEvents limits the length of a replay, so that an explanation doesn't take too long.
	maxReplayEvents = 20_000
	// slack is how much later a violation may happen in a replay, and count as delayed rather than prevented.
	slack = time.Second
)

// Select returns the differences in found whose rules led to the stall v. start is the run before its first event, and
// must keep a trace. Select modifies neither.
//
// It first drops the rules whose kind can't cause such a violation. In a short run, it then switches the other rules
// on one by one, and drops each rule that doesn't prevent v. If a fault such as a wiped disk caused v, none is left.
func Select(start *cluster.Session, v *check.Violation, found []cluster.Difference) []cluster.Difference {
	s := NewSelection(start, v, found)
	s.finish()
	return s.Result()
}

// Selection is [Select] in small steps. Call Work until it returns true, and then [Selection.Result].
type Selection struct {
	worker
	beginning *cluster.Session
	stall     *check.Violation
	found     []cluster.Difference

	// A harmless rule stays on in the later replays. So if either of two rules is enough to cause the stall, one is left.
	harmless, blamed []string
}

// NewSelection takes the same arguments as [Select]. The caller must not modify them until the work is done.
func NewSelection(start *cluster.Session, v *check.Violation, found []cluster.Difference) *Selection {
	var suspects []string
	for _, d := range found {
		if mayCause(d.Kind, v.Property) && !slices.Contains(suspects, d.Rule) {
			suspects = append(suspects, d.Rule)
		}
	}

	s := &Selection{beginning: start, stall: v, found: found}
	if v.Event <= maxReplayEvents {
		s.examine(suspects)
	} else {
		s.blamed = suspects
	}
	return s
}

// Result returns what [Select] would.
func (s *Selection) Result() []cluster.Difference {
	return slices.DeleteFunc(slices.Clone(s.found), func(d cluster.Difference) bool { return !slices.Contains(s.blamed, d.Rule) })
}

// examine files each of the rules as harmless or blamed.
func (s *Selection) examine(rules []string) {
	if len(rules) == 0 {
		return
	}
	on := append(slices.Clip(s.harmless), rules[0])
	s.recurs(on, func(recurred bool) {
		if recurred {
			s.harmless = on
		} else {
			s.blamed = append(s.blamed, rules[0])
		}
		s.examine(rules[1:])
	})
}

// recurs replays the run with the given rules on throughout, and tells then whether the stall still happens.
func (s *Selection) recurs(rules []string, then func(bool)) {
	run := s.clone(s.beginning)
	r := obey(run, rules...)
	isSame := func(again check.Violation) bool { return again.Property == s.stall.Property }

	s.start(r.session, r.stepsUntil(s.stall.At), func() {
		// Only the final verdict finds a stall that lasts to the end of the run.
		if slices.ContainsFunc(s.final(s.clone(run), s.stall.Property), isSame) {
			then(true)
			return
		}
		s.start(r.session, r.stepsUntil(s.stall.At.Add(slack)), func() {
			then(slices.ContainsFunc(run.Judge().Violations(), isSame))
		})
	})
}

// mayCause reports whether switching off a rule of the given kind can violate p.
func mayCause(kind raft.RuleKind, p check.Property) bool {
	switch kind {
	case raft.Cost:
		return false
	case raft.Liveness:
		return p.IsStall()
	}
	return true
}
