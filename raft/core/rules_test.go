package core_test

import (
	"slices"
	"testing"

	"raftarium/raft"
	"raftarium/raft/core"
)

func TestTheRulesAreTheCallersToChange(t *testing.T) {
	core.Rules()[0].Name = "changed"
	if got := core.Rules()[0].Name; got == "changed" {
		t.Error("a caller changed the table")
	}
	if impl := core.Implementation(); impl.Name != "raftarium" || !slices.Equal(impl.Rules, core.Rules()) {
		t.Errorf("the implementation is %q with %d rules", impl.Name, len(impl.Rules))
	}
}

func TestSwitchedOffRulesAreListedInTableOrder(t *testing.T) {
	b := newBench(1, "batching", "no-such-rule", "election-restriction")
	n := b.nodes[0]
	if want := []string{"election-restriction", "batching"}; !slices.Equal(n.st.Without, want) {
		t.Errorf("started without %v, want %v", n.st.Without, want)
	}
	b.step(n, &raft.SetRules{Without: []string{"leader-noop"}})
	if want := []string{"leader-noop"}; !slices.Equal(n.st.Without, want) {
		t.Errorf("runs without %v, want %v", n.st.Without, want)
	}
	b.step(n, &raft.SetRules{})
	if len(n.st.Without) != 0 {
		t.Errorf("runs without %v, want all rules", n.st.Without)
	}
}
