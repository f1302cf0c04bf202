package script

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// The standardizer splits a line more finely than the lexer does, because people leave out blanks or add
// them. Both "8-16ms" and "8 - 16 ms" become the pieces 8, -, 16 and ms. This file splits a line into
// pieces, and reads numbers with their units from them.

type pieceKind uint8

const (
	pieceWord   pieceKind = iota // letters, and digits and hyphens after them
	pieceNumber                  // digits, perhaps with separators
	pieceSign                    // a symbol, or several that belong together
)

// piece is a word, a number or a symbol in the part of a line that holds no text of the
// user. Blanks between pieces do not matter, except where gap says so.
type piece struct {
	kind pieceKind
	text string // in lower case
	at   int    // its offset in the typed line
	end  int
	gap  bool // a blank precedes it
}

// is reports whether the piece is one of some symbols or words.
func (p piece) is(texts ...string) bool {
	for _, t := range texts {
		if len(p.text) == len(t) && p.text[0] == t[0] && p.text == t {
			return true
		}
	}
	return false
}

// appendPieces splits a part of the typed line up to its comment.
func (f *form) appendPieces(list []piece, chars []char) []piece {
	chars = f.syntax(chars)
	gap := true
	for i := 0; i < len(chars); {
		start := i
		switch r := chars[i].r; {
		case unicode.IsSpace(r):
			gap = true
			i++
			continue
		case r == '#', r == '/' && i+1 < len(chars) && chars[i+1].r == '/':
			return list
		case isDigit(r), startsFraction(chars, i):
			i = numberEnd(chars, i)
		case unicode.IsLetter(r):
			i = wordEnd(chars, i)
		default:
			i++
			for _, sign := range []string{"<->", "-->", "->", "=>", "...", ".."} {
				if hasPrefix(chars[start:], sign) {
					i = start + len(sign)
					break
				}
			}
		}
		p := piece{kind: pieceSign, at: chars[start].at, end: chars[i-1].end(), gap: gap}
		p.text = lowered(chars[start:i], f.typed[p.at:p.end])
		switch {
		case p.text[0] == ',': // ",5" can be 5 or 0.5, so it is no number
		case isDigit(chars[i-1].r) && !unicode.IsLetter(chars[start].r):
			p.kind = pieceNumber
			if p.text[0] == '.' {
				p.text = "0" + p.text
			}
		case unicode.IsLetter(chars[start].r):
			p.kind = pieceWord
		}
		list = append(list, p)
		gap = false
	}
	return list
}

// startsFraction reports whether a number without its leading zero begins at i, as in "loss=.5%".
func startsFraction(chars []char, i int) bool {
	r := chars[i].r
	isPoint := r == '.' || r == ','
	if !isPoint || i+1 == len(chars) || !isDigit(chars[i+1].r) {
		return false
	}
	if i == 0 {
		return r == '.'
	}
	before := chars[i-1].r
	pointInList := r == '.' && strings.ContainsRune(`,"'`, before)
	return unicode.IsSpace(before) || strings.ContainsRune("=:;+-~@([{", before) || pointInList
}

// lowered returns characters in lower case. typed is their part of the line.
func lowered(chars []char, typed string) string {
	if len(typed) == len(chars) && hasPrefix(chars, typed) {
		return strings.ToLower(typed)
	}
	var b strings.Builder
	for _, c := range chars {
		b.WriteRune(unicode.ToLower(c.r))
	}
	return b.String()
}

func isDigit(r rune) bool { return r >= '0' && r <= '9' }

func hasPrefix(chars []char, s string) bool {
	if len(chars) < len(s) {
		return false
	}
	for i := range len(s) {
		if chars[i].r != rune(s[i]) {
			return false
		}
	}
	return true
}

// numberEnd finds the end of a number: of digits with single separators between them.
func numberEnd(chars []char, i int) int {
	for i++; i < len(chars); i++ {
		if isDigit(chars[i].r) {
			continue
		}
		if !strings.ContainsRune(".,'_", chars[i].r) || i+1 == len(chars) || !isDigit(chars[i+1].r) {
			break
		}
	}
	return i
}

