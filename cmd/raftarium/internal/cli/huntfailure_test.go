package cli

import (
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/postmortem"
	"raftarium/netsim/cluster/check"
)

func TestHuntReportNamesLaterViolationsAndRemainingSteps(t *testing.T) {
	for stepsLeft, heading := range []string{
		"small: it fails without any steps, with only these settings (found in 9 runs)",
		"small: 1 of its 81 steps is left after 9 runs",
		"small: 2 of its 81 steps are left after 9 runs",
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
		want := "\nlater, the whole run also violates linearizability\n\n" + heading + "\n"
		if !strings.Contains(got.String(), want) {
			t.Errorf("got\n%s\nwant it to contain%s", &got, want)
		}
	}
}
