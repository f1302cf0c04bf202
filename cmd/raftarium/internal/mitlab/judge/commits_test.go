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

func TestALeaderMustHaveAnEntryThatWasCommittedAndCompactedInOneStep(t *testing.T) {
	r := newPlayedRun()
	r.terms[0] = []int{1, 1, 1, 1}
	r.update(0, func(s *tape.State) {
		s.Commit = 3
		s.Base = 3
	})
	r.post(0, r.appendEntries(0, 1, 3, 1)) // it confirms the reading of the compacted log

	r.lead(2, 2, 1, 1)
	r.post(2, r.appendEntries(2, 1, 2, 0))

	broken := hasWarning(Check(r.events, true, nil, Tolerable()...).Warnings, LeaderCompleteness)
	expect.Equal(t, "a leader without entry 3 breaks leader completeness", broken, true)
}
