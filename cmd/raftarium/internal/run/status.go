package run

import (
	"slices"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
)

func worseStatus(a, b int) int {
	if findings.IsWorse(a, b) {
		return a
	}
	return b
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
			if x.Event >= cause.Event && !findings.IsWorse(findings.StatusForProperty(x.Property), findings.StatusForProperty(cause.Property)) {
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
		if s := findings.StatusForProperty(v.Violations[i].Property); !covered[i] && findings.IsWorse(s, status) {
			status, worst = s, &v.Violations[i]
		}
	}
	if !slices.Contains(covered, true) {
		status = findings.StatusForVerdict(v)
	}
	return status, worst
}

// ignoreUndecided treats unknown linearizability as success, for a run whose history wasn't fully searched.
func ignoreUndecided(status int) int {
	if status == cli.StatusLinearUnsure {
		return cli.StatusOK
	}
	return status
}
