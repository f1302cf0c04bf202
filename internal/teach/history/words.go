package history

import (
	"errors"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"raftarium/internal/words"
)

// This file is the tokenizer. Most punctuation just separates words, so "Put(x,1)" and "put x 1" yield the same three
// words.

// word is a token. A quoted word never matches a keyword in is or isAnyOf.
type word struct {
	text   string
	quoted bool
}

// Keyword lists, in lower case.
const (
	arrow       = "->"
	emptyWords  = "nil null none empty ⊥ ∅ ε errnokey"
	neverWords  = "- -- – — − ∞ inf never ... …"
	clientWords = "client process thread user node"
	errorWords  = "timeout timedout timed_out error err fail failed failure unavailable " +
		"errmaybe errversion errtimeout errwrongleader wrongleader wrong_leader notleader not_leader " +
		"nokey no_key notfound not_found keynotfound key_not_found keyerror"
)

// oneOf reports whether s is in the space-separated list, ignoring case.
func oneOf(s, words string) bool {
	s = strings.ToLower(s)
	// strings.Contains is an allocation-free fast path.
	return strings.Contains(words, s) && slices.Contains(strings.Fields(words), s)
}

// is reports whether w is the given keyword, unquoted and ignoring case.
func (w word) is(keyword string) bool { return !w.quoted && strings.ToLower(w.text) == keyword }

// isAnyOf reports whether w is one of the space-separated keywords.
func (w word) isAnyOf(keywords string) bool { return !w.quoted && oneOf(w.text, keywords) }

// value returns the word as a value: "" for a word such as nil.
func (w word) value() string {
	if w.isAnyOf(emptyWords) {
		return ""
	}
	return w.text
}

var closingQuotes = map[rune]string{'"': `"`, '\'': "'", '“': "”", '”': "”", '„': "“”", '‘': "’", '«': "»"}

// split tokenizes a line up to any comment, splitting at spaces, brackets and table separators. It also reports whether
// all quotes are closed.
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

// readQuoted parses the quoted string at the start of text. length includes both quotes.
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

var errQuote = errors.New("a closing quote is missing")

func isDigits(s string) bool { return s != "" && strings.Trim(s, "0123456789") == "" }

func hasDigit(s string) bool { return strings.ContainsFunc(s, unicode.IsDigit) }

func isLettersOnly(s string) bool { return s != "" && strings.TrimFunc(s, unicode.IsLetter) == "" }

// blankOut replaces matching characters with spaces.
func blankOut(text string, matches func(rune) bool) string {
	return strings.Map(func(r rune) rune {
		if matches(r) {
			return ' '
		}
		return r
	}, text)
}

// trimPunctuation strips leading and trailing punctuation, except for a minus sign. It leaves pure punctuation, such as
// an arrow, unchanged.
func trimPunctuation(text string) string {
	if !strings.ContainsFunc(text, alphanumeric) {
		return text
	}
	isPunctuation := func(r rune) bool { return unicode.IsPunct(r) || strings.ContainsRune("<>~", r) }
	text = strings.TrimRightFunc(text, isPunctuation)
	return strings.TrimLeftFunc(text, func(r rune) bool { return isPunctuation(r) && r != '-' })
}

// parseVersion consumes a leading "3", "v3" or "version 3". Without one, it returns noVersion and all the words.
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

// quoteExcerpt quotes user input for a message, truncated to 40 characters.
func quoteExcerpt(s string) string { return quoteWithin(s, 40) }

// quoteLine is like quoteExcerpt, but leaves enough to recognise a diagram's row.
func quoteLine(s string) string { return quoteWithin(strings.Join(strings.Fields(s), " "), 100) }

func quoteWithin(s string, limit int) string { return strconv.Quote(words.Head(s, limit)) }
