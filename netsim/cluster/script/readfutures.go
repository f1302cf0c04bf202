package script

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftarium/netsim"
)

// This file reads the line that names the format of a file, and the lines that begin its futures (the
// branches of a run). After "future 2 from 1 at 1.5s", the new future has the steps of future 1 before
// 1.5s, and then the steps on the following lines.

const (
	formatWords = "needs raftarium format "
	// formatLine starts a file with futures. It is one quoted word, so that a program that knows
	// only format 1 repeats all of it in its error.
	formatLine    = `"` + formatWords + `2"`
	futureExample = "`future 2 \"S1 stays up\" from 1 at 1.5s until 4s current`"
)

// branching is the state of reading the futures of a file. The steps of the newest future are in
// file.Steps.
type branching struct {
	format2        bool // the file names format 2 or a later one
	cannotContinue bool // the remaining lines cannot be understood
	currentAt      int  // line of the current future, or 0
	stepCount      int  // of the futures before the newest
}

// readBranching reads a line if it names the format or starts a future. handled is false for other lines.
func (f *file) readBranching(line string) (handled bool, err *Error) {
	if len(line) < len("needs") || strings.EqualFold(line[:3], "at ") {
		return false, nil
	}
	if lower := strings.ToLower(line); !strings.Contains(lower, "future") && !strings.Contains(lower, "needs") {
		return false, nil
	}
	form := branchingForm(line)
	line = string(form.text)
	p := parser{lexer: lexer{line: line}}
	first := p.next()
	switch word := first.lower(); {
	case word == "future":
		err = f.readFuture(&p, first)
	case word == "needs" && strings.HasPrefix(strings.ToLower(line[first.off:])+" ", formatWords): // without its quotes
		first.text += " " + p.tail()
		err = f.readFormat(&p, first)
	case strings.HasPrefix(strings.ToLower(first.text), formatWords):
		err = f.readFormat(&p, first)
	default:
		return false, nil
	}
	if err != nil {
		f.cannotContinue = true
		err.Column = form.column(err.Column)
	}
	return true, err
}

// branchingForm returns the standard form of a line about the format or a future: without markup,
// colons, unusual blanks and blanks before units. A quoted name stays as it is.
func branchingForm(line string) *form {
	f := &form{typed: line}
	chars := stripMarkup(appendCharacters(nil, line))
	if len(chars) == 0 {
		return f
	}
	line = line[:chars[len(chars)-1].end()]
	nameEnd := 0
	for i, c := range chars {
		if i > 0 && nameEnd == 0 && quoted(line[c.at:]) {
			l := lexer{line: line, pos: c.at}
			l.next()
			nameEnd = l.pos
		}
		separates := isGap(c.r) || c.r == ':'
		switch {
		case c.at < nameEnd || !separates:
			f.add(line[c.at:c.end()], c.at)
		case invisible(c.r):
		case i == 0 || !isDigit(chars[i-1].r) || !startsWithUnit(line[c.end():]):
			f.add(" ", c.at)
		}
	}
	return f
}

// startsWithUnit reports whether the first word of a text is a unit of time.
func startsWithUnit(text string) bool {
	if end := strings.IndexFunc(text, isGap); end >= 0 {
		text = text[:end]
	}
	return text != "" && !isDigit(rune(text[0])) && isTime("1"+text)
}

// readFormat reads the number in the token "needs raftarium format N", and refuses a format that is too
// new.
func (f *file) readFormat(p *parser, t token) *Error {
	version := strings.TrimPrefix(strings.ToLower(t.text), formatWords)
	number, overflow := strconv.Atoi(version)
	switch {
	case !digits(version) || version[0] == '0':
		return p.fail(t, "a format has a number, like "+formatLine)
	case overflow != nil || number > newestFormat:
		return p.fail(t, fmt.Sprintf("this raftarium reads formats 1 to %d: open the file with a newer version", newestFormat))
	case f.format2 || f.stepsAt != 0:
		return p.fail(t, "a file names its format once, in the first line")
	default:
		f.format2 = version != "1"
	}
	return p.finish()
}

