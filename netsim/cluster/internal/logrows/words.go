package logrows

import (
	"slices"
	"strconv"
	"strings"
	"unicode"
)

const digits = "0123456789"

// oneOf reports whether word is in the space-separated list, ignoring case.
func oneOf(word, list string) bool {
	return slices.Contains(strings.Fields(list), strings.ToLower(word))
}

func hasLetter(text string) bool { return strings.ContainsFunc(text, unicode.IsLetter) }

// letterRuns returns the runs of letters in text, so "old-leader1" gives "old" and "leader".
func letterRuns(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) })
}

func parseNumber(text string) (int, bool) {
	n, err := strconv.ParseUint(text, 10, 30)
	return int(n), err == nil
}

func isNumber(text string) bool { return text != "" && strings.Trim(text, digits) == "" }

// countsUp reports whether words are 1, 2, 3 and so on.
func countsUp(words []string) bool {
	for i, word := range words {
		if word != strconv.Itoa(i+1) {
			return false
		}
	}
	return len(words) > 0
}

// splitWords splits text at spaces and at the separators of cells.
func splitWords(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(",;|&", r) })
}
