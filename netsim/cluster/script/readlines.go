package script

import (
	"cmp"
	"strings"

	"raftarium/raft"
)

// This file adds the lines of a file to its scenario. It reads each line in the first of these ways that fits:
//
//	future 2 from 1 at 1s   as a line about the format or a future
//	loss 5%                 as it was typed
//	S1: 1 1 2               as a row of a log, which stands for "log s1 1 1 2"
//	Loss = 5 %              in its standard form, "loss 5%"
//
// A line gets at most one error. A wrong encoding comes first, then a wrong order of lines, then wrong syntax.

// file is a scenario that is being read.
type file struct {
	Scenario
	// onStep, unless it is nil, gets the steps in place of Steps. A file that names a format from 2 on keeps
	// its steps in any case, because futures inherit them. MaxSteps limits its memory.
	onStep func(*file, Step)

	errs           Errors
	cannotContinue bool // after the last error, the remaining lines cannot be understood

	line     int            // number of the current line, from 1
	headerAt map[string]int // the line number of each header line, by headerKey
	stepsAt  int            // the line number of the first step or future, or 0 before it
	order    stepOrder
	rows     rowLines
	branching

	// These only save allocations. They carry nothing from one line to the next.
	parsed   parsedLine
	rewriter standardizer
}

// headerKey identifies a header line that a file may have only once. Most have no server.
func headerKey(name string, server raft.ID) string { return name + " " + server.String() }

// read reads all lines. onStep is as in [file].
func (s Source) read(onStep func(*file, Step)) (*file, error) {
	f := &file{
		Scenario: Scenario{Config: DefaultConfig(), Set: make(map[string]bool), Source: s},
		headerAt: make(map[string]int), onStep: onStep,
	}
	f.readLines(s.Text)
	f.endFutures()
	f.endRows()
	return f, f.errs.errOrNil()
}

// readLines reads the lines until further errors would only repeat the last one.
func (f *file) readLines(text string) {
	for line := range strings.Lines(text) {
		f.line++
		if err := f.readLine(strings.TrimSuffix(line, "\n")); err != nil {
			err.File, err.Line = f.Source.Name, f.line
			f.errs.add(err)
			if f.errs.More == maxCounted || err.Want == wantUTF8 || f.cannotContinue {
				return
			}
		}
	}
}

func (f *file) context() lineContext { return lineContext{&f.Config, f.stepsAt, f.order.now} }

func (f *file) readLine(line string) *Error {
	if line == "" {
		return nil
	}
	if err := tooLong(line); err != nil {
		return err
	}
	if handled, err := f.readBranching(line); handled {
		return err
	}

	valid := f.parsed.isValid(line, f.context())
	if !valid {
		return f.readInvalid(line, &f.parsed)
	}
	// Bytes of an unknown encoding do no harm in a comment.
	if err := checkEncoding(f.parsed.parser.withoutComment()); err != nil {
		return err
	}
	return f.addLine(&f.parsed)
}

// readInvalid reads a line that is invalid as it was typed. understood has the parts before the mistake.
func (f *file) readInvalid(line string, understood *parsedLine) *Error {
	encodingErr := checkEncoding(line)
	if len(f.errs.List) == maxErrors {
		// Further errors are only counted. Rewriting the line and wording its error would be slow.
		return cmp.Or(encodingErr, f.addLine(understood), new(Error))
	}
	if f.stepsAt == 0 {
		if handled, err := f.readRow(line); handled {
			return err
		}
	}

	form, ambiguous := f.rewriter.rewrite(line, inFile)
	switch {
	case ambiguous != nil:
		return ambiguous
	case form.changed() && (encodingErr == nil || checkEncoding(string(form.text)) == nil): // a form has no comment
		return f.readForm(form)
	case encodingErr != nil:
		return encodingErr
	}
	return f.parseAndAdd(line)
}

// readForm reads the standard form of a line. If that is invalid too, it returns the better of the two errors.
func (f *file) readForm(form *form) *Error {
	before := f.context()
	formErr := f.parseAndAdd(string(form.text))
	if formErr == nil {
		return nil
	}
	formErr.Column = form.column(formErr.Column)
	typedErr := f.parsed.parse(form.typed, before)
	return rightmostError(typedErr, formErr)
}

// parseAndAdd reads a line without rewriting it. It adds even an invalid line as far as it is understood, so
// that one mistake does not hide another in the order of the lines.
func (f *file) parseAndAdd(line string) *Error {
	syntaxErr := f.parsed.parse(line, f.context())
	orderErr := f.addLine(&f.parsed)
	return cmp.Or(orderErr, syntaxErr)
}

// addLine adds a line to the scenario, or returns an error if it conflicts with an earlier one.
func (f *file) addLine(l *parsedLine) *Error {
	if f.stepsAt == 0 && l.first.lower() == "at" {
		f.stepsAt = f.line
	}
	switch {
	case l.header != "":
		return f.addHeader(l)
	case l.hasTime:
		return f.addStep(l)
	}
	return nil
}

func (f *file) addHeader(l *parsedLine) *Error {
	key := headerKey(l.header, l.parser.subject)
	if before := f.headerAt[key]; before != 0 {
		return l.errorAt(l.first, "line %d says that already", before)
	}
	f.headerAt[key] = f.line
	f.Set[l.header] = true
	f.Config = l.config

	if !f.rows.isEmpty() && !f.Set["servers"] { // the rows then give the number of servers
		f.Config.Servers = len(f.Config.Given.Logs)
	}
	return nil
}

func (f *file) addStep(l *parsedLine) *Error {
	if !f.hasRoomFor(1) {
		f.cannotContinue = true
		return tooManySteps(l.parser.line, l.first)
	}
	s := Step{At: l.time.at, Event: l.time.event, Action: l.action, Line: f.line}
	if err := f.order.add(s, l); err != nil || s.Action == nil {
		return err
	}

	if f.onStep != nil && !f.allowsFutures {
		f.onStep(f, s)
	} else {
		f.Steps = append(f.Steps, s)
	}
	return nil
}
