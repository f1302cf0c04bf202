package hunt

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/failure"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/check"
)

func TestHuntReportNamesLaterViolationsAndRemainingSteps(t *testing.T) {
	for stepsLeft, heading := range []string{
		"minimised: these settings alone make it fail, with no steps (tried 9 runs)",
		"minimised from 81 steps to 1 (tried 9 runs)",
		"minimised from 81 steps to 2 (tried 9 runs)",
	} {
		f := &huntFailure{
			Property:   check.ExactlyOnce,
			Properties: []check.Property{check.ExactlyOnce, check.Linearizability},
			Steps:      81,
			StepsLeft:  stepsLeft,
			Tried:      9,
		}
		var got strings.Builder
		f.print(&got, []string{"session-table"}, failure.Style{})
		want := "\nlater on, the original run also violates linearizability\n\n" + heading + "\n"
		expect.Contains(t, fmt.Sprintf("the report with %d steps left", stepsLeft), got.String(), want)
	}
}
