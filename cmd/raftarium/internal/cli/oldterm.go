package cli

import (
	"fmt"
	"strings"

	"raftarium/internal/failure"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
)

// This file describes a leader that commits an earlier term's entry by counting replicas.

// oldTermAdvice follows the description of such a commit.
const oldTermAdvice = failure.OldTermRule + " A later leader can still overwrite such an entry, but few runs show that."

// oldTermCommitJSON is a [cluster.OldTermCommit].
type oldTermCommitJSON struct {
	Seconds float64 `json:"at_seconds"`
	Event   uint64  `json:"event"`
	Server  uint16  `json:"server"`
	Text    string  `json:"text"`
}

func newOldTermCommitJSON(c *cluster.OldTermCommit) oldTermCommitJSON {
	return oldTermCommitJSON{Seconds: c.At.Duration().Seconds(), Event: uint64(c.Event), Server: uint16(c.Leader), Text: c.String()}
}

// likelyCauseOf returns the commit that v is blamed on, or nil.
func likelyCauseOf(commits []cluster.OldTermCommit, v *check.Violation) *oldTermCommitJSON {
	cause := failure.FindLikelyCause(commits, v)
	if cause == nil {
		return nil
	}
	return new(newOldTermCommitJSON(&cause.Commit))
}

// oldTermSteps sums up a run's old-term commits.
type oldTermSteps struct {
	Count int               `json:"count"`
	First oldTermCommitJSON `json:"first"`

	firstAt check.Moment
}

// newOldTermSteps returns nil if there are no commits.
func newOldTermSteps(commits []cluster.OldTermCommit) *oldTermSteps {
	if len(commits) == 0 {
		return nil
	}
	return &oldTermSteps{Count: len(commits), First: newOldTermCommitJSON(&commits[0]), firstAt: commits[0].Moment}
}

func (w *oldTermSteps) String() string {
	later := ""
	if w.Count > 1 {
		later = fmt.Sprintf(" %s did the same.", count(w.Count-1, "later step"))
	}
	return fmt.Sprintf("at %s, in event %d: %s.%s %s", failure.FormatTime(w.firstAt.At), w.firstAt.Event, w.First.Text, later, oldTermAdvice)
}

// oldTermSeeds sums up the seeds of a hunt that have an old-term commit.
type oldTermSeeds struct {
	Seeds  uint64 `json:"seeds"`
	Seed   uint64 `json:"seed"` // the lowest of them, which the other fields describe
	Text   string `json:"text"`
	Replay string `json:"replay"`
}

// oldTermSeedOf returns nil unless the trial has an old-term commit. command is the hunt's command line.
func oldTermSeedOf(trial *hunt.Trial, command string) *oldTermSeeds {
	if trial.OldTermCommit == nil {
		return nil
	}
	return &oldTermSeeds{Seeds: 1, Seed: trial.Seed, Text: trial.OldTermCommit.String(), Replay: seedCommand(command, trial.Seed)}
}

// plus returns the sum of two results, either of which may be nil.
func (w *oldTermSeeds) plus(other *oldTermSeeds) *oldTermSeeds {
	switch {
	case w == nil:
		return other
	case other == nil:
		return w
	}
	sum := *w
	if other.Seed < w.Seed {
		sum = *other
	}
	sum.Seeds = w.Seeds + other.Seeds
	return &sum
}

// format returns the report's lines, or "" if w is nil.
func (w *oldTermSeeds) format(style failure.Style) string {
	if w == nil {
		return ""
	}
	var b strings.Builder
	b.WriteString(style.Paragraph("failed: ", fmt.Sprintf("in seed %d, %s (TestOldTermCommits)", w.Seed, w.Text)))
	b.WriteString(style.Paragraph("  ", oldTermAdvice))
	b.WriteString("  run it again: " + w.Replay + "\n")
	return b.String()
}
