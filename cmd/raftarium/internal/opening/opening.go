// Package opening turns a command's argument into something to play or check. The argument may be a file, a built-in
// name, a link, a course's folder or standard input.
//
// [OpenScenario] loads a scenario, and [ReadHistory] the text of a history. [Resolve] and [ForWindow] also find the
// position at which the visualizer opens.
package opening

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/internal/failure"
	"raftarium/internal/format/failedtest"
	"raftarium/internal/format/link"
	"raftarium/internal/format/opener"
	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
)

// AtUsage is the --at help text for commands that open the visualizer.
const AtUsage = "open the run at this `time`, like 1.5s; \"violation\" is one event before the first violation"

// IsLink reports whether arg is a link or just its fragment (the part after "#"). An existing file that arg names or
// matches takes precedence.
func IsLink(arg string) bool {
	if _, ok := opener.Address(arg); !ok {
		return false
	}
	_, err := os.Lstat(nameOnDisk(arg))
	matches, _ := filepath.Glob(arg) // an invalid pattern matches nothing
	return err != nil && len(matches) == 0
}

// addressIn returns the link in an argument that IsLink accepts.
func addressIn(arg string) string {
	address, _ := opener.Address(arg)
	return address
}

// ParseLink parses an argument that IsLink accepts. It doesn't contact the link's host.
func ParseLink(p *cli.Program, arg string) (link.Start, error) {
	start, err := link.Parse(opener.Fragment(addressIn(arg)))
	start.Open = opener.Name(start.Open, func(name string) bool {
		_, ok := findBuiltIn(p, name)
		return ok
	})
	if err != nil {
		return start, cli.Misuse(err)
	}
	if start.History != "" {
		return start, cli.Misusef("the address contains a history, not a run: pass it to the `history` command, or open it in a browser")
	}
	if start.Scenario == "" && start.Open == "" {
		return start, errNoRunInLink
	}
	return start, nil
}

