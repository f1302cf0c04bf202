package logrows

import (
	"slices"
	"strings"
)

// If only blanks separate the entries, an empty cell shows only in the alignment of the rows. This file
// compares each row with the columns of the table. It uses three forms of a row:
//
//	r.whole   "S2 (down): 1   2"   as typed
//	r.text    "s2       : 1   2"   normalized, with a blank for each character of a remark
//	r.cells             " 1   2"   the end of r.text; r.words() splits it
//
// All offsets count the characters of r.text. They fit r.whole once that is normalized too, which drops
// the marks of Markdown.

// span is the position of a word in its line. It covers the characters from the offset from to before the
// offset to.
type span struct{ from, to int }

// spans returns the places of the words in a row that has only blanks between them, or nil.
func (r *row) spans() (spans []span) {
	if strings.ContainsAny(r.cells, ",;|([") || strings.Contains(r.text, "\t") {
		return nil
	}

	// The words are the last ones of r.text, so walk backwards from its end.
	text := []rune(r.text)
	end := len(text)
	for _, word := range slices.Backward(r.words()) {
		for end > 0 && isSeparator(text[end-1]) {
			end--
		}
		from := max(end-width(word), 0)
		spans = append(spans, span{from, end})
		end = from
	}
	slices.Reverse(spans)
	return spans
}

// checkColumns refuses a row with more entries than indexes, and blanks in the place of an entry. heading
// may be nil.
func checkColumns(rows []row, heading *row) error {
	columns := findColumns(rows, heading)
	for _, r := range rows {
		words, _ := r.entries(r.hasPairs()) // readLogs reports the error
		if heading != nil && len(words) > len(heading.indexes()) {
			return r.fail("the row has %d entries, but the heading ends at index %d: write only a label and terms, like `S1: 1 1 2`", len(words), len(heading.indexes()))
		}
		if index, found := r.findHole(columns); found {
			return r.fail("index %d is empty, but %w: align the terms, like `S1: 1 1 2`", index, ErrHole)
		}
	}
	return nil
}

// findColumns returns the place of each index. It takes them from the heading, or else from the longest row.
func findColumns(rows []row, heading *row) (columns []span) {
	if heading != nil && heading.kind != numbered { // the spans of "Server 1 2 3" would lack the index 1
		if spans := heading.spans(); spans != nil {
			return spans
		}
	}
	for _, r := range rows {
		if spans := r.spans(); len(spans) > len(columns) {
			columns = spans
		}
	}
	return columns
}

// findHole returns the first index, from 1, whose column is blank although an entry follows. Here, S2's
// second word follows a wide gap and reaches the third column, so index 2 is a hole:
//
//	S1: 1 1 2
//	S2: 1   2
func (r *row) findHole(columns []span) (index int, found bool) {
	spans := r.spans()
	if len(spans) == 0 || len(columns) == 0 {
		return 0, false
	}
	previousEnd := r.labelEnd(spans[0])
	if previousEnd >= columns[0].from {
		return 0, false // the label covers the first column, so the row is not aligned
	}

	const minHoleWidth = len(" 1 ")
	for i, s := range spans {
		followsWideGap := s.from-previousEnd >= minHoleWidth
		reachesNextColumn := i+1 < len(columns) && s.to > columns[i+1].from
		if followsWideGap && reachesNextColumn && hasDigit(r.words()[i]) {
			return i + 1, true
		}
		previousEnd = s.to
	}
	return 0, false
}

// labelEnd returns the offset after the label and its remarks. A row without a label needs no blank before
// its first entry, so it counts as having a label that ends at -1.
func (r *row) labelEnd(firstEntry span) int {
	line := []rune(strings.Map(normalize, r.whole)) // in r.text, a remark would look like a hole
	label := strings.TrimRight(string(line[:firstEntry.from]), " ")
	if label == "" {
		return -1
	}
	return width(label)
}
