package blame

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// replay continues a session with some rules on, even if its scenario switches them off again.
type replay struct {
	session *cluster.Session
	rules   []string
}

// obey switches the rules on in s, and returns a replay that advances s.
func obey(s *cluster.Session, rules ...string) replay {
	r := replay{session: s, rules: rules}
	r.switchOn()
	return r
}

func (r replay) switchOn() {
	s := r.session
	if _, err := s.Act(script.With{Rules: r.rules}); err != nil {
		return // the rules stay off, so they prevent nothing and get no blame
	}

	// The action is an extra event. Renumber the steps that wait for an event, or they would come one too early.
	ahead := slices.Clone(s.Ahead())
	for i := range ahead {
		if ahead[i].Event != 0 {
			ahead[i].Event++
		}
	}
	s.Follow(s.Taken(), ahead)
}

// stepsUntil returns a function that runs the next event up to and including the time end, and reports whether more may
// follow. It gives up if there are far too many.
func (r replay) stepsUntil(end netsim.Time) func() (more bool) {
	s := r.session
	limit := s.Events() + 2*maxReplayEvents
	return func() bool {
		if s.Now() > end || s.Events() >= limit || s.AdvanceWithin(end, 1) {
			return false
		}
		if hasJustDisabledRules(s) {
			r.switchOn()
		}
		return true
	}
}

// hasJustDisabledRules reports whether the last event was a "without" action.
func hasJustDisabledRules(s *cluster.Session) bool {
	r, ok := s.Trace(s.Events())
	if !ok {
		return false
	}
	_, isWithout := r.Payload.(script.Without)
	return isWithout
}
