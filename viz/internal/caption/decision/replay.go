package decision

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/rule"
)

// Replay plans a future that repeats the user's actions with a rule on.
type Replay struct {
	Rule      string
	Violation check.Violation // the first one that the rule's absence may have caused
	// Start is the action that switched the rule off, and the replay forks there. It has no Action if the replay forks
	// later, and switches the rule on at that position.
	Start script.Step
}

// Fork returns the last position that the replay shares with the original run.
func (r Replay) Fork() travel.Moment { return travel.Moment{Events: r.Start.Event, At: r.Start.At} }

// Steps returns the replay's steps from its fork on, or nil if the original run's steps lack r.Start. It omits
// commentary, and keeps the rule on throughout.
//
// An action that switched off only that rule switches it on instead, which changes nothing. So both futures have the
// same events until the rule matters, and the steps can keep their event numbers and the IDs of dropped messages.
func (r Replay) Steps(original []script.Step) (repeated []script.Step) {
	name := []string{r.Rule}
	isLate := r.Start.Action == nil
	if isLate {
		repeated = []script.Step{{At: r.Start.At, Event: r.Start.Event, Action: script.With{Rules: name}}}
	}

	first := slices.IndexFunc(original, r.followsFork)
	if first < 0 {
		return repeated
	}
	for _, st := range original[first:] {
		if without, ok := st.Action.(script.Without); ok {
			st.Action = script.With{Rules: name}
			if others := rule.Except(without.Rules, name); len(others) > 0 {
				st.Action = script.Without{Rules: others}
			}
		}

		// The user may have turned the rule on after the damage, which would be puzzling news here.
		with, _ := st.Action.(script.With)
		isLateCure := slices.Equal(with.Rules, name) && st.Event >= r.Violation.Event
		if isLateCure || script.Commentary(script.Final(st.Action)) {
			continue
		}
		if isLate && st.Event != 0 {
			st.Event++ // the switch is an extra event
		}
		repeated = append(repeated, st)
	}
	return repeated
}

// followsFork reports whether st can be the original run's first step after the fork.
func (r Replay) followsFork(st script.Step) bool {
	if r.Start.Action == nil {
		return st.At > r.Start.At || st.Event > r.Start.Event
	}
	return st.At == r.Start.At && st.Action.String() == r.Start.Action.String()
}

// forkedBefore returns a replay that switches the rule on just before the given event of the original run.
func (r Replay) forkedBefore(event netsim.EventID, at netsim.Time) Replay {
	r.Start = script.Step{At: at, Event: event - 1}
	return r
}

// open returns a session that follows the replay. original must be at the fork, and isn't changed.
func (r Replay) open(original *cluster.Session) *cluster.Session {
	s := original.Checkpoint()
	s.Follow(s.Taken(), r.Steps(s.Ahead()))
	return s
}
