package logrows

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

const (
	digits          = "0123456789"
	tableDelimiters = csvDelimiters + "|"
	dropped         = -1 // makes strings.Map drop a character
)

func runeCount(text string) int { return len([]rune(text)) }

// cutDigits splits "s12" into "s" and "12". Either part may be empty.
func cutDigits(word string) (name, suffix string) {
	name = strings.TrimRight(word, digits)
	return name, word[len(name):]
}

// beforeAny returns text up to the first occurrence of any of chars, or all of it.
func beforeAny(text, chars string) string {
	if i := strings.IndexAny(text, chars); i >= 0 {
		return text[:i]
	}
	return text
}

// anyInList reports whether any of the words is in the space-separated list.
func anyInList(words []string, list string) bool {
	return slices.ContainsFunc(words, func(word string) bool { return inList(word, list) })
}

func allInList(words []string, list string) bool {
	return every(words, func(word string) bool { return inList(word, list) })
}

func every(words []string, fits func(string) bool) bool {
	return !slices.ContainsFunc(words, func(word string) bool { return !fits(word) })
}

// normalize lowercases r, and maps full-width forms and typographic spaces and dashes to ASCII. It drops Markdown's
// asterisks and backticks, and the byte order mark.
func normalize(r rune) rune {
	switch {
	case r >= '！' && r <= '～':
		return unicode.ToLower(r - '！' + '!')
	case r >= '₀' && r <= '₉':
		return r - '₀' + '0'
	case r == '、':
		return ','
	case r == '│':
		return '|'
	case strings.ContainsRune("–—−─∅", r):
		return '-'
	case r == '*' || r == '`' || r == '\ufeff':
		return dropped
	case r != '\t' && unicode.IsSpace(r):
		return ' '
	}
	return unicode.ToLower(r)
}

func hasLetter(text string) bool { return strings.ContainsFunc(text, unicode.IsLetter) }

func parseNumber(text string) (int, bool) {
	n, err := strconv.ParseUint(text, 10, 30)
	return int(n), err == nil
}

func isSeparator(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(",;|[](){}", r) }

func splitWords(text string) []string { return strings.FieldsFunc(text, isSeparator) }

// countsUp reports whether words are 1, 2, 3 and so on.
func countsUp(words []string) bool {
	for i, word := range words {
		if word != strconv.Itoa(i+1) {
			return false
		}
	}
	return len(words) > 0
}

// csvCell matches an optionally quoted CSV cell. It excludes cells that contain a delimiter, such as "1,2", because
// unquoting would split them. A delimiter in a remark, as in "S1 (leader, term 3)", is harmless.
const csvCell = `(?: *"(?:\(\pL[^"()]*\)|[^"` + csvDelimiters + `])*" *|[^"` + csvDelimiters + `]*)`

// csvRow matches a row of at least two such cells.
var csvRow = regexp.MustCompile("^\ufeff?" + csvCell + "(?:[" + csvDelimiters + "]" + csvCell + ")+$")

// unquoteCSV removes the quotes around CSV cells.
func unquoteCSV(line string) string {
	if strings.Contains(line, `"`) && csvRow.MatchString(line) {
		return strings.ReplaceAll(line, `"`, "")
	}
	return line
}

// inList reports whether word is in the space-separated list.
func inList(word, words string) bool { return slices.Contains(strings.Fields(words), word) }

func hasDigit(text string) bool { return strings.ContainsAny(text, digits) }

func containsAny(text string, parts ...string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(text, part) })
}

// tokens splits text into lowercase words and numbers.
func tokens(text string) []string {
	return strings.FieldsFunc(strings.Map(normalize, text), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}

// hasStarredEntry reports whether a * touches a digit after the label, as in "S1: 1 2*". In "**S1**: 1 2", the
// stars are Markdown. labelWidth counts only the characters that normalize keeps, so it is 3 in both lines.
func hasStarredEntry(line string, labelWidth int) bool {
	kept := 0
	for i, c := range line {
		if normalize(c) != dropped {
			kept++
		}
		neighbours := line[max(i-1, 0):min(i+2, len(line))]
		if c == '*' && kept > labelWidth && hasDigit(neighbours) {
			return true
		}
	}
	return false
}
