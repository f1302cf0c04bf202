package history

import (
	"errors"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// This file splits a line into words, and reads times, versions and quoted values. Most punctuation only
// separates words, so "Put(x,1)" and "put x 1" have the same three words.

// word is a word of a line. Quotes remove its special meanings.
type word struct {
	text   string
	quoted bool
}

// The words with a special meaning, in lower case.
const (
	arrow       = "->"
	emptyWords  = "nil null none empty ⊥ ∅ ε errnokey"
	neverWords  = "- -- – — − ∞ inf never ... …"
	clientWords = "client process thread user node"
	errorWords  = "timeout error errmaybe errversion - – — ... …"
)

// oneOf reports whether s is one of the words, in any case.
func oneOf(s, words string) bool {
	s = strings.ToLower(s)
	// Most calls end after strings.Contains, which allocates nothing.
	return strings.Contains(words, s) && slices.Contains(strings.Fields(words), s)
}

// is reports whether w is a keyword, in any case and without quotes.
func (w word) is(keyword string) bool { return !w.quoted && strings.ToLower(w.text) == keyword }

// isAnyOf is like is, for several keywords with blanks between them.
func (w word) isAnyOf(keywords string) bool { return !w.quoted && oneOf(w.text, keywords) }

// value returns the word as a value: "" for a word such as nil.
func (w word) value() string {
	if w.isAnyOf(emptyWords) {
		return ""
	}
	return w.text
}

var closingQuotes = map[rune]string{'"': `"`, '\'': "'", '“': "”", '”': "”", '„': "“”", '‘': "’", '«': "»"}

// split returns the words of a line up to a comment. Blanks, brackets and the separators of tables
// divide them. It reports whether all quotes are closed.
func split(line string) (words []word, closed bool) {
	text := []rune(line)
	inWord := false
	for i := 0; i < len(text); i++ {
		r := text[i]
		twoPartArrow := i+1 < len(text) && text[i+1] == '>' && strings.ContainsRune("-=–", r)
		switch {
		case r == '-' && beginsLongArrow(text, i):
			i += slices.Index(text[i:], '>')
			words = append(words, word{text: arrow})
			inWord = false
		case twoPartArrow, strings.ContainsRune("→⇒⟶", r):
			words = append(words, word{text: arrow})
			inWord = false
			if twoPartArrow {
				i++
			}
		case unicode.IsSpace(r) || strings.ContainsRune(",;:=|()[]`", r):
			inWord = false
		case inWord && r != '"': // an apostrophe or a # within a word has no special meaning
			words[len(words)-1].text += string(r)
		case r == '#':
			return words, true
		case closingQuotes[r] != "":
			quoted, length, ok := readQuoted(text[i:])
			if !ok {
				return words, false
			}
			words = append(words, word{quoted, true})
			inWord = false
			i += length - 1
		default:
			words = append(words, word{text: string(r)})
			inWord = true
		}
	}
	return words, true
}

// beginsLongArrow reports whether an arrow with several hyphens, such as "-->", begins at index i.
func beginsLongArrow(text []rune, i int) bool {
	if i > 0 && text[i-1] == '-' {
		return false
	}
	hyphens := slices.IndexFunc(text[i:], func(r rune) bool { return r != '-' })
	return hyphens > 1 && text[i+hyphens] == '>'
}

// readQuoted returns the content of the quotes at the start of text, and their length with both quotes.
func readQuoted(text []rune) (content string, length int, closed bool) {
	var b strings.Builder
	for i := 1; i < len(text); i++ {
		doubled := text[0] == '"' && text[i] == '"' && i+1 < len(text) && text[i+1] == '"' // as in a CSV file
		if doubled {
			i++
		} else if strings.ContainsRune(closingQuotes[text[0]], text[i]) {
			return b.String(), i + 1, true
		}
		b.WriteRune(text[i])
	}
	return "", 0, false
}

var errQuote = errors.New("a quote is not closed")

func isDigits(s string) bool { return s != "" && strings.Trim(s, "0123456789") == "" }

func isLettersOnly(s string) bool { return s != "" && strings.TrimFunc(s, unicode.IsLetter) == "" }

// blankOut replaces the characters that meet a condition with blanks.
func blankOut(text string, meets func(rune) bool) string {
	return strings.Map(func(r rune) rune {
		if meets(r) {
			return ' '
		}
		return r
	}, text)
}

// trimPunctuation removes the punctuation around a word, except the sign of a number. A word without
// letters and digits, such as an arrow, stays as it is.
func trimPunctuation(text string) string {
	if !strings.ContainsFunc(text, alphanumeric) {
		return text
	}
	isPunctuation := func(r rune) bool { return unicode.IsPunct(r) || strings.ContainsRune("<>~", r) }
	text = strings.TrimRightFunc(text, isPunctuation)
	return strings.TrimLeftFunc(text, func(r rune) bool { return isPunctuation(r) && r != '-' })
}

// parseVersion reads "3", "v3" or "version 3" at the start of words, and returns the other words.
func parseVersion(words []word) (version int, rest []word) {
	rest = words
	if len(rest) > 1 && rest[0].isAnyOf("version ver v") {
		rest = rest[1:]
	}
	if len(rest) > 0 {
		if s := strings.TrimPrefix(strings.ToLower(rest[0].text), "v"); isDigits(s) && len(s) < 9 {
			version, _ = strconv.Atoi(s) // it has only digits
			return version, rest[1:]
		}
	}
	return noVersion, words
}

// quoteStart quotes the beginning of a user's text.
func quoteStart(s string) string {
	if r := []rune(s); len(r) > 40 {
		s = string(r[:40]) + "…"
	}
	return strconv.Quote(s)
}
