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
	s := NewSearch(start, v)
	s.mayBlock = true
	s.finish()
	return s.Result()
}

// Search is [LastChance] in small steps. Call Work until it returns true, and then [Search.Result].
//
// Unlike LastChance, it finds nothing for a wrong result that only the final verdict proves. Each replay would have to
// repeat that proof, which can take a second and can't pause.
//
// It replays the events before the violation with one disabled rule switched on. Each rule goes through scanBack,
// bisect, confirm and classify, any of which may drop the rule and continue with examineNextRule.
type Search struct {
	worker
	violation *check.Violation
	mayBlock  bool // the caller draws no frames, so a step may take any time

	// Results of survey.
	// checkpoints begin at the horizon, and each halves the distance to the violation. The last is one event before it.
	checkpoints []*cluster.Session
	end         *cluster.Session // the run just after the violation
	suspects    []raft.Rule      // the rules left to examine: they are off at some point, and may cause the violation
	needsFinal  bool             // only the final verdict, which is slow, finds the violation

	rule           raft.Rule            // the rule under examination
	prevent, delay []cluster.Difference // the last chances so far; see classify
}

// NewSearch takes the same arguments as [LastChance]. The caller must not modify v until the work is done.
func NewSearch(start *cluster.Session, v *check.Violation) *Search {
	s := &Search{violation: v}
	if !v.Property.IsStall() && start.Config().Bug == "" {
		s.survey(start, s.examineRules)
	}
	return s
}

// Result returns the last chance, like [LastChance].
func (s *Search) Result() (d cluster.Difference, ok bool) {
	for _, chances := range [][]cluster.Difference{s.prevent, s.delay} {
		if len(chances) > 0 {
			return slices.MaxFunc(chances, func(a, b cluster.Difference) int { return cmp.Compare(a.Event, b.Event) }), true
		}
	}
	return d, false
}

// Rules returns each rule that has a last chance, in the order in which [Search.Result] prefers them. Obeying any one of
// them would have prevented the violation.
func (s *Search) Rules() (names []string) {
	latestFirst := func(a, b cluster.Difference) int { return cmp.Compare(b.Event, a.Event) }
	for _, chances := range [][]cluster.Difference{s.prevent, s.delay} {
		for _, chance := range slices.SortedStableFunc(slices.Values(chances), latestFirst) {
			names = append(names, chance.Rule)
		}
	}
	return names
}

// survey replays the run up to the violation, and collects the checkpoints and suspects.
func (s *Search) survey(start *cluster.Session, then func()) {
	s.cloneAfter(start, horizon(s.violation), func(run *cluster.Session) {
		run.Compare(nil)
		s.addSuspects(run)
		s.start(run, func() bool { return s.surveyEvent(run) }, func() {
			s.end = run
			s.needsFinal = !slices.ContainsFunc(run.Judge().Quick().Violations, s.isSame)
			then()
		})
	})
}

// surveyEvent runs the next event, unless run has reached the violation.
func (s *Search) surveyEvent(run *cluster.Session) (more bool) {
	if run.Events() >= s.violation.Event {
		return false
	}
	n := len(s.checkpoints)
	if n == 0 || run.Events() >= (s.checkpoints[n-1].Events()+s.violation.Event+1)/2 {
		s.checkpoints = append(s.checkpoints, s.clone(run))
	}

	if !run.Step() {
		return false
	}
	if hasJustDisabledRules(run) {
		s.addSuspects(run)
	}
	return true
}

func (s *Search) addSuspects(run *cluster.Session) {
	for _, rule := range run.RulesOff() {
		known := slices.ContainsFunc(s.suspects, func(r raft.Rule) bool { return r.Name == rule.Name })
		if !known && mayCause(rule.Kind, s.violation.Property) {
			s.suspects = append(s.suspects, rule)
		}
	}
}

func (s *Search) examineRules() {
	needsFinalSearch := s.needsFinal && s.violation.Property == check.Linearizability
	if s.mayBlock || !needsFinalSearch {
		s.examineNextRule()
	}
}

func (s *Search) examineNextRule() {
	if len(s.suspects) == 0 {
		return
	}
	s.rule = s.suspects[0]
	s.suspects = s.suspects[1:]
	s.scanBack(len(s.checkpoints)-1, s.violation.Event)
}

// scanBack looks for the latest checkpoint, up to number i, at which the rule is in time. Obeying it after the event
// tooLate doesn't help. It searches backwards, because most causes are recent, and their replays short.
func (s *Search) scanBack(i int, tooLate netsim.EventID) {
	if i < 0 {
		s.examineNextRule()
		return
	}
	checkpoint := s.checkpoints[i]
	s.avoids(checkpoint, func(avoided bool) {
		if avoided {
			s.bisect(checkpoint, tooLate)
		} else {
			s.scanBack(i-1, checkpoint.Events())
		}
	})
}

