package logrows

import (
	"slices"
	"strings"
)

// In a space-separated table, only the alignment reveals an empty cell, so this file compares each row with the table's
// columns.
//
// Offsets count characters in the normalized line. r.text is that line with its remarks blanked out:
//
//	offset       0123456789
//	normalized   s2 (x): 12
//	r.text       s2    : 12     the only word has span{8, 10}

// span is a word's half-open range of offsets.
type span struct{ from, to int }

// spans locates the words of a space-separated row. It returns nil for other rows.
func (r *row) spans() (spans []span) {
	if strings.ContainsAny(r.cells, ",;|([") || strings.Contains(r.text, "\t") {
		return nil
	}

	// The cells are a suffix of r.text, so scan backwards.
	text := []rune(r.text)
	end := len(text)
	for _, word := range slices.Backward(r.words()) {
		for end > 0 && isSeparator(text[end-1]) {
			end--
		}
		from := max(end-runeCount(word), 0)
		spans = append(spans, span{from, end})
		end = from
	}
	slices.Reverse(spans)
	return spans
}

// checkColumns rejects a row that is longer than the heading or skips a column. heading may be nil.
func checkColumns(rows []row, heading *row) error {
	columns := findColumns(rows, heading)
	for _, r := range rows {
		words, _ := r.entries(r.hasPairs()) // readLogs reports the error
		if heading != nil && len(words) > len(indexes(heading)) {
			return r.errorf("the row has %d entries, but the heading ends at index %d: write only a label and terms, like `S1: 1 1 2`",
				len(words), len(indexes(heading)))
		}
		if index, found := r.findHole(columns); found {
			return r.errorf("index %d is empty, but %w: align the terms, like `S1: 1 1 2`", index, ErrHole)
		}
	}
	return nil
}

// findColumns locates each column, using the heading if possible and otherwise the longest row.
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

// findHole returns the first log index whose column is blank although an entry follows. Here, S2's second word follows
// a wide gap and reaches the third column, so index 2 is a hole:
//
//	S1: 1 1 2
//	S2: 1   2
func (r *row) findHole(columns []span) (index int, found bool) {
	spans := r.spans()
	if len(spans) == 0 || len(columns) == 0 {
		return 0, false
	}
	// earliest returns where a word would start after a single space.
	line := []rune(strings.Map(normalize, r.raw)) // in r.text, a remark would look like a hole
	earliest := func(word span) int {
		if before := strings.TrimRight(string(line[:min(word.from, len(line))]), " "); before != "" {
			return runeCount(before + " ")
		}
		return 0
	}
	if earliest(spans[0]) > columns[0].from {
		return 0, false // the label covers the first column, so the row is not aligned
	}

	for i, s := range spans {
		leavesSpaceForEntry := s.from-earliest(s) >= len("1 ")
		reachesNextColumn := i+1 < len(columns) && s.to > columns[i+1].from
		if leavesSpaceForEntry && reachesNextColumn && hasDigit(r.words()[i]) {
			return i + 1, true
		}
	}
	return 0, false
}
