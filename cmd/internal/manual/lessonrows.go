package manual

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"raftarium/cmd/internal/article"
	"raftarium/docs/scenarios"
)

// rowDetails lists the words that may follow "rows" in the comment "# view:" of a teacher's lesson.
var rowDetails = []string{
	"logs", "plain", "ticks", "commit", "values", "sessions", "disk", "vote", "snapshots", "votes", "replies", "next", "match", "voters",
}

// figureStyle returns the part that all requests for the figures of a teacher's lesson share. It is zero, for the
// visualizer's picture, unless the lesson has a comment such as "# view: rows, logs, disk".
func figureStyle(s scenarios.Scenario) (article.Request, error) {
	const example = `"# view: rows, logs, disk"`

	words := strings.FieldsFunc(s.View(), func(r rune) bool { return unicode.IsSpace(r) || unicode.IsPunct(r) })
	if !slices.Contains(words, "rows") {
		needsRows := func(word string) bool { return word == "row" || (word != "logs" && slices.Contains(rowDetails, word)) }
		if i := slices.IndexFunc(words, needsRows); i >= 0 {
			return article.Request{}, fmt.Errorf(`the view %q needs the word "rows", as in %s`, words[i], example)
		}
		return article.Request{}, nil
	}
	for _, word := range words {
		if word != "rows" && !slices.Contains(rowDetails, word) {
			return article.Request{}, fmt.Errorf("rows cannot show %q; choose from %s, as in %s", word, strings.Join(rowDetails, ", "), example)
		}
	}

	view, parts, err := parseView(strings.Join(words, ","))
	hasEmptyDisk := parts.Disk && !parts.Vote && !parts.Snapshots
	isAboutLogs := parts.Plain || view.Ticks || parts.Next || parts.Match
	view.Logs = view.Logs || hasEmptyDisk || isAboutLogs
	return article.Direct(article.Request{View: view}, &article.Direction{RowParts: parts}), err
}
