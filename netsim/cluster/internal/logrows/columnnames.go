package logrows

import (
	"slices"
	"strings"
)

// We assume that each cell is one entry, starting at index 1. This file checks the line above the logs against that
// assumption, so that a column such as currentTerm can't silently become an entry.

// entryNames are valid headings for an entry column, optionally followed by an index, as in "idx2".
const entryNames = "log logs entry entries terms index idx i of"

// namesVariable reports whether a word is like "currentterm" or "votedfor". The plural "terms" means the log.
func namesVariable(word string) bool {
	name, _ := cutDigits(word)
	return name != "terms" && containsAny(name, "term", "commit", "vote", "applied", "next", "match")
}

// checkHeading validates the column names in head, which either lists the indexes or shares firstLog's delimiter.
func checkHeading(head, firstLog *row) error {
	words := tokens(head.text)
	switch {
	case !sharesDelimiter(head, firstLog): // we can't tell where the columns are
		return checkNames(head, words, nil)
	case head.isNumeric() && countsUp(indexes(head)): // in "index 1, 2, 3", the first cell includes an index
		return checkNames(head, words, nil)
	case head.kind == unlabelled:
		return checkNames(head, nil, words)
	}
	cells := strings.TrimPrefix(strings.TrimLeft(head.text, " "), "|")
	firstCell := tokens(beforeAny(cells, tableDelimiters))
	return checkNames(head, firstCell, words[len(firstCell):])
}

// sharesDelimiter reports whether head uses the same cell delimiter as firstLog and isn't a sentence.
func sharesDelimiter(head, firstLog *row) bool {
	at := strings.IndexAny(head.text, tableDelimiters)
	isSentence := containsAny(head.text, ".", "?", ":") || anyInList(tokens(head.text), "is are has have these their")
	return at >= 0 && strings.Contains(firstLog.text, head.text[at:at+1]) && !isSentence
}

// checkTitle checks the text directly above the logs, if it seems to name columns, as "Server  Term  Log" does.
func checkTitle(title, firstLog *row) error {
	// A comma doesn't make a heading of "Homework, 3" or "Raft, spring 2024".
	words := slices.DeleteFunc(tokens(title.text), hasTitleWord)
	hasNumber := slices.ContainsFunc(words, func(word string) bool { return !hasLetter(word) })
	namesColumn := slices.ContainsFunc(words, func(word string) bool {
		name, _ := cutDigits(word)
		return namesVariable(word) || inList(name, entryNames+" server node")
	})
	if !namesColumn && (hasNumber || hasTitleWord(title.text)) {
		return nil
	}
	if sharesDelimiter(title, firstLog) {
		return checkHeading(title, firstLog)
	}

	const maxNames = 6 // a longer line is a sentence
	words = tokens(title.text)
	if len(words) > maxNames || !anyInList(words, "server node log") {
		return nil
	}

	firstColumn, _, _ := strings.Cut(strings.TrimSpace(title.text), "  ") // columns are aligned with spaces
	overLabels := tokens(firstColumn)
	overEntries := words[len(overLabels):]
	if hasDigit(title.text) {
		// Accept "Server logs after term 3", whose last two words aren't column names.
		pairStart := max(len(words)-2, 0)
		overLabels = words[:min(len(overLabels), pairStart)]
	}
	return checkNames(title, overLabels, overEntries)
}

// checkNames rejects columns that don't hold entries, and indexes that do not count from 1:
//
//	head                   overLabels        overEntries   result
//	Server | idx1 | idx2   server            idx1 idx2     nil
//	Server | idx4 | idx5   server            idx4 idx5     the indexes count from 1
//	Server | Role | Log    server            role log      the column "role" has no entries
//	Server Term Log        server term log                 the column "term" has no entries
func checkNames(head *row, overLabels, overEntries []string) error {
	const noEntries = "the column %.20q doesn't seem to hold log entries: remove it. A current term or a crash goes in the label, " +
		termExample + " or `S2 (crashed): 1 1`"
	if i := slices.IndexFunc(overLabels, namesVariable); i >= 0 {
		return head.errorf(noEntries, overLabels[i])
	}

	var indexes []string
	for _, word := range overEntries {
		name, index := cutDigits(word)
		if name != "" && !inList(name, entryNames) {
			return head.errorf(noEntries, word)
		}
		if index != "" {
			indexes = append(indexes, index)
		}
	}
	if indexes != nil && !countsUp(indexes) {
		return head.errorf("indexes must start at 1: write the whole logs, like `S1: 1 1 2`")
	}
	return nil
}
