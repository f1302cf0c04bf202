package spelling

import (
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script/internal/lex"
)

// Directive normalizes a line that starts a future or declares the format version. It removes markup, colons, unusual
// whitespace and spaces before units, but leaves a quoted name alone.
//
//	typed:     > future 2:"plan: B" from 1 at 1.5 s
//	standard:  future 2 "plan: B" from 1 at 1.5s
//
// The form keeps byte offsets into the original line, so that errors point at the right column.
func Directive(line string) *Form {
	f := &Form{typed: line}
	chars := stripMarkup(appendCharacters(nil, line))
	if len(chars) == 0 {
		return f
	}
	line = line[:chars[len(chars)-1].end()]
	nameStart, nameEnd := firstQuoted(line, chars[1:]) // a leading quote belongs to "needs raftarium format 2"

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

// firstQuoted returns the byte range of the first quoted word that starts within chars, or 0, 0.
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

// startsWithUnit reports whether text's first word is a time unit.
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
