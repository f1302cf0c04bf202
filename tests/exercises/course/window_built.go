//go:build !js && !window && !headless

package course

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	"raftarium/cmd/raftarium/command/bare"
	"raftarium/internal/host/gotool"
	"raftarium/netsim/cluster"
	"raftarium/tests/exercises/lab"
)

// window returns a function that rebuilds the exercise with the window tag, and runs the result with the same
// arguments. Leaving the interface out by default more than halves the start-up time of `check` and `go test`, which
// students run often.
func window(e *lab.Exercise, _ cluster.Code) func(context.Context, bare.Opening) error {
	return func(ctx context.Context, o bare.Opening) error {
		if runtime.GOOS == "linux" && os.Getenv("DISPLAY") == "" && os.Getenv("WAYLAND_DISPLAY") == "" {
			return bare.Elsewhere(errors.New("there is no display: neither DISPLAY nor WAYLAND_DISPLAY is set"), e.Command(), o)
		}
		temp, err := os.MkdirTemp("", "raftarium-window")
		if err != nil {
			return fmt.Errorf("cannot create a build folder for the window: %w", err)
		}
		defer os.RemoveAll(temp)
		program := filepath.Join(temp, e.Name)
		if runtime.GOOS == "windows" {
			program += ".exe"
		}
		if err := buildWindow(ctx, e, program); err != nil {
			return err
		}
		var in io.Reader = os.Stdin
		if o.Argument == "-" { // standard input has already been consumed
			in = strings.NewReader(o.Scenario.Source.Text)
		}
		return bare.Instead(ctx, in, program, os.Args[1:]...)
	}
}

// buildWindow builds the exercise with the window tag, writing the executable to program.
func buildWindow(ctx context.Context, e *lab.Exercise, program string) error {
	dir := lab.Folder(e.Name)
	if dir == "" {
		return fmt.Errorf("cannot build the window without the folder %s: run this command in the course's folder, which contains go.mod", e.Name)
	}
	build, err := buildCommand(ctx, dir, "-tags=window", "-o", program)
	if err != nil {
		return fmt.Errorf("cannot build the window: %w", err)
	}
	// The first build is slow, so explain the wait.
	slow := time.AfterFunc(2*time.Second, func() { fmt.Fprintln(os.Stderr, "building the window; the first time takes up to a minute") })
	out, err := build.CombinedOutput()
	slow.Stop()
	if err != nil && ctx.Err() == nil {
		if advice := gotool.Advice(string(out)); advice != "" {
			err = errors.New(advice)
		}
		return fmt.Errorf("the window could not be built (%w):\n%s", err, strings.TrimSpace(string(out)))
	}
	return context.Cause(ctx)
}
