//go:build unix

package bare

import (
	"context"
	"os"
	"syscall"
	"testing"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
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
			t.Errorf("%s: ends by %d, want %d", c.name, got, c.want)
		}
	}
}

func TestSignalsAtOnceAreOneRequest(t *testing.T) {
	signals := make(chan os.Signal)
	at := []time.Duration{0, signalDebounce / 2, signalDebounce + 1, 2 * signalDebounce}
	asked := make(chan struct{}, len(at))
	first := debounce(signals, func() time.Time {
		now := time.Unix(1000, 0).Add(at[0])
		at = at[1:]
		asked <- struct{}{}
		return now
	})
	for range len(at) {
		signals <- syscall.SIGTERM
		<-asked
	}
	close(signals)
	for range 2 {
		<-first
	}
	if len(first) > 0 {
		t.Error("a signal that belongs to an earlier request is relayed")
	}
}
