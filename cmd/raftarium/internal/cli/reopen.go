package cli

import (
	"bytes"
	"context"
	"fmt"
	"os"

	"raftarium/cmd/raftarium/failure"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/web/link"
)

// linkBefore returns the link that opens a run before v, its violation number n, or "" if that would be too long.
func linkBefore(ctx context.Context, code cluster.Code, sc *script.Scenario, n int, v check.Violation) (string, error) {
	start, err := guarded(ctx, func(ctx context.Context) (link.Start, error) { return failure.Before(ctx, code, sc, n, v) })
	if err != nil {
		return "", err
	}
	return failure.Link(start), nil
}

// reopenCommands returns the command that opens a run before violation number n, and the one that repeats the run.
// The latter is valid after an error too. address is the result of linkBefore, or "".
//
// The visualizer takes no flags like --seed, so its argument must describe the whole run:
//
//	run a.raft            opens a.raft
//	run a.raft --seed 2   opens the address, or else a temporary copy of the scenario
//	run -                 does the same; a copy then also serves for the replay
func reopenCommands(o runOptions, sc *script.Scenario, n int, address string) (open, replay string, err error) {
	if canReopen(o.scenario) && !o.overridesHeader() {
		return openCommand(o.program, o.scenario, n), o.replay, nil
	}
	if address != "" {
		return openLinkCommand(o.program, address), o.replay, nil
	}

	var text bytes.Buffer
	var file string
	if _, err = sc.WriteTo(&text); err == nil {
		file, err = keepTemporary("run", sc.Config.Seed, text.Bytes())
	}
	if err != nil {
		return "", o.replay, fmt.Errorf("cannot write the scenario of the run: %w", err)
	}
	replay = o.replay
	if o.scenario != "" && !canReopen(o.scenario) {
		replay = fmt.Sprintf("%s run %s", o.program, Quote(file))
	}
	return openCommand(o.program, file, n), replay, nil
}

// openLinkCommand returns the command that opens a link in the desktop window.
func openLinkCommand(program, link string) string {
	return fmt.Sprintf(`%s "%s"`, program, link) // double quotes work in sh, cmd and PowerShell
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
