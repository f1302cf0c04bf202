//go:build !js

// Command demo opens raftarium in a browser. It's the quickest way to start from a checkout, because it builds only the
// page, whereas `raftarium web` needs the whole native program first.
//
// This program is just a launcher, with few imports so that it prints its first line quickly. It builds the WebAssembly
// and the web server concurrently, then runs the server (see start.go).
//
// For each request for a chapter or film, the server runs a third program that renders the book. Both native builds
// keep the user's compiler settings, so they reuse the packages that "go run" compiled. The launcher exits when "go
// run" does, the server exits when the launcher does, and both kill any compilers they started.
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

	"raftarium/internal/host/webstart"
)

// These exit statuses match raftarium's.
const (
	statusFailed = 1
	statusMisuse = 2
)

const usage = `demo builds raftarium's web page, serves it and opens it in a browser.

Usage:
  go run ./cmd/demo [--addr ADDRESS] [--no-open]

      --addr ADDRESS   serve at this address (default ` + webstart.DefaultAddr + `)
      --no-open        only print the address

For scenario files and all other commands: go run ./cmd/raftarium --help
`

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

// run serves the page until ctx is cancelled, and returns the exit status.
func run(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	o, err := parseFlags(args)
	if errors.Is(err, flag.ErrHelp) {
		fmt.Fprint(stdout, usage)
		return 0
	}
	if err != nil {
		fmt.Fprintf(stderr, "demo: %v\n\n%s", err, usage)
		return statusMisuse
	}
	err = start(ctx, o, stdout, stderr)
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

func parseFlags(args []string) (o options, err error) {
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
