package names

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Quoted is like [Quote], but cuts a text after 40 characters. Use it where the text is a part of a message or a
// label.
func Quoted(text string) string {
	const most = 40
	if utf8.RuneCountInString(text) > most {
		text = string([]rune(text)[:most]) + "…"
	}
	return Quote(text)
}

// Sentence returns the message of an error with a capital letter and a full stop.
func Sentence(message string) string {
	first, size := utf8.DecodeRuneInString(message)
	return string(unicode.ToUpper(first)) + strings.TrimSuffix(message[size:], ".") + "."
}

// joiners undoes the escapes of the zero-width joiner and non-joiner, which some scripts and emoji need. The first pair
// consumes an escaped backslash, so that it is not read as the start of an escape.
var joiners = strings.NewReplacer(`\\`, `\\`, `\u200c`, "\u200c", `\u200d`, "\u200d")

// Quote returns a whole text in quotes, with escapes for its invisible characters apart from joiners.
func Quote(text string) string { return joiners.Replace(strconv.Quote(text)) }

// Printable returns the printable characters of a text, up to a limit in bytes.
func Printable(text string, limit int) string {
	text = strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) {
			return -1
		}
		return r
	}, text)
	limit = max(limit, 0)
	for len(text) > limit {
		_, n := utf8.DecodeLastRuneInString(text)
		text = text[:len(text)-n]
	}
	return text
}

// MaxValues is the number of possible values that the interface lists for a result or a key.
const MaxValues = 24
