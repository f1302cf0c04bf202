package cli

import (
	"bytes"
	"context"
	"fmt"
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
	n, err := parseViolation("--at", o.at)
	if err == nil && n == 0 {
		out.At, err = parseAt(o.at)
	}
	if err != nil {
		return out, err
	}
	if isRecording(o.scenario) {
		return recordedOpening(out, n)
	}
	if out.Scenario, err = checkedScenario(ctx, o.scenario, p, s); err != nil {
		return out, err
	}
	if out.Scenario != nil {
		out.Name = out.Scenario.Source.Name
	}
	var start link.Start
	switch {
	case n > 0:
		sc := out.Scenario
		start, err = guarded(ctx, func(ctx context.Context) (link.Start, error) { return beforeViolation(ctx, p, sc, n) })
		out.violation = n
	case isAddress(o.scenario):
		start, err = parseAddress(o.scenario)
		if o.at != "" {
			start.At, start.Events, start.Digest, start.Step = out.At, 0, "", 0
		}
	case out.Scenario != nil && failedtest.Read(out.Scenario.Source.Text) != nil: // an address leads to the failure
		out.Address = link.Start{Scenario: out.Scenario.Source.Text, At: out.At}.Encode()
		return out, nil
	default:
		// By its name, a lesson has its place in the course and its saved progress.
		if built, ok := builtIn(o.scenario); ok && slices.ContainsFunc(scenarios.Library(), func(s scenarios.Scenario) bool { return s.Name == built.Name }) {
			out.Address = link.Start{Open: built.Name, At: out.At}.Encode()
		}
		return out, nil
	}
	out.At, out.Address = start.At, start.Encode()
	out.exact = o.at == ""
	return out, err
}

// beforeViolation runs a scenario as the command run does, and returns the moment before violation
// number n.
func beforeViolation(ctx context.Context, p Program, sc *script.Scenario, n int) (link.Start, error) {
	if sc == nil {
		return link.Start{}, misusef("--at violation needs a scenario, like `%s failure.raft --at violation`", p.name())
	}
	limit(sc)
	extend(sc)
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

// offer adds the command and the link that open a run before violation number n. If neither the
// argument nor a link describes the run, it saves the run in a temporary file.
func (r *report) offer(ctx context.Context, p Program, o runOptions, sc *script.Scenario, n int, changed func(string) bool) error {
	start, err := guarded(ctx, func(ctx context.Context) (link.Start, error) {
		return failure.Before(ctx, p.Code, sc, n, r.verdict.Violations[n-1])
	})
	if err != nil {
		return err
	}
	r.program, r.Link = p.name(), failure.Link(start)
	if r.Link != "" && !describesRun(o.scenario, changed) {
		r.Open = fmt.Sprintf(`%s "%s"`, p.name(), r.Link) // double quotes work in sh, cmd and PowerShell
		return nil
	}
	return r.offerFile(p, o, sc, n, changed)
}

// offerFile is offer without a link, which would fill a terminal.
func (r *report) offerFile(p Program, o runOptions, sc *script.Scenario, n int, changed func(string) bool) error {
	file := o.scenario
	if !describesRun(file, changed) {
		var text bytes.Buffer
		_, err := sc.WriteTo(&text)
		if err == nil {
			file, err = keepTemporary("run", sc.Config.Seed, text.Bytes())
		}
		if err != nil {
			return fmt.Errorf("cannot write the scenario of the run: %w", err)
		}
	}
	if o.scenario != "" && !canReopen(o.scenario) {
		r.replay = fmt.Sprintf("%s run %s", p.name(), Quote(file))
	}
	r.Open = openCommand(p.name(), file, n)
	return nil
}

// describesRun reports whether an argument gives the same run in another command, without flags.
func describesRun(arg string, changed func(string) bool) bool {
	return canReopen(arg) && !slices.ContainsFunc(script.Headers(), func(h script.VerbInfo) bool { return changed(h.Name) })
}

// canReopen reports whether an argument names a scenario that another command can read again.
func canReopen(arg string) bool {
	if arg == "" || arg == "-" || isAddress(arg) {
		return false
	}
	info, err := os.Stat(arg)
	return err != nil || info.Mode().IsRegular() // a built-in scenario has no file
}

// openCommand returns the command that opens a scenario before violation number n.
func openCommand(program, file string, n int) string {
	return fmt.Sprintf("%s %s --at %s", program, Quote(file), failure.At(n))
}
