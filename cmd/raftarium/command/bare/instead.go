//go:build !viz || !js

package bare

import (
	"context"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"syscall"
	"time"

	"raftarium/internal/host/studentcode"
)

// shutdownTimeout is how long to wait before interrupting the child, and again before killing it. raftarium's own
// programs exit sooner: a server is the slowest, at 3 s.
const shutdownTimeout = 5 * time.Second

// signalExitBase plus n is the exit status that shells report for a process killed by signal n.
const signalExitBase = 128

// Instead delegates to another program, running it as a child that reads from in and shares this process's output. It
// returns nil on success, a [Status] with the child's exit status, or the error that kept it from running.
//
// When ctx is cancelled, Instead shuts the child down. It forwards a SIGTERM immediately. A terminal sends Ctrl+C to
// both processes, however, and a second interrupt would disrupt the child's cleanup. So Instead only interrupts the
// child if it's still running after 5 s, and kills it after another 5 s. On Windows, only the console can interrupt the
// child.
func Instead(ctx context.Context, in io.Reader, program string, args ...string) error {
	cmd := studentcode.Command(context.WithoutCancel(ctx), nil, program, args...) // runChild stops it
	cmd.Stdin, cmd.Stdout, cmd.Stderr = in, os.Stdout, os.Stderr
	sigterms := make(chan os.Signal, 1)
	signal.Notify(sigterms, syscall.SIGTERM)
	defer func() {
		signal.Stop(sigterms)
		close(sigterms)
	}()
	return runChild(ctx, cmd, debounce(sigterms, time.Now), time.After)
}

// signalDebounce is the period within which repeated signals count as one. For example, timeout(1) signals its child
// and then their shared process group.
const signalDebounce = 300 * time.Millisecond

// debounce forwards the first signal of each burst, until signals is closed.
func debounce(signals <-chan os.Signal, now func() time.Time) <-chan os.Signal {
	first := make(chan os.Signal, 2) // nobody reads a third signal
	go func() {
		var last time.Time
		for s := range signals {
			if at := now(); at.Sub(last) > signalDebounce {
				last = at
				select {
				case first <- s:
				default:
				}
			}
		}
	}()
	return first
}

// runChild implements Instead. sigterms delivers this process's SIGTERMs, and after stands in for time.After.
func runChild(ctx context.Context, cmd *exec.Cmd, sigterms <-chan os.Signal, after func(time.Duration) <-chan time.Time) error {
	cmd.WaitDelay = 2 * time.Second // grandchildren may keep the pipes open
	if err := cmd.Start(); err != nil {
		return err
	}
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }()
	var err error
	select {
	case err = <-ended:
	case <-ctx.Done():
		err = stopChild(cmd.Process, ended, sigterms, after)
	}
	if cmd.ProcessState == nil {
		return err
	}
	if by, ok := cmd.ProcessState.Sys().(syscall.WaitStatus); ok && by.Signaled() && (by.Signal() == syscall.SIGINT || by.Signal() == syscall.SIGTERM) {
		return Status(signalExitBase + int(by.Signal())) // this process will die from the same signal
	}
	if !cmd.ProcessState.Exited() {
		return err
	}
	if code := cmd.ProcessState.ExitCode(); code != 0 {
		return Status(code)
	}
	return nil
}

// stopChild gives p time to exit, then signals it, and finally kills it. It returns the result from ended. Errors from
// Signal are ignored: either p has already exited, or we're on Windows.
func stopChild(p *os.Process, ended <-chan error, sigterms <-chan os.Signal, after func(time.Duration) <-chan time.Time) error {
	select {
	case err := <-ended:
		return err
	case sig := <-sigterms:
		_ = p.Signal(sig)
	case <-after(shutdownTimeout):
		_ = p.Signal(os.Interrupt)
	}
	select {
	case err := <-ended:
		return err
	case <-sigterms: // a second signal kills immediately, as it would for this process
	case <-after(shutdownTimeout):
	}
	_ = p.Kill()
	return <-ended
}
