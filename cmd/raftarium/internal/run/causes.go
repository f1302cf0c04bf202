package run

import (
	"context"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/netsim/cluster/check"
)

// addCauses fills in the causal chains of lines, where lines[i] is the JSON form of violations[i].
//
// The marks need replays and clones, so they're left out after an interrupt, or if those are faulty.
func addCauses(ctx context.Context, played *playedRun, c findings.SavedCauses, lines []findings.ViolationJSON, violations []check.Violation) error {
	c.Fill(lines, violations)
	if len(violations) == 0 || played.interrupted() || played.replayFault != "" {
		return nil
	}

	marked, err := cli.AwaitGuarded(ctx, func(ctx context.Context) ([]findings.ViolationJSON, error) {
		return c.WithMarks(ctx, played.code, played.scenario, violations)
	})
	for i := range marked {
		lines[i].Causes = marked[i].Causes
		lines[i].Against = marked[i].Against
	}
	return err
}
