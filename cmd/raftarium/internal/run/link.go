package run

import (
	"context"
	"fmt"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/opening"
	"raftarium/internal/failure"
	"raftarium/internal/format/link"
	"raftarium/internal/teach/lecture"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// checkLink warns if arg is a link whose digest this program doesn't reproduce. It replays the link's own settings and
// ignores flags, since those change the run on purpose.
func checkLink(ctx context.Context, p cli.Program, arg string, s cli.Streams) (differs bool, err error) {
	if !opening.IsLink(arg) {
		return false, nil
	}
	l, err := opening.ParseLink(&p, arg)
	if err != nil || l.Digest == "" {
		return false, err
	}
	sc, err := opening.ReadScenario(arg, p, s, nil)
	if err != nil {
		return false, err
	}
	if sc.Check(p.Code.Known()) != nil { // the scenario is only valid with the flags applied
		return false, nil
	}
	got, err := cli.AwaitGuarded(ctx, func(ctx context.Context) (string, error) { return digestAt(ctx, p.Code, sc, l) })
	if err != nil {
		return false, fmt.Errorf("comparing the run with the link: %w", err)
	}
	if got != l.Digest {
		fmt.Fprintf(s.Err, "warning: the link describes a different run: at %v it has the digest %.16s, but this program computes %s. "+
			"The link was made by another version or with other code, or it was edited\n", l.At, script.Visible(l.Digest), got)
	}
	return got != l.Digest, nil
}

// digestAt replays sc to l's position and returns the run's digest (a hash of the run so far). It stops just after l's
// event if the digest matches there, and otherwise plays the remaining events up to l.At.
func digestAt(ctx context.Context, code cluster.Code, sc *script.Scenario, l link.Start) (string, error) {
	steps := sc.Steps
	if l.Scenario == "" && l.Step > 0 { // a lesson's stop determines the future
		if stops, err := lecture.Stops(code, sc); err == nil && l.Step <= len(stops) {
			steps = sc.Branches()[stops[l.Step-1].Future].Steps
		}
	}
	s, err := cluster.Open(code, &script.Scenario{Config: sc.Config, Steps: steps}, cluster.Options{Trace: -1, Memory: -1})
	if err != nil {
		return "", err
	}
	at, event := netsim.Time(l.At), netsim.EventID(l.Events)
	for reached := false; !reached; {
		if ctx.Err() != nil {
			return "", cli.ErrInterrupted
		}
		batch := netsim.EventID(cli.ChunkEvents)
		if s.Events() < event {
			batch = min(batch, event-s.Events())
		} else if s.Wait(at); s.Now() == at && failure.Digest(s) == l.Digest {
			break
		}
		reached = s.AdvanceWithin(at, batch)
	}
	return failure.Digest(s), nil
}
