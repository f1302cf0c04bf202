package lab

import (
	"context"
	"sync"
	"time"
)

// pollsUntilNotice is how many one-second polls a run may last before [Process.StillRunning] is called. Correct code
// takes a fraction of a second.
const pollsUntilNotice = 3

// noticeLongRuns polls a worker's report in the background to drive [Process.StillRunning], until stop is called.
func (s *supervisor) noticeLongRuns(ctx context.Context, report, token string) (stop func()) {
	if s.StillRunning == nil {
		return func() {}
	}
	lastLine := func() (last reportLine) {
		_ = readReport(report, token, func(l *reportLine) { last = *l }) // the worker may not have created the file yet
		return last
	}

	ctx, cancel := context.WithCancel(ctx)
	polls := time.NewTicker(time.Second)
	var follower sync.WaitGroup
	follower.Go(func() { followRuns(ctx, polls.C, lastLine, s.StillRunning) })
	return func() {
		cancel()
		follower.Wait()
		polls.Stop()
	}
}

// followRuns reads the report's last line at each poll, until ctx is done. It calls notice once for each test that
// stays on one seed for pollsUntilNotice polls.
func followRuns(ctx context.Context, polls <-chan time.Time, lastLine func() reportLine, notice func(test string)) {
	var current reportLine
	sightings := 0 // consecutive polls that returned current
	noticed := ""
	for {
		select {
		case <-ctx.Done():
			return
		case <-polls:
		}

		if last := lastLine(); last != current {
			current = last
			sightings = 0
		}
		sightings++
		isNewTest := current.Begin != "" && current.Begin != noticed
		if isNewTest && sightings == pollsUntilNotice {
			noticed = current.Begin
			notice(noticed)
		}
	}
}
