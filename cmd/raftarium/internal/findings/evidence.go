package findings

import (
	"context"
	"sync"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/internal/failure"
	"raftarium/netsim"
)

// GatherEvidence replays a failed run to collect evidence for the report. On a terminal it shows progress, so the
// replay may take as long as it needs.
func GatherEvidence(ctx context.Context, s cli.Streams, subject failure.Subject) (failure.Evidence, error) {
	var mu sync.Mutex // guards m, because the replay can outlive this call after an interrupt
	m := cli.NewMeter(s, "replay for the report: ")
	if s.Terminal {
		subject.Progress = func(now netsim.Time, events netsim.EventID) {
			mu.Lock()
			defer mu.Unlock()
			m.Show(time.Now(), now, subject.Violation.At, events)
		}
	}
	evidence, err := cli.AwaitGuarded(ctx, func(ctx context.Context) (failure.Evidence, error) {
		evidence := failure.Examine(ctx, subject)
		if ctx.Err() != nil {
			return evidence, cli.ErrInterrupted
		}
		return evidence, nil
	})
	mu.Lock()
	defer mu.Unlock()
	m.Stop()
	return evidence, err
}
