package script

import (
	"cmp"
	"strconv"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script/internal/lex"
)

// scanner reads one line's tokens and remembers the first error. After an error it behaves as if the line had ended,
// and ignores further errors, so parsing functions needn't return errors or stop early. Their results are meaningless
// if err is set, which the scanner's creator must check at the end.
type scanner struct {
	tokens      lex.Lexer
	noErrorText bool   // only validity matters, so err may have no message
	err         *Error // only record sets it

	// lastDuration is the latest duration or range argument, if any. It's used by locate.
	lastDuration lex.Token
}

func newScanner(line string) *scanner { return &scanner{tokens: lex.New(line)} }

func (s *scanner) line() string { return s.tokens.Line() }

func (s *scanner) failed() bool { return s.err != nil }

func (s *scanner) next() lex.Token {
	if s.failed() {
		return lex.Token{}
	}
	return s.tokens.Next()
}

// peek returns the next token without consuming it. To report a missing word, use the token from next instead, because
// only next records bad quotes and characters.
func (s *scanner) peek() lex.Token {
	before := s.tokens
	t := s.next()
	s.tokens = before
	return t
}

// accept consumes the next token if it's the given bare word.
func (s *scanner) accept(word string) bool {
	before := s.tokens
	if s.next().Lower() != word {
		s.tokens = before
		return false
	}
	return true
}

// isEnd reports whether t, which came from next, is really the end of the line rather than a lexer error.
func (s *scanner) isEnd(t lex.Token) bool { return t.Kind == lex.End && s.tokens.Err() == nil }

// expectEnd fails if any tokens remain. start is the offset of the statement that should end here.
func (s *scanner) expectEnd(start int) {
	if t := s.next(); !s.isEnd(t) {
		s.failLazily(t, func() string { return nothingFitsAfter(s.line()[start:t.Offset]) })
	}
}

func nothingFitsAfter(statement string) string {
	return "the line should end after `" + shorten(statement) + "`"
}

// time parses t as the time of a step or future.
func (s *scanner) time(t lex.Token) netsim.Time {
	d, ok := parseDuration(t)
	if !ok {
		s.failLazily(t, func() string { return cmp.Or(diagnoseDuration(t), "expected a duration, like 200ms or 1.5s") })
	}
	return netsim.Time(d)
}

func (s *scanner) eventID() netsim.EventID {
	t := s.next()
	n, err := strconv.ParseUint(t.Lower(), 10, 64)
	if err != nil || n == 0 {
		s.fail(t, "expected an event number, like 1234")
	}
	return netsim.EventID(n)
}

// fail records an error at t. If the lexer failed on that token, its error takes precedence.
func (s *scanner) fail(t lex.Token, want string) {
	switch {
	case s.failed():
	case s.noErrorText:
		s.record(new(Error))
	case t.Kind == lex.End && s.tokens.Err() != nil:
		s.record(errorOf(s.tokens.Err()))
	default:
		s.record(&Error{Column: lex.Column(s.line(), t.Offset), Found: t.Found(), Want: want})
	}
}

// failLazily is like fail, but only builds the message if it's needed. A file may have 100,000 invalid lines.
func (s *scanner) failLazily(t lex.Token, want func() string) {
	if s.failed() || s.noErrorText {
		s.fail(t, "")
		return
	}
	s.fail(t, want())
}

// record stores err unless there is already an error.
func (s *scanner) record(err *Error) { s.err = cmp.Or(s.err, err) }

// locate sets the column of a validation error by searching the line for err.word, starting at the given byte offset.
//
// A duration may be spelled differently in the error: validating "turn 60s" complains about "1m". If the word isn't
// found, locate therefore falls back to the last duration.
func (s *scanner) locate(err *Error, from int) {
	err.Column = lex.Locate(s.line(), from, err.word, err.nth)
	if err.Column == 0 && s.lastDuration.Kind != lex.End {
		err.Column = lex.Column(s.line(), s.lastDuration.Offset)
		err.Found = s.lastDuration.Found()
	}
}
