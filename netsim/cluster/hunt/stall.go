package hunt

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// isStall reports whether a violation of the property is a lack of progress.
func isStall(p check.Property) bool { return p == check.Progress || p == check.ChangeEnds }

// stallFilter keeps a minimization away from stalls that correct code has too. They are easy to reach:
// without its third server, a cluster may depend on a link that is slower than the election timeout.
type stallFilter struct {
	code     cluster.Code
	obstacle string // at the stall of the given run
	// needsRules means that the given run passes with its rules on. Each smaller run must do so too.
	needsRules bool
}

// newStallFilter returns the filter for a scenario whose session has reached its stall.
func newStallFilter(code cluster.Code, sc *script.Scenario, s *cluster.Session) *stallFilter {
	f := &stallFilter{code: code, obstacle: s.Obstacle()}
	if len(sc.Config.Without) > 0 || sc.Config.Bug != "" {
		f.needsRules, _ = f.passesWithRules(sc)
	}
	return f
}

// accepts reports whether the stall of a smaller run is the fault of the code or of a missing rule.
// It also returns the number of events that it has simulated.
func (f *stallFilter) accepts(sc *script.Scenario, s *cluster.Session) (ok bool, events uint64) {
	obstacle := s.Obstacle()
	// The bounds during a run allow for each obstacle. But the final verdict also reports timeouts
	// that are too short for any Raft.
	onlyInFinalVerdict := len(s.Judge().Violations()) == 0
	if obstacle != "" && (obstacle != f.obstacle || onlyInFinalVerdict) {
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
