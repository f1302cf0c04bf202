package history

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// word is a word of a line. Quotes remove its special meanings.
type word struct {
	text   string
	quoted bool
}

// The words with a special meaning, in lower case.
const (
	arrow      = "->"
	emptyWords = "nil null none empty ⊥ ∅ ε errnokey"
	neverWords = "- -- – — − ∞ inf never ... …"
	errorWords = "timeout error errmaybe errversion - – — ... …"
)

var verbs = map[string]Kind{
	"get": Get, "read": Get, "r": Get, "put": Put, "write": Put, "set": Put, "w": Put, "append": Append, "a": Append,
	"cas": CAS, "compare-and-swap": CAS, "compareandswap": CAS, "compare-and-set": CAS, "compareandset": CAS,
}

func oneOf(s, words string) bool { return slices.Contains(strings.Fields(words), strings.ToLower(s)) }

func (w word) is(words string) bool { return !w.quoted && oneOf(w.text, words) }

func (w word) value() string {
	if w.is(emptyWords) {
		return ""
	}
	return w.text
}

var closingQuotes = map[rune]string{'"': `"`, '\'': "'", '“': "”", '”': "”", '„': "“”", '‘': "’", '«': "»"}

// split returns the words of a line up to a comment. Blanks, brackets and the separators of tables
// divide them. It reports whether all quotes are closed.
func split(line string) (words []word, closed bool) {
	text, begun := []rune(line), false
	for i := 0; i < len(text); i++ {
		switch r := text[i]; {
		case r == '→' || r == '⇒' || r == '⟶':
			words, begun = append(words, word{text: arrow}), false
		case (r == '-' || r == '=' || r == '–') && i+1 < len(text) && text[i+1] == '>':
			words, begun = append(words, word{text: arrow}), false
			i++
		case unicode.IsSpace(r) || strings.ContainsRune(",;:=|()[]`", r):
			begun = false
		case begun && r != '"':
			words[len(words)-1].text += string(r)
		case r == '#':
			return words, true
		case closingQuotes[r] != "":
			var b strings.Builder
			for i++; ; i++ {
				if i == len(text) {
					return words, false
				}
				if r == '"' && i+1 < len(text) && text[i] == '"' && text[i+1] == '"' { // as in a CSV file
					i++
				} else if strings.ContainsRune(closingQuotes[r], text[i]) {
					break
				}
				b.WriteRune(text[i])
			}
			words, begun = append(words, word{b.String(), true}), false
		default:
			words, begun = append(words, word{text: string(r)}), true
		}
	}
	return words, true
}

var errQuote = errors.New("a quote is not closed")

// cells is like split, and also removes the quotes that a spreadsheet puts around a row or its cells.
func cells(line string) (words []word, closed bool) {
	words, closed = split(line)
	inner := 0
	switch {
	case !closed:
		return words, false
	case len(words) > 3 && words[3].quoted && !words[0].is(initialWords):
		inner = 3
	case len(words) == 0 || !words[0].quoted || slices.ContainsFunc(words[1:], func(w word) bool { return !w.quoted }):
		return words, true
	}
	out := slices.Clone(words[:inner])
	for i, w := range words[inner:] {
		if _, verb := verbs[strings.ToLower(words[inner].text)]; i > 0 && verb && w.text != "" && w.text != "?" {
			out = append(out, w) // the cell is one key or value
			continue
		}
		more, ok := split(w.text)
		out, closed = append(out, more...), closed && ok
	}
	return out, closed
}

func digits(s string) bool { return s != "" && strings.Trim(s, "0123456789") == "" }

// parseTime reads a decimal number with at most 12 digits before its point and 6 after it.
func parseTime(w word) (Time, bool) {
	whole, fraction, _ := strings.Cut(w.text, ".")
	if !digits(whole) || !digits(fraction+"0") || len(whole) > 12 || len(fraction) > 6 {
		return 0, false
	}
	n, err := strconv.ParseInt(whole+(fraction + "000000")[:6], 10, 64)
	return Time(n), err == nil
}

// parseVersion reads "3", "v3" or "version 3" at the start of words, and returns the other words.
func parseVersion(words []word) (version int, rest []word) {
	rest = words
	if len(rest) > 1 && rest[0].is("version ver v") {
		rest = rest[1:]
	}
	if len(rest) > 0 {
		if s := strings.TrimPrefix(strings.ToLower(rest[0].text), "v"); digits(s) && len(s) < 9 {
			version, _ = strconv.Atoi(s) // it has only digits
			return version, rest[1:]
		}
	}
	return noVersion, words
}

