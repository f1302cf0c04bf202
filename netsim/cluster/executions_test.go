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
		if v.Executions[n-1] != mine || v.Executions[0].Index != i+1-raft.Index(n) || n < min(int(i), executionsKept) || n > 2*executionsKept {
			t.Fatalf("after index %d: %d executions from %d to %d", i, n, v.Executions[0].Index, v.Executions[n-1].Index)
		}
	}
}
