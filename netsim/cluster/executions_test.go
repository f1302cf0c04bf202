package cluster

import (
	"testing"

	"raftarium/raft"
)

func TestClonesKeepTheirOwnRecentExecutions(t *testing.T) {
	var v ServiceView
	for i := range raft.Index(3 * executionsKept) {
		c, mine := v.clone(), &Execution{Index: i}
		v.Executions = appendRecent(v.Executions, mine)
		c.Executions = appendRecent(c.Executions, new(Execution))
		n := len(v.Executions)
		if v.Executions[n-1] != mine {
			t.Fatalf("after index %d: newest execution: got %v, want %v", i, v.Executions[n-1], mine)
		}
		if v.Executions[0].Index != i+1-raft.Index(n) {
			t.Fatalf("after index %d: oldest index: got %v, want %v", i, v.Executions[0].Index, i+1-raft.Index(n))
		}
		if n < min(int(i), executionsKept) || n > 2*executionsKept {
			t.Fatalf("after index %d: got %d executions, want %d to %d", i, n, min(int(i), executionsKept), 2*executionsKept)
		}
	}
}
