package names

import (
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftarium/internal/words"
)

// QuoteShort is like [Quote], but truncates text to 40 characters. Use it inside messages and labels.
func QuoteShort(text string) string { return Quote(words.Head(text, 40)) }

// ErrorText returns err's message, or "" for nil.
func ErrorText(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}

// Sentence capitalizes an error message and ends it with a full stop.
func Sentence(message string) string {
	return words.Capitalize(strings.TrimSuffix(message, ".")) + "."
}

// joinerUnescaper unescapes the zero-width joiner and non-joiner, which some scripts and emoji need. The first pair
// consumes escaped backslashes, so that they aren't mistaken for the start of an escape.
var joinerUnescaper = strings.NewReplacer(`\\`, `\\`, `\u200c`, "\u200c", `\u200d`, "\u200d")

// Quote puts text in quotes and escapes its invisible characters, except for joiners.
func Quote(text string) string { return joinerUnescaper.Replace(strconv.Quote(text)) }

// Printable strips unprintable characters from text, and truncates it to at most limit bytes.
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

// MaxValues limits how many possible values the interface lists for a result or a key.
const MaxValues = 24

var backquoted = regexp.MustCompile("`([^`\n]+)`")

// ForScreen puts the examples in a message between quotation marks. Parsers write for a terminal, and use backticks.
func ForScreen(message string) string { return backquoted.ReplaceAllString(message, "“$1”") }
