package script

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script/internal/lex"
)

// arguments parses the words after a verb or header, and uses the verb's examples in error messages. It handles the
// value types that many verbs share. Each verb's own grammar is a function next to its action, such as readCut.
//
// Methods that take a token convert it, while the others read the next token. The "what" parameter completes the
// message "`cut` takes ...". Errors are recorded in the [scanner].
type arguments struct {
	*scanner
	verb    *VerbInfo
	start   int // the verb's offset in the line
	nesting nesting
}

// nesting describes what encloses an action, as "when" encloses "crash" in "when s1 leads crash s1".
type nesting struct {
	whens  int  // number of enclosing "when"s
	inMove bool // permits "via leader"
}

// failExpected records an error at t, saying what was expected and giving the verb's examples.
func (args arguments) failExpected(t lex.Token, what string) {
	args.failLazily(t, func() string { return args.verb.usageError(what) })
}

// failWithExamples is like fail, but adds the verb's examples.
func (args arguments) failWithExamples(t lex.Token, want string) {
	args.failLazily(t, func() string { return want + ", " + args.verb.likeExamples() })
}

// failAtWord records an error that identifies a word rather than a column, such as one from errorAt.
func (args arguments) failAtWord(err *Error) {
	args.locate(err, args.start)
	args.record(err)
}

// typedBefore returns the line from the verb up to t.
func (args arguments) typedBefore(t lex.Token) string { return args.line()[args.start:t.Offset] }

// number reads an integer in [low, high].
func (args arguments) number(low, high int) int {
	t := args.next()
	n, ok := parseNumber(t, low, high)
	if !ok {
		args.failExpected(t, fmt.Sprintf("a number from %d to %d", low, high))
	}
	return n
}

// numberUpTo reads an integer in [0, limit]. want is the complete error message.
func (args arguments) numberUpTo(limit int, want string) int {
	t := args.next()
	n, ok := parseNumber(t, 0, limit)
	if !ok {
		args.fail(t, want)
	}
	return n
}

// duration parses t as a duration between 0 and MaxDuration.
func (args arguments) duration(t lex.Token) time.Duration {
	args.lastDuration = t
	d, ok := parseDuration(t)
	if !ok {
		args.failLazily(t, func() string { return cmp.Or(diagnoseDuration(t), args.verb.usageError("a duration")) })
	}
	return d
}

// interval parses t as a range or a single duration.
func (args arguments) interval(t lex.Token) netsim.Range {
	lo, hi, hasDots := strings.Cut(t.Text, "..")
	if t.Kind == lex.Word && !hasDots {
		return netsim.Exactly(args.duration(t))
	}
	hasBothEnds := lo != "" && hi != "" && hi[0] != '.' // don't read "1ms...5s" as ending at 0.5s
	if t.Kind != lex.Word || !hasBothEnds {
		args.failExpected(t, "a range of durations")
		return netsim.Range{}
	}

	low := args.duration(lex.Token{Kind: lex.Word, Text: lo, Offset: t.Offset})
	high := args.duration(lex.Token{Kind: lex.Word, Text: hi, Offset: t.Offset + len(lo) + len("..")})
	args.lastDuration = t
	if high < low {
		args.fail(t, fmt.Sprintf("the shorter duration must come first: `%s..%s`", hi, lo))
	}
	return netsim.Range{Min: low, Max: high}
}

// ratio reads a percentage.
func (args arguments) ratio() netsim.Ratio {
	t := args.next()
	r, ok := netsim.ParseRatio(t.Lower())
	if !ok {
		args.failLazily(t, func() string { return cmp.Or(diagnoseRatio(t), args.verb.usageError("a percentage from 0% to 100%")) })
	}
	return r
}

// endpoint parses t as a server or client name. On error it returns the zero Endpoint.
func (args arguments) endpoint(t lex.Token, what string) Endpoint {
	e, mistake := parseEndpoint(t.Lower())
	switch {
	case mistake != "":
		args.fail(t, mistake)
	case e == Endpoint{}:
		args.failExpected(t, what)
	}
	return e
}

// text reads a key or a value, and returns its token.
func (args arguments) text(what string) lex.Token {
	t := args.tokens.NextText()
	switch t.Kind {
	case lex.End:
		args.failExpected(t, what)
	case lex.Bar, lex.Arrow:
		args.fail(t, "a key or value that contains `|` or `->` must be in quotes, like \"a|b\"")
	}
	return t
}

// freeText reads the rest of the line as one string, with or without quotes.
func (args arguments) freeText(what string) string {
	t := args.tokens.NextFreeText()
	if t.Kind == lex.End {
		args.failExpected(t, what)
	}
	return t.Text
}

// sentence reads a non-blank quoted string.
func (args arguments) sentence(what string) string {
	t := args.next()
	if t.Kind != lex.Quoted || isBlank(t.Text) {
		args.failExpected(t, what+" in quotes")
	}
	return t.Text
}

func isBlank(text string) bool { return strings.TrimFunc(text, lex.IsGap) == "" }
