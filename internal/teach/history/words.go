package history

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftarium/internal/plaintext/notation"
)

// This file splits an operation into words. "Put(x,1)" and "put x 1" yield the same three.

// word is a verb, an argument, an arrow or a result. A quoted word never matches a keyword in is or isAnyOf.
type word struct {
	text   string
	quoted bool
	isCell bool // it fills a table's cell, so its spaces and punctuation are certain
	// want is set for the rest of an operation that can't be split, and says what would fit there. Such a word is last.
	want string
}

// Keyword lists, in lower case.
const (
	arrow      = "->"
	emptyWords = "nil null none empty ⊥ ∅ ε errnokey"
	neverWords = "- -- – — − ∞ inf never ... …"
)

// oneOf reports whether s is in the space-separated list, ignoring case.
func oneOf(s, words string) bool {
	s = strings.ToLower(s)
	// strings.Contains is an allocation-free fast path.
	return strings.Contains(words, s) && slices.Contains(strings.Fields(words), s)
}

// exists reports whether w is more than the zero value, which stands for a missing word or an empty cell.
func (w word) exists() bool { return w.text != "" || w.quoted }

// is reports whether w is the given keyword, unquoted and ignoring case.
func (w word) is(keyword string) bool { return !w.quoted && strings.EqualFold(w.text, keyword) }

// isAnyOf reports whether w is one of the space-separated keywords.
func (w word) isAnyOf(keywords string) bool { return !w.quoted && oneOf(w.text, keywords) }

func (w word) isArrow() bool { return !w.isCell && w.isAnyOf(arrow+" = returns returned") }

// value returns the word as a value: "" for a word such as nil.
func (w word) value() string {
	if w.isAnyOf(emptyWords) {
		return ""
	}
	return w.text
}

// misfit returns the error for a word in the place of something else.
func (w word) misfit(want string) error {
	switch {
	case w.want != "":
		return notation.Expected(w.text, w.want)
	case w.quoted && w.text == "":
		return notation.Expected(`""`, want)
	}
	return notation.Expected(w.text, want)
}

// cellWord returns a whole cell as one word. It may be in quotes.
func cellWord(cell string) word {
	if content, length, ok := cutQuoted(cell); ok && length == len(cell) {
		return word{text: content, quoted: true, isCell: true}
	}
	return word{text: cell, isCell: cell != ""}
}

var closingQuotes = map[rune]string{'"': `"`, '\'': "'", '“': "”", '”': "”", '„': "“”", '‘': "’", '«': "»"}

// cutQuoted parses the quoted string at the start of text, in which "" stands for a quote. length includes both quotes.
func cutQuoted(text string) (content string, length int, ok bool) {
	opening, size := utf8.DecodeRuneInString(text)
	closing := closingQuotes[opening]
	for from := size; closing != ""; {
		i := strings.IndexAny(text[from:], closing)
		if i < 0 {
			break
		}
		end := from + i
		if opening != '"' || !strings.HasPrefix(text[end:], `""`) {
			_, closingSize := utf8.DecodeRuneInString(text[end:])
			return strings.ReplaceAll(text[size:end], `""`, `"`), end + closingSize, true
		}
		from = end + len(`""`)
	}
	return "", 0, false
}

// arrowLength returns the length of the arrow or equals sign at the start of text, or 0.
func arrowLength(text string) int {
	if head := strings.TrimLeft(text, "-–="); head != text && strings.HasPrefix(head, ">") {
		return len(text) - len(head) + 1
	}
	if r, size := utf8.DecodeRuneInString(text); strings.ContainsRune("=→⇒⟶", r) {
		return size
	}
	return 0
}

