package script

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// This file reads the line that names the format of a file, and the lines that begin its futures. After
// "future 2 from 1 at 1.5s", the new future has the steps of future 1 before 1.5s, and then the steps on
// the following lines.

const (
	formatWords = "needs raftarium format "
	// formatLine starts a file with futures. It is one quoted word, so that a program that knows
	// only format 1 repeats all of it in its error.
	formatLine    = `"` + formatWords + `2"`
	futureExample = "`future 2 \"S1 stays up\" from 1 at 1.5s until 4s current`"
)

// branching is the state of reading the futures of a file. The newest future collects its steps in
// file.Steps, and gets them only when the next future begins or the file ends.
type branching struct {
	allowsFutures bool // the file names format 2 or a later one
	currentAt     int  // number of the line with the word "current", or 0
	stepCount     int  // of the futures before the newest
}

// readBranching reads a line if it names the format or starts a future. handled is false for other lines.
func (f *file) readBranching(line string) (handled bool, err *Error) {
	// These quick tests spare most lines the rewriting.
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
		first.text += " " + p.tail() // readFormat expects the phrase in one token, as if it were quoted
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
//
//	typed:     > future 2:"plan: B" from 1 at 1.5 s
//	standard:  future 2 "plan: B" from 1 at 1.5s
//
// All offsets count bytes of the typed line. The form keeps them, so that an error has the typed column.
func branchingForm(line string) *form {
	f := &form{typed: line}
	chars := stripMarkup(appendCharacters(nil, line))
	if len(chars) == 0 {
		return f
	}
	line = line[:chars[len(chars)-1].end()]
	nameStart, nameEnd := firstQuoted(line, chars[1:]) // a quote at the very start is that of formatLine

	for i, c := range chars {
		inName := nameStart <= c.at && c.at < nameEnd
		separates := isGap(c.r) || c.r == ':'
		switch {
		case inName || !separates:
			f.add(line[c.at:c.end()], c.at)
		case invisible(c.r): // dropped
		case i > 0 && isDigit(chars[i-1].r) && startsWithUnit(line[c.end():]): // dropped, as in "1.5 s"
		default:
			f.add(" ", c.at)
		}
	}
	return f
}

// firstQuoted returns the byte offsets of the first quoted word that begins at one of chars, or 0 and 0.
func firstQuoted(line string, chars []char) (start, end int) {
	_, rest := cutAtOpeningQuote(chars)
	if len(rest) == 0 {
		return 0, 0
	}
	l := lexer{line: line, pos: rest[0].at}
	l.next()
	return rest[0].at, l.pos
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
	case f.allowsFutures || f.stepsAt != 0:
		return p.fail(t, "a file names its format once, in the first line")
	}
	f.allowsFutures = version != "1"
	return p.finish()
}

// readFuture reads a line whose first word is "future", and begins that future.
func (f *file) readFuture(p *parser, first token) *Error {
	n := len(f.Futures)
	switch {
	case !f.allowsFutures:
		return p.fail(first, "a file with futures starts with the line "+formatLine)
	case n == MaxFutures:
		return p.fail(first, tooManyFutures)
	case n == 0 && f.stepsAt != 0:
		return p.fail(first, fmt.Sprintf("the line `future 1` belongs above line %d, where the steps begin", f.stepsAt))
	}

	line, err := p.futureLine(n, f.currentAt)
	if err != nil {
		return err
	}
	f.beginFuture(line)
	if !f.hasRoomFor(0) { // the inherited steps count too
		return tooManySteps(p.line, first)
	}
	return nil
}

// beginFuture completes the newest future, and adds one with the steps that it inherits.
func (f *file) beginFuture(line futureLine) {
	n := len(f.Futures)
	if n > 0 {
		f.Futures[n-1].Steps = f.Steps
		f.stepCount += len(f.Steps)
		parentSteps := f.Futures[line.Parent].Steps
		f.Steps = slices.Clone(parentSteps[:StepsBefore(parentSteps, line.from)])
	}

	f.Futures = append(f.Futures, line.Future)
	if line.isCurrent {
		f.Current = n
		f.currentAt = f.line
	}
	f.stepsAt = cmp.Or(f.stepsAt, f.line)
	f.order = orderAfter(f.Steps, line.from, f.line)
}

// hasRoomFor reports whether so many new steps fit MaxSteps. Format 1 has no such limit.
func (f *file) hasRoomFor(steps int) bool {
	return !f.allowsFutures || f.stepCount+len(f.Steps)+steps <= MaxSteps
}

func tooManySteps(line string, at token) *Error {
	return &Error{Column: column(line, at.off), Want: fmt.Sprintf("the futures of a run have at most %d actions together, and these have more", MaxSteps)}
}

// endFutures completes the last future and selects the steps of the current one.
func (f *file) endFutures() {
	if n := len(f.Futures); n > 0 {
		f.Futures[n-1].Steps = f.Steps
		f.Steps = f.Futures[f.Current].Steps
	}
}
