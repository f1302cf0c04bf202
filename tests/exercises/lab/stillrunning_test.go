package lab

import (
	"context"
	"slices"
	"testing"
	"time"
)

func TestOnlyALongRunOnOneSeedIsNoticedAndOnlyOnce(t *testing.T) {
	var lasts []line // the last line of the report at each poll
	stay := func(polls int, l line) { lasts = append(lasts, slices.Repeat([]line{l}, polls)...) }
	stay(5, line{}) // the worker starts
	for seed := range uint64(5) {
		stay(pollsUntilNotice-1, line{Begin: "many-seeds", Seed: seed})
	}
	stay(pollsUntilNotice, line{Begin: "slow", Seed: 1})
	stay(pollsUntilNotice, line{Begin: "slow", Seed: 2})
	stay(20, line{Begin: "endless", Seed: 1})

	polls := make(chan time.Time, len(lasts))
	for range lasts {
		polls <- time.Time{}
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	lastLine := func() line {
		last := lasts[0]
		if lasts = lasts[1:]; len(lasts) == 0 {
			cancel()
		}
		return last
	}

	var got []string
	followRuns(ctx, polls, lastLine, func(test string) { got = append(got, test) })
	if want := []string{"slow", "endless"}; !slices.Equal(got, want) {
		t.Errorf("got notices of %v, want %v", got, want)
	}
}
