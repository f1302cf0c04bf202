package playback

import (
	"slices"

	"raftarium/internal/searchwork"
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
	future   *travel.Future                     // the future to check, or nil
	job      *searchwork.Job[[]check.Violation] // nil until the work begins
	computed bool
	late     []check.Violation // its violations, except those that stop a run
}

// compute spends the given number of events on the requested verdict, if its future is current and has been computed up
// to end. It reports whether it did any work.
func (f *finalVerdict) compute(t *travel.Run, end netsim.Time, events int) bool {
	requested := !f.computed && f.future == t.Current()
	// end is 0 if the scenario has no set length. t.End is the latest position computed so far.
	if !requested || end == 0 || t.End().At < end {
		return false
	}

	if f.job == nil {
		s := t.Copy(func(s *cluster.Session) bool { return s.Now() < end })
		f.job = searchwork.Start(func(p *searchwork.Pacer) []check.Violation {
			s.Judge().Pace(p)
			return lateViolations(s, end)
		})
	}
	f.late, f.computed = f.job.Work(events)
	return true
}

// lateViolations runs s to the end, and returns its final violations, except those that stop a run.
func lateViolations(s *cluster.Session, end netsim.Time) []check.Violation {
	s.RunTo(end)
	known := s.Judge().Violations()
	return slices.DeleteFunc(slices.Clone(s.Final().Violations), func(v check.Violation) bool { return slices.Contains(known, v) })
}

// addLate adds the late violations up to the given event to a verdict of the current future.
func (f *finalVerdict) addLate(verdict *check.Verdict, current *travel.Future, event netsim.EventID) {
	for _, v := range f.late {
		if f.future == current && v.Event <= event {
			verdict.Add(v)
		}
	}
}
