package script

import (
	"fmt"
	"strconv"
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/netsim/cluster/script/internal/spelling"
)

// directive is a structural line, as opposed to a setting or step. There are two kinds:
//
//	"needs raftarium format 2"
//	future 2 from 1 at 1.5s
type directive struct {
	form  *spelling.Form // the line in its standard form
	first lex.Token      // "future", or the whole "needs raftarium format" phrase
	rest  *scanner       // reads the words after first
}

func (d *directive) beginsFuture() bool { return d.first.Lower() == "future" }

// refuse returns an error about the first token.
func (d *directive) refuse(want string) *Error {
	d.rest.fail(d.first, want)
	return d.rest.err
}

// asDirective returns line as a directive, or nil if it isn't one.
func asDirective(line string) *directive {
	// Rule out most lines cheaply, before rewriting.
	if len(line) < len("needs") || strings.EqualFold(line[:3], "at ") {
		return nil
	}
	if lower := strings.ToLower(line); !strings.Contains(lower, "future") && !strings.Contains(lower, "needs") {
		return nil
	}

	form := spelling.Directive(line)
	s := newScanner(form.Text())
	d := &directive{form: form, first: s.next(), rest: s}
	switch {
	case d.beginsFuture(), namesFormat(d.first.Text):
		return d
	case d.first.Lower() == "needs" && namesFormat(s.line()[d.first.Offset:]+" "): // the phrase is unquoted
		d.first.Text += " " + s.tokens.Tail()
		return d
	}
	return nil
}

func namesFormat(text string) bool { return strings.HasPrefix(strings.ToLower(text), formatPrefix) }

const (
	formatPrefix = "needs raftarium format "
	// formatLine starts a file that contains futures. It's a single quoted word so that old versions, which only know
	// format 1, echo the whole phrase in their error.
	formatLine    = `"` + formatPrefix + `2"`
	futureExample = "`future 2 \"S1 stays up\" from 1 at 1.5s until 4s current`"
)

// futureLine is the line that begins a future. All but the first need a "from" clause.
//
//	future N ["NAME"] [from N at TIME] [until TIME [event N]] [current]
type futureLine struct {
	Future                // Steps is unset
	from      netsim.Time // the parent's steps before this time are inherited
	isCurrent bool
}

// readFutureLine reads the words after "future". earlier is the number of futures so far, and currentAt is the line
// number of any earlier "current", or 0.
func readFutureLine(s *scanner, earlier, currentAt int) (line futureLine) {
	if t := s.next(); t.Lower() != strconv.Itoa(earlier+1) {
		s.fail(t, fmt.Sprintf("futures must be numbered in order: write `future %d`", earlier+1))
	}
	if s.peek().Kind == lex.Quoted {
		t := s.next()
		line.Name = strings.ReplaceAll(t.Text, "\u00a0", " ")
		if CheckName(line.Name) != nil {
			s.fail(t, nameRule)
		}
	}
	if earlier > 0 {
		line.Parent, line.from = readForkPoint(s, earlier)
	}
	if s.accept("until") {
		line.Until = s.time(s.next())
		if s.accept("event") {
			line.Events = s.eventID()
		}
	}

	t := s.peek()
	line.isCurrent = s.accept("current")
	if line.isCurrent && currentAt != 0 {
		s.fail(t, fmt.Sprintf("the future in line %d is already the current one", currentAt))
	}
	if t := s.next(); !s.isEnd(t) {
		s.fail(t, "a future's line looks like `future 1 until 4s` or "+futureExample)
	}
	return line
}

// readForkPoint reads "from N at TIME", and returns the parent's index. futures is the number of futures so far.
func readForkPoint(s *scanner, futures int) (parent int, from netsim.Time) {
	if t := s.next(); t.Lower() != "from" {
		s.fail(t, "expected `from` and the number of an earlier future, like "+futureExample)
	}
	t := s.next()
	number, err := strconv.Atoi(t.Lower())
	if err != nil || number < 1 || number > futures {
		s.fail(t, fmt.Sprintf("a future must branch from an earlier one, like `from %d`", futures))
	}
	if t := s.next(); t.Lower() != "at" {
		s.fail(t, "expected `at` and the time when the future branches off, like "+futureExample)
	}
	return number - 1, s.time(s.next())
}
