package script

import (
	"fmt"

	"raftarium/netsim"
)

// This file parses one line of a scenario file, which is a header line, a step, or blank. It adds nothing to
// the scenario, so callers can also use it to ask whether a text would be a valid line.

// lineContext is all that the parser knows of the earlier lines.
type lineContext struct {
	config  *Config     // after the header lines so far; read-only
	stepsAt int         // line number at which the steps begin, or 0 before them
	now     netsim.Time // of the last step, for the examples in errors
}

var startOfFile = lineContext{config: new(DefaultConfig())}

// parsedLine is the result of parsing one line. Each call of parse or isValid overwrites it, so that a large
// file needs no allocation for each line.
//
// An invalid line keeps the parts that were understood. "at 2s crsh s1" has a time but no action, and
// "servers 99" has a header but leaves config as it was.
type parsedLine struct {
	parser parser
	first  token // tokEnd for a blank line or a comment

	header string // the name of a header line, or ""
	config Config // the settings after this line; only valid if there is a header

	hasTime bool
	time    stepTime // only valid if hasTime
	action  Action   // nil unless the line is a valid step
}

// parse reads a line that must be in the standard form.
func (l *parsedLine) parse(text string, context lineContext) *Error {
	l.parser = parser{lexer: lexer{line: text}}
	return l.read(context)
}

// isValid is like parse, but saves the time for the text of an error.
func (l *parsedLine) isValid(text string, context lineContext) bool {
	l.parser = parser{lexer: lexer{line: text}, noErrorText: true}
	return l.read(context) == nil
}

func (l *parsedLine) read(context lineContext) (err *Error) {
	p := &l.parser
	l.header = ""
	l.hasTime = false
	l.action = nil
	l.first = p.next()

	switch word := l.first.lower(); {
	case l.first.kind == tokEnd && p.err == nil:
		return nil
	case word == "at":
		if l.time, err = p.timing(); err != nil {
			return err
		}
		l.hasTime = true
		l.action, err = p.action()
		return err
	case context.stepsAt != 0 && p.noErrorText:
		return new(Error)
	case context.stepsAt != 0:
		return p.fail(l.first, context.misplaced(word, p.line))
	}

	p.pos = l.first.off // header reads the first word again
	l.config = *context.config
	l.header, err = p.header(&l.config)
	return err
}

// errorAt returns an error about a token of the line.
func (l *parsedLine) errorAt(t token, format string, args ...any) *Error {
	return &Error{Column: column(l.parser.line, t.off), Found: t.found(), Want: fmt.Sprintf(format, args...)}
}

// misplaced returns the error for a line among the steps that does not start with "at".
func (c lineContext) misplaced(word, line string) string {
	now := durationString(c.now.Duration())
	switch {
	case lookup(verbs, word) != nil:
		return "an action needs its time: write `at " + now + " " + shorten(line) + "`"
	case lookup(headers, word) != nil:
		return fmt.Sprintf("that says what a run is: it belongs above line %d, where the steps begin", c.stepsAt)
	}
	if isTime(word) {
		return "a step starts with `at`: write `at " + shorten(line) + "`"
	}
	if m := suggestName(word, verbs); m != "" {
		return "a step starts with its time; did you mean `at " + now + " " + m + " ...`?"
	}
	return "a step starts with its time, like `at " + now + " crash s1`"
}

// isTime reports whether a word is a time, which suggests a missing "at".
func isTime(word string) bool {
	_, err := netsim.ParseDuration(word)
	return err == nil && word != "0"
}

// isHeader reports whether a line is a valid header line, as it is or in its standard form.
func isHeader(line string) bool {
	var parsed parsedLine
	valid := parsed.isValid(line, startOfFile)
	if !valid {
		form, ambiguous := standard(line, inFile)
		valid = ambiguous == nil && form.changed() && parsed.isValid(string(form.text), startOfFile)
	}
	return valid && parsed.header != ""
}
