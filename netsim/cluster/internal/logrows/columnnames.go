package logrows

import (
	"slices"
	"strings"
)

// This file checks that the line above the logs agrees with our reading of the table, in which each cell is one
// entry and the first cell is index 1. Otherwise a column such as currentTerm would silently become an entry.

// entryNames may stand over a column of entries, alone or before an index, as in "idx2".
const entryNames = "log logs entry entries terms index idx i of"

// namesVariable reports whether a word is like "currentterm" or "votedfor". The plural "terms" means the log.
func namesVariable(word string) bool {
	name, _ := cutDigits(word)
	return name != "terms" && hasAny(name, "term", "commit", "vote", "applied", "next", "match")
}

// checkHeading checks the line that is known to list the indexes, or another row of the same table as firstLog.
func checkHeading(head, firstLog *row) error {
	words := tokens(head.text)
	switch {
	case !sharesBorders(head, firstLog): // the columns are not apparent
		return checkNames(head, words, nil)
	case head.isNumeric() && countsUp(indexes(head)): // in "index 1, 2, 3", the first cell has an index too
		return checkNames(head, words, nil)
	case head.kind == unlabelled:
		return checkNames(head, nil, words)
	}
	cells := strings.TrimPrefix(strings.TrimLeft(head.text, " "), "|")
	firstCell := tokens(beforeAny(cells, tableBorders))
	return checkNames(head, firstCell, words[len(firstCell):])
}

// sharesBorders reports whether two rows have the same character between their cells, such as "|" or ",".
func sharesBorders(head, firstLog *row) bool {
	at := strings.IndexAny(head.text, tableBorders)
	isSentence := hasAny(head.text, ".", "?", ":")
	return at >= 0 && strings.Contains(firstLog.text, head.text[at:at+1]) && !isSentence
}

// checkTitle checks the text directly above the logs, if it seems to name columns, as "Server  Term  Log" does.
func checkTitle(title, firstLog *row) error {
	if sharesBorders(title, firstLog) {
		return checkHeading(title, firstLog)
	}

	const maxNames = 6 // a longer line is a sentence
	words := tokens(title.text)
	if len(words) > maxNames || !anyOneOf(words, "server node log") {
		return nil
	}

	firstColumn, _, _ := strings.Cut(strings.TrimSpace(title.text), "  ") // blanks align the columns
	overLabels := tokens(firstColumn)
	overEntries := words[len(overLabels):]
	if hasDigit(title.text) {
		// "Server logs after term 3" must pass: its last two words are a name with a value, and no column.
		pairStart := max(len(words)-2, 0)
		overLabels = words[:min(len(overLabels), pairStart)]
	}
	return checkNames(title, overLabels, overEntries)
}

// checkNames refuses a column that has no entries, and indexes that do not count from 1:
//
//	head                   overLabels        overEntries   result
//	Server | idx1 | idx2   server            idx1 idx2     nil
//	Server | idx4 | idx5   server            idx4 idx5     the indexes count from 1
//	Server | Role | Log    server            role log      the column "role" has no entries
//	Server Term Log        server term log                 the column "term" has no entries
func checkNames(head *row, overLabels, overEntries []string) error {
	const noEntries = "the column %.20q has no entries: remove it. Write a current term " + termExample
	if i := slices.IndexFunc(overLabels, namesVariable); i >= 0 {
		return head.fail(noEntries, overLabels[i])
	}

	var indexes []string
	for _, word := range overEntries {
		name, index := cutDigits(word)
		if name != "" && !oneOf(name, entryNames) {
			return head.fail(noEntries, word)
		}
		if index != "" {
			indexes = append(indexes, index)
		}
	}
	if indexes != nil && !countsUp(indexes) {
		return head.fail("the indexes count from 1: write whole logs, like `S1: 1 1 2`")
	}
	return nil
}
