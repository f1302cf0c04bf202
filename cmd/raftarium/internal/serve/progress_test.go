//go:build !js

package serve

import (
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"raftarium/internal/testutil/expect"
)

func TestCommandEndsOnlyWithoutProgressOrAtTheOverallLimit(t *testing.T) {
	// each calls a function every 4 s for some time.
	each := func(length time.Duration, f func(*progress)) func(*progress) {
		return func(p *progress) {
			for range length / (4 * time.Second) {
				time.Sleep(4 * time.Second)
				f(p)
			}
		}
	}
	slowReader := func(p *progress) {
		p.pause()
		time.Sleep(time.Hour)
		p.complete()
	}
	const tooSlow = "transferring a value takes more than 10m0s on this link: use a longer --timeout"
	for name, test := range map[string]struct {
		timeout  time.Duration
		transfer func(*progress)
		ends     time.Duration
		cause    string
	}{
		"no reply":           {5 * time.Second, func(*progress) {}, 5 * time.Second, "no result within 5s"},
		"a value that stops": {5 * time.Second, each(time.Minute, (*progress).advance), 65 * time.Second, "no progress within 5s"},
		"an endless value":   {5 * time.Second, each(time.Hour, (*progress).advance), 10 * time.Minute, tooSlow},
		"many values":        {5 * time.Second, each(time.Hour, (*progress).complete), time.Hour + 5*time.Second, "no progress within 5s"},
		"a slow reader":      {5 * time.Second, slowReader, time.Hour + 5*time.Second, "no progress within 5s"},
		"a long timeout":     {time.Hour, func(*progress) {}, time.Hour, "no result within 1h0m0s"},
	} {
		t.Run(fmt.Sprintf("%s,--timeout %v", name, test.timeout), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				p := new(progress)
				begun := time.Now()
				ctx, cancel := p.watch(t.Context(), test.timeout)
				defer cancel(nil)
				ended := make(chan time.Duration, 1)
				context.AfterFunc(ctx, func() { ended <- time.Since(begun) })
				test.transfer(p)
				expect.Equal(t, "the time until the command ends", <-ended, test.ends)
				expect.Equal(t, "the error that it ends with", context.Cause(ctx).Error(), test.cause)
			})
		})
	}
}
