package logrows

import (
	"fmt"
	"slices"
	"strings"
)

// A table of logs may have a heading, such as "index 1 2 3". This file checks that the heading and the
// columns agree with our reading of the table, in which each cell is one entry and the first cell is
// index 1. Otherwise a column such as currentTerm would silently become an entry.

// checkHeading refuses a heading with a column that has no entries, such as currentTerm. head is the line
// above the first row, and may also be a title. indexed says that head is known to list the indexes.
func checkHeading(head, first *row, indexed bool) error {
	words := tokens(head.text)
	border := strings.IndexAny(head.text, "|\t,;")
	isSentence := hasAny(head.text, ".", "?", ":")
	isTableHead := border >= 0 && strings.Contains(first.text, head.text[border:border+1]) && !isSentence
	namesColumns := len(words) <= 6 && slices.ContainsFunc(words, func(w string) bool { return oneOf(w, "server node log") })
	if !isTableHead && !indexed && !namesColumns {
		return nil
	}

	// The first words of the heading stand above the labels, as "Server" does, and name no entries.
	labelWords := len(words)
	if isTableHead && head.kind == unlabelled {
		labelWords = 0
	} else if isTableHead {
		text := strings.TrimPrefix(strings.TrimLeft(head.text, " "), "|")
		labelWords = len(tokens(text[:strings.IndexAny(text+"|", "|\t,;")]))
	} else if label, _, ok := strings.Cut(strings.TrimSpace(head.text), "  "); ok && !indexed {
		labelWords = len(tokens(label)) // blanks align the columns
	}

	var indexes []string
	for i, word := range words {
		name := strings.TrimRight(word, "0123456789")
		if name != word && i >= labelWords {
			indexes = append(indexes, word[len(name):])
		}
		endsTitle := !isTableHead && !indexed && hasDigit(head.text) && i >= len(words)-2 // "Logs after term 3"
		namesState := name != "terms" && hasAny(name, "term", "commit", "vote", "applied", "next", "match") && !endsTitle
		unknownColumn := i >= labelWords && name != "" && !oneOf(name, "log logs entry entries terms index idx i of")
		if namesState || unknownColumn {
			return head.fail("the column %.20q has no entries: remove it. Write a current term %s", word, termExample)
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

// span is the position of a word in its line. It covers the characters from the offset from to before the
// offset to.
type span struct{ from, to int }

// spans returns the places of the words in a row that has only blanks between them, or nil.
func (r *row) spans() (spans []span) {
	if strings.ContainsAny(r.cells, ",;|([") || strings.Contains(r.text, "\t") {
		return nil
	}
	text := []rune(r.text)
	end := len(text)
	for _, word := range slices.Backward(r.words()) {
		for end > 0 && isSeparator(text[end-1]) {
			end--
		}
		from := max(end-len([]rune(word)), 0)
		spans, end = append(spans, span{from, end}), from
	}
	slices.Reverse(spans)
	return spans
}

// checkColumns refuses a row with more entries than indexes, and blanks in the place of an entry. Without
// a heading with indexes, the longest row shows the columns.
func checkColumns(rows []row, heading *row) error {
	var columns []span
	for _, r := range rows {
		if spans := r.spans(); len(spans) > len(columns) {
			columns = spans
		}
	}
	maxEntries := MaxText
	if heading != nil {
		maxEntries = len(heading.words())
		if heading.kind == numbered { // "Server 1 2 3"
			maxEntries++
		} else if spans := heading.spans(); spans != nil {
			columns = spans
		}
	}
	for _, r := range rows {
		if words, _ := r.entries(r.hasPairs()); len(words) > maxEntries {
			return r.fail("the row has %d entries, but the heading ends at index %d: write only a label and terms, like `S1: 1 1 2`", len(words), maxEntries)
		}
		spans := r.spans()
		if len(spans) == 0 || len(columns) == 0 {
			continue
		}
		label := string([]rune(strings.Map(normalize, r.whole))[:spans[0].from])
		previousEnd := len([]rune(strings.TrimRight(label, " ")))
		if previousEnd == 0 {
			previousEnd = -1
		}
		for i, s := range spans {
			if i == 0 && previousEnd >= columns[0].from {
				break // the label covers the first column, so the row is not aligned
			}
			followsWideGap := s.from-previousEnd >= 3
			reachesNextColumn := i+1 < len(columns) && s.to > columns[i+1].from
			if followsWideGap && reachesNextColumn && hasDigit(r.words()[i]) {
				return &Error{r.line, fmt.Errorf("index %d is empty, but %w: align the terms, like `S1: 1 1 2`", i+1, ErrHole)}
			}
			previousEnd = s.to
		}
	}
	return nil
}
