package article

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/words"
)

// This file parses the "# view:" comment in a teacher's lesson. It's outside package manual because `run` also reports
// mistakes in the comment.

const viewExample = `"# view: rows, logs, disk"`

// RowDetails lists the words that may follow "rows" in a view comment.
var RowDetails = []string{
	"logs", "plain", "ticks", "commit", "values", "sessions", "disk", "vote", "snapshots", "votes", "replies", "next", "match", "voters",
}

// plainViews lists the words that are allowed without "rows".
var plainViews = []string{"cluster", "logs", "service"}

// RowWords returns the words in a comment such as "# view: rows, logs, disk", or nil if the lesson doesn't ask for
// rows. An error is a warning for the teacher; the lesson falls back to the default figures.
func RowWords(s scenarios.Scenario) ([]string, error) {
	words := splitWords(s.View())
	err := checkViewWords(words)
	if len(words) == 0 {
		err = findMisspelledKey(s.Text)
	}
	if err != nil {
		return nil, fmt.Errorf("%q gets the usual figures: %w", s.Name, err)
	}
	if !slices.Contains(words, "rows") {
		return nil, nil
	}
	return words, nil
}

func splitWords(text string) []string {
	return strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return unicode.IsSpace(r) || unicode.IsPunct(r) })
}

func checkViewWords(words []string) error {
	hasRows := slices.Contains(words, "rows")
	for _, word := range words {
		isDetail := slices.Contains(RowDetails, word)
		switch {
		case hasRows && !isDetail && word != "rows":
			return fmt.Errorf("rows can't show %q; choose from %s, as in %s", word, strings.Join(RowDetails, ", "), viewExample)
		case hasRows || slices.Contains(plainViews, word):
		case isDetail || word == "row":
			return fmt.Errorf(`the view %q needs the word "rows", as in %s`, word, viewExample)
		default:
			return fmt.Errorf("there is no view %q; choose service, logs or rows, as in %s", word, viewExample)
		}
	}
	return nil
}

// findMisspelledKey returns an error for a mistyped view comment, such as "# veiw: rows" or "# view rows". A comment
// with unknown words, such as "# view logs of S1 here", is taken as prose unless its second word is "rows".
func findMisspelledKey(text string) error {
	isProse := func(word string) bool {
		return !slices.Contains(RowDetails, word) && !slices.Contains(plainViews, word)
	}
	for _, line := range strings.FieldsFunc(text, func(r rune) bool { return r == '\n' || r == '\r' }) {
		_, comment, _ := strings.Cut(line, "#")
		parts := splitWords(strings.ReplaceAll(comment, "=", " "))
		if len(parts) < 2 || words.Distance(parts[0], "view") > 1 {
			continue
		}
		if parts[1] == "rows" || !slices.ContainsFunc(parts[1:], isProse) {
			return fmt.Errorf(`the comment %.60q must begin with "view:", as in %s`, "#"+comment, viewExample)
		}
	}
	return nil
}
