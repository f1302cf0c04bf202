package check

import (
	"slices"

	"github.com/anishathalye/porcupine"

	"raftarium/netsim/cluster/check/internal/progress"
)

// This file turns the findings into a verdict, in three levels of effort. Quick only reads what the
// checkers have found so far. Final also searches for linearizations and lost writes. FinalWith also
// considers the state of the network at the end of the run.

// Report adds a violation that another checker found. If v has no time and event, Report
// sets the current ones.
func (j *Judge) Report(v Violation) { j.findings.report(v) }

// Violations returns the violations so far, in order: the first few of each property, and
// at most MaxViolations. The slice is read-only.
func (j *Judge) Violations() []Violation { return slices.Clip(j.findings.violations) }

// Quick returns the verdict without a search. Linearizable is Yes while the witness
// accepts all results, and otherwise Unknown.
func (j *Judge) Quick() Verdict {
	return Verdict{
		Safety:       !j.findings.unsafe,
		ExactlyOnce:  !j.findings.notExactlyOnce,
		Linearizable: j.linearizableSoFar(),
		Progress:     j.progressSoFar(),
		Violations:   j.Violations(),
		Judged:       j.findings.judged,
	}
}

func (j *Judge) linearizableSoFar() Answer {
	switch model := &j.service.model; {
	case !j.findings.judges(Linearizability):
		return Unknown
	case j.findings.notLinearizable:
		return No
	case model.unknownEffect || model.rejectedKeys > 0:
		return Unknown
	}
	return Yes
}

func (j *Judge) progressSoFar() Answer {
	switch {
	case !j.findings.judges(Progress):
		return Unknown
	case j.findings.stalled:
		return No
	case j.progress.Proven():
		return Yes
	}
	return Unknown
}

// Final returns the verdict for all events up to the time of the last At. To include a
// stall at the end of the run, call At once more before. Final changes nothing and can be
// called again later. It is much slower than Quick, within fixed limits for each key.
func (j *Judge) Final() Verdict {
	v := j.Quick()
	if v.Judges(ExactlyOnce) {
		withLost := j.service.appendLostWrites(slices.Clone(v.Violations))
		if len(withLost) > len(v.Violations) {
			v.Violations = withLost
			v.ExactlyOnce = false
		}
	}
	if stall, ok := j.progress.ExpiringBound(); ok && v.Judges(Progress) {
		v.Progress = No
		if len(v.Violations) < MaxViolations {
			j.addToVerdict(&v, j.violationOf(stall))
		}
	}
	if j.service.keepsHistory && v.Linearizable != No && v.Judges(Linearizability) {
		j.searchAllKeys(&v)
	}
	return v
}

// searchAllKeys decides Verdict.Linearizable by a search for each key: see linear.go.
func (j *Judge) searchAllKeys(v *Verdict) {
	svc := &j.service
	v.Linearizable = Yes
	budget := finalSteps
	for key, ops := range svc.byKey() {
		accepted := !svc.model.unknownEffect && !svc.model.keys[key].rejected
		switch svc.search(ops, accepted, &budget) {
		case porcupine.Illegal:
			v.Linearizable = No
			if len(v.Violations) < MaxViolations {
				j.addToVerdict(v, svc.firstNonLinearizable(key, ops))
			}
		case porcupine.Unknown:
			if !accepted && v.Linearizable == Yes {
				v.Linearizable = Unknown
			}
		}
	}
}

// FinalWith is like Final, but also judges a stall that lasts to the end of the run while no bound
// applies, for example because the network is too slow for the election timeouts.
func (j *Judge) FinalWith(e Ending) Verdict {
	v := j.Final()
	if !v.Judges(Progress) || v.Progress == No {
		return v
	}

	ending := progress.Ending(e)
	if stall, ok := j.progress.StallAtEnd(&ending); ok {
		v.Progress = No
		j.addToVerdict(&v, j.violationOf(stall))
		return v
	}
	if v.Progress == Unknown {
		v.Stall = j.progress.DescribeDelay()
		return v
	}
	v.Stall = j.progress.DescribeOpenChange(&ending)
	if v.Stall != "" {
		v.Progress = Unknown
	}
	return v
}

// addToVerdict adds a violation to a final verdict, and not to the judge, whose run may go on.
func (j *Judge) addToVerdict(v *Verdict, found Violation) {
	v.Violations = append(slices.Clip(v.Violations), j.findings.withBrokenAssumptions(found))
}
