package run

import (
	"context"
	"fmt"
	"reflect"
	"slices"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/opening"
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// scenarioToRun builds the scenario for `run`. Flags override the file, which overrides the defaults. changed
// reports whether the flags make it a different run from the file's.
func scenarioToRun(ctx context.Context, p cli.Program, o runOptions, s cli.Streams) (sc *script.Scenario, changed bool, err error) {
	sc, err = opening.OpenScenario(ctx, o.scenario, p, s, o.override) // uses the flags only to validate the file
	if err != nil {
		return nil, false, err
	}
	if sc == nil {
		sc = &script.Scenario{Config: script.DefaultConfig()}
	}
	// The random faults depend on the length, so --at needs the same length as the whole run.
	opening.ApplyDefaultLength(sc)
	own := sc.Config
	if err := o.override(&sc.Config); err != nil {
		return nil, false, err
	}
	withFlags := sc.Config
	sc = startable(sc, o)
	if err := sc.Check(p.Code.Known()); err != nil {
		return nil, false, cli.Misuse(cli.WithFlagNames(err))
	}
	changed = !givesSameRun(own, withFlags)
	if !o.given("for") {
		opening.ExtendPastLastStep(sc)
	}
	if err := opening.CheckFaultsFit(ctx, sc.Config); err != nil {
		return nil, false, err
	}
	if err := checkFaultFlags(sc.Config, o.given); err != nil {
		return nil, false, err
	}
	if o.at != "" {
		return sc, changed, nil
	}

	if sc.Config.For == 0 {
		return nil, false, cli.Misusef("a run that goes on forever has no verdict: give it a length, like --for 60s")
	}
	if late := slices.IndexFunc(sc.Steps, func(st script.Step) bool { return st.At.Duration() > sc.Config.For }); late >= 0 {
		fmt.Fprintf(s.Err, "note: the run ends after %s; %s\n", sc.Config.For, words.Plural(len(sc.Steps)-late,
			"step of the scenario comes later and is left out", "steps of the scenario come later and are left out"))
	}
	for _, note := range missingFaultNotes(sc.Config) {
		fmt.Fprintf(s.Err, "note: %s\n", note)
	}
	return sc, changed, nil
}

// givesSameRun reports whether a and b lead to the same events for as long as both runs last.
func givesSameRun(a, b script.Config) bool {
	sameFaults := reflect.DeepEqual(cluster.Schedule(a), cluster.Schedule(b)) // they depend on the length
	for _, c := range []*script.Config{&a, &b} {
		c.For = 0
		c.Without = slices.Sorted(slices.Values(c.Without))
	}
	differs := func(h script.VerbInfo) bool { return a.Value(h.Name) != b.Value(h.Name) }
	return sameFaults && !slices.ContainsFunc(script.Headers(), differs)
}

// notesLeftOut is printed if the flags change the run of a scenario with notes.
const notesLeftOut = "the flags change the run, so the scenario's notes are left out"

// dropNotes returns sc without its notes, because the flags have changed the run that they describe.
func dropNotes(sc *script.Scenario, o runOptions) (*script.Scenario, error) {
	if o.given("sheet") {
		return nil, cli.Misusef("--sheet prints the scenario's notes, but the flags change the run that they describe: " +
			"leave out those flags, or put the settings into a copy of the file and check its notes")
	}
	return sc.WithoutNotes(), nil
}
