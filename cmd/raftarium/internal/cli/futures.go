package cli

import (
	"context"
	"fmt"
	"slices"

	"raftarium/docs/scenarios"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// A scenario can fork into futures, which share the steps before the fork. `run` plays and reports the current one.

// checkFutures collects the outcomes of the finished run, and plays the other futures for theirs. It skips a file
// without the steps of a lecture, such as one that was saved from free play.
func (r *runner) checkFutures(ctx context.Context, o *outcomes) error {
	futures := r.scenario.Branches()
	if !slices.ContainsFunc(futures, func(f script.Future) bool { return slices.ContainsFunc(f.Steps, lectureStep) }) {
		return nil
	}
	file := scenarios.New(r.scenario.Source.Name, r.scenario.Source.Text)
	o.lesson.hints = len(file.Hints())

	switch {
	case r.interrupted:
		o.addUnfinished(r.session, r.scenario)
		return nil
	case len(futures) == 1:
		o.addFinished(r.session, r.scenario, noFuture)
		return nil
	}

	for i, f := range futures {
		if i == r.scenario.Current {
			o.addFinished(r.session, r.scenario, i+1)
		} else if err := r.checkOtherFuture(ctx, o, f, i+1); err != nil {
			return err
		}
	}
	return nil
}

// checkOtherFuture plays a future from the start, and adds its outcomes.
func (r *runner) checkOtherFuture(ctx context.Context, o *outcomes, f script.Future, number int) error {
	sc := &script.Scenario{Config: r.scenario.Config, Set: r.scenario.Set, Steps: f.Steps}
	session, err := cluster.Open(r.code, sc, cluster.Options{Trace: -1, Memory: -1})
	if err != nil {
		return err
	}
	end := netsim.Time(sc.Config.For)
	if !r.flags.given("for") {
		longer := *sc // sc keeps its length, on which its random faults depend
		extend(&longer)
		end = max(netsim.Time(longer.Config.For), f.Until)
	}

	// A runner without flags shows its progress and watches the memory, but narrates nothing.
	silent := runner{streams: r.streams, session: session, memory: r.memory, heap: r.heap}
	if err := silent.advance(ctx, end); err != nil {
		return fmt.Errorf("future %d: %w", number, err)
	}
	o.addFinished(session, sc, number)
	o.addViolation(session, number)
	return nil
}

// lectureStep reports whether a step has expect, when, ask or via, or belongs to a task.
func lectureStep(st script.Step) bool {
	switch a := st.Action.(type) {
	case script.Expect, script.When, script.Ask:
		return true
	case script.Do:
		return a.Via != 0
	}
	return isTaskStep(st)
}
