package dialog_test

import (
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/dialog"
	"raftarium/viz/internal/rule"
)

func TestVerdictSaysWhatWasNotChecked(t *testing.T) {
	for _, c := range []struct {
		property     check.Property
		safety, once string
	}{
		{check.ExactlyOnce, "Safety: yes", "Exactly once: not checked in full"},
		{check.CommitMonotonic, "Safety: not checked in full", "Exactly once: yes"},
	} {
		view := cluster.View{Verdict: check.Verdict{
			Safety: true, ExactlyOnce: true, Linearizable: check.Yes,
			Unchecked: []check.Omission{{Property: c.property, Text: "a field"}},
			Ignored:   []check.Ignored{{Text: "a request"}},
		}}

		m := dialog.Verdict(rule.Switches{View: &view, Base: &script.Scenario{}})

		expect.Equal(t, "the first heading", m.Findings[0].Heading, c.safety)
		expect.Equal(t, "the second heading", m.Findings[1].Heading, c.once)
		if want := "Not checked: a field.\n\nIgnored: a request."; !strings.Contains(m.Text, want) {
			t.Errorf("the dialog's text is %q, want it to contain %q", m.Text, want)
		}
	}
}
