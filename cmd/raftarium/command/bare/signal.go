//go:build !js

package bare

import (
	"context"
	"os"
	"os/signal"
	"syscall"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
)

// interrupt is the cancellation cause of a context that a signal cancelled.
type interrupt struct {
	signal syscall.Signal
	// ignored is set if the signal was being ignored at startup, as in a shell script's background jobs.
	ignored bool
}

func (interrupt) Error() string { return "interrupted" }

// interruptible returns a context that is cancelled by SIGINT, SIGTERM or SIGHUP.
func interruptible() (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(context.Background())
	ignored := signal.Ignored(os.Interrupt)
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	// Handle hangups too, because workers have their own process groups and would survive the terminal closing.
	if !signal.Ignored(syscall.SIGHUP) { // nohup ignores it, and Notify would undo that
		signal.Notify(signals, syscall.SIGHUP)
		// The shell and the kernel each send a hangup, and the second must not cut the cleanup short.
		signal.Notify(make(chan os.Signal, 1), syscall.SIGHUP)
	}
	go func() {
		select {
		case s := <-signals:
			if s, ok := s.(syscall.Signal); ok {
				cancel(interrupt{s, ignored && s == syscall.SIGINT})
			}
			time.Sleep(signalDebounce)
			signal.Stop(signals) // from now on, an interrupt kills the process immediately
		case <-ctx.Done():
		}
	}()
	return ctx, func() { cancel(nil) }
}

// exitSignal returns the signal that the process should die from, or 0 if it should exit with status. cause is the
// context's cancellation cause, and atTerminal reports whether a SIGINT came from Ctrl+C.
//
// An interrupted process normally dies from the signal, because a shell loop would otherwise keep going. But if the
// command has a finding, or its window closed, the exit status is more useful to a supervisor such as timeout(1) or
// Kubernetes.
func exitSignal(cause error, status int, atTerminal func() bool) syscall.Signal {
	for _, s := range []syscall.Signal{syscall.SIGINT, syscall.SIGTERM} {
		if status == signalExitBase+int(s) { // a child run by Instead died from this signal
			return s
		}
	}
	by, interrupted := cause.(interrupt)
	if interrupted && (status == cli.StatusFailed || by.signal == syscall.SIGINT && atTerminal()) {
		return by.signal
	}
	return 0
}
