package article

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster/script/plain"
)

// This file reads the comment "# view:" of a teacher's lesson. It is not in package manual, because `run` reports its
// mistakes too.

const viewExample = `"# view: rows, logs, disk"`

// RowDetails lists the words that may follow "rows" in that comment.
var RowDetails = []string{
	"logs", "plain", "ticks", "commit", "values", "sessions", "disk", "vote", "snapshots", "votes", "replies", "next", "match", "voters",
}

// plainViews lists the words that the comment may have without "rows".
var plainViews = []string{"cluster", "logs", "service"}

// RowWords returns the words of a comment such as "# view: rows, logs, disk", or nil if the lesson does not ask for
// rows. The error is a note for the teacher, whose lesson then gets the usual figures.
func RowWords(s scenarios.Scenario) ([]string, error) {
	words := wordsOf(s.View())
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

func wordsOf(text string) []string {
	return strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return unicode.IsSpace(r) || unicode.IsPunct(r) })
}

func checkViewWords(words []string) error {
	hasRows := slices.Contains(words, "rows")
	for _, word := range words {
		isDetail := slices.Contains(RowDetails, word)
		switch {
		case hasRows && !isDetail && word != "rows":
			return fmt.Errorf("rows cannot show %q; choose from %s, as in %s", word, strings.Join(RowDetails, ", "), viewExample)
		case hasRows || slices.Contains(plainViews, word):
		case isDetail || word == "row":
			return fmt.Errorf(`the view %q needs the word "rows", as in %s`, word, viewExample)
		default:
			return fmt.Errorf("there is no view %q; choose service, logs or rows, as in %s", word, viewExample)
		}
	}
	return nil
}

// findMisspelledKey reports a comment that was meant as the view, such as "# veiw: rows" or "# view rows". A comment
// with other words is prose, such as "# view logs of S1 here", unless it begins with "rows".
func findMisspelledKey(text string) error {
	isProse := func(word string) bool {
		return !slices.Contains(RowDetails, word) && !slices.Contains(plainViews, word)
	}
	for _, line := range strings.FieldsFunc(text, func(r rune) bool { return r == '\n' || r == '\r' }) {
		_, comment, _ := strings.Cut(line, "#")
		words := wordsOf(strings.ReplaceAll(comment, "=", " "))
		if len(words) < 2 || plain.Distance(words[0], "view") > 1 {
			continue
		}
		if words[1] == "rows" || !slices.ContainsFunc(words[1:], isProse) {
			return fmt.Errorf(`the comment %.60q must begin with "view:", as in %s`, "#"+comment, viewExample)
		}
	}
	return nil
}
