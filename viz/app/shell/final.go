package shell

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/travel"
)

// final is the verdict at the end of a failing run. The judge finds some violations only there: a
// stall that lasts to the end, or a history that needs the search of porcupine.
type final struct {
	future  *travel.Future // the future to judge, nil for none
	judged  bool
	verdict check.Verdict
	late    []check.Violation // those that only the end shows
}

// judgeEnd computes the final verdict, once the future is known up to its end. It reports whether
// it has done so.
func (r *run) judgeEnd() bool {
	f, end := &r.final, netsim.Time(r.base.Config.For)
	if f.judged || f.future != r.travel.Current() || end == 0 || r.travel.End().At < end {
		return false
	}
	s := r.travel.Copy(func(s *cluster.Session) bool { return s.Now() < end })
	for !s.AdvanceTo(end) {
	}
	known := slices.Clone(s.Judge().Violations())
	f.verdict, f.judged = s.Final(), true
	f.late = slices.DeleteFunc(slices.Clone(f.verdict.Violations), func(v check.Violation) bool { return hasViolation(known, v) })
	return true
}

func hasViolation(list []check.Violation, v check.Violation) bool {
	return slices.ContainsFunc(list, func(o check.Violation) bool { return o.Property == v.Property && o.Event == v.Event })
}

// showLate adds the violations of the final verdict up to the playhead to the view.
func (r *run) showLate() {
	now, f := &r.view.Verdict, &r.final
	for _, v := range f.late {
		if f.future != r.travel.Current() || v.Event > r.view.Events || hasViolation(now.Violations, v) {
			continue
		}
		now.Violations = append(slices.Clip(now.Violations), v)
		switch v.Property {
		case check.Linearizability:
			now.Linearizable = check.No
		case check.Progress:
			now.Progress = check.No
		default:
			now.Safety, now.ExactlyOnce = f.verdict.Safety, f.verdict.ExactlyOnce
		}
	}
}
