package run

import (
	"context"
	"fmt"
	"slices"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/opening"
	"raftarium/internal/words"
	"raftarium/netsim/cluster/script"
)

// scenarioToRun builds the scenario for `run`. Flags override the file, which overrides the defaults.
func scenarioToRun(ctx context.Context, p cli.Program, o runOptions, s cli.Streams) (*script.Scenario, error) {
	sc, err := opening.OpenScenario(ctx, o.scenario, p, s, o.override) // uses the flags only to validate the file
	if err != nil {
		return nil, err
	}
	if sc == nil {
		sc = &script.Scenario{Config: script.DefaultConfig()}
	}
	// The random faults depend on the length, so --at needs the same length as the whole run.
	opening.ApplyDefaultLength(sc)
	if err := o.override(&sc.Config); err != nil {
		return nil, err
	}
	sc = startable(sc, o)
	if err := sc.Check(p.Code.Known()); err != nil {
		return nil, cli.Misuse(cli.WithFlagNames(err))
	}
	if !o.given("for") {
		opening.ExtendPastLastStep(sc)
	}
	if err := opening.CheckFaultsFit(ctx, sc.Config); err != nil {
		return nil, err
	}
	if err := checkFaultFlags(sc.Config, o.given); err != nil {
		return nil, err
	}
	if o.at != "" {
		return sc, nil
	}

	if sc.Config.For == 0 {
		return nil, cli.Misusef("a run that goes on forever has no verdict: give it a length, like --for 60s")
	}
	if late := slices.IndexFunc(sc.Steps, func(st script.Step) bool { return st.At.Duration() > sc.Config.For }); late >= 0 {
		fmt.Fprintf(s.Err, "note: the run ends after %s; %s\n", sc.Config.For, words.Plural(len(sc.Steps)-late,
			"step of the scenario comes later and is left out", "steps of the scenario come later and are left out"))
	}
	for _, note := range missingFaultNotes(sc.Config) {
		fmt.Fprintf(s.Err, "note: %s\n", note)
	}
	return sc, nil
}