// wordEnd finds the end of a word: of letters, digits and single hyphens between them.
func wordEnd(chars []char, i int) int {
	for i++; i < len(chars); i++ {
		r := chars[i].r
		if unicode.IsLetter(r) || isDigit(r) || r == '_' {
			continue
		}
		innerHyphen := r == '-' && i+1 < len(chars) && (unicode.IsLetter(chars[i+1].r) || isDigit(chars[i+1].r))
		if !innerHyphen {
			break
		}
	}
	return i
}

// number returns a number in the form of the language: "1_000" becomes "1000", and "1,5" becomes "1.5".
// It returns an error for a number such as "1,500", whose comma can be a decimal point or a separator of
// thousands.
func (p piece) number() (string, *Error) {
	if whole, fraction, point := strings.Cut(p.text, "."); digits(whole) && (!point || digits(fraction)) {
		return p.text, nil
	}
	parts := strings.FieldsFunc(p.text, func(r rune) bool { return !isDigit(r) })
	firstSeparator := strings.IndexFunc(p.text, func(r rune) bool { return !isDigit(r) })
	separator := p.text[firstSeparator]
	inThousands := len(parts[0]) <= 3 && parts[0] != "0"
	for i, part := range parts[1:] {
		at := len(strings.Join(parts[:i+1], ".")) // each separator is one byte
		inThousands = inThousands && len(part) == 3 && p.text[at] == separator
	}
	switch {
	case inThousands && (len(parts) > 2 || separator == '_' || separator == '\''):
		return strings.Join(parts, ""), nil
	case len(parts) > 2 || separator == '_' || separator == '\'':
		return p.text, nil
	case inThousands && separator == ',':
		return "", &Error{Found: quoteShort(p.text),
			Want: fmt.Sprintf("that can be %s or %s.%s: write one of the two", strings.Join(parts, ""), parts[0], parts[1])}
	}
	return parts[0] + "." + parts[1], nil
}

// units maps the names of units to those of the language.
var units = map[string]string{
	"ns": "ns", "nanosecond": "ns", "nanoseconds": "ns",
	"us": "us", "µs": "us", "μs": "us", "usec": "us", "usecs": "us", "microsecond": "us", "microseconds": "us",
	"ms": "ms", "msec": "ms", "msecs": "ms", "millis": "ms", "millisecond": "ms", "milliseconds": "ms",
	"s": "s", "sec": "s", "secs": "s", "second": "s", "seconds": "s",
	"m": "m", "min": "m", "mins": "m", "minute": "m", "minutes": "m",
	"h": "h", "hr": "h", "hrs": "h", "hour": "h", "hours": "h",
	"%": "%", "percent": "%", "pct": "%",
	"bit": "bit", "bps": "bit", "kbit": "kbit", "kbps": "kbit", "mbit": "Mbit", "mbps": "Mbit", "gbit": "Gbit", "gbps": "Gbit",
}

// amount is a number with its unit.
type amount struct {
	sign, text, unit string
	at, end          int
}

func (a amount) String() string { return a.sign + a.text + a.unit }

// amountAt reads a number and its unit, and returns the index of the piece after it. A time
// may have several parts: 1m 30s. ok is false if no number is there.
func amountAt(list []piece, i int) (a amount, next int, ok bool, err *Error) {
	if i >= len(list) || list[i].kind != pieceNumber {
		return a, i, false, nil
	}
	a.at, a.end = list[i].at, list[i].end
	if a.text, err = list[i].number(); err != nil {
		err.word = list[i].text
		return a, i, true, err
	}
	next = i + 1
	if next < len(list) {
		if unit, known := units[list[next].text]; known {
			a.unit, a.end = unit, list[next].end
			next++
		}
	}
	if a.unit == "h" || a.unit == "m" {
		more, after, _, err := amountAt(list, next)
		if err == nil && more.unit != a.unit && slices.Contains([]string{"m", "s", "ms"}, more.unit) {
			a.text += a.unit + more.text
			a.unit, a.end = more.unit, more.end
			return a, after, true, nil
		}
	}
	return a, next, true, nil
}
