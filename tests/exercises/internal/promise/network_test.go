package promise

import (
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
	"raftarium/raft/core"
	reference "raftarium/tests/exercises/reference/node"
	"raftarium/tests/internal/driver"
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
			err := driver.Catch(func() {
				expect.Equal(t, "combinations that CheckReads reaches", CheckReads(c.code), 84)
				expect.Equal(t, "combinations that CheckReadsDuringChanges reaches", CheckReadsDuringChanges(c.code), 337)
				expect.Equal(t, "combinations that CheckTransfers reaches", CheckTransfers(c.code), c.transfers)
			})
			expect.Equal(t, "the failure that the checks report for this correct Raft", err, nil)
		})
	}
}
