package cli

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"time"

	"raftarium/internal/failure"
	"raftarium/internal/format/failedtest"
	"raftarium/internal/format/link"
	"raftarium/internal/format/opener"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
)

// atUsage is the --at help text for commands that open the visualizer.
const atUsage = "open the run at this `time`, like 1.5s; \"violation\" is one event before the first violation"

// isLink reports whether arg is a link or just its fragment (the part after "#"). An existing file that arg names or
// matches takes precedence.
func isLink(arg string) bool {
	if _, ok := opener.Address(arg); !ok {
		return false
	}
	_, err := os.Lstat(nameOnDisk(arg))
	matches, _ := filepath.Glob(arg) // an invalid pattern matches nothing
	return err != nil && len(matches) == 0
}

// addressIn returns the link in an argument that isLink accepts.
func addressIn(arg string) string {
	address, _ := opener.Address(arg)
	return address
}

// parseLink parses an argument that isLink accepts. It doesn't contact the link's host.
func parseLink(p *Program, arg string) (link.Start, error) {
	start, err := link.Parse(opener.Fragment(addressIn(arg)))
	start.Open = opener.Name(start.Open, func(name string) bool {
		_, ok := findBuiltIn(p, name)
		return ok
	})
	if err != nil {
		return start, usageError{err}
	}
	if start.History != "" {
		return start, usageErrorf("the address contains a history, not a run: pass it to the `history` command, or open it in a browser")
	}
	if start.Scenario == "" && start.Open == "" {
		return start, errNoRunInLink
	}
	return start, nil
}

// linkedScenario returns the scenario that the link in arg contains or names. source identifies it in error messages.
func linkedScenario(p *Program, arg string) (text, source string, err error) {
	start, err := parseLink(p, arg)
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

var errNoRunInLink = usageErrorf(`the address contains no run: copy all of it, and put it in double quotes, like "%s#s=..."`, link.DefaultPage)

// parseViolation parses "violation:N" as N and "violation" as 1. It returns 0 if text doesn't start with "violation".
func parseViolation(flag, text string) (int, error) {
	rest, ok := strings.CutPrefix(strings.ToLower(strings.TrimSpace(text)), "violation")
	if !ok {
		return 0, nil
	}
	if rest == "" {
		return 1, nil
	}
	about, err := story.ParseSubject(text)
	if err != nil || about.Event != 0 {
		return 0, usageErrorf("%s: found %q: write `violation` for the first violation, or `violation:2` for the second", flag, text)
	}
	return about.Violation, nil
}

// resolveOpening works out which run and position to open from the scenario argument and --at.
func resolveOpening(ctx context.Context, p Program, o openOptions, s Streams) (Opening, error) {
	out := Opening{Argument: o.scenario}
	violation, err := parseViolation("--at", o.at)
	if err == nil && violation == 0 {
		out.At, err = parseAt(o.at)
	}
	if err != nil {
		return Opening{}, err
	}
	if isRecording(o.scenario) {
		return recordedOpening(out, violation)
	}

	sc, err := checkedScenario(ctx, o.scenario, p, s)
	switch {
	case err != nil:
		return Opening{}, err
	case sc == nil && violation > 0:
		return Opening{}, usageErrorf("--at violation needs a scenario, like `%s failure.raft --at violation`", p.name())
	case sc == nil: // no scenario was given
		return out, nil
	}
	out.Scenario = sc
	out.Name = sc.Source.Name
	out.violation = violation
	out.positionInLink = isLink(o.scenario) && o.at == "" // suggested commands won't need --at

	start := link.Start{At: out.At}
	switch {
	case violation > 0:
		start, err = awaitGuarded(ctx, func(ctx context.Context) (link.Start, error) { return beforeViolation(ctx, p, sc, violation) })
	case out.positionInLink:
		start, err = parseLink(&p, o.scenario)
	case isLink(o.scenario):
		start, err = parseLink(&p, o.scenario)
		start = withTime(start, out.At)
	case failedtest.Read(sc.Source.Text) != nil: // the visualizer finds the test's failure in the comments
		start.Scenario = sc.Source.Text
	case libraryName(&p, o.scenario) != "": // opening a lesson by name keeps its place in the course and its saved progress
		start.Open = libraryName(&p, o.scenario)
	default: // Scenario and At are enough, so no link is needed
		return out, nil
	}
	if err != nil {
		return Opening{}, err
	}
	out.At = start.At
	out.Address = start.Encode()
	return out, nil
}

// withTime overrides a link's time. It clears the event number, digest and stop, which only apply to the original time.
func withTime(start link.Start, at time.Duration) link.Start {
	start.At = at
	start.Events = 0
	start.Digest = ""
	start.Step = 0
	return start
}

// beforeViolation plays sc as `run` would, and returns the position just before its nth violation.
func beforeViolation(ctx context.Context, p Program, sc *script.Scenario, n int) (link.Start, error) {
	applyDefaultLength(sc)
	extendPastLastStep(sc)
	list, err := failure.Violations(ctx, p.Code, sc, func(list []check.Violation) bool { return len(list) >= n })
	if err != nil {
		return link.Start{}, err
	}
	if len(list) < n {
		return link.Start{}, usageErrorf("--at %s: with this program's code, %s has %s in %s; name a time, like --at %[4]s",
			failure.At(n), sc.Source.Name, count(len(list), "violation"), sc.Config.For)
	}
	start, err := failure.Before(ctx, p.Code, sc, n, list[n-1])
	if sc.Source.Name != linkSourceName {
		start.Name = filepath.Base(sc.Source.Name)
	}
	return start, err
}
