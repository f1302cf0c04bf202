package run

import (
	"fmt"

	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/internal/failure"
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
)

// oldTermSteps sums up a run's old-term commits.
type oldTermSteps struct {
	Count int                        `json:"count"`
	First findings.OldTermCommitJSON `json:"first"`

	firstAt check.Moment
}

// newOldTermSteps returns nil if there are no commits.
func newOldTermSteps(commits []cluster.OldTermCommit) *oldTermSteps {
	if len(commits) == 0 {
		return nil
	}
	return &oldTermSteps{Count: len(commits), First: findings.NewOldTermCommitJSON(&commits[0]), firstAt: commits[0].Moment}
}

func (w *oldTermSteps) String() string {
	later := ""
	if w.Count > 1 {
		later = fmt.Sprintf(" %s did the same.", words.Count(w.Count-1, "later step"))
	}
	return fmt.Sprintf("at %s, in event %d: %s.%s %s", failure.FormatTime(w.firstAt.At), w.firstAt.Event, w.First.Text, later, findings.OldTermAdvice)
}
