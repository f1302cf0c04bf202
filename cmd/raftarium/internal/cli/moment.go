package cli

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/failure"
	"raftarium/docs/scenarios"
	"raftarium/internal/failedtest"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/web/link"
)

// atUsage is the help of --at for the commands that open the visualizer.
const atUsage = "open at this `time` of the run, like 1.5s; \"violation\" is one event before the first violation"

// isAddress reports whether an argument is a link, or its part after the "#". The name of an
// existing file is not.
func isAddress(arg string) bool {
	const linkStart = `^\s*(https?://|#)`
	const firstParameter = `(^|#)(s|at|digest|event|open|history)=` // as in "open=lesson-1" or "index.html#s=..."
	// The first test spares most arguments the compilation.
	if !strings.ContainsAny(arg, "#=:") || !regexp.MustCompile(linkStart+"|"+firstParameter).MatchString(arg) {
		return false
	}
	_, err := os.Lstat(arg)
	return err != nil
}

// parseAddress reads an argument for which isAddress is true. It does not contact the link's host.
func parseAddress(arg string) (link.Start, error) {
	fragment := strings.TrimSpace(arg)
	if _, after, ok := strings.Cut(fragment, "#"); ok {
		fragment = after
	}
	start, err := link.Parse(fragment)
	if err != nil {
		return start, misuse{err}
	}
	if start.History != "" {
		return start, misusef("the address contains a history, not a run: give it to the command `history`, or open it in a browser")
	}
	if start.Scenario == "" && start.Open == "" {
		return start, misusef(`the address contains no run: copy all of it, and put it in double quotes, like "%s#s=..."`, link.DefaultPage)
	}
	return start, nil
}

// parseViolation returns the number in "violation:2", 1 for "violation", and 0 for a text that
// begins otherwise.
func parseViolation(flag, text string) (int, error) {
	rest, ok := strings.CutPrefix(strings.ToLower(strings.TrimSpace(text)), "violation")
	if !ok {
		return 0, nil
	}
	if rest == "" {
		return 1, nil
	}
	about, err := story.ParseSubject(text)
	if err != nil {
		return 0, misusef("%s: found %q: write `violation` for the first violation, or `violation:2` for the second", flag, text)
	}
	return about.Violation, nil
}

// opening returns the run and the moment that an argument and --at name.
func opening(ctx context.Context, p Program, o openOptions, s Streams) (Opening, error) {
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
		return Opening{}, misusef("--at violation needs a scenario, like `%s failure.raft --at violation`", p.name())
	case sc == nil: // there is no argument
		return out, nil
	}
	out.Scenario = sc
	out.Name = sc.Source.Name
	out.violation = violation
	out.exact = isAddress(o.scenario) && o.at == "" // another command finds the same moment without --at

	start := link.Start{At: out.At}
	switch {
	case violation > 0:
		start, err = guarded(ctx, func(ctx context.Context) (link.Start, error) { return beforeViolation(ctx, p, sc, violation) })
	case out.exact:
		start, err = parseAddress(o.scenario)
	case isAddress(o.scenario):
		start, err = addressAt(o.scenario, out.At)
	case failedtest.Read(sc.Source.Text) != nil: // the visualizer finds the test's failure in the comments
		start.Scenario = sc.Source.Text
	case libraryName(o.scenario) != "": // by its name, a lesson has its place in the course and its saved progress
		start.Open = libraryName(o.scenario)
	default: // Scenario and At say all, so it needs no address
		return out, nil
	}
	if err != nil {
		return Opening{}, err
	}
	out.At = start.At
	out.Address = start.Encode()
	return out, nil
}

// addressAt reads a link, and replaces its moment. A link to event 90 at 2s opens at 1s with --at 1s, and loses
// the event, the digest and the stop, which belong to 2s.
func addressAt(arg string, at time.Duration) (link.Start, error) {
	start, err := parseAddress(arg)
	start.At = at
	start.Events = 0
	start.Digest = ""
	start.Step = 0
	return start, err
}

// libraryName returns the name under which the library lists the scenario of an argument, or "".
func libraryName(arg string) string {
	built, ok := builtIn(arg)
	if !ok || !slices.ContainsFunc(scenarios.Library(), func(s scenarios.Scenario) bool { return s.Name == built.Name }) {
		return ""
	}
	return built.Name
}

// beforeViolation runs a scenario as the command run does, and returns the moment before violation
// number n.
func beforeViolation(ctx context.Context, p Program, sc *script.Scenario, n int) (link.Start, error) {
	limit(sc)  // an endless scenario gets the default length
	extend(sc) // a default length grows to include the last step
	list, err := failure.Violations(ctx, p.Code, sc, func(list []check.Violation) bool { return len(list) >= n })
	if err != nil {
		return link.Start{}, err
	}
	if len(list) < n {
		return link.Start{}, misusef("--at %s: with the code of this program, %s has %s in %s; name a time, like --at %[4]s",
			failure.At(n), sc.Source.Name, count(len(list), "violation"), sc.Config.For)
	}
	start, err := failure.Before(ctx, p.Code, sc, n, list[n-1])
	if sc.Source.Name != addressName {
		start.Name = filepath.Base(sc.Source.Name)
	}
	return start, err
}
