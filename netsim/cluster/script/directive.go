package script

import "strings"

// directive is a line about the structure of a file, which is neither a setting nor a step. There are two:
//
//	"needs raftarium format 2"
//	future 2 from 1 at 1.5s
type directive struct {
	form  *form   // the line in its standard form
	first token   // the word "future", or the whole phrase about the format
	rest  *parser // reads the words after first
}

func (d *directive) beginsFuture() bool { return d.first.lower() == "future" }

// asDirective returns nil for any other line.
func asDirective(line string) *directive {
	// These quick tests spare most lines the rewriting.
	if len(line) < len("needs") || strings.EqualFold(line[:3], "at ") {
		return nil
	}
	if lower := strings.ToLower(line); !strings.Contains(lower, "future") && !strings.Contains(lower, "needs") {
		return nil
	}

	form := directiveForm(line)
	p := form.parser()
	d := &directive{form: form, first: p.next(), rest: p}
	switch {
	case d.beginsFuture(), namesFormat(d.first.text):
		return d
	case d.first.lower() == "needs" && namesFormat(p.line[d.first.off:]+" "): // the phrase lacks its quotes
		d.first.text += " " + p.tail()
		return d
	}
	return nil
}

func namesFormat(text string) bool { return strings.HasPrefix(strings.ToLower(text), formatWords) }

// directiveForm returns the standard form of a directive: without markup,
// colons, unusual blanks and blanks before units. A quoted name stays as it is.
//
//	typed:     > future 2:"plan: B" from 1 at 1.5 s
//	standard:  future 2 "plan: B" from 1 at 1.5s
//
// All offsets count bytes of the typed line. The form keeps them, so that an error has the typed column.
func directiveForm(line string) *form {
	f := &form{typed: line}
	chars := stripMarkup(appendCharacters(nil, line))
	if len(chars) == 0 {
		return f
	}
	line = line[:chars[len(chars)-1].end()]
	nameStart, nameEnd := firstQuoted(line, chars[1:]) // a quote at the very start is that of formatLine

	for i, c := range chars {
		inName := nameStart <= c.at && c.at < nameEnd
		separates := isGap(c.r) || c.r == ':'
		switch {
		case inName || !separates:
			f.add(line[c.at:c.end()], c.at)
		case invisible(c.r): // dropped
		case i > 0 && isDigit(chars[i-1].r) && startsWithUnit(line[c.end():]): // dropped, as in "1.5 s"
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
	l := lexer{line: line, pos: rest[0].at}
	l.next()
	return rest[0].at, l.pos
}

// startsWithUnit reports whether the first word of a text is a unit of time.
func startsWithUnit(text string) bool {
	if end := strings.IndexFunc(text, isGap); end >= 0 {
		text = text[:end]
	}
	return text != "" && !isDigit(rune(text[0])) && isTime("1"+text)
}
