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
			t.Fatalf("after the original and its clone each appended an execution: the original's newest is %+v, want its own %+v", v.Executions[n-1], mine)
		}
		if v.Executions[0].Index != i+1-raft.Index(n) {
			t.Fatalf("after appending index %d: the oldest of %d executions has index %d, want %d", i, n, v.Executions[0].Index, i+1-raft.Index(n))
		}
		if n < min(int(i), executionsKept) || n > 2*executionsKept {
			t.Fatalf("after index %d: got %d executions, want %d to %d", i, n, min(int(i), executionsKept), 2*executionsKept)
		}
	}
}
