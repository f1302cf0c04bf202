package playback

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/travel"
)

// Some violations can only be found at the end of a run: a stall that lasts until then, or a history that needs the
// full linearizability search. A run that is expected to fail therefore gets a final verdict. It comes from a copy, so
// that the run itself can continue.

// finalVerdict is the verdict at the end of a failing run.
type finalVerdict struct {
	future   *travel.Future // the future to check, or nil
	computed bool
	verdict  check.Verdict
	late     []check.Violation // violations that only the final verdict reveals
}

// compute produces the requested verdict if its future is current and has been computed up to end. It reports whether
// this call did so.
func (f *finalVerdict) compute(t *travel.Run, end netsim.Time) bool {
	requested := !f.computed && f.future == t.Current()
	// end is 0 if the scenario has no set length. t.End is the latest position computed so far.
	if !requested || end == 0 || t.End().At < end {
		return false
	}

	// Run a copy to the end. AdvanceTo returns early at each violation.
	s := t.Copy(func(s *cluster.Session) bool { return s.Now() < end })
	for !s.AdvanceTo(end) {
	}
	known := slices.Clone(s.Judge().Violations())
	f.verdict = s.Final()
	f.computed = true
	f.late = slices.DeleteFunc(slices.Clone(f.verdict.Violations), func(v check.Violation) bool { return hasViolation(known, v) })
	return true
}

func hasViolation(list []check.Violation, v check.Violation) bool {
	return slices.ContainsFunc(list, func(o check.Violation) bool { return o.Property == v.Property && o.Event == v.Event })
}

// firstNew returns the index of the first violation in list that isn't known. It needn't come after the known ones,
// because wrong results stay at the end of a verdict.
func firstNew(list, known []check.Violation) int {
	i := slices.IndexFunc(list, func(v check.Violation) bool { return !hasViolation(known, v) })
	if i < 0 {
		return len(list) - 1
	}
	return i
}

// addLate adds the late violations up to the playhead to a new view of the current future.
func (f *finalVerdict) addLate(view *cluster.View, current *travel.Future) {
	now := &view.Verdict
	if f.future != current {
		return
	}

	// The view already lists wrong results, but links number them as the final verdict does.
	isLate := func(v check.Violation) bool { return hasViolation(f.late, v) && v.Property == check.Linearizability }
	now.Violations = slices.DeleteFunc(slices.Clone(now.Violations), isLate)
	for _, v := range f.late {
		if v.Event > view.Events || hasViolation(now.Violations, v) {
			continue
		}
		now.Violations = append(now.Violations, v)
		switch v.Property {
		case check.Linearizability:
			now.Linearizable = check.No
		case check.Progress:
			now.Progress = check.No
		default:
			now.Safety = f.verdict.Safety
			now.ExactlyOnce = f.verdict.ExactlyOnce
		}
	}
}
