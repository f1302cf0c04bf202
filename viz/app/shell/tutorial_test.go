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
	r.click(r.find("dialog/ok", "Go to the first violation").ID)
	r.settle()

	v := r.player.Violation()
	if !r.player.Alarm {
		t.Fatal("after a click on \"Go to the first violation\": the violation alarm is off, want it on")
	}
	if v.Property != check.LeaderCompleteness {
		t.Fatalf("the election-restriction scenario first violates %q, want %q", v.Property, check.LeaderCompleteness)
	}
	r.click("violation/why")
	if !r.explanation.IsOpen() {
		t.Error("a click on violation/why opens no explanation, want the violation's causes")
	}
}
