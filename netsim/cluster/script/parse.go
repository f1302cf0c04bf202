package script

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// This file parses a single line: an action such as "crash s1", or a step, which is an action with its
// time. The parser accepts only the standard form. If that fails, the standardizer (standard.go) rewrites
// the line, and the parser tries once more.

// maxLine is the longest line that is read, in bytes.
const maxLine = 64 << 10

// MaxDuration is the longest valid time in a line. It keeps sums of times from overflowing.
const MaxDuration = 1000 * time.Hour

// ParseAction reads one action, such as "crash leader". Verbs and names may be in
// upper or lower case, and a comment may follow. A line that is not in the standard form,
// such as "latency 8 - 16 ms" or "crash s1, s2", is read if it has only one meaning. The
// error is an *[Error]. Whether the servers exist in a certain run is for [Check] to say.
func ParseAction(line string) (Action, error) {
	return parseTolerantly(line, anAction, (*parser).action)
}

// ParseStep reads one step, such as "at 1.5s crash leader", as tolerantly as
// [ParseAction]. The error is an *[Error].
func ParseStep(line string) (Step, error) {
	return parseTolerantly(line, aStep, (*parser).step)
}

// parseTolerantly reads a line as it is or, if that fails, in its standard form.
func parseTolerantly[T any](line string, where place, read func(*parser) (T, *Error)) (T, error) {
	var zero T
	p, err := newParser(line)
	if err != nil {
		return zero, err
	}
	result, err := read(p)
	if err == nil {
		return result, nil
	}
	form, ambiguous := standard(p.line, where)
	switch {
	case ambiguous != nil:
		return zero, ambiguous
	case !form.changed():
		return zero, err
	}
	result, formErr := read(&parser{lexer: lexer{line: string(form.text)}})
	if formErr != nil {
		formErr.Column = form.column(formErr.Column)
		return zero, rightmostError(err, formErr)
	}
	return result, nil
}

// newParser returns a parser, or an error if the input is not one line of text.
func newParser(line string) (*parser, *Error) {
	line = strings.TrimRight(line, "\r\n")
	if err := checkEncoding(line); err != nil {
		return nil, err
	}
	if i := strings.IndexByte(line, '\n'); i >= 0 {
		return nil, &Error{Column: column(line, i), Found: "the end of a line", Want: "only one line fits here"}
	}
	if err := tooLong(line); err != nil {
		return nil, err
	}
	return &parser{lexer: lexer{line: line}}, nil
}

func tooLong(line string) *Error {
	if len(line) <= maxLine {
		return nil
	}
	return &Error{Column: column(line, maxLine), Found: fmt.Sprintf("a line of %d bytes", len(line)),
		Want: fmt.Sprintf("a line has at most %d", maxLine)}
}

// parser reads the words of one line.
type parser struct {
	lexer
	noErrorText bool      // the caller only asks whether the line is valid, so errors may be empty
	start       int       // where the action or header line starts
	verb        *VerbInfo // the current verb or header, for errors
	whens       int       // number of "when" so far

	inMove    bool // the action is that of a [Move]
	viaLeader bool // it ends with "via leader"

	subject raft.ID // of a header line that each server can have

	timeAt, eventAt token // of a step
	valueAt         token // the last duration or range
}

// fail returns an error at a token. An error of the lexer takes precedence.
func (p *parser) fail(t token, want string) *Error {
	if t.kind == tokEnd && p.err != nil {
		return p.err
	}
	if p.noErrorText {
		return new(Error)
	}
	return &Error{Column: column(p.line, t.off), Found: t.found(), Want: want}
}

// needs returns an error at a token, with the expected input and the verb's examples.
func (p *parser) needs(t token, what string) *Error {
	if p.noErrorText {
		return p.fail(t, "")
	}
	return p.fail(t, "`"+p.verb.Name+"` takes "+what+", "+p.verb.likeExamples())
}

// place sets the column of an error that was found after parsing. It searches from a byte
// offset.
func (p *parser) place(err *Error, from int) {
	err.Column = locate(p.line, from, err.word, err.nth)
	if err.Column == 0 && p.valueAt.kind != tokEnd {
		// Durations can be written in many ways: show the one that was found.
		err.Column, err.Found = column(p.line, p.valueAt.off), p.valueAt.found()
	}
}

// finish makes sure that the line ends here.
func (p *parser) finish() *Error {
	t := p.next()
	switch {
	case t.kind == tokEnd && p.err == nil:
		return nil
	case p.noErrorText:
		return p.fail(t, "")
	}
	return p.fail(t, "nothing more fits after `"+shorten(p.line[p.start:t.off])+"`")
}

// prefix reads the time and the optional event number of a step.
func (p *parser) prefix() (s Step, err *Error) {
	if t := p.next(); t.lower() != "at" {
		return s, p.fail(t, "a step starts with its time, like `at 1.5s crash s1`")
	}
	return p.timing()
}

// timing reads the part of the prefix after "at".
func (p *parser) timing() (s Step, err *Error) {
	t := p.next()
	if t.kind == tokEnd {
		return s, p.fail(t, "a time and an action belong after `at`, like `at 1.5s crash s1`")
	}
	d, err := p.duration(t)
	if err != nil {
		return s, err
	}
	p.timeAt, p.valueAt = t, token{}
	s.At = netsim.Time(d)
	before := p.pos
	if p.next().lower() != "event" {
		p.pos = before
		return s, nil
	}
	p.skip()
	at := p.pos
	if s.Event, err = p.eventID(); err == nil {
		p.eventAt = token{kind: tokWord, text: strconv.FormatUint(uint64(s.Event), 10), off: at}
	}
	return s, err
}

func (p *parser) step() (Step, *Error) {
	s, err := p.prefix()
	if err != nil {
		return Step{}, err
	}
	if s.Action, err = p.action(); err != nil {
		return Step{}, err
	}
	return s, nil
}

// action reads an action up to the end of the line.
func (p *parser) action() (Action, *Error) {
	t := p.next()
	if t.kind == tokEnd {
		return nil, p.fail(t, "an action belongs here, like `crash s1` or `heal`")
	}
	p.start = t.off
	if p.verb = lookup(verbs, t.lower()); p.verb == nil {
		if p.noErrorText {
			return nil, new(Error)
		}
		return nil, p.fail(t, unknownVerb(t.lower()))
	}
	a, err := p.verb.read(p)
	if err == nil {
		err = p.finish()
	}
	if err == nil {
		if err = a.check(anyRun); err != nil {
			p.place(err, p.start)
		}
	}
	if err != nil {
		return nil, err
	}
	return a, nil
}

// digits reports whether s has at least one character, and only digits.
func digits(s string) bool {
	for i := range len(s) {
		if !isDigit(rune(s[i])) {
			return false
		}
	}
	return s != ""
}
