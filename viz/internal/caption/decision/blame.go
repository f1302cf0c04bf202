package decision

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/blame"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/rule"
)

// Blame finds out which rules caused a run's first damage, if several were off. It works in the background, and
// remembers its last result. The zero value is ready to use.
type Blame struct {
	// The question. The search starts over if either changes.
	future *travel.Future
	damage check.Violation

	search *blame.Search // nil once it's done, or if there was nothing to decide
	rules  []string
}

// firstDamage returns the first violation in v that isn't a stall.
func firstDamage(v *cluster.View) (first check.Violation, exists bool) {
	i := slices.IndexFunc(v.Verdict.Violations, rule.IsDamage)
	if i < 0 {
		return first, false
	}
	return v.Verdict.Violations[i], true
}

// RulesFor returns the rules that caused the first damage in v, a view of f. It's nil until the search has found them.
func (b *Blame) RulesFor(f *travel.Future, v *cluster.View) []string {
	if b.rules == nil || f != b.future {
		return nil
	}
	if first, _ := firstDamage(v); first != b.damage {
		return nil
	}
	return b.rules
}

// IsPending reports whether [Blame.Work] has a search to finish.
func (b *Blame) IsPending() bool { return b.search != nil }

// Work replays about the given number of events, and reports whether the result has just become ready. switches returns
// the state of the rules at run's playhead, whose view is v.
func (b *Blame) Work(run *travel.Run, v *cluster.View, switches func() rule.Switches, events int) (isNew bool) {
	first, isDamaged := firstDamage(v)
	if !isDamaged {
		*b = Blame{}
		return false
	}
	if run.Current() != b.future || first != b.damage {
		b.start(run, first, switches())
	}
	if b.search == nil || !b.search.Work(events) {
		return false
	}

	b.rules = b.search.Rules()
	b.search = nil
	return true
}

// start begins a search for the cause of first, unless it has just one suspect, or none that a card may name.
func (b *Blame) start(run *travel.Run, first check.Violation, s rule.Switches) {
	*b = Blame{future: run.Current(), damage: first}
	suspects := s.Suspects(first)
	if len(suspects) < 2 || !slices.ContainsFunc(suspects, s.MayName) {
		return
	}

	since := first.Event
	for _, lapse := range suspects {
		since = min(since, lapse.Start.Event)
	}
	b.search = blame.NewSearch(run.Copy(func(s *cluster.Session) bool { return s.Events() <= since }), &first)
}
