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
		code raft.Implementation
		want [3]int
	}{
		{reference.Node(), [3]int{84, 337, 76}},
		{core.Implementation(), [3]int{84, 337, 304}},
	} {
		var got [3]int
		err := driver.Catch(func() {
			got = [3]int{CheckReads(c.code), CheckReadsDuringChanges(c.code), CheckTransfers(c.code)}
		})
		expect.Equal(t, c.code.Name+": failure", err, nil)
		expect.Equal(t, c.code.Name+": numbers of reached combinations of reads, changes and transfers", got, c.want)
	}
}
