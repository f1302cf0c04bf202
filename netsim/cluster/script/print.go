package script

import (
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script/internal/lex"
)

// This file formats durations and texts. A line must read back to the same value, so a key, a
// value or a note gets quotes whenever the parser would otherwise misread it.

// durationString formats a duration in ASCII ("us", not "µs") and omits units whose value is
// zero.
func durationString(d time.Duration) string {
	s := strings.Replace(d.String(), "µ", "u", 1)
	if strings.HasSuffix(s, "m0s") {
		s = strings.TrimSuffix(s, "0s")
	}
	if strings.HasSuffix(s, "h0m") {
		s = strings.TrimSuffix(s, "0m")
	}
	return s
}

func rangeString(r netsim.Range) string {
	if r.Min == r.Max {
		return durationString(r.Min)
	}
	return durationString(r.Min) + ".." + durationString(r.Max)
}

// word formats a key or a value for a line, in quotes if it would be ambiguous without.
func word(s string) string {
	if s == "" || lex.StartsWithQuote(s) || strings.ContainsAny(s, "\"#|\\ ") || strings.Contains(s, "->") || !printable(s) {
		return strconv.Quote(s)
	}
	return s
}

// freeTextString formats a text that ends its line, such as a note, in quotes if it reads back differently without.
func freeTextString(s string) string {
	mayBeComment := strings.HasPrefix(s, "#") || strings.Contains(s, " #")
	if s == "" || lex.StartsWithQuote(s) || mayBeComment || s != strings.TrimSpace(s) || !printable(s) {
		return strconv.Quote(s)
	}
	return s
}

// Visible prepares a user's text for a sentence or an error. It quotes a text with invisible
// characters, because line breaks and terminal escapes could falsify the output.
func Visible(s string) string {
	if strings.HasPrefix(s, `"`) || !printable(s) {
		return strconv.Quote(s)
	}
	return s
}

// Caption is like [Visible] for the text of a note or a question. It also keeps the blanks,
// joiners and direction marks that some scripts need.
func Caption(s string) string {
	const marks = "\u00ad\u061c\u180e\u200b\u200c\u200d\u200e\u200f\u2060\u2066\u2067\u2068\u2069"
	if !utf8.ValidString(s) || strings.ContainsFunc(s, func(r rune) bool { return !unicode.IsGraphic(r) && !strings.ContainsRune(marks, r) }) {
		return strconv.Quote(s)
	}
	return s
}

// printable says whether s consists of visible characters and plain blanks.
func printable(s string) bool {
	if !utf8.ValidString(s) {
		return false
	}
	return !strings.ContainsFunc(s, func(r rune) bool { return !unicode.IsPrint(r) })
}