// split returns the words of an operation. Commas separate only the arguments in the parentheses after a verb, unless
// isList is set.
func split(text string, isList bool) (words []word) {
	inCall := false
	needsComma := false
	for {
		text = strings.TrimLeftFunc(text, unicode.IsSpace)
		length := 1
		switch {
		case text == "" && inCall:
			return append(words, word{text: "(", want: "a closing bracket too"})
		case text == "":
			return words
		case text[0] == ',' && (inCall || isList):
			needsComma = false
		case text[0] == '(' && len(words) == 1 && !inCall && isVerb(words[0].text):
			inCall = true
		case text[0] == ')' && inCall:
			inCall = false
			needsComma = false
			text = ")" + strings.TrimPrefix(text[1:], ":") // "R(x):1"
		case needsComma:
			return append(words, word{text: text, want: "a comma or a closing bracket"})
		default:
			var w word
			w, length = cutWord(text, inCall || isList)
			words = append(words, w)
			needsComma = inCall
			if w.want != "" {
				return words
			}
		}
		text = text[length:]
	}
}

// cutWord returns the first word of text, and its length there.
func cutWord(text string, endsAtComma bool) (w word, length int) {
	if length = arrowLength(text); length > 0 {
		if text[:length] == "=" {
			return word{text: "="}, length
		}
		return word{text: arrow}, length
	}
	if content, length, ok := cutQuoted(text); ok {
		return word{text: content, quoted: true}, length
	}
	first, _ := utf8.DecodeRuneInString(text)
	if closingQuotes[first] != "" {
		return word{text: text, want: "a closing quote"}, len(text)
	}
	if first == '(' || first == ')' {
		return word{text: text, want: "no brackets, apart from those after the verb, like put(x,1)"}, len(text)
	}

	previous := ' '
	for i, r := range text {
		mayBeginArrow := previous != '-' && strings.ContainsRune("-–=→⇒⟶", r)
		endsWord := unicode.IsSpace(r) || strings.ContainsRune(`"()`, r) || (r == ',' && endsAtComma)
		if endsWord || (mayBeginArrow && arrowLength(text[i:]) > 0) {
			return word{text: text[:i]}, i
		}
		previous = r
	}
	return word{text: text}, len(text)
}

func isDigits(s string) bool { return s != "" && strings.Trim(s, "0123456789") == "" }

func startsWithDigit(s string) bool { return s != "" && isDigits(s[:1]) }

func isLettersOnly(s string) bool { return s != "" && strings.TrimFunc(s, unicode.IsLetter) == "" }

func isLetter(s string) bool { return isLettersOnly(s) && utf8.RuneCountInString(s) == 1 }

// blankOut replaces matching characters with spaces.
func blankOut(text string, matches func(rune) bool) string {
	return strings.Map(func(r rune) rune {
		if matches(r) {
			return ' '
		}
		return r
	}, text)
}

// innerBreak matches a comma or strokes within a word. A single hyphen doesn't count, because it may be a minus sign. A
// long dash does, because word processors substitute it for two hyphens.
var innerBreak = regexp.MustCompile(`,|--|[–—─]`)

// trimPunctuation returns the other reading of a word such as "1.", "1,500" or "1--ok", which is 1. It keeps a minus
// sign, and leaves pure punctuation unchanged.
func trimPunctuation(text string) string {
	if !strings.ContainsFunc(text, alphanumeric) || !strings.ContainsFunc(text, func(r rune) bool { return !alphanumeric(r) }) {
		return text
	}
	isPunctuation := func(r rune) bool { return unicode.IsPunct(r) || strings.ContainsRune("<>~", r) }
	text = strings.TrimLeftFunc(text, func(r rune) bool { return isPunctuation(r) && r != '-' })
	if at := innerBreak.FindStringIndex(text); at != nil && at[0] > 0 {
		text = text[:at[0]]
	}
	return strings.TrimRightFunc(text, isPunctuation)
}

// quoteLine quotes a line for a message, and leaves enough to recognise a diagram's row.
func quoteLine(s string) string { return notation.QuoteLine(strings.Join(strings.Fields(s), " ")) }
