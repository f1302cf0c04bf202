package blame

import (
	"cmp"
	"context"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// horizon returns the event after which [LastChance] looks for v's cause.
func horizon(v *check.Violation) netsim.EventID { return v.Event - min(v.Event, maxReplayEvents) }

// Approach advances s to v's horizon, which is the latest start for [LastChance]. In a long run this is most of the
// work, so it can be cancelled, and s can go on to a later violation.
func Approach(ctx context.Context, s *cluster.Session, v *check.Violation) error {
	for ctx.Err() == nil && s.Events() < horizon(v) && s.Step() {
	}
	return ctx.Err()
}

// LastChance returns the event and the disabled rule to blame for v: obeying the rule from that event on avoids v, but
// obeying it only afterwards doesn't. ok is false if there is no such event after v's horizon, for a stall, and for
// a run with a seeded bug, whose cause is the user's to find.
//
// start is the run at its beginning, or anywhere up to the horizon. It must keep a trace, and isn't advanced.
func LastChance(start *cluster.Session, v *check.Violation) (d cluster.Difference, ok bool) {
	if IsStall(v.Property) || start.Config().Bug != "" {
		return d, false
	}
	s := newSearch(start, v)

	// A rule can avoid v by merely delaying it. That may be the real cause: if one forbidden vote is refused, another
	// that is already in flight elects the same leader. But a harmless rule that changes some timing does it too.
	var prevent, delay []cluster.Difference
	for _, rule := range s.suspects {
		before := s.beforeLastChance(rule.Name)
		if before == nil {
			continue
		}
		// Switching a rule on can have an effect of its own: a server then saves the entries that it has skipped, for
		// example. If the switch helps only because it comes early enough for that, the next event isn't to blame.
		if !s.avoids(justBeforeNextEvent(before), rule.Name) {
			continue
		}
		chance := cluster.Difference{Event: before.Events() + 1, Rule: rule.Name, Kind: rule.Kind}
		switch {
		case !s.happensSoon(before, rule.Name):
			prevent = append(prevent, chance)
		case !s.happensSoon(s.checkpoints[0], rule.Name):
			delay = append(delay, chance)
		}
	}

	for _, chances := range [][]cluster.Difference{prevent, delay} {
		if len(chances) > 0 {
			return slices.MaxFunc(chances, func(a, b cluster.Difference) int { return cmp.Compare(a.Event, b.Event) }), true
		}
	}
	return d, false
}

// Avoids reports whether obeying rule from the given event on avoids v, which must not be a stall. start is as for
// [LastChance], and from must come after v's horizon.
func Avoids(start *cluster.Session, v *check.Violation, rule string, from netsim.EventID) bool {
	return newSearch(start, v).avoids(justBeforeNextEvent(cloneAfter(start, max(from, 1)-1)), rule)
}

// search replays the events before a violation with a disabled rule switched on.
type search struct {
	violation *check.Violation
	// checkpoints begin at the horizon, and each halves the distance to the violation. The last is one event before it.
	checkpoints []*cluster.Session
	end         *cluster.Session // the run just after the violation
	suspects    []raft.Rule      // the rules that are off at some point after the horizon, and may cause the violation
	needsFinal  bool             // only the final verdict, which is slow, finds the violation
}

func newSearch(start *cluster.Session, v *check.Violation) *search {
	s := &search{violation: v}
	run := cloneAfter(start, horizon(v))
	run.Compare(nil)
	s.addSuspects(run)

	for next := run.Events(); run.Events() < v.Event; {
		if run.Events() >= next {
			s.checkpoints = append(s.checkpoints, run.Checkpoint())
			next = (run.Events() + v.Event + 1) / 2
		}
		if !run.Step() {
			break
		}
		if hasJustDisabledRules(run) {
			s.addSuspects(run)
		}
	}

	s.end = run
	s.needsFinal = !slices.ContainsFunc(run.Judge().Quick().Violations, s.isSame)
	return s
}

func (s *search) addSuspects(run *cluster.Session) {
	for _, rule := range run.RulesOff() {
		known := slices.ContainsFunc(s.suspects, func(r raft.Rule) bool { return r.Name == rule.Name })
		if !known && mayCause(rule.Kind, s.violation.Property) {
			s.suspects = append(s.suspects, rule)
		}
	}
}

// beforeLastChance returns the run just before rule's last chance, or nil if it has none. It searches backwards,
// because most causes are recent, and their replays short.
func (s *search) beforeLastChance(rule string) *cluster.Session {
	tooLate := s.violation.Event // obeying the rule after this event doesn't help
	for _, inTime := range slices.Backward(s.checkpoints) {
		if !s.avoids(inTime, rule) {
			tooLate = inTime.Events()
			continue
		}
		for inTime.Events()+1 < tooLate {
			event := (inTime.Events() + tooLate) / 2
			middle := cloneAfter(inTime, event)
			if middle.Events() == event && s.avoids(middle, rule) {
				inTime = middle
			} else {
				tooLate = event
			}
		}
		if tooLate == s.violation.Event && s.avoids(s.end, rule) {
			return nil // the replay lacks the violation either way, as it may with nondeterministic code
		}
		return inTime
	}
	return nil
}

// avoids reports whether obeying rule from the given position on avoids the violation at its time.
func (s *search) avoids(from *cluster.Session, rule string) bool {
	return !slices.ContainsFunc(s.violationsWith(from, rule, s.violation.At), s.isSame)
}

// happensSoon reports whether the violation happens, if perhaps a little later, although rule is obeyed from the given
// position on.
func (s *search) happensSoon(from *cluster.Session, rule string) bool {
	past := from.Judge().Quick().Violations
	later := s.violationsWith(from, rule, s.violation.At.Add(slack))
	return s.countSimilar(later) > s.countSimilar(past)
}

// violationsWith runs a copy of from until end with rule on, and returns its violations.
func (s *search) violationsWith(from *cluster.Session, rule string, end netsim.Time) []check.Violation {
	run := from.Clone()
	obey(run, rule).advanceTo(end)

	verdict := run.Judge().Quick()
	if s.needsFinal {
		verdict = run.Final()
	}
	return verdict.Violations
}

// isSame reports whether a replay's violation is the one in question. Event numbers differ between replays.
func (s *search) isSame(w check.Violation) bool { return w.At == s.violation.At && s.isSimilar(w) }

func (s *search) isSimilar(w check.Violation) bool {
	v := s.violation
	return w.Property == v.Property && w.Server == v.Server && w.Index == v.Index && w.Key == v.Key
}

func (s *search) countSimilar(list []check.Violation) (n int) {
	for _, w := range list {
		if s.isSimilar(w) {
			n++
		}
	}
	return n
}
