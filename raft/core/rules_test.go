package core_test

import (
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
	"raftarium/raft/core"
)

func TestRulesReturnsACopy(t *testing.T) {
	core.Rules()[0].Name = "changed"
	if got := core.Rules()[0].Name; got == "changed" {
		t.Error("changing the result of Rules changed the table, want a copy")
	}
}

func TestImplementationHasItsNameAndAllRules(t *testing.T) {
	impl := core.Implementation()
	expect.Equal(t, "implementation's name", impl.Name, "raftarium")
	expect.DeepEqual(t, "implementation's rules", impl.Rules, core.Rules())
}

func TestSwitchedOffRulesAreListedInTableOrder(t *testing.T) {
	b := newBench(t, 1, "batching", "no-such-rule", "election-restriction")
	n := b.nodes[0]
	if want := []string{"election-restriction", "batching"}; !slices.Equal(n.st.Without, want) {
		t.Errorf("after a Start without %q, Status.Without = %q, want %q", b.off, n.st.Without, want)
	}
	b.step(n, &raft.SetRules{Without: []string{"leader-noop"}})
	if want := []string{"leader-noop"}; !slices.Equal(n.st.Without, want) {
		t.Errorf("after SetRules, Status.Without = %v, want %v", n.st.Without, want)
	}
	b.step(n, &raft.SetRules{})
	if len(n.st.Without) != 0 {
		t.Errorf("after an empty SetRules, Status.Without = %v, want none", n.st.Without)
	}
}
