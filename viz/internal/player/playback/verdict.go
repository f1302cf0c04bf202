package playback

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/travel"
)

// The checkers find some violations only at the end of a run: a stall that lasts to the end, or a history that needs the
// full search for linearizability. Two kinds of runs therefore get a final verdict: one that is expected to fail, and the
// lesson of a rule, which is the scenario that shows what goes wrong without that rule. The verdict comes from a copy,
// so that the run itself can continue.
//
// The two kinds share no state: finalVerdict serves the first, and lessonVerdict the second.

// finalVerdict is the verdict at the end of a failing run.
type finalVerdict struct {
	future  *travel.Future // the future to judge, nil for none
	judged  bool
	verdict check.Verdict
	late    []check.Violation // those that only the end shows
}

// judge computes a requested verdict if its future is the current one, and is known up to end. It reports whether it
// has done so.
func (f *finalVerdict) judge(t *travel.Run, end netsim.Time) bool {
	requested := !f.judged && f.future == t.Current()
	// A scenario without a length has no end to judge. t.End is the newest instant that is computed so far.
	if !requested || end == 0 || t.End().At < end {
		return false
	}

	// Run a copy to the end. AdvanceTo returns early at each violation.
	s := t.Copy(func(s *cluster.Session) bool { return s.Now() < end })
	for !s.AdvanceTo(end) {
	}
	known := slices.Clone(s.Judge().Violations())
	f.verdict = s.Final()
	f.judged = true
	f.late = slices.DeleteFunc(slices.Clone(f.verdict.Violations), func(v check.Violation) bool { return hasViolation(known, v) })
	return true
}

func hasViolation(list []check.Violation, v check.Violation) bool {
	return slices.ContainsFunc(list, func(o check.Violation) bool { return o.Property == v.Property && o.Event == v.Event })
}

// addLate adds the late violations up to the playhead to a new view of the current future.
func (f *finalVerdict) addLate(view *cluster.View, current *travel.Future) {
	now := &view.Verdict
	for _, v := range f.late {
		if f.future != current || v.Event > view.Events || hasViolation(now.Violations, v) {
			continue
		}
		// Clip makes append copy the list, so that it never writes into the array from which the view has it.
		now.Violations = append(slices.Clip(now.Violations), v)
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
