package lab

import (
	"context"
	"sync"
	"time"
)

// pollsUntilNotice is the number of seconds after which [Process.StillRunning] hears of a run. A run of correct
// code takes a fraction of a second.
const pollsUntilNotice = 3

// noticeLongRuns follows the report of a worker for [Process.StillRunning], until the caller calls stop.
func (s *supervisor) noticeLongRuns(ctx context.Context, report, token string) (stop func()) {
	if s.StillRunning == nil {
		return func() {}
	}
	lastLine := func() (last line) {
		_ = readReport(report, token, func(l *line) { last = *l }) // the worker may not have created the file yet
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

// followRuns reads the last line of a report at each poll, until ctx ends. It calls notice once for each test
// that stays on one seed for pollsUntilNotice polls.
func followRuns(ctx context.Context, polls <-chan time.Time, lastLine func() line, notice func(test string)) {
	var current line
	sightings := 0 // of current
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
