package promise

import (
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
	"raftarium/raft/core"
	reference "raftarium/tests/exercises/reference/node"
)

// A run that takes another course than planned passes, so the counts show that the tables aren't disarmed. Unlike
// the reference, package core has pre-votes, pipelining and chunks. Package wrong has the solutions that must fail.
func TestSafeClustersReachTheCombinationsAndPass(t *testing.T) {
	for _, c := range []struct {
		code      raft.Implementation
		transfers int
	}{
		{reference.Node(), 76},
		{core.Implementation(), 304},
	} {
		t.Run(c.code.Name, func(t *testing.T) {
			expect.Equal(t, "the result of Reads", Reads().First(c.code, Hooks{}), Result{Combinations: 84})
			expect.Equal(t, "the result of ReadsDuringChanges", ReadsDuringChanges().First(c.code, Hooks{}), Result{Combinations: 337})
			expect.Equal(t, "the result of Transfers", Transfers().First(c.code, Hooks{}), Result{Combinations: c.transfers})
		})
	}
}
