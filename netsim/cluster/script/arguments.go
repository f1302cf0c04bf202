package script

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script/internal/lex"
)

// arguments reads the words after one verb or header, and words their errors with its examples. It has the
// values that many verbs share. The grammar of each verb is a function beside its action, such as readCut.
//
// A method with a token converts that token, and the others read the next one. A parameter named what completes
// the error "`cut` takes ...". Mistakes stay in the [scanner].
type arguments struct {
	*scanner
	verb    *VerbInfo
	start   int // the offset of the verb in the line
	nesting nesting
}

// nesting describes the actions around an action, as "when" is around "crash" in "when s1 leads crash s1".
type nesting struct {
	whens  int  // their number
	inMove bool // permits "via leader"
}

// needs records a mistake at a token, with the expected input and the verb's examples.
func (args arguments) needs(t lex.Token, what string) {
	args.failLazily(t, func() string { return args.verb.takes(what) })
}

// failWithExamples is like fail, but adds the verb's examples.
func (args arguments) failWithExamples(t lex.Token, want string) {
	args.failLazily(t, func() string { return want + ", " + args.verb.likeExamples() })
}

// refuse records an error that names a word instead of a column, as those of errorAt do.
func (args arguments) refuse(err *Error) {
	args.place(err, args.start)
	args.record(err)
}

// typedBefore returns the line from the verb up to a token.
func (args arguments) typedBefore(t lex.Token) string { return args.line()[args.start:t.Offset] }

// number reads a whole number from least to most.
func (args arguments) number(least, most int) int {
	t := args.next()
	n, ok := parseNumber(t, least, most)
	if !ok {
		args.needs(t, fmt.Sprintf("a number from %d to %d", least, most))
	}
	return n
}

// numberUpTo reads a whole number from 0 to most. want is the whole text of the error.
func (args arguments) numberUpTo(most int, want string) int {
	t := args.next()
	n, ok := parseNumber(t, 0, most)
	if !ok {
		args.fail(t, want)
	}
	return n
}

// duration converts a duration from 0 to MaxDuration.
func (args arguments) duration(t lex.Token) time.Duration {
	args.lastDuration = t
	d, ok := parseDuration(t)
	if !ok {
		args.failLazily(t, func() string { return cmp.Or(durationMistake(t), args.verb.takes("a duration")) })
	}
	return d
}

// interval converts a range of durations, or one duration.
func (args arguments) interval(t lex.Token) netsim.Range {
	lo, hi, hasDots := strings.Cut(t.Text, "..")
	if t.Kind == lex.Word && !hasDots {
		return netsim.Exactly(args.duration(t))
	}
	hasBothEnds := lo != "" && hi != "" && hi[0] != '.' // "1ms...5s" does not end at 0.5s
	if t.Kind != lex.Word || !hasBothEnds {
		args.needs(t, "a range of durations")
		return netsim.Range{}
	}

	low := args.duration(lex.Token{Kind: lex.Word, Text: lo, Offset: t.Offset})
	high := args.duration(lex.Token{Kind: lex.Word, Text: hi, Offset: t.Offset + len(lo) + len("..")})
	args.lastDuration = t
	if high < low {
		args.fail(t, fmt.Sprintf("the shorter duration comes first: `%s..%s`", hi, lo))
	}
	return netsim.Range{Min: low, Max: high}
}

// ratio reads a percentage.
func (args arguments) ratio() netsim.Ratio {
	t := args.next()
	r, ok := parseRatio(t)
	if !ok {
		args.failLazily(t, func() string { return cmp.Or(ratioMistake(t), args.verb.takes("a percentage from 0% to 100%")) })
	}
	return r
}

// endpoint converts the name of a server or a client. It returns the zero Endpoint for any other token.
func (args arguments) endpoint(t lex.Token, what string) Endpoint {
	e, mistake := parseEndpoint(t.Lower())
	switch {
	case mistake != "":
		args.fail(t, mistake)
	case e == Endpoint{}:
		args.needs(t, what)
	}
	return e
}

// text reads a key or a value, and returns its token.
func (args arguments) text(what string) lex.Token {
	t := args.tokens.NextText()
	switch t.Kind {
	case lex.End:
		args.needs(t, what)
	case lex.Bar, lex.Arrow:
		args.fail(t, "keys and values with `|` or `->` in them are written in quotes, like \"a|b\"")
	}
	return t
}

// freeText reads the rest of the line as one text, with or without quotes.
func (args arguments) freeText(what string) string {
	t := args.tokens.NextFreeText()
	if t.Kind == lex.End {
		args.needs(t, what)
	}
	return t.Text
}

// sentence reads a text in quotes that is not blank.
func (args arguments) sentence(what string) string {
	t := args.next()
	if t.Kind != lex.Quoted || blank(t.Text) {
		args.needs(t, what+" as a text in quotes")
	}
	return t.Text
}

func blank(text string) bool { return strings.TrimFunc(text, lex.IsGap) == "" }
