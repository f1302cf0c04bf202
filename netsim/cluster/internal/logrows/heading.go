package logrows

import (
	"fmt"
	"slices"
	"strings"
)

// A table of logs may have a heading, such as "index 1 2 3". This file recognises it, and checks that it
// agrees with our reading of the table, in which each cell is one entry and the first cell is index 1.
// Otherwise a column such as currentTerm would silently become an entry.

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
		// The last two words of "Server logs after term 3" name no column.
		beforeLastTwo := max(len(words)-2, 0)
		names.overLabels = names.overLabels[:min(len(names.overLabels), beforeLastTwo)]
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

// isSequence reports whether words are at least two successive numbers, and returns the first.
func isSequence(words []string) (first int, ok bool) {
	if len(words) < 2 {
		return 0, false
	}
	first, _ = number(words[0])
	for i, word := range words {
		if n, isNumber := number(word); !isNumber || n != first+i {
			return 0, false
		}
	}
	return first, true
}

// checkFirstIndex refuses a heading whose indexes do not start at 1. The earlier entries decide whether
// the logs are possible, and a guess of them would change the answer.
func checkFirstIndex(rows []row) error {
	if len(rows) < 2 {
		return nil
	}
	head, next := &rows[0], &rows[1]
	bothNames := head.kind == other && next.kind == other && !strings.Contains(head.name, "index") // "Linda: 2 3"
	if first, ok := isSequence(head.words()); ok && labelSuggestsHeading(head, next) && !bothNames {
		return head.fail("this heading starts at index %d, but the indexes count from 1: write whole logs, like `S1: 1 1 2`", first)
	}
	return nil
}

// headingRemarks returns a sentence if the first log could also be a heading, or nil. Without labels,
// nothing else distinguishes the indexes 1 2 3 from the terms 1 2 3.
func headingRemarks(rows []row, heading *row) []string {
	if heading != nil || len(rows) < 2 || rows[0].kind != unlabelled {
		return nil
	}
	words := rows[0].words()
	hasLongerRow := slices.ContainsFunc(rows, func(r row) bool { return len(r.words()) > len(words) })
	if _, ok := isSequence(words); !ok || hasLongerRow {
		return nil
	}
	return []string{"The first row is the log of S1. If it has the indexes, remove it."}
}

// isHeading reports whether the first row has the indexes of the other rows.
func isHeading(rows []row) bool {
	if len(rows) < 2 {
		return false
	}
	head, next := &rows[0], &rows[1]
	if head.kind == numbered { // "Server 1 2 3"
		firstServerFollows := slices.ContainsFunc(rows[1:], func(r row) bool {
			isFirstServer := r.kind == numbered && r.number == 1
			return isFirstServer || r.kind == lettered
		})
		oneStandsAlone := !head.punctuated && strings.Contains(head.typed, " 1 ") // unlike "S1 2 3"
		return firstServerFollows && oneStandsAlone && countsUp(head.indexes())
	}
	return countsUp(head.words()) && (head.aboveTableRule || labelSuggestsHeading(head, next))
}

// indexes returns the numbers of a heading. In "Server 1 2 3", newRow has taken the 1 for a part of the label.
func (r *row) indexes() []string {
	if r.kind == numbered {
		return append([]string{fmt.Sprint(r.number)}, r.words()...)
	}
	return r.words()
}

// labelSuggestsHeading reports whether the label of the first row sets it apart from the next one.
func labelSuggestsHeading(head, next *row) bool {
	saysIndex := strings.Contains(strings.ToLower(head.typed), "ind")
	namesNoServer := head.kind == unlabelled || head.kind == other
	unlikeNext := namesNoServer && next.kind != head.kind
	return saysIndex || unlikeNext
}
