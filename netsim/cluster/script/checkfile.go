package script

import (
	"cmp"
	"slices"
)

// This file checks a whole scenario after parsing, when flags have had their chance to change the
// configuration. Only then is it known whether "crash s7" names a server of the run.

// Check validates the scenario. It reports unknown servers, clients and rules, values of Config
// that are out of range, and decreasing times. Without known, it does not check the names of rules
// and bugs. Call it after flags have changed Config. The error is an *[Errors], with lines and
// columns if the scenario was parsed from a file.
func (s *Scenario) Check(known *Known) error {
	var errs Errors
	configErrors := s.Config.check(known)
	for _, err := range configErrors {
		s.Source.placeInHeader(err)
		s.Source.addReading(err)
	}
	slices.SortStableFunc(configErrors, func(a, b *Error) int { return cmp.Compare(a.Line, b.Line) })
	for _, err := range configErrors {
		errs.add(err)
	}

	s.checkSteps(s.Steps, known, &errs)
	if err := s.checkTree(); err != nil {
		errs.add(err)
	}
	for i, f := range s.Futures {
		if i != s.Current && len(errs.List) == 0 { // futures share steps, and so their errors
			s.checkSteps(f.Steps, known, &errs)
		}
	}
	return errs.errOrNil()
}

// checkSteps adds the errors in the steps of one future.
func (s *Scenario) checkSteps(steps []Step, known *Known, errs *Errors) {
	run := s.limits(known)
	var before Step
	for _, step := range steps {
		if step.At < before.At {
			errs.add(&Error{File: s.Source.Name, Line: step.Line, Found: quoteShort(durationString(step.At.Duration())),
				Want: "the step before is at " + durationString(before.At.Duration()) + ", and times never go back"})
		}
		before = step
		s.Source.checkStep(step, &run, errs)
	}
}

// limits returns the valid arguments of the first step.
func (s *Scenario) limits(known *Known) limits {
	return limits{servers: FirstServers(min(s.Config.Servers, MaxServers)), clients: s.Config.Clients, rules: known.rules()}
}

// checkStep adds the error of a step. It then updates run for the next one: after "add s6", steps may name S6.
func (s Source) checkStep(step Step, run *limits, errs *Errors) {
	if errs.hasStoppedCounting() {
		return
	}
	// Only the first errors are shown. Wording and placing the others would make a large file slow.
	run.noErrorText = errs.onlyCounts()
	if err := check(step.Action, *run); err != nil {
		if !errs.onlyCounts() {
			s.placeInStep(err, step.Line)
		}
		errs.add(err)
	}
	if a, ok := step.Action.(resizing); ok {
		a.resize(run)
	}
}
