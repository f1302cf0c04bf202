package shell

import (
	"testing"

	"raftarium/netsim/cluster/check"
)

// These are the steps 2 and 3 of docs/tutorial.md.
func TestTheTutorialLeadsToTheCausesOfItsViolation(t *testing.T) {
	r := open(t, laptop)
	r.OpenAddress("open=election-restriction&step=2", true)
	r.settle()
	r.click("verdict")
	for _, n := range r.tree.Nodes {
		if n.Label == "Go to the first violation" {
			r.click(n.ID)
			break
		}
	}
	r.settle()

	if v := r.player.Violation(); !r.player.Alarm || v.Property != check.LeaderCompleteness {
		t.Fatalf("got the alarm %t for %+v, want one for leader completeness", r.player.Alarm, v)
	}
	r.click("violation/why")
	if !r.explanation.IsOpen() {
		t.Error("got no explanation, want the causes")
	}
}
