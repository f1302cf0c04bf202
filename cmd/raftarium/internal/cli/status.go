package cli

import (
	"errors"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
)

// isWorse reports whether exit status a takes precedence over b. Any failure is worse than StatusOK. Among failures,
// the lower number is worse: StatusUnsafe (3) takes precedence over StatusNoProgress (5).
func isWorse(a, b int) bool { return a != StatusOK && (b == StatusOK || a < b) }

func worseStatus(a, b int) int {
	if isWorse(a, b) {
		return a
	}
	return b
}

// statusForProperty returns the exit status for a violation of p.
func statusForProperty(p check.Property) int {
	switch p {
	case check.Linearizability:
		return StatusNotLinear
	case check.Progress, check.ChangeEnds:
		return StatusNoProgress
	}
	return StatusUnsafe
}

// expectedViolations reports, for each violation in list, whether the scenario expects it. One violation usually causes
// others, so an expected violation also covers any that are no earlier and no worse. For example, an expected
// linearizability violation at event 50 covers a stall at event 80, but not a stall at event 40 or a safety violation
// at event 80.
func expectedViolations(list []check.Violation, results []cluster.Expectation) []bool {
	covered := make([]bool, len(list))
	for _, cause := range list {
		isExpected := slices.ContainsFunc(results, func(e cluster.Expectation) bool {
			return e.OK && !e.Fact.Not && e.Fact.Property == string(cause.Property)
		})
		if !isExpected {
			continue
		}
		for i, x := range list {
			if x.Event >= cause.Event && !isWorse(statusForProperty(x.Property), statusForProperty(cause.Property)) {
				covered[i] = true
			}
		}
	}
	return covered
}

// worstUnexpected returns v's exit status, ignoring expected violations, and the violation responsible for it, if any.
func worstUnexpected(v *check.Verdict, results []cluster.Expectation) (status int, worst *check.Violation) {
	covered := expectedViolations(v.Violations, results)
	for i := range v.Violations {
		if s := statusForProperty(v.Violations[i].Property); !covered[i] && isWorse(s, status) {
			status, worst = s, &v.Violations[i]
		}
	}
	if !slices.Contains(covered, true) {
		status = statusForVerdict(v)
	}
	return status, worst
}

func statusForVerdict(v *check.Verdict) int {
	switch {
	case !v.Safety || !v.ExactlyOnce:
		return StatusUnsafe
	case v.Linearizable == check.No:
		return StatusNotLinear
	case v.Progress == check.No:
		return StatusNoProgress
	case v.Linearizable == check.Unknown && v.Judges(check.Linearizability):
		return StatusLinearUnsure
	}
	return StatusOK
}

// ignoreUndecided treats unknown linearizability as success, for a run whose history wasn't fully searched.
func ignoreUndecided(status int) int {
	if status == StatusLinearUnsure {
		return StatusOK
	}
	return status
}

// commandError joins a verdict's exit status with the command's other errors. It ignores unknown linearizability after
// an interrupt, which may be the cause.
func commandError(status int, interrupted bool, err error) error {
	if status == StatusOK || (interrupted && status == StatusLinearUnsure) {
		return err
	}
	return errors.Join(statusError(status), err)
}
