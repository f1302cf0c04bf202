//go:build unix

package bare

import (
	"context"
	"os"
	"os/signal"
	"syscall"
	"time"

	"raftarium/cmd/raftarium/internal/cli/tty"
)

// exit exits with status, or re-raises the signal chosen by exitSignal.
func exit(ctx context.Context, status int) {
	by := exitSignal(context.Cause(ctx), status, tty.Foreground)
	if by == 0 {
		os.Exit(status)
	}
	if i, ok := context.Cause(ctx).(interrupt); !ok || !i.ignored {
		signal.Reset(by)
		_ = syscall.Kill(os.Getpid(), by)
		time.Sleep(5 * time.Second) // another thread may receive the signal
	}
	os.Exit(signalExitBase + int(by))
}
