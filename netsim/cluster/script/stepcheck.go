package script

import "raftarium/netsim/cluster/script/internal/lex"

// stepCheck checks the steps of one future against their run, in order. That is possible only after parsing,
// when flags have had their chance to change the configuration: only then is it known whether "crash s7" names a
// server of the run.
type stepCheck struct {
	source Source // for the positions of errors
	run    limits // of the next step
	errs   *Errors
}

// checkAll checks each step, and that times never decrease.
func (c *stepCheck) checkAll(steps []Step) {
	var before Step
	for _, step := range steps {
		if step.At < before.At {
			c.errs.add(&Error{File: c.source.Name, Line: step.Line, Found: lex.QuoteShort(durationString(step.At.Duration())),
				Want: "the step before is at " + durationString(before.At.Duration()) + ", and times never go back"})
		}
		before = step
		c.check(step)
	}
}

// check adds the error of a step. It then updates run for the next one: after "add s6", steps may name S6.
func (c *stepCheck) check(step Step) {
	if c.errs.hasStoppedCounting() {
		return
	}
	// Only the first errors are shown. Wording and placing the others would make a large file slow.
	c.run.noErrorText = c.errs.onlyCounts()
	if err := check(step.Action, c.run); err != nil {
		if !c.errs.onlyCounts() {
			c.source.placeInStep(err, step.Line)
		}
		c.errs.add(err)
	}
	if a, ok := step.Action.(resizing); ok {
		a.resize(&c.run)
	}
}