// expand divides a short form such as "Wx1" into its verb, its key and its value. It returns nil for
// another word.
func expand(w word) []word {
	text := []rune(w.text)
	if _, verb := verbs[strings.ToLower(w.text)]; verb || len(text) < 2 || !strings.ContainsRune("WRAwra", text[0]) || !unicode.IsLetter(text[1]) {
		return nil
	}
	words, value := []word{{text: string(text[0])}, {text: string(text[1])}}, string(text[2:])
	switch {
	case value == "":
		return words
	case digits(value) || value == "?" || oneOf(value, emptyWords):
	case len(text) > 3 && strings.ToUpper(value) != value, strings.ContainsFunc(value, func(r rune) bool { return !unicode.IsLetter(r) }):
		return nil // a misspelt verb, such as "Apend", or a longer key
	}
	return append(words, word{text: value})
}

var examples = [...]string{
	Get: "`get x -> 1`, `get x -> \"\"` or `get x -> ?`", Put: "`put x 1`", Append: "`append x 1`",
	CAS: "`cas x OLD NEW -> ok`, with ok, fail or ?", VersionedPut: "`put x 1 v0 -> OK`, with OK, ErrVersion, ErrNoKey, ErrMaybe or ?",
}

// parse reads the kind, the arguments and the result of an operation whose times are set.
func (o *Op) parse(words []word) error {
	if len(words) == 0 {
		return errors.New("the operation is missing: write it like `put x 1` or `Wx1`")
	}
	if short := expand(words[0]); short != nil {
		words = append(short, words[1:]...)
	}
	kind, ok := verbs[strings.ToLower(words[0].text)]
	if !ok {
		return fmt.Errorf("found %s, but the operations are get, put, append and cas, or short forms like Wx1, Rx1 and Ax1", quoteStart(words[0].text))
	}
	o.Kind, o.Version = kind, noVersion
	isArrow := func(w word) bool { return w.is(arrow + " returns returned") }
	n := [...]int{Get: 1, Put: 2, Append: 2, CAS: 3}[kind]
	if len(words) <= n || slices.ContainsFunc(words[1:n+1], isArrow) {
		return fmt.Errorf("an argument is missing: write it like %s", examples[kind])
	}
	args, rest := words[1:n+1], words[n+1:]
	if slices.ContainsFunc(args, func(w word) bool { return w.is("?") }) {
		return fmt.Errorf("only a result can be ?: write it like %s", examples[kind])
	}
	o.Key = args[0].text
	if kind != Get {
		o.Value = args[n-1].value()
	}
	if kind == CAS {
		o.Old = args[1].value()
	}
	if kind == Put {
		if o.Version, rest = parseVersion(rest); o.Version != noVersion {
			o.Kind = VersionedPut
		}
	}
	if len(rest) > 0 && isArrow(rest[0]) {
		rest = rest[1:]
	}
	return o.parseResult(rest)
}

func (o *Op) parseResult(words []word) error {
	plain := o.Kind == Put || o.Kind == Append
	switch {
	case len(words) == 0 && (plain || o.Pending()):
		return nil
	case len(words) == 0:
		return fmt.Errorf("%s has a reply, but no result: write it like %s", o.invocation(), examples[o.Kind])
	case o.Pending():
		return fmt.Errorf("%s has no end, so it cannot have the result %s: give it an end, or remove the result", o.invocation(), quoteStart(words[0].text))
	}
	w, rest := words[0], words[1:]
	switch w.quoted = w.quoted && o.Kind == Get; {
	case plain && w.is("ok done ack"):
	case w.is("?") && !plain:
		o.Asked = true
	case o.Kind == Get && !w.is(errorWords) && (w.quoted || w.value() == "" || strings.ContainsFunc(w.text, alphanumeric)):
		o.Result = w.value()
		if o.Version, rest = parseVersion(rest); len(rest) == 1 && rest[0].is("ok") {
			rest = nil
		}
	case o.Kind == CAS && w.is("ok true success succeeded yes"):
		o.Result = swapped
	case o.Kind == CAS && w.is("fail false failure failed no"):
		o.Result = notSwapped
	case o.Kind == VersionedPut && w.is("ok errversion errnokey errmaybe"):
		for _, r := range [...]string{written, errVersion, errNoKey, errMaybe} {
			if strings.EqualFold(r, w.text) {
				o.Result = r
			}
		}
	case o.Kind == Put && w.is("errversion errnokey errmaybe"):
		return fmt.Errorf("%s needs the version of the Put: write it like %s", w.text, examples[VersionedPut])
	default:
		return fmt.Errorf("%s cannot have the result %s: write it like %s. Without a reply, its end is -", o.invocation(), quoteStart(w.text), examples[o.Kind])
	}
	if len(rest) > 0 {
		return fmt.Errorf("found %s after %s: put a value with blanks or commas in quotes, and begin a remark with #", quoteStart(rest[0].text), o)
	}
	if o.Kind == Get && w.is("errnokey") {
		o.Version = 0
	}
	return nil
}

// quoteStart quotes the beginning of a user's text.
func quoteStart(s string) string {
	if r := []rune(s); len(r) > 40 {
		s = string(r[:40]) + "…"
	}
	return strconv.Quote(s)
}
