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

// sourceLine is a line of a valid file, in the form in which the parser has accepted it. An error names its
// word in that form. For "at 1s crash server 7", text is "at 1s crash s7", and the word "s7" has column 13.
type sourceLine struct {
	text  string
	form  *form // if the line was rewritten, this maps the columns of text to the typed ones
	isRow bool  // text stands for a row such as "S1: 1 2"; all its errors have column 1
}

// newSourceLine tries the same readings as file.readLine.
func newSourceLine(typed string) sourceLine {
	typed = strings.TrimRight(typed, "\n")
	if new(parsedLine).isValid(typed, startOfFile) {
		return sourceLine{text: typed}
	}
	if row, isRow, err := parseRow(typed); isRow && err == nil {
		return sourceLine{text: logHeader(row), isRow: true}
	}
	if form, _ := standard(typed, inFile); form.changed() {
		return sourceLine{text: string(form.text), form: form}
	}
	return sourceLine{text: typed}
}

// columnOf returns the typed column of the word that an error names, or 0. It searches text from a byte offset on.
func (l sourceLine) columnOf(err *Error, from int) int {
	col := locate(l.text, from, err.word, err.nth)
	switch {
	case col != 0 && l.isRow:
		return 1
	case col != 0 && l.form != nil:
		return l.form.column(col)
	}
	return col
}

// numberedLines yields each line with its number, from 1.
func (s Source) numberedLines(yield func(int, string) bool) {
	n := 0
	for line := range strings.Lines(s.Text) {
		n++
		if !yield(n, line) {
			return
		}
	}
}

// place finds the position in the file of an error about a step.
func (s *Scenario) place(err *Error, step Step) {
	err.File, err.Line = s.Source.Name, step.Line
	for n, typed := range s.Source.numberedLines {
		if n != step.Line {
			continue
		}
		// Skip the time and the event number, which may equal an argument of the action.
		line := newSourceLine(typed)
		p := parser{lexer: lexer{line: line.text}}
		if _, bad := p.prefix(); bad == nil {
			err.Column = line.columnOf(err, p.pos)
		}
		return
	}
}

// placeHeader finds the position in the file of an error about the configuration: the last header line that
// has the name and the word of the error. A value from a flag has no such line, and gets no position.
func (s *Scenario) placeHeader(err *Error) {
	if lookup(givenHeaders, err.header) != nil { // logs always come from the file, even if it has only rows
		err.File = s.Source.Name
	}
	for n, typed := range s.Source.numberedLines {
		line := newSourceLine(typed)
		l := lexer{line: line.text}
		switch l.next().lower() {
		case "at": // the header lines have ended
			return
		case err.header:
			if col := line.columnOf(err, l.pos); col != 0 {
				err.File = s.Source.Name
				err.Line, err.Column = n, col
			}
		}
	}
}
