package spelling

import (
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script/internal/lex"
)

// Directive returns the standard form of a line that begins a future or names the format: without markup,
// colons, unusual blanks and blanks before units. A quoted name stays as it is.
//
//	typed:     > future 2:"plan: B" from 1 at 1.5 s
//	standard:  future 2 "plan: B" from 1 at 1.5s
//
// All offsets count bytes of the typed line. The form keeps them, so that an error has the typed column.
func Directive(line string) *Form {
	f := &Form{typed: line}
	chars := stripMarkup(appendCharacters(nil, line))
	if len(chars) == 0 {
		return f
	}
	line = line[:chars[len(chars)-1].end()]
	nameStart, nameEnd := firstQuoted(line, chars[1:]) // a quote at the very start is that of "needs raftarium format 2"

	for i, c := range chars {
		inName := nameStart <= c.at && c.at < nameEnd
		separates := lex.IsGap(c.r) || c.r == ':'
		switch {
		case inName || !separates:
			f.add(line[c.at:c.end()], c.at)
		case lex.IsInvisible(c.r): // dropped
		case i > 0 && lex.IsDigit(chars[i-1].r) && startsWithUnit(line[c.end():]): // dropped, as in "1.5 s"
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
	l := lex.New(line)
	l.Seek(rest[0].at)
	l.Next()
	return rest[0].at, l.Offset()
}

// startsWithUnit reports whether the first word of a text is a unit of time.
func startsWithUnit(text string) bool {
	if end := strings.IndexFunc(text, lex.IsGap); end >= 0 {
		text = text[:end]
	}
	if text == "" || lex.IsDigit(rune(text[0])) {
		return false
	}
	_, err := netsim.ParseDuration("1" + text)
	return err == nil
}