// linkedScenario returns the scenario that the link in arg contains or names. source identifies it in error messages.
func linkedScenario(p *cli.Program, arg string) (text, source string, err error) {
	start, err := ParseLink(p, arg)
	if err != nil || start.Scenario != "" {
		return start.Scenario, linkSourceName, err
	}
	if built, ok := findBuiltIn(p, start.Open); ok {
		return built.Text, built.File(), nil
	}

	isMissingFile := strings.ContainsAny(start.Open, `./\`) && !strings.Contains(arg, "://") // such as "C#/run.txt"
	if isMissingFile {
		return "", "", noScenario(p, arg)
	}
	return "", "", noScenario(p, start.Open)
}

var errNoRunInLink = cli.Misusef(`the address contains no run: copy all of it, and put it in double quotes, like "%s#s=..."`, link.DefaultPage)

// ParseViolation parses "violation:N" as N and "violation" as 1. It returns 0 if text doesn't start with "violation".
func ParseViolation(flag, text string) (int, error) {
	rest, ok := strings.CutPrefix(strings.ToLower(strings.TrimSpace(text)), "violation")
	if !ok {
		return 0, nil
	}
	if rest == "" {
		return 1, nil
	}
	about, err := story.ParseSubject(text)
	if err != nil || about.Event != 0 {
		return 0, cli.Misusef("%s: found %q: write `violation` for the first violation, or `violation:2` for the second", flag, text)
	}
	return about.Violation, nil
}

// Resolve works out which run and position to open from the scenario argument and --at.
func Resolve(ctx context.Context, p cli.Program, o Options, s cli.Streams) (cli.Opening, error) {
	out := cli.Opening{Argument: o.Scenario}
	violation, err := ParseViolation("--at", o.At)
	if err == nil && violation == 0 {
		out.At, err = ParseAt(o.At)
		out.AtZero = o.At != "" && out.At == 0
	}
	if err != nil {
		return cli.Opening{}, err
	}
	if isRecording(o.Scenario) {
		return recordedOpening(out, violation)
	}

	sc, err := checkedScenario(ctx, o.Scenario, p, s)
	switch {
	case err != nil:
		return cli.Opening{}, err
	case sc == nil && violation > 0:
		return cli.Opening{}, cli.Misusef("--at violation needs a scenario, like `%s failure.raft --at violation`", p.CommandName())
	case sc == nil: // no scenario was given
		return out, nil
	}
	out.Scenario = sc
	out.Name = sc.Source.Name
	out.Violation = violation
	out.PositionInLink = IsLink(o.Scenario) && o.At == "" // suggested commands won't need --at

	start := link.Start{At: out.At, AtZero: out.AtZero}
	switch {
	case violation > 0:
		start, err = cli.AwaitGuarded(ctx, func(ctx context.Context) (link.Start, error) { return beforeViolation(ctx, p, sc, violation) })
	case out.PositionInLink:
		start, err = ParseLink(&p, o.Scenario)
	case IsLink(o.Scenario):
		start, err = ParseLink(&p, o.Scenario)
		start = withTime(start, out.At)
	case failedtest.Read(sc.Source.Text) != nil: // the visualizer finds the test's failure in the comments
		start.Scenario = sc.Source.Text
	case libraryName(&p, o.Scenario) != "": // opening a lesson by name keeps its place in the course and its saved progress
		start.Open = libraryName(&p, o.Scenario)
	default: // Scenario and At are enough, so no link is needed
		return out, nil
	}
	if err != nil {
		return cli.Opening{}, err
	}
	out.At = start.At
	out.Address = start.Encode()
	return out, nil
}

// withTime overrides a link's time. It clears the event number, digest and stop, which only apply to the original time.
func withTime(start link.Start, at time.Duration) link.Start {
	start.At = at
	start.AtZero = at == 0
	start.Events = 0
	start.Digest = ""
	start.Step = 0
	return start
}

// beforeViolation plays sc as `run` would, and returns the position just before its nth violation.
func beforeViolation(ctx context.Context, p cli.Program, sc *script.Scenario, n int) (link.Start, error) {
	ApplyDefaultLength(sc)
	ExtendPastLastStep(sc)
	list, err := failure.Violations(ctx, p.Code, sc, func(list []check.Violation) bool { return len(list) >= n })
	if err != nil {
		return link.Start{}, err
	}
	if len(list) < n {
		return link.Start{}, cli.Misusef("--at %s: with this program's code, %s has %s in %s; name a time, like --at %[4]s",
			failure.At(n), sc.Source.Name, words.Count(len(list), "violation"), sc.Config.For)
	}
	start, err := failure.Before(ctx, p.Code, sc, n, list[n-1])
	if sc.Source.Name != linkSourceName {
		start.Name = filepath.Base(sc.Source.Name)
	}
	return start, err
}

// CanReopen reports whether arg names a scenario that another command can read again.
func CanReopen(arg string) bool {
	if arg == "" || arg == "-" || IsLink(arg) {
		return false
	}
	info, err := os.Stat(arg)
	return err != nil || info.Mode().IsRegular() // a built-in scenario has no file
}

// ErrNoScenarioFiles is wrapped by the error for a folder that isn't a course.
var ErrNoScenarioFiles = errors.New("no scenario files")

// Options holds the options for opening the visualizer.
type Options struct{ Scenario, At string }

// ParseAt parses an --at time. An empty string means the start of the run.
func ParseAt(text string) (time.Duration, error) {
	if text == "" {
		return 0, nil
	}
	d, err := netsim.ParseDuration(text)
	if err != nil {
		c := script.DefaultConfig()
		if c.Set("for", text) != nil { // this parser also accepts "1,5 s"
			return 0, cli.Misusef("--at: %w", err)
		}
		d = c.For
	}
	if d > link.MaxAt {
		return 0, cli.Misusef("--at: %q is too late: the latest time at which a run can open is %v", text, link.MaxAt)
	}
	return d, nil
}

// CompleteScenario lets the shell complete file names, and falls back to the built-in scenarios if no file matches.
func CompleteScenario(_ *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	var names []string
	if files, _ := filepath.Glob(typed + "*"); typed != "" && len(files) == 0 { // a malformed pattern matches nothing
		for _, s := range cli.SuggestedScenarios(typed) {
			if strings.HasPrefix(s.Name, typed) {
				names = append(names, s.Name+"\t"+s.Heading())
			}
		}
	}
	return names, cobra.ShellCompDirectiveDefault
}
