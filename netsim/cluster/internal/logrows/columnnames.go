package logrows

import "strings"

// This file checks that the line above the logs agrees with our reading of the table, in which each cell is one
// entry and the first cell is index 1. Otherwise a column such as currentTerm would silently become an entry.

// columnNames has the words of a heading. For "Server | idx1 | idx2", overLabels is [server], and
// overEntries is [idx1 idx2]. If the columns are not apparent, all words are in overLabels.
type columnNames struct{ overLabels, overEntries []string }

// splitNames divides the words of a heading after its prefix labelPart.
func splitNames(heading, labelPart string) columnNames {
	words := tokens(heading)
	n := len(tokens(labelPart))
	return columnNames{overLabels: words[:n], overEntries: words[n:]}
}

// borderedNames reads head as a row of the same table as firstLog. ok is false unless both have the same
// kind of border between their cells.
func borderedNames(head, firstLog *row) (names columnNames, ok bool) {
	at := strings.IndexAny(head.text, tableBorders)
	sharesBorder := at >= 0 && strings.Contains(firstLog.text, head.text[at:at+1])
	isSentence := hasAny(head.text, ".", "?", ":")
	if !sharesBorder || isSentence {
		return columnNames{}, false
	}
	if head.kind == unlabelled {
		return columnNames{overEntries: tokens(head.text)}, true
	}
	cells := strings.TrimPrefix(strings.TrimLeft(head.text, " "), "|")
	return splitNames(cells, beforeAny(cells, tableBorders)), true
}

// checkHeading checks a line that is known to list the indexes.
func checkHeading(head, firstLog *row) error {
	names, ok := borderedNames(head, firstLog)
	if !ok {
		names = columnNames{overLabels: tokens(head.text)}
	}
	return names.check(head)
}

// checkTitle checks the text directly above the logs, if it seems to name columns, as "Server  Term  Log" does.
func checkTitle(title, firstLog *row) error {
	if names, ok := borderedNames(title, firstLog); ok {
		return names.check(title)
	}

	const maxNames = 6 // a longer line is a sentence
	words := tokens(title.text)
	if len(words) > maxNames || !anyOneOf(words, "server node log") {
		return nil
	}

	labelPart, _, _ := strings.Cut(strings.TrimSpace(title.text), "  ") // blanks align the columns
	names := splitNames(title.text, labelPart)
	if hasDigit(title.text) {
		// A title may end with a name and its value, as "Server logs after term 3" does. They name no column.
		withoutLastTwo := words[:max(len(words)-2, 0)]
		if len(names.overLabels) > len(withoutLastTwo) {
			names.overLabels = withoutLastTwo
		}
	}
	return names.check(title)
}

// check refuses a column that has no entries, and indexes that do not count from 1.
func (c columnNames) check(head *row) error {
	const noEntries = "the column %.20q has no entries: remove it. Write a current term " + termExample
	for _, word := range c.overLabels {
		name, _ := cutDigits(word)
		if name != "terms" && hasAny(name, "term", "commit", "vote", "applied", "next", "match") {
			return head.fail(noEntries, word)
		}
	}

	var indexes []string
	for _, word := range c.overEntries {
		name, index := cutDigits(word)
		if name != "" && !oneOf(name, "log logs entry entries terms index idx i of") {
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
