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

// This file formats durations and strings. Every line must round-trip, so keys, values and notes are quoted whenever
// the parser would otherwise misread them.

// durationString formats a duration in ASCII ("us", not "µs") and omits trailing zero units.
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

// quoteIfNeeded formats a key or value, quoting it if it would otherwise be ambiguous.
func quoteIfNeeded(s string) string {
	if s == "" || lex.StartsWithQuote(s) || strings.ContainsAny(s, "\"#|\\ ") || strings.Contains(s, "->") || !printable(s) {
		return strconv.Quote(s)
	}
	return s
}

// freeTextString formats text that runs to the end of the line, such as a note, quoting it if necessary.
func freeTextString(s string) string {
	mayBeComment := strings.HasPrefix(s, "#") || strings.Contains(s, " #")
	if s == "" || lex.StartsWithQuote(s) || mayBeComment || s != strings.TrimSpace(s) || !printable(s) {
		return strconv.Quote(s)
	}
	return s
}

// Visible escapes user text for display in a sentence or error. It quotes text that contains unprintable characters,
// because line breaks and terminal escapes could spoof the output.
func Visible(s string) string {
	if strings.HasPrefix(s, `"`) || !printable(s) {
		return strconv.Quote(s)
	}
	return s
}

// Caption is like [Visible], but for notes and questions. It allows the spaces, joiners and direction marks that some
// writing systems need.
func Caption(s string) string {
	const marks = "\u00ad\u061c\u180e\u200b\u200c\u200d\u200e\u200f\u2060\u2066\u2067\u2068\u2069"
	if !utf8.ValidString(s) || strings.ContainsFunc(s, func(r rune) bool { return !unicode.IsGraphic(r) && !strings.ContainsRune(marks, r) }) {
		return strconv.Quote(s)
	}
	return s
}

// printable reports whether s contains only visible characters and ordinary spaces.
func printable(s string) bool {
	if !utf8.ValidString(s) {
		return false
	}
	return !strings.ContainsFunc(s, func(r rune) bool { return !unicode.IsPrint(r) })
}
