package opening

import (
	"cmp"
	"context"
	"errors"
	"os"
	"path/filepath"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/internal/format/link"
	"raftarium/internal/format/opener"
	"raftarium/internal/teach/history"
	"raftarium/internal/teach/textkind"
)

// ForWindow is like Resolve, but accepts everything that the window opens.
func ForWindow(ctx context.Context, p cli.Program, o Options, s cli.Streams) (cli.Opening, error) {
	if o.Scenario == "-" { // standard input only takes a scenario
		return runOpening(ctx, p, o, s)
	}
	if IsFolder(o.Scenario) && !isBuiltInName(&p, o.Scenario) {
		return courseOpening(ctx, p, o, s)
	}

	text := peekFile(o.Scenario)
	if textkind.Of(text) == textkind.History {
		return historyOpening(o, o.Scenario, text)
	}
	if address, ok := opener.AddressInFile(text); ok {
		o.Scenario = address
		return linkOpening(ctx, p, o, s)
	}
	if IsLink(o.Scenario) {
		return linkOpening(ctx, p, o, s)
	}
	return runOpening(ctx, p, o, s)
}

// maxPeekBytes is the size above which a file can only be a scenario or a recording.
const maxPeekBytes = history.MaxLongText

// peekFile returns the named file's contents. It returns "" if that's not a small, regular file, and leaves any error
// for the scenario reader to report.
func peekFile(name string) string {
	name = nameOnDisk(name)
	info, err := os.Stat(name)
	if err != nil || !info.Mode().IsRegular() || info.Size() > maxPeekBytes { // a pipe can be read only once
		return ""
	}
	text, _ := os.ReadFile(name)
	return string(text)
}

// runOpening opens a scenario or a recording, or free play if o names neither.
func runOpening(ctx context.Context, p cli.Program, o Options, s cli.Streams) (cli.Opening, error) {
	out, err := Resolve(ctx, p, o, s)
	file := nameOnDisk(cmp.Or(out.Name, o.Scenario)) // Name is the match if the argument was a pattern
	if isRegularFile(file) && CanReopen(o.Scenario) && !isBuiltInName(&p, o.Scenario) {
		out.Desktop.Path, _ = filepath.Abs(file) // without a path, the run still opens
	}
	return out, err
}

func isRegularFile(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.Mode().IsRegular()
}

// isBuiltInName reports whether name refers to a built-in scenario rather than a file or a folder.
func isBuiltInName(p *cli.Program, name string) bool {
	_, ok := builtIn(p, name)
	return ok
}

// historyOpening opens a written history. name identifies it in error messages.
func historyOpening(o Options, name, text string) (cli.Opening, error) {
	if o.At != "" {
		return cli.Opening{}, cli.Misusef("--at names a time in a run, but %s contains a history: leave out --at", name)
	}
	if _, err := history.Read(text); err != nil {
		return cli.Opening{}, cli.Misusef("%s: %w", name, err)
	}
	return cli.Opening{Argument: o.Scenario, Address: link.Start{History: text}.Encode(), Desktop: cli.Desktop{IsHistory: true}}, nil
}

// linkOpening opens the link in o.scenario.
func linkOpening(ctx context.Context, p cli.Program, o Options, s cli.Streams) (cli.Opening, error) {
	start, err := opener.Parse(addressIn(o.Scenario))
	switch {
	case errors.Is(err, opener.ErrNoRun):
		return cli.Opening{}, errNoRunInLink
	case err != nil:
		return cli.Opening{}, cli.Misuse(err)
	case start.History != "":
		return historyOpening(o, linkSourceName, start.History)
	case start.Scenario != "" || start.Open != "":
		return runOpening(ctx, p, o, s)
	}

	// The address only has settings, such as a time or a view, which apply to the default run.
	out, err := runOpening(ctx, p, Options{At: o.At}, s)
	if o.At != "" {
		start = withTime(start, out.At)
	}
	out.At = start.At
	out.Address = start.Encode()
	return out, err
}
