package cli

import (
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/postmortem"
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
		f.print(&got, []string{"session-table"}, postmortem.Style{})
		want := "\nlater on, the original run also violates linearizability\n\n" + heading + "\n"
		if !strings.Contains(got.String(), want) {
			t.Errorf("with %d steps left, got the report\n%s\nwant it to contain%s", stepsLeft, &got, want)
		}
	}
}
