package script

import (
	"cmp"
	"slices"
	"strings"
)

// This file checks a whole scenario after parsing, when flags have had their chance to change the
// configuration. Only then is it known whether "crash s7" names a server of the run. A step remembers
// only its line number, so the column of an error is found by reading that line again.

// Check validates the scenario. It reports unknown servers, clients and rules, values of Config
// that are out of range, and decreasing times. Without known, it does not check the names of rules
// and bugs. Call it after flags have changed Config. The error is an *[Errors], with lines and
// columns if the scenario was parsed from a file.
func (s *Scenario) Check(known *Known) error {
	var errs Errors
	configErrors := s.Config.check(known)
	for _, err := range configErrors {
		s.placeHeader(err)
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
		s.checkStep(step, &run, errs)
	}
}

// limits returns the valid arguments of the first step.
func (s *Scenario) limits(known *Known) limits {
	return limits{servers: FirstServers(min(s.Config.Servers, MaxServers)), clients: s.Config.Clients, rules: known.rules()}
}

// checkStep adds the error of a step, and updates run for the next one.
func (s *Scenario) checkStep(step Step, run *limits, errs *Errors) {
	if errs.More == maxCounted {
		return
	}
	run.noErrorText = len(errs.List) == maxErrors
	if err := check(step.Action, *run); err != nil {
		if len(errs.List) < maxErrors { // finding the position scans the file
			s.place(err, step)
		}
		errs.add(err)
	}
	if a, ok := step.Action.(resizing); ok {
		a.resize(run)
	}
}

// lineAsParsed returns a line of a file in the form in which it was read, and a function that
// turns the columns of that form into those of the file.
func lineAsParsed(line string) (string, func(int) int) {
	line = strings.TrimRight(line, "\n")
	f := file{Scenario: Scenario{Config: DefaultConfig()}}
	if f.parse(&reading{parser: parser{lexer: lexer{line: line}, noErrorText: true}}) != nil {
		if row, _ := logLine(line); row != "" {
			return row, func(col int) int { return min(col, 1) }
		}
		if form, _ := standard(line, inFile); form.changed() {
			return string(form.text), func(col int) int {
				if col == 0 {
					return 0
				}
				return form.column(col)
			}
		}
	}
	return line, func(col int) int { return col }
}

// place finds the position in the file of an error about a step.
func (s *Scenario) place(err *Error, step Step) {
	err.File, err.Line = s.Source.Name, step.Line
	n := 0
	for line := range strings.Lines(s.Source.Text) {
		if n++; n == step.Line {
			line, column := lineAsParsed(line)
			p := parser{lexer: lexer{line: line}}
			if _, bad := p.prefix(); bad == nil {
				err.Column = column(locate(line, p.pos, err.word, err.nth))
			}
			return
		}
	}
}

// placeHeader finds the position in the file of an error about the configuration. A value from a
// flag has no position.
func (s *Scenario) placeHeader(err *Error) {
	if lookup(givenHeaders, err.header) != nil { // a picture of logs has no header lines
		err.File = s.Source.Name
	}
	n := 0
	for line := range strings.Lines(s.Source.Text) {
		n++
		line, column := lineAsParsed(line)
		l := lexer{line: line}
		first := l.next()
		if first.lower() == "at" {
			return
		}
		if first.lower() != err.header {
			continue
		}
		if col := locate(line, l.pos, err.word, err.nth); col != 0 {
			err.File = s.Source.Name
			err.Line, err.Column = n, column(col)
		}
	}
}