// readFuture reads: future N ["NAME"] [from N at TIME] [until TIME [event N]] [current].
func (f *file) readFuture(p *parser, first token) (err *Error) {
	n := len(f.Futures)
	switch {
	case !f.format2:
		return p.fail(first, "a file with futures starts with the line "+formatLine)
	case n == MaxFutures:
		return p.fail(first, tooManyFutures)
	case n == 0 && f.stepsAt != 0:
		return p.fail(first, fmt.Sprintf("the line `future 1` belongs above line %d, where the steps begin", f.stepsAt))
	}
	if t := p.next(); t.lower() != strconv.Itoa(n+1) {
		return p.fail(t, fmt.Sprintf("futures are numbered in order: this is `future %d`", n+1))
	}
	var future Future
	if t, ok := p.optional(tokQuoted, ""); ok {
		if future.Name = strings.ReplaceAll(t.text, "\u00a0", " "); CheckName(future.Name) != nil {
			return p.fail(t, nameRule)
		}
	}
	var from netsim.Time
	if n > 0 {
		if future.Parent, from, err = p.origin(n); err != nil {
			return err
		}
	}
	if err := p.until(&future); err != nil {
		return err
	}
	if t, ok := p.optional(tokWord, "current"); ok {
		if f.currentAt != 0 {
			return p.fail(t, fmt.Sprintf("the future in line %d is the current one already", f.currentAt))
		}
		f.Current, f.currentAt = n, f.line
	}
	if t := p.next(); t.kind != tokEnd || p.err != nil {
		return p.fail(t, "the line of a future is like `future 1 until 4s` or "+futureExample)
	}
	f.beginFuture(future, from)
	return f.checkStepLimit(p, first, 0)
}

// optional reads the next token if it has this kind and, for a bare word, this text.
func (p *parser) optional(kind tokenKind, word string) (token, bool) {
	before := p.lexer
	t := p.next()
	if t.kind != kind || t.lower() != word {
		p.lexer = before
		return t, false
	}
	return t, true
}

// origin reads "from N at TIME", and returns the index of the parent. futures is the number of futures so
// far.
func (p *parser) origin(futures int) (parent int, from netsim.Time, err *Error) {
	if t := p.next(); t.lower() != "from" {
		return 0, 0, p.fail(t, "`from` and the number of the parent belong here, like "+futureExample)
	}
	t := p.next()
	parent, bad := strconv.Atoi(t.lower())
	if bad != nil || parent < 1 || parent > futures {
		return 0, 0, p.fail(t, fmt.Sprintf("a future branches from an earlier one, like `from %d`", futures))
	}
	if t := p.next(); t.lower() != "at" {
		return 0, 0, p.fail(t, "`at` and the time of the branching belong here, like "+futureExample)
	}
	d, err := p.duration(p.next())
	return parent - 1, netsim.Time(d), err
}

// until reads the end of a future, if the line has one.
func (p *parser) until(f *Future) *Error {
	if _, ok := p.optional(tokWord, "until"); !ok {
		return nil
	}
	d, err := p.duration(p.next())
	f.Until = netsim.Time(d)
	if _, ok := p.optional(tokWord, "event"); ok && err == nil {
		f.Events, err = p.eventID()
	}
	return err
}

// beginFuture adds a future with the steps that its parent has before a time.
func (f *file) beginFuture(future Future, from netsim.Time) {
	if n := len(f.Futures); n > 0 {
		f.Futures[n-1].Steps = f.Steps
		f.stepCount += len(f.Steps)
		steps := f.Futures[future.Parent].Steps
		f.Steps = slices.Clone(steps[:StepsBefore(steps, from)])
	}
	f.Futures = append(f.Futures, future)
	f.stepsAt = cmp.Or(f.stepsAt, f.line)
	f.lastAt, f.lastEvent = Step{At: from, Line: f.line}, Step{}
	for _, st := range f.Steps {
		if st.Event != 0 {
			f.lastEvent = st
		}
	}
}

// checkStepLimit returns an error if the given number of new steps would take a file with futures above MaxSteps.
func (f *file) checkStepLimit(p *parser, at token, more int) *Error {
	if !f.format2 || f.stepCount+len(f.Steps)+more <= MaxSteps {
		return nil
	}
	f.cannotContinue = true
	return &Error{Column: column(p.line, at.off), Want: fmt.Sprintf("the futures of a run have at most %d actions together, and these have more", MaxSteps)}
}

// endFutures completes the last future and selects the steps of the current one.
func (f *file) endFutures() {
	if n := len(f.Futures); n > 0 {
		f.Futures[n-1].Steps = f.Steps
		f.Steps = f.Futures[f.Current].Steps
	}
}
