//go:build !js

// Command demo opens raftarium in a browser. It is the quickest start from a checkout, because it
// builds only the page, whereas `raftarium web` first needs the whole native program.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"sync"
	"syscall"

	"raftarium/cmd/internal/manual"
	"raftarium/web"
)

// These are the exit statuses of raftarium for the same cases.
const (
	statusFailed = 1
	statusMisuse = 2
)

const usage = `demo builds the page of raftarium, serves it and opens a browser.

Usage:
  go run ./cmd/demo [--addr ADDRESS] [--no-open]

      --addr ADDRESS   serve at this address (default ` + web.DefaultAddr + `)
      --no-open        only print the address

For scenario files and all other commands: go run ./cmd/raftarium --help
`

// options contains the flags.
type options struct {
	addr   string
	noOpen bool
}

// builder makes the site, and writes a line to log before each slow step.
type builder func(ctx context.Context, log io.Writer) (*web.Site, error)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	status := run(ctx, os.Args[1:], buildPage, os.Stdout, os.Stderr)
	stop()
	os.Exit(status)
}

// buildPage makes the manual while the go command builds the page, so that the manual does not delay the start.
func buildPage(ctx context.Context, log io.Writer) (*web.Site, error) {
	manualFiles := sync.OnceValues(buildManual)
	go manualFiles()

	site, err := web.Build(ctx, web.Options{Package: "./cmd/raftarium", Tags: "viz", Effort: web.Quick, Log: log})
	if err != nil {
		return nil, err
	}
	files, err := manualFiles()
	if err != nil {
		return nil, err
	}
	return site.WithManual(files)
}

func buildManual() (map[string][]byte, error) {
	source, err := web.FindSource()
	if err != nil {
		return nil, err
	}
	return manual.Build(os.DirFS(source.Dir), manual.Options{})
}

// run serves the page until ctx ends, and returns the exit status.
func run(ctx context.Context, args []string, build builder, stdout, stderr io.Writer) int {
	o, err := parse(args)
	if errors.Is(err, flag.ErrHelp) {
		fmt.Fprint(stdout, usage)
		return 0
	}
	if err != nil {
		fmt.Fprintf(stderr, "demo: %v\n\n%s", err, usage)
		return statusMisuse
	}
	err = serve(ctx, o, build, stdout, stderr)
	if err == nil || ctx.Err() != nil {
		return 0
	}
	fmt.Fprintln(stderr, "demo:", err)
	if _, wrong := errors.AsType[*web.AddrError](err); wrong {
		return statusMisuse
	}
	return statusFailed
}

func parse(args []string) (o options, err error) {
	flags := flag.NewFlagSet("demo", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.StringVar(&o.addr, "addr", web.DefaultAddr, "")
	flags.BoolVar(&o.noOpen, "no-open", false, "")
	if err := flags.Parse(args); err != nil {
		return o, err
	}
	if flags.NArg() > 0 {
		return o, fmt.Errorf("found %q, but demo takes no arguments", flags.Arg(0))
	}
	return o, nil
}

func serve(ctx context.Context, o options, build builder, stdout, stderr io.Writer) error {
	// Listen first, so that the user learns about an address in use before the build.
	ln, err := web.Listen(ctx, o.addr)
	if err != nil {
		return err
	}
	defer ln.Close()
	site, err := build(ctx, stderr)
	if err != nil {
		return err
	}
	local, others := web.Addresses(ln)
	fmt.Fprintf(stdout, "raftarium is at %s; Ctrl+C ends it\n", local)
	for _, other := range others {
		fmt.Fprintf(stdout, "from other machines: %s\n", other)
	}
	if !o.noOpen {
		if err := web.OpenBrowser(ctx, local); err != nil {
			fmt.Fprintf(stderr, "note: %v; open that address yourself\n", err)
		}
	}
	return web.Serve(ctx, ln, site)
}
