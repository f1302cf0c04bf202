package hunt

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// stallFilter steers Minimize away from stalls that correct code would also have. These are easy to hit: without its
// third server, a cluster may depend on a link that is slower than the election timeout.
type stallFilter struct {
	code    cluster.Code
	blocker string // World.Obstacle at the original run's stall
	// needsRules means that the original run passes with its rules on. Each smaller run must do so too.
	needsRules bool
}

// newStallFilter returns the filter for a scenario whose session has reached its stall.
func newStallFilter(code cluster.Code, sc *script.Scenario, s *cluster.Session) *stallFilter {
	f := &stallFilter{code: code, blocker: s.Obstacle()}
	if len(sc.Config.Without) > 0 || sc.Config.Bug != "" {
		f.needsRules, _ = f.passesWithRules(sc)
	}
	return f
}

// accepts reports whether a smaller run's stall is caused by the code or by a disabled rule. It also returns the number
// of events it simulated.
func (f *stallFilter) accepts(sc *script.Scenario, s *cluster.Session) (ok bool, events uint64) {
	blocker := s.Obstacle()
	// The deadlines during a run allow for any blocker, but the final verdict also reports timeouts that are too short
	// for any Raft.
	onlyInFinalVerdict := len(s.Judge().Violations()) == 0
	if blocker != "" && (blocker != f.blocker || onlyInFinalVerdict) {
		return false, 0
	}

	if !f.needsRules {
		return true, 0
	}
	return f.passesWithRules(sc)
}

// passesWithRules repeats a run without the header lines that switch rules off.
func (f *stallFilter) passesWithRules(sc *script.Scenario) (ok bool, events uint64) {
	control := clone(sc)
	control.Config.Without = nil
	control.Config.Bug = ""
	r, err := Run(f.code, control)
	return err == nil && !r.Failed(), r.Events
}
