//go:build unix

package bare

import (
	"context"
	"fmt"
	"os"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/internal/testutil/expect"
)

func TestInterruptEndsBySignalOrWithAFinding(t *testing.T) {
	in, term := interrupt{signal: syscall.SIGINT}, interrupt{signal: syscall.SIGTERM}
	for _, c := range []struct {
		name     string
		cause    error
		status   int
		terminal bool
		want     syscall.Signal
	}{
		{"not interrupted", context.Canceled, cli.StatusFailed, true, 0},
		{"interrupted by a program", in, cli.StatusFailed, false, syscall.SIGINT},
		{"terminated", term, cli.StatusFailed, true, syscall.SIGTERM},
		{"with a finding, by a program", in, cli.StatusUnsafe, false, 0},
		{"with a finding, terminated", term, cli.StatusNoProgress, true, 0},
		{"with a finding, by the user", in, cli.StatusUnsafe, true, syscall.SIGINT},
		{"a window that a program closed", in, cli.StatusOK, false, 0},
		{"a window that the user interrupted", in, cli.StatusOK, true, syscall.SIGINT},
		{"another program that was interrupted", context.Canceled, 130, false, syscall.SIGINT},
		{"another program that was terminated", context.Canceled, 143, false, syscall.SIGTERM},
	} {
		if got := exitSignal(c.cause, c.status, func() bool { return c.terminal }); got != c.want {
			t.Errorf("%s: exitSignal for status %d (on a terminal: %t) = %q, want %q (signal 0 is a normal exit)", c.name, c.status, c.terminal, got, c.want)
		}
	}
}

func TestDebounceMergesSignalsThatArriveTogether(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		signals := make(chan os.Signal)
		defer close(signals)
		first := debounce(signals, time.Now)
		start := time.Now()
		var relayed []time.Duration
		sent := []time.Duration{0, signalDebounce / 2, signalDebounce + 1, 2 * signalDebounce}
		for _, at := range sent {
			time.Sleep(time.Until(start.Add(at)))
			signals <- syscall.SIGTERM
			synctest.Wait()
			if len(first) > 0 {
				<-first
				relayed = append(relayed, at)
			}
		}
		what := fmt.Sprintf("of the signals at %v, those that pass a debounce of %v", sent, signalDebounce)
		expect.DeepEqual(t, what, relayed, []time.Duration{0, signalDebounce + 1})
	})
}
