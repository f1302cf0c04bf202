package cli

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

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
	if !strings.ContainsAny(arg, "#=:") || !regexp.MustCompile(`^\s*(https?://|#)|(^|#)(s|at|digest|event|open|history)=`).MatchString(arg) {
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
		return out, err
	}
	if isRecording(o.scenario) {
		return recordedOpening(out, violation)
	}

	sc, err := checkedScenario(ctx, o.scenario, p, s)
	if err != nil {
		return out, err
	}
	if sc != nil {
		out.Scenario = sc
		out.Name = sc.Source.Name
	}

	switch {
	case violation > 0:
		start, err := guarded(ctx, func(ctx context.Context) (link.Start, error) { return beforeViolation(ctx, p, sc, violation) })
		out.violation = violation
		return openingAt(out, start), err
	case isAddress(o.scenario):
		return addressOpening(out, o.at)
	case sc != nil && failedtest.Read(sc.Source.Text) != nil: // an address leads to the failure
		out.Address = link.Start{Scenario: sc.Source.Text, At: out.At}.Encode()
	case libraryName(o.scenario) != "": // by its name, a lesson has its place in the course and its saved progress
		out.Address = link.Start{Open: libraryName(o.scenario), At: out.At}.Encode()
	}
	return out, nil
}

// addressOpening completes the opening of a link. The flag --at replaces the link's moment: a link to event 90 at 2s
// opens at 1s with --at 1s, and loses the event, the digest and the stop, which belong to 2s.
func addressOpening(out Opening, atFlag string) (Opening, error) {
	start, err := parseAddress(out.Argument)
	if atFlag == "" {
		out.exact = true // another command finds the same moment without --at
	} else {
		start.At = out.At
		start.Events = 0
		start.Digest = ""
		start.Step = 0
	}
	return openingAt(out, start), err
}

func openingAt(out Opening, start link.Start) Opening {
	out.At = start.At
	out.Address = start.Encode()
	return out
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
	if sc == nil {
		return link.Start{}, misusef("--at violation needs a scenario, like `%s failure.raft --at violation`", p.name())
	}

	limit(sc)  // an endless scenario gets the default length
	extend(sc) // a default length grows to include the last step
	list, err := failure.Violations(ctx, p.Code, sc, func(list []check.Violation) bool { return len(list) >= n })
	if err != nil {
		return link.Start{}, err
	}
	if len(list) < n {
		return link.Start{}, misusef("--at %s: with the code of this program, %s has %s in %s; name a time, like --at %[4]s",
			failure.At(n), sc.Source.Name, count(uint64(len(list)), "violation"), sc.Config.For)
	}
	start, err := failure.Before(ctx, p.Code, sc, n, list[n-1])
	if sc.Source.Name != addressName {
		start.Name = filepath.Base(sc.Source.Name)
	}
	return start, err
}
