package script

import (
	"cmp"
	"strconv"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script/internal/lex"
)

// scanner reads the tokens of one line, and keeps its first mistake. After a mistake, the line seems to have
// ended, and further mistakes are ignored. So a function that reads a part of a line returns no error, and need
// not stop early. Its result is meaningless if err is set, and whoever made the scanner checks that at the end.
type scanner struct {
	tokens      lex.Lexer
	noErrorText bool   // the caller only asks whether the line is valid, so err may be empty
	err         *Error // only record sets it

	// lastDuration is the last duration or range among the arguments, or the zero token. Only place reads it.
	lastDuration lex.Token
}

func newScanner(line string) *scanner { return &scanner{tokens: lex.New(line)} }

func (s *scanner) line() string { return s.tokens.Line() }

func (s *scanner) failed() bool { return s.err != nil }

// next reads a token.
func (s *scanner) next() lex.Token {
	if s.failed() {
		return lex.Token{}
	}
	return s.tokens.Next()
}

// peek returns the next token without reading it. Report a missing word at the token of next instead, because
// only next notices invalid quotes and characters.
func (s *scanner) peek() lex.Token {
	before := s.tokens
	t := s.next()
	s.tokens = before
	return t
}

// accept reads the next token if it is a certain bare word.
func (s *scanner) accept(word string) bool {
	before := s.tokens
	if s.next().Lower() != word {
		s.tokens = before
		return false
	}
	return true
}

// isEnd reports whether a token that next has returned is the real end of the line, and not an invalid word.
func (s *scanner) isEnd(t lex.Token) bool { return t.Kind == lex.End && s.tokens.Mistake() == nil }

// finish refuses any further token. start is the offset of the statement that should end here.
func (s *scanner) finish(start int) {
	if t := s.next(); !s.isEnd(t) {
		s.failLazily(t, func() string { return nothingFitsAfter(s.line()[start:t.Offset]) })
	}
}

func nothingFitsAfter(statement string) string {
	return "nothing more fits after `" + shorten(statement) + "`"
}

// time reads the time of a step or a future from a token.
func (s *scanner) time(t lex.Token) netsim.Time {
	d, ok := parseDuration(t)
	if !ok {
		s.failLazily(t, func() string { return cmp.Or(durationMistake(t), "a duration belongs here, like 200ms or 1.5s") })
	}
	return netsim.Time(d)
}

// eventID reads the number of an event.
func (s *scanner) eventID() netsim.EventID {
	t := s.next()
	n, err := strconv.ParseUint(t.Lower(), 10, 64)
	if err != nil || n == 0 {
		s.fail(t, "the number of an event belongs here, like 1234")
	}
	return netsim.EventID(n)
}

// fail records a mistake at a token. If the lexer could not read that token, its reason takes precedence.
func (s *scanner) fail(t lex.Token, want string) {
	switch {
	case s.failed():
	case s.noErrorText:
		s.record(new(Error))
	case t.Kind == lex.End && s.tokens.Mistake() != nil:
		s.record(errorOf(s.tokens.Mistake()))
	default:
		s.record(&Error{Column: lex.Column(s.line(), t.Offset), Found: t.Found(), Want: want})
	}
}

// failLazily is like fail, for a text that takes time to build. A file may have 100,000 invalid lines.
func (s *scanner) failLazily(t lex.Token, want func() string) {
	if s.failed() || s.noErrorText {
		s.fail(t, "")
		return
	}
	s.fail(t, want())
}

// record keeps an error, unless there is an earlier one.
func (s *scanner) record(err *Error) { s.err = cmp.Or(s.err, err) }

// place sets the column of an error that a check has found after parsing. It searches the line for the word
// of the error, from a byte offset on.
//
// A duration may be spelled differently there: the check of "turn 60s" complains of "1m". If the word is
// missing, the error therefore points to the last duration.
func (s *scanner) place(err *Error, from int) {
	err.Column = lex.Locate(s.line(), from, err.word, err.nth)
	if err.Column == 0 && s.lastDuration.Kind != lex.End {
		err.Column = lex.Column(s.line(), s.lastDuration.Offset)
		err.Found = s.lastDuration.Found()
	}
}
