package script

import "raftarium/netsim/cluster/script/internal/lex"

// stepChecker validates one future's steps, in order. This has to wait until flags have been applied to the
// configuration, because until then we can't tell whether the server in "crash s7" exists.
type stepChecker struct {
	source Source // for locating errors
	run    limits // limits for the next step
	errs   *Errors
}

// checkAll checks each step, and that times never decrease.
func (c *stepChecker) checkAll(steps []Step) {
	var before Step
	for _, step := range steps {
		if step.At < before.At {
			c.errs.add(&Error{File: c.source.Name, Line: step.Line, Found: lex.QuoteShort(durationString(step.At.Duration())),
				Want: "the previous step is at " + durationString(before.At.Duration()) + ", and steps must be in order of time"})
		}
		before = step
		c.check(step)
	}
}

// check validates step, then updates the limits. After "add s6", for example, steps may name S6.
func (c *stepChecker) check(step Step) {
	if c.errs.hasStoppedCounting() {
		return
	}
	// Only the first few errors are shown. Describing and locating the rest would slow down large files.
	c.run.noErrorText = c.errs.isFull()
	if err := check(step.Action, c.run); err != nil {
		if !c.errs.isFull() {
			c.source.locateInStep(err, step.Line)
		}
		c.errs.add(err)
	}
	if a, ok := step.Action.(resizing); ok {
		a.resize(&c.run)
	}
}
