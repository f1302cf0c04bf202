package judge

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/recording/tape"
)

func TestCountingAnOldEntryIsUnsafeOnlyIfATermLiesBetween(t *testing.T) {
	for term := 2; term <= 5; term++ {
		r := newPlayedRun()
		r.lead(0, term, 1, 1, 1)
		r.accept(r.deliver(0, r.appendEntries(0, 1, 3, 0)))

		r.update(0, func(s *tape.State) { s.Commit = 3 })

		broken := hasWarning(Check(r.events, true, nil, Tolerable()...).Warnings, CommitRule)
		expect.Equal(t, fmt.Sprintf("the leader of term %d commits an entry of term 1 that 2 of 3 servers have: the commit rule is broken", term), broken, term > 2)
	}
}
