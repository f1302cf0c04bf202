package scenarios

import (
	"slices"
	"testing"

	shipped "raftarium/internal/teach/scenarios"
)

// A run that breaks a guarantee contradicts any answer but a warning about that very damage. A lesson may break one,
// because it also shows the correct run.
func TestOnlyAWarningLeadsToARunThatBreaksAGuarantee(t *testing.T) {
	warnings := []string{
		"Must the clocks of the servers be synchronized?", "Why do leases depend on clocks?", "May a client read from a follower?",
	}
	for _, q := range shipped.Questions() {
		file, found := shipped.Find(q.Scenario)
		if !found || file.Lesson() {
			continue
		}
		s := play(t, futures(t, file, 0)[0])
		if got, want := len(s.Final().Violations) > 0, slices.Contains(warnings, q.Text); got != want {
			t.Errorf("%q leads to %s, which has a violation: got %t, want %t", q.Text, file.Name, got, want)
		}
	}
}
