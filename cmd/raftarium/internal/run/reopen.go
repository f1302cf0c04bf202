package run

import (
	"bytes"
	"context"
	"fmt"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/cmd/raftarium/internal/opening"
	"raftarium/internal/failure"
	"raftarium/internal/format/link"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// linkBefore returns a link that opens sc just before v, its nth violation, or "" if the link would be too long.
func linkBefore(ctx context.Context, code cluster.Code, sc *script.Scenario, n int, v check.Violation) (string, error) {
	start, err := cli.AwaitGuarded(ctx, func(ctx context.Context) (link.Start, error) { return failure.Before(ctx, code, sc, n, v) })
	if err != nil {
		return "", err
	}
	return failure.Link(start), nil
}

// reopenCommands returns two command lines: open shows the run just before its nth violation, and replay runs it again.
// replay is valid even on error. url is the link from linkBefore, or "".
//
// The visualizer doesn't take flags like --seed, so its argument must describe the whole run:
//
//	run a.raft            opens a.raft
//	run a.raft --seed 2   opens the link, or failing that a temporary copy of the scenario
//	run -                 likewise; if there is a copy, replay uses it too
func reopenCommands(o runOptions, sc *script.Scenario, n int, url string) (open, replay string, err error) {
	if opening.CanReopen(o.scenario) && !o.overridesHeader() {
		return findings.OpenCommand(o.program, o.scenario, n), o.replay, nil
	}
	if url != "" {
		return openLinkCommand(o.program, url), o.replay, nil
	}

	var text bytes.Buffer
	var file string
	if _, err = sc.WriteTo(&text); err == nil {
		file, err = findings.SaveTempScenario("run", sc.Config.Seed, text.Bytes())
	}
	if err != nil {
		return "", o.replay, fmt.Errorf("cannot write the run's scenario: %w", err)
	}
	replay = o.replay
	if o.scenario != "" && !opening.CanReopen(o.scenario) {
		replay = fmt.Sprintf("%s run %s", o.program, cli.Quote(file))
	}
	return findings.OpenCommand(o.program, file, n), replay, nil
}

// openLinkCommand returns the command that opens a link in the desktop window.
func openLinkCommand(program, link string) string {
	return fmt.Sprintf(`%s "%s"`, program, link) // double quotes work in sh, cmd and PowerShell
}
