package logrows

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftarium/raft"
)

// This file parses a row's cells, the text after its label, into terms.

// termsOfPairs parses index-term pairs in either order. Both "(1,5) (2,7)" and "(5,1) (7,2)" yield 5 and 7.
func termsOfPairs(text string) ([]string, error) {
	groups := strings.Split(text, "(")
	if len(splitWords(groups[0])) > 0 {
		return nil, notAPairError(groups[0])
	}

	var left, right []string
	for _, group := range groups[1:] {
		pair := splitWords(group)
		if len(pair) != 2 {
			return nil, notAPairError("(" + group)
		}
		left = append(left, pair[0])
		right = append(right, pair[1])
	}

	switch {
	case countsUp(left):
		return right, nil
	case countsUp(right):
		return left, nil
	}
	return nil, errPairs
}

func notAPairError(text string) error {
	return fmt.Errorf("%.30q isn't a pair of an index and a term: write pairs like `(1,1) (2,1) (3,2)`, or only the terms, like `S1: 1 1 2`",
		strings.Trim(text, " "+tableDelimiters))
}

var errPairs = errors.New("the indexes in these pairs must count up from 1, like `(1,1) (2,1) (3,2)`")

// checkParentheses accepts parentheses around a whole log, as in "(1 1 2)". It refuses "(1,2)" and "1 1 (2)".
func checkParentheses(text string) error {
	words := splitWords(text)
	mayBePair := strings.Count(text, "(") == 1 && len(words) == 2 && slices.Contains(words, "1")
	if mayBePair {
		return errors.New("this could be two terms, or an index and a term: write only the terms, like `1 1`")
	}

	_, afterOpening, _ := strings.Cut(text, "(")
	inside, _, _ := strings.Cut(afterOpening, ")")
	if len(splitWords(inside)) < len(words) {
		return errors.New("a number in brackets might not be an entry: remove it, or put a current term in the label, " + termExample)
	}
	return nil
}

// ErrHole is the error for an empty cell before an entry.
var ErrHole = errors.New("a log can't have gaps (Log Matching, §5.3)")

// entriesOfCells parses a plain list of entries. Trailing empty cells are padding, so "1,2,," has two entries, whereas
// "1,,2" has a hole.
func entriesOfCells(text string) (words []string, err error) {
	filledCells := 0
	for _, cell := range splitCells(text) {
		cellWords := splitWords(cell)
		if len(cellWords) == 0 {
			cellWords = []string{"-"}
		}
		if hasDigit(cell) {
			filledCells++
		}
		words = append(words, cellWords...)
	}

	for len(words) > 0 && isEmptyCell(words[len(words)-1]) {
		words = words[:len(words)-1]
	}
	if i := slices.IndexFunc(words, isEmptyCell); i >= 0 {
		return nil, fmt.Errorf("index %d is empty, but %w", i+1, ErrHole)
	}

	logBesideOtherCells := filledCells > 1 && len(words) > filledCells // "3 | 1 1 2"
	if logBesideOtherCells && visibleDelimiter.MatchString(text) && !slices.ContainsFunc(words, hasLetter) {
		return nil, errors.New("a cell with several terms seems to be the whole log, so the other cells may not be entries: write only the terms, like `S1: 1 1 2`")
	}
	return words, nil
}

var visibleDelimiter = regexp.MustCompile(`[,;|]`)

// splitCells splits text at commas, semicolons and bars, or failing that at tabs. It keeps empty cells.
func splitCells(text string) []string {
	if visibleDelimiter.MatchString(text) {
		return visibleDelimiter.Split(text, -1)
	}
	log := strings.TrimSpace(text)
	if strings.Contains(log, " ") && !strings.Contains(log, "\t") {
		return []string{log} // the terms are space-separated, so leading tabs are just indentation
	}
	return strings.Split(text, "\t")
}

func isEmptyCell(word string) bool { return strings.Trim(word, "-_") == "" || word == "empty" }

// parseTerms converts words to terms, enforcing MaxEntries and MaxTerm.
func parseTerms(words []string) (log []raft.Term, err error) {
	if len(words) > MaxEntries {
		return nil, fmt.Errorf("a log can have at most %d entries", MaxEntries)
	}
	for _, word := range words {
		n, ok := parseNumber(word)
		if !ok || n < 1 || n > MaxTerm {
			return nil, fmt.Errorf("%.20q isn't a term: terms are numbers from 1 to %d, like `S1: 1 1 2`, "+
				"or with commands and a remark `S1: 1(x=3) 2(y=1) # slow`", word, MaxTerm)
		}
		log = append(log, raft.Term(n))
	}
	return log, nil
}

// splitDigits splits rows such as "112" into one entry per digit, in place.
func splitDigits(words [][]string) (found bool) {
	for i, row := range words {
		if len(row) == 1 && len(row[0]) > 1 && !hasLetter(row[0]) {
			words[i] = strings.Split(row[0], "")
			found = true
		}
	}
	return found
}
