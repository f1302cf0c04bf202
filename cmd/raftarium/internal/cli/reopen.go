package cli

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"slices"

	"raftarium/cmd/raftarium/failure"
	"raftarium/netsim/cluster/script"
	"raftarium/web/link"
)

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
