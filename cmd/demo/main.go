//go:build !js

// Command demo opens raftarium in a browser. It is the quickest start from a checkout, because it
// builds only the page, whereas `raftarium web` first needs the whole native program.
//
// This program is only a starter with few imports, so that it soon prints its first line. It then
// builds the WebAssembly and the web server at the same time, and runs the server.
//
// The server runs a third program, which draws the book, at each request for a chapter or a film. Both
// native builds keep the user's compiler settings, so that they reuse the packages that "go run" has
// compiled. The starter ends with "go run", the server ends with the starter, and both kill the compilers
// that they have started.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"

	"raftarium/internal/webstart"
)

// These are the exit statuses of raftarium for the same cases.
const (
	statusFailed = 1
	statusMisuse = 2
)

const usage = `demo builds the page of raftarium, serves it and opens a browser.

Usage:
  go run ./cmd/demo [--addr ADDRESS] [--no-open]

      --addr ADDRESS   serve at this address (default ` + webstart.DefaultAddr + `)
      --no-open        only print the address

For scenario files and all other commands: go run ./cmd/raftarium --help
`

// options contains the flags.
type options struct {
	addr   string
	noOpen bool
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	stopWithGoRun(stop)
	status := run(ctx, os.Args[1:], os.Stdout, os.Stderr)
	stop()
	os.Exit(status)
}

// run serves the page until ctx ends, and returns the exit status.
func run(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	o, err := parse(args)
	if errors.Is(err, flag.ErrHelp) {
		fmt.Fprint(stdout, usage)
		return 0
	}
	if err != nil {
		fmt.Fprintf(stderr, "demo: %v\n\n%s", err, usage)
		return statusMisuse
	}
	work, release := webstart.WithCompilers(ctx)
	defer release()
	err = start(work, o, stdout, stderr)
	if err == nil || ctx.Err() != nil {
		return 0
	}
	if errors.Is(err, errReported) {
		return statusFailed
	}
	fmt.Fprintln(stderr, "demo:", err)
	if _, wrong := errors.AsType[*webstart.AddrError](err); wrong {
		return statusMisuse
	}
	return statusFailed
}

func parse(args []string) (o options, err error) {
	flags := flag.NewFlagSet("demo", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.StringVar(&o.addr, "addr", webstart.DefaultAddr, "")
	flags.BoolVar(&o.noOpen, "no-open", false, "")
	if err := flags.Parse(args); err != nil {
		return o, err
	}
	if flags.NArg() > 0 {
		return o, fmt.Errorf("found %q, but demo takes no arguments", flags.Arg(0))
	}
	return o, nil
}
