package script

import (
	"fmt"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"raftarium/internal/plaintext"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/netsim/cluster/script/internal/spelling"
	"raftarium/raft"
)

// This file parses a single line: an action such as "crash s1", a step (an action with a time), or a header. The readX
// functions accept only the standard form.

// maxLine is the maximum line length, in bytes.
const maxLine = 64 << 10

// MaxDuration is the longest valid time in a line. It keeps sums of times from overflowing.
const MaxDuration = 1000 * time.Hour

// ParseAction parses one action, such as "crash leader". Verbs and names are case-insensitive, and a comment may
// follow. Non-standard spellings such as "latency 8 - 16 ms" or "crash s1, s2" are accepted if they're unambiguous. The
// error is an *[Error]. Use [Check] to verify that the servers exist in a particular run.
func ParseAction(line string) (Action, error) {
	return parseTolerantly(line, spelling.Action, func(s *scanner) Action { return readAction(s, nesting{}) })
}

// ParseStep reads one step, such as "at 1.5s crash leader", as tolerantly as
// [ParseAction]. The error is an *[Error].
func ParseStep(line string) (Step, error) {
	return parseTolerantly(line, spelling.Step, readStep)
}

// ParseConfigLine parses a header line such as "latency 1ms..10ms" into c, and returns its first word. On failure it
// returns an *[Error] and leaves c unchanged.
func ParseConfigLine(c *Config, line string) (name string, err error) {
	return parseTolerantly(line, spelling.Header, func(s *scanner) string { return readHeader(s, c).name })
}

// parseTolerantly parses line as typed, falling back to its standard form.
func parseTolerantly[T any](line string, where spelling.Place, read func(*scanner) T) (T, error) {
	var zero T
	typed, err := scanOneLine(line)
	if err != nil {
		return zero, err
	}
	if result := read(typed); !typed.failed() {
		return result, nil
	}

	form, ambiguous := standardForm(typed.line(), where)
	switch {
	case ambiguous != nil:
		return zero, errorOf(ambiguous)
	case !form.Changed():
		return zero, typed.err
	}
	rewritten := newScanner(form.Text())
	if result := read(rewritten); !rewritten.failed() {
		return result, nil
	}
	rewritten.err.Column = form.TypedColumn(rewritten.err.Column)
	return zero, rightmostError(typed.err, rewritten.err)
}

// scanOneLine returns a scanner, or an error if the input is not one line of text.
func scanOneLine(line string) (*scanner, *Error) {
	line = strings.TrimRight(line, "\r\n")
	if err := checkEncoding(line); err != nil {
		return nil, err
	}
	if i := strings.IndexByte(line, '\n'); i >= 0 {
		return nil, &Error{Column: lex.Column(line, i), Found: "the end of a line", Want: "only one line is allowed here"}
	}
	if err := tooLong(line); err != nil {
		return nil, err
	}
	return newScanner(line), nil
}

func tooLong(line string) *Error {
	if len(line) <= maxLine {
		return nil
	}
	return &Error{Column: lex.Column(line, maxLine), Found: fmt.Sprintf("a line of %d bytes", len(line)),
		Want: fmt.Sprintf("a line can have at most %d bytes", maxLine)}
}

// stepTime is a step's prefix, such as "at 1.5s event 80". The tokens are kept for error messages.
type stepTime struct {
	at    netsim.Time
	event netsim.EventID // 0 if the step has none

	atToken, eventToken lex.Token
}

// readStepTime reads "at 1.5s" or "at 1.5s event 80".
func readStepTime(s *scanner) stepTime {
	if t := s.next(); t.Lower() != "at" {
		s.fail(t, "a step must start with its time, like `at 1.5s crash s1`")
	}
	return readTimeAfterAt(s)
}

func readTimeAfterAt(s *scanner) (prefix stepTime) {
	prefix.atToken = s.next()
	if prefix.atToken.Kind == lex.End {
		s.fail(prefix.atToken, "`at` must be followed by a time and an action, like `at 1.5s crash s1`")
	}
	prefix.at = s.time(prefix.atToken)

	if s.accept("event") {
		offset := s.peek().Offset
		prefix.event = s.eventID()
		prefix.eventToken = lex.Token{Kind: lex.Word, Text: strconv.FormatUint(uint64(prefix.event), 10), Offset: offset}
	}
	return prefix
}

func readStep(s *scanner) Step {
	prefix := readStepTime(s)
	return Step{At: prefix.at, Event: prefix.event, Action: readAction(s, nesting{})}
}

// readAction reads an action up to the end of the line, and checks that some run could perform it. It returns nil on
// error.
func readAction(s *scanner, within nesting) Action {
	t := s.next()
	if t.Kind == lex.End {
		s.fail(t, "expected an action, like `crash s1` or `heal`")
		return nil
	}
	verb := lookup(verbs, t.Lower())
	if verb == nil {
		s.failLazily(t, func() string { return unknownVerb(t.Lower()) })
		return nil
	}

	args := arguments{scanner: s, verb: verb, start: t.Offset, nesting: within}
	a := verb.read(args)
	s.expectEnd(args.start)
	if s.failed() {
		return nil
	}
	if err := a.check(anyRun); err != nil {
		args.failAtWord(err)
		return nil
	}
	return a
}

// headerKey identifies a header line, for detecting duplicates.
type headerKey struct {
	name   string
	server raft.ID // for "log" and "term" lines; otherwise raft.None
}

// readHeader parses a header line, and updates c only if it's valid. On error, the key holds whatever had been parsed.
func readHeader(s *scanner, c *Config) headerKey {
	t := s.next()
	if t.Kind == lex.End {
		s.fail(t, "expected a setting, like `servers 5`")
		return headerKey{}
	}
	header := lookup(headers, t.Lower())
	if header == nil {
		s.failLazily(t, func() string { return unknownHeader(t.Lower(), s.line()) })
		return headerKey{}
	}
	return readHeaderValue(arguments{scanner: s, verb: header, start: t.Offset}, c)
}

// readHeaderValue parses what follows a header's name.
func readHeaderValue(args arguments, c *Config) headerKey {
	key := headerKey{name: args.verb.Name}
	valueAt := args.tokens.Offset()
	next := *c
	if isSetting := args.verb.field.read != nil; isSetting {
		args.verb.field.read(args, &next)
	} else {
		key.server = readGiven(args, &next.Given)
	}
	args.expectEnd(args.start)
	if args.failed() {
		return key
	}

	// Ignore errors in other settings, which aren't this line's fault.
	for _, err := range next.checkSettings(nil) {
		if err.header == key.name {
			err.header = "" // the caller knows the name
			args.locate(err, valueAt)
			args.record(err)
			return key
		}
	}
	*c = next
	return key
}

// wantUTF8 is the error message for an invalid encoding.
var wantUTF8 = plaintext.ErrEncoding.Error()

// checkEncoding returns an error if a line contains bytes that are not text.
func checkEncoding(line string) *Error {
	if plaintext.Check(line) == nil {
		return nil
	}
	for i, r := range line {
		switch {
		case r == 0:
			return &Error{Column: lex.Column(line, i), Found: "a NUL byte", Want: wantUTF8}
		case r == utf8.RuneError:
			if _, n := utf8.DecodeRuneInString(line[i:]); n == 1 {
				return &Error{Column: lex.Column(line, i), Found: fmt.Sprintf("the byte 0x%02x", line[i]),
					Want: wantUTF8}
			}
		}
	}
	return nil
}