// bisect narrows the events between inTime and tooLate down to one.
func (s *Search) bisect(inTime *cluster.Session, tooLate netsim.EventID) {
	if inTime.Events()+1 >= tooLate {
		s.confirm(inTime, tooLate)
		return
	}
	event := (inTime.Events() + tooLate) / 2
	s.cloneAfter(inTime, event, func(middle *cluster.Session) {
		if middle.Events() != event {
			s.bisect(inTime, event)
			return
		}
		s.avoids(middle, func(avoided bool) {
			if avoided {
				s.bisect(middle, tooLate)
			} else {
				s.bisect(inTime, event)
			}
		})
	})
}

// confirm checks that the event after before really makes the difference.
//
// Switching a rule on can have an effect of its own: a server then saves the entries that it has skipped, for example.
// If the switch helps only because it comes early enough for that, the next event isn't to blame.
func (s *Search) confirm(before *cluster.Session, tooLate netsim.EventID) {
	s.avoidsAtNextEvent(before, func(avoided bool) {
		switch {
		case !avoided:
			s.examineNextRule()
		case tooLate == s.violation.Event:
			s.confirmViolation(before)
		default:
			s.classify(before)
		}
	})
}

// confirmViolation drops the rule if the replay lacks the violation either way, as it may with nondeterministic code.
func (s *Search) confirmViolation(before *cluster.Session) {
	s.avoids(s.end, func(avoided bool) {
		if avoided {
			s.examineNextRule()
		} else {
			s.classify(before)
		}
	})
}

// classify records the event after before as the rule's last chance, if the rule prevents the violation.
//
// A rule can also avoid the violation by merely delaying it. That may be the real cause: if one forbidden vote is
// refused, another that is already in flight elects the same leader. But a harmless rule that changes some timing does
// it too, so a delay counts only if obeying the rule throughout prevents the violation.
func (s *Search) classify(before *cluster.Session) {
	chance := cluster.Difference{Event: before.Events() + 1, Rule: s.rule.Name, Kind: s.rule.Kind}
	s.happensSoon(before, func(isOnlyDelayed bool) {
		if !isOnlyDelayed {
			s.prevent = append(s.prevent, chance)
			s.examineNextRule()
			return
		}
		s.happensSoon(s.checkpoints[0], func(happensAnyway bool) {
			if !happensAnyway {
				s.delay = append(s.delay, chance)
			}
			s.examineNextRule()
		})
	})
}

// avoids tells then whether obeying the rule from the given position on avoids the violation at its time.
func (s *Search) avoids(from *cluster.Session, then func(bool)) {
	s.replayWithRule(from, s.violation.At, func(found []check.Violation) { then(!slices.ContainsFunc(found, s.isSame)) })
}

// avoidsAtNextEvent is like avoids, but first lets the clock move on to the time of the next event.
func (s *Search) avoidsAtNextEvent(from *cluster.Session, then func(bool)) {
	s.cloneAfter(from, from.Events()+1, func(next *cluster.Session) {
		justBefore := s.clone(from)
		justBefore.Wait(next.Now())
		s.avoids(justBefore, then)
	})
}

// happensSoon tells then whether the violation happens, if perhaps a little later, although the rule is obeyed from the
// given position on.
func (s *Search) happensSoon(from *cluster.Session, then func(bool)) {
	past := from.Judge().Quick().Violations
	s.replayWithRule(from, s.violation.At.Add(slack), func(later []check.Violation) {
		then(s.countSimilar(later) > s.countSimilar(past))
	})
}

// replayWithRule runs a copy of from until end with the rule on, and passes its violations to then.
func (s *Search) replayWithRule(from *cluster.Session, end netsim.Time, then func([]check.Violation)) {
	run := s.clone(from)
	s.start(run, obey(run, s.rule.Name).stepsUntil(end), func() {
		if s.needsFinal {
			then(s.final(run, s.violation.Property))
		} else {
			then(run.Judge().Quick().Violations)
		}
	})
}

// isSame reports whether a replay's violation is the one in question. Event numbers differ between replays.
func (s *Search) isSame(w check.Violation) bool { return w.At == s.violation.At && s.isSimilar(w) }

func (s *Search) isSimilar(w check.Violation) bool {
	v := s.violation
	samePlace := w.Server == v.Server && w.Index == v.Index && w.Key == v.Key
	return w.Property == v.Property && samePlace && isDoubleVote(&w) == isDoubleVote(v)
}

// isDoubleVote tells a double vote from the other violations of election safety, which other rules prevent.
func isDoubleVote(v *check.Violation) bool {
	_, ok := v.Evidence().(check.DoubleVote)
	return ok
}

func (s *Search) countSimilar(list []check.Violation) (n int) {
	for _, w := range list {
		if s.isSimilar(w) {
			n++
		}
	}
	return n
}
