package hunt

import (
	"fmt"
	"strings"

	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/internal/failure"
	"raftarium/netsim/cluster/hunt"
)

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
	b.WriteString(style.Paragraph("  ", findings.OldTermAdvice))
	b.WriteString("  run it again: " + w.Replay + "\n")
	return b.String()
}
