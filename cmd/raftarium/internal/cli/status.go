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

// statusFor returns the exit status for a violation of a property.
func statusFor(p check.Property) int {
	switch p {
	case check.Linearizability:
		return StatusNotLinear
	case check.Progress, check.ChangeEnds:
		return StatusNoProgress
	}
	return StatusUnsafe
}

// expected reports for each violation whether the scenario expects it. One violation usually
// causes others. So an expected one also covers those from its event on that are not worse.
// For example, an expected violation of linearizability at event 50 covers a stall at event 80. It covers
// neither a stall at event 40 nor a violation of safety at event 80.
func expected(list []check.Violation, results []cluster.Expectation) []bool {
	covered := make([]bool, len(list))
	for _, cause := range list {
		isExpected := slices.ContainsFunc(results, func(e cluster.Expectation) bool {
			return e.OK && !e.Fact.Not && e.Fact.Property == string(cause.Property)
		})
		if !isExpected {
			continue
		}
		for i, x := range list {
			if x.Event >= cause.Event && !isWorse(statusFor(x.Property), statusFor(cause.Property)) {
				covered[i] = true
			}
		}
	}
	return covered
}

// unexpected returns the exit status of a verdict without its expected violations, and the
// violation that decides it, or nil.
func unexpected(v *check.Verdict, results []cluster.Expectation) (status int, worst *check.Violation) {
	covered := expected(v.Violations, results)
	for i := range v.Violations {
		if s := statusFor(v.Violations[i].Property); !covered[i] && isWorse(s, status) {
			status, worst = s, &v.Violations[i]
		}
	}
	if !slices.Contains(covered, true) {
		status = statusOf(v)
	}
	return status, worst
}

// statusOf returns the exit status for a verdict.
func statusOf(v *check.Verdict) int {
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

// ignoreUndecided adapts a status to a run whose history was not searched completely. An unknown linearizability
// is no failure there.
func ignoreUndecided(status int) int {
	if status == StatusLinearUnsure {
		return StatusOK
	}
	return status
}

// commandError adds the exit status of a verdict to the other errors of a command. An unknown linearizability does
// not count after an interrupt, which may have caused it.
func commandError(status int, interrupted bool, err error) error {
	if status == StatusOK || (interrupted && status == StatusLinearUnsure) {
		return err
	}
	return errors.Join(verdictError(status), err)
}
