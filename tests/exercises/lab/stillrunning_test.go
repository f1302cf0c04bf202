package lab

import (
	"context"
	"slices"
	"testing"
	"time"
)

func TestStillRunningIsReportedOnceAndOnlyForASlowSeed(t *testing.T) {
	var lasts []reportLine // the last line of the report at each poll
	stay := func(polls int, l reportLine) { lasts = append(lasts, slices.Repeat([]reportLine{l}, polls)...) }
	stay(5, reportLine{}) // the worker starts
	for seed := range uint64(5) {
		stay(pollsUntilNotice-1, reportLine{Begin: "many-seeds", Seed: seed})
	}
	stay(pollsUntilNotice, reportLine{Begin: "slow", Seed: 1})
	stay(pollsUntilNotice, reportLine{Begin: "slow", Seed: 2})
	stay(20, reportLine{Begin: "endless", Seed: 1})

	polls := make(chan time.Time, len(lasts))
	for range lasts {
		polls <- time.Time{}
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	lastLine := func() reportLine {
		last := lasts[0]
		if lasts = lasts[1:]; len(lasts) == 0 {
			cancel()
		}
		return last
	}

	var got []string
	followRuns(ctx, polls, lastLine, func(test string) { got = append(got, test) })
	if want := []string{"slow", "endless"}; !slices.Equal(got, want) {
		t.Errorf("the tests %q are reported as still running, want %q: one notice for each test that stays on a seed for %d polls", got, want, pollsUntilNotice)
	}
}
