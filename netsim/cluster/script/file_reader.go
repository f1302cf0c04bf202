package script

import (
	"cmp"
	"errors"
	"strings"

	"raftarium/netsim/cluster/internal/logrows"
	"raftarium/netsim/cluster/script/internal/spelling"
)

// fileReader builds a scenario line by line. Only the methods below change it.
type fileReader struct {
	// onStep, if not nil, is called with the settings and each step, instead of the step being stored in tree. If the
	// file allows futures, steps are always stored, because futures inherit them.
	onStep func(*Config, Step)

	headers headerLines
	tree    stepTree
	order   stepOrder

	line           int  // current line number, from 1
	stepsAt        int  // line number of the first step or future, or 0 if none yet
	cannotContinue bool // an error has made the remaining lines unintelligible

	// Scratch space, reused to save allocations.
	buffer   parsedLine
	rewriter spelling.Rewriter
}

// readLines parses a scenario, reporting at most one error per line. See [fileReader] for onStep.
func readLines(s Source, onStep func(*Config, Step)) (*Scenario, error) {
	f := &fileReader{onStep: onStep, rewriter: spelling.Rewriter{Grammar: grammar}}
	f.headers = headerLines{config: DefaultConfig(), set: map[string]bool{}, lineOf: map[headerKey]int{}}

	var errs Errors
	for line := range strings.Lines(s.Text) {
		f.line++
		if err := f.readLine(strings.TrimSuffix(line, "\n"), errs.isFull()); err != nil {
			err.File, err.Line = s.Name, f.line
			errs.add(err)
			if errs.hasStoppedCounting() || err.Want == wantUTF8 || f.cannotContinue {
				break
			}
		}
	}
	if len(errs.List) > 0 {
		return nil, &errs
	}

	if err := f.headers.finishRows(); err != nil {
		err.File = s.Name
		return nil, &Errors{List: []*Error{err}}
	}
	return &Scenario{
		Source: s, Config: f.headers.config, Set: f.headers.set,
		Steps: f.tree.currentSteps(), Futures: f.tree.futures, Current: f.tree.current,
	}, nil
}

func (f *fileReader) context() lineContext {
	return lineContext{&f.headers.config, f.stepsAt, f.order.now}
}

// readLine tries each of these interpretations in turn:
//
//	future 2 from 1 at 1s   as a directive
//	loss 5%                 exactly as typed
//	S1: 1 1 2               as a row, meaning "log s1 1 1 2"
//	Loss = 5 %              rewritten as "loss 5%"
//
// The last two are slow, so if countOnly is set it skips them and returns an empty error.
func (f *fileReader) readLine(line string, countOnly bool) *Error {
	if err := tooLong(line); err != nil || line == "" {
		return err
	}
	if d := asDirective(line); d != nil {
		return f.readDirective(d)
	}

	asTyped := &f.buffer
	if asTyped.isValid(line, f.context()) {
		// Badly encoded bytes are harmless in a comment.
		if err := checkEncoding(asTyped.scanner.tokens.WithoutComment()); err != nil {
			return err
		}
		return f.add(asTyped)
	}
	if countOnly {
		_ = f.add(asTyped) // the line counts as one error either way
		return cmp.Or(checkEncoding(line), new(Error))
	}

	if f.stepsAt == 0 {
		switch row, isRow, mistake := parseRow(line); {
		case isRow && mistake == nil:
			return f.headers.addRow(row, line, f.line)
		case isRow:
			f.cannotContinue = errors.Is(mistake, logrows.ErrLabel) // each further row would repeat this error
			return &Error{Column: 1, Want: mistake.Error()}
		}
	}
	return f.readRewritten(line)
}

// readDirective reads a line that begins a future or names the format.
func (f *fileReader) readDirective(d *directive) (err *Error) {
	if d.beginsFuture() {
		f.order, err = f.tree.readFuture(d, f.line, f.stepsAt)
		f.stepsAt = cmp.Or(f.stepsAt, f.line)
	} else {
		err = f.tree.readFormat(d, f.stepsAt)
	}
	if err != nil {
		f.cannotContinue = true
		err.Column = d.form.TypedColumn(err.Column)
	}
	return err
}

// readRewritten parses the standard form of a line that was invalid as typed. If that fails too, the rightmost error
// wins, so "Loss = 500 %" gets an error about 500% rather than "=".
func (f *fileReader) readRewritten(typed string) *Error {
	form, ambiguous := f.rewriter.Rewrite(typed, spelling.InFile)
	if ambiguous != nil {
		return errorOf(ambiguous)
	}
	rewritten := form.Text()
	if err := checkEncoding(typed); err != nil && checkEncoding(rewritten) != nil { // the bad bytes aren't just in a comment
		return err
	}
	if !form.Changed() {
		return f.parseAndAdd(typed)
	}

	before := f.context()
	err := f.parseAndAdd(rewritten)
	if err == nil {
		return nil
	}
	err.Column = form.TypedColumn(err.Column)
	typedErr := new(parsedLine).parse(typed, before)
	return rightmostError(typedErr, err)
}

// parseAndAdd parses line without rewriting it. A conflict with an earlier line takes precedence over a syntax error.
func (f *fileReader) parseAndAdd(line string) *Error {
	syntaxErr := f.buffer.parse(line, f.context())
	conflict := f.add(&f.buffer)
	return cmp.Or(conflict, syntaxErr)
}

// add records a line, and returns an error if it conflicts with an earlier one. For an invalid line, it records the
// part before the mistake: "at 2s crsh s1" adds no step, but a following "at 1s heal" is still out of order.
func (f *fileReader) add(l *parsedLine) *Error {
	if f.stepsAt == 0 && l.first.Lower() == "at" {
		f.stepsAt = f.line
	}
	switch {
	case l.header.name != "":
		return f.headers.add(l, f.line)
	case !l.hasTime:
		return nil
	case !f.tree.canFit(1):
		f.cannotContinue = true
		return tooManySteps(l.scanner.line(), l.first)
	}

	s := Step{At: l.time.at, Event: l.time.event, Action: l.action, Line: f.line}
	if err := f.order.add(s, l); err != nil || s.Action == nil {
		return err
	}
	if f.onStep != nil && !f.tree.allowsFutures {
		f.onStep(&f.headers.config, s)
	} else {
		f.tree.add(s)
	}
	return nil
}
