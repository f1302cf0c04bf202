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
	result, formErr := read(form.parser())
	if formErr != nil {
		formErr.Column = form.typedColumn(formErr.Column)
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

	inMove  bool    // the action is that of a move, so it may end in "via leader"
	subject raft.ID // the server of a line "log" or "term", even if the rest is invalid

	// lastDuration is the last duration or range among the arguments, or the zero token. Only place reads it.
	lastDuration token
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

// place sets the column of an error that a check has found after parsing. It searches the line for the word
// of the error, from a byte offset on.
//
// A duration may be spelled differently there: the check of "turn 60s" complains of "1m". If the word is
// missing, the error therefore points to the last duration.
func (p *parser) place(err *Error, from int) {
	err.Column = locate(p.line, from, err.word, err.nth)
	if err.Column == 0 && p.lastDuration.kind != tokEnd {
		err.Column = column(p.line, p.lastDuration.off)
		err.Found = p.lastDuration.found()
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

// stepTime is the prefix of a step, such as "at 1.5s event 80", with the tokens of its two values.
type stepTime struct {
	at    netsim.Time
	event netsim.EventID // 0 if the step has none

	atToken, eventToken token
}

func (p *parser) prefix() (stepTime, *Error) {
	if t := p.next(); t.lower() != "at" {
		return stepTime{}, p.fail(t, "a step starts with its time, like `at 1.5s crash s1`")
	}
	return p.timing()
}

// timing reads the part of the prefix after "at".
func (p *parser) timing() (s stepTime, err *Error) {
	s.atToken = p.next()
	if s.atToken.kind == tokEnd {
		return s, p.fail(s.atToken, "a time and an action belong after `at`, like `at 1.5s crash s1`")
	}
	d, err := p.parseDuration(s.atToken)
	if err != nil {
		return s, err
	}
	s.at = netsim.Time(d)

	before := p.pos
	if p.next().lower() != "event" {
		p.pos = before
		return s, nil
	}
	p.skip()
	off := p.pos
	s.event, err = p.eventID()
	s.eventToken = token{kind: tokWord, text: strconv.FormatUint(uint64(s.event), 10), off: off}
	return s, err
}

func (p *parser) step() (Step, *Error) {
	prefix, err := p.prefix()
	if err != nil {
		return Step{}, err
	}
	a, err := p.action()
	return Step{At: prefix.at, Event: prefix.event, Action: a}, err
}

// action reads an action up to the end of the line.
func (p *parser) action() (Action, *Error) {
	t := p.next()
	if t.kind == tokEnd {
		return nil, p.fail(t, "an action belongs here, like `crash s1` or `heal`")
	}
	p.start = t.off
	p.verb = lookup(verbs, t.lower())
	if p.verb == nil {
		if p.noErrorText {
			return nil, new(Error)
		}
		return nil, p.fail(t, unknownVerb(t.lower()))
	}

	a, err := p.verb.read(p)
	if err != nil {
		return nil, err
	}
	if err := p.finish(); err != nil {
		return nil, err
	}
	if err := a.check(anyRun); err != nil {
		p.place(err, p.start)
		return nil, err
	}
	return a, nil
}

// innerAction reads the action at the end of a "when" or a "move". Later errors are about the outer action again.
func (p *parser) innerAction() (Action, *Error) {
	outerStart := p.start
	a, err := p.action()
	p.start = outerStart
	return a, err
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
