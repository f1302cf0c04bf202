package run

import (
	"context"
	"fmt"

	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/cmd/raftarium/internal/opening"
	"raftarium/cmd/raftarium/internal/tasks"
	"raftarium/internal/teach/scenarios"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

// A scenario can fork into futures: alternative continuations that share the steps before the fork. `run` reports on
// the one that the file marks as current.

// futureChecker checks the "expect" and "when" lines in all futures of a scenario.
type futureChecker struct {
	current     *playedRun
	monitor     *monitor
	fixedLength bool // --for was given; otherwise each future plays to its last step
}

// check adds every future's outcomes to o, playing those that haven't run yet. It does nothing if the file has no
// lecture steps, such as a run saved from free play.
func (c *futureChecker) check(ctx context.Context, o *outcomes) error {
	sc, session := c.current.scenario, c.current.session
	if !sc.HasStep(isLectureStep) {
		return nil
	}
	file := scenarios.New(sc.Source.Name, sc.Source.Text)
	o.lesson.hints = len(file.Hints())

	futures := sc.Branches()
	switch {
	case c.current.interrupted():
		o.addUnfinished(session, sc)
		return nil
	case len(futures) == 1:
		o.addFinished(session, sc, findings.NoFuture)
		return nil
	}

	for i, f := range futures {
		if i == sc.Current {
			o.addFinished(session, sc, i+1)
		} else if err := c.checkOther(ctx, o, f, i+1); err != nil {
			return err
		}
	}
	return nil
}

// checkOther plays a future from the start, and adds its outcomes.
func (c *futureChecker) checkOther(ctx context.Context, o *outcomes, f script.Future, number int) error {
	sc := &script.Scenario{Config: c.current.scenario.Config, Set: c.current.scenario.Set, Steps: f.Steps}
	sim, err := openSimulation(c.current.code, sc, simulationOptions{explain: explainNothing})
	if err != nil {
		return err
	}
	end := netsim.Time(sc.Config.For)
	if !c.fixedLength {
		longer := *sc // extend a copy, because sc's random faults depend on its length
		opening.ExtendPastLastStep(&longer)
		end = max(netsim.Time(longer.Config.For), f.Until)
	}

	if err := sim.advance(ctx, c.monitor, end); err != nil {
		return fmt.Errorf("future %d: %w", number, err)
	}
	o.addFinished(sim.session, sc, number)
	o.addViolation(sim.session, number)
	return nil
}

// isLectureStep reports whether st uses "expect", "when", "ask" or "via", or is part of a task.
func isLectureStep(st script.Step) bool {
	switch a := st.Action.(type) {
	case script.Expect, script.When, script.Ask:
		return true
	case script.Do:
		return a.Via != 0
	}
	return tasks.IsTaskStep(st)
}
