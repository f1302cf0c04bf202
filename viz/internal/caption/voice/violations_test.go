package voice

import (
	"strings"
	"testing"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/damage"
)

func TestAViolationsCaptionStatesTheWholeRequirement(t *testing.T) {
	for _, property := range check.Properties() {
		want := damage.Requirement(&check.Violation{Property: property})
		var v cluster.View
		v.Verdict.Violations = []check.Violation{{Property: property}}
		if got := describeViolation(&diagnosis.Run{View: &v}, false).Text; !strings.Contains(got, want) {
			t.Errorf("a violation of %q: got the caption %q, want it to contain %q", property, got, want)
		}
	}
}
