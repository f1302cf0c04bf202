package history

import (
	"regexp"
	"slices"
	"strings"
)

// columnNames lists the accepted names for each table column, separated by spaces, in the usual order of the columns.
var columnNames = [...]string{
	clientColumn:    "client process thread who",
	startColumn:     "start begin call invoke invoked invocation sent from",
	endColumn:       "end finish return returned response received to",
	operationColumn: "operation op type action request",
	// The parts of the operation may have columns of their own.
	"key", "old expected", "value new argument arguments", "version", "result output reply",
}

// unknownColumn stands for a name that isn't in columnNames.
const unknownColumn = -1

// heading is a table's first row, which names its columns. The zero value means that there is none.
type heading struct {
	columns   []int // an index in columnNames for each column, from left to right
	separator rune  // between the cells; 0 for spaces
}

// parseHeading accepts a line of column names, which must include the client, start, end and operation.
func parseHeading(line string) (h heading, ok bool) {
	h.columns = columnsOf(line)
	for column := range operationColumn + 1 {
		if !slices.Contains(h.columns, column) {
			return heading{}, false
		}
	}
	if i := strings.IndexAny(line, "|\t;,"); i >= 0 {
		h.separator = rune(line[i])
	}
	return h, !slices.Contains(h.columns, unknownColumn)
}

// resemblesHeading reports whether a line has several names of columns, and no digits.
func resemblesHeading(line string) bool {
	columns := columnsOf(line)
	known := slices.DeleteFunc(slices.Clone(columns), func(column int) bool { return column == unknownColumn })
	return 2*len(known) > len(columns) && !hasDigit(line)
}

// columnsOf returns the column for each name in a line. "Start time (ms)", "start_ms" and "StartTime" are one name each.
func columnsOf(line string) (columns []int) {
	words, _ := split(strings.ReplaceAll(line, "_", " "))
	for _, w := range words {
		if w.isAnyOf("time id at s ms us ns") {
			continue
		}
		name, _, _ := strings.Cut(w.text, " ") // of a quoted cell
		name = strings.TrimSuffix(strings.ToLower(name), "time")
		columns = append(columns, slices.IndexFunc(columnNames[:], func(names string) bool { return oneOf(name, names) }))
	}
	return columns
}

func (h heading) isReordered() bool { return !slices.IsSorted(h.columns) }

// arrange returns a row with its cells in the usual order. fits is false if the cells don't match the columns.
func (h heading) arrange(row string) (arranged string, fits bool) {
	if !h.isReordered() {
		return row, true
	}
	cells := h.cellsOf(row)
	if len(cells) != len(h.columns) {
		return "", false
	}

	var inOrder []string
	for column := range columnNames {
		for i, cell := range cells {
			if h.columns[i] == column {
				inOrder = append(inOrder, cell)
			}
		}
	}
	lacksCell := slices.ContainsFunc(inOrder[:operationColumn], func(cell string) bool { return strings.TrimSpace(cell) == "" })
	return strings.Join(inOrder, "\t"), !lacksCell
}

var wideGap = regexp.MustCompile(`\s{2,}|\t`)

// cellsOf splits a row at the heading's separator.
func (h heading) cellsOf(row string) []string {
	row, _, _ = strings.Cut(row, " #")
	if h.separator == '|' {
		row = strings.TrimSuffix(strings.TrimPrefix(strings.TrimSpace(row), "|"), "|")
	}
	if h.separator != 0 {
		return splitOutsideBrackets(row, h.separator)
	}
	if cells := wideGap.Split(strings.TrimSpace(row), -1); len(cells) == len(h.columns) {
		return cells
	}

	// With single spaces, the operation gets the words that the client and the times leave. If there were more
	// columns, an empty cell would shift the others unnoticed.
	words := strings.Fields(row)
	first := slices.Index(h.columns, operationColumn)
	end := first + 1 + len(words) - len(h.columns)
	if len(h.columns) > operationColumn+1 || end <= first {
		return nil
	}
	return slices.Concat(words[:first], []string{strings.Join(words[first:end], " ")}, words[end:])
}

// splitOutsideBrackets splits a row at each separator that is neither in quotes nor in parentheses.
func splitOutsideBrackets(row string, separator rune) (cells []string) {
	start, depth, inQuotes := 0, 0, false
	for i, r := range row {
		switch {
		case r == '"':
			inQuotes = !inQuotes
		case inQuotes:
		case r == '(':
			depth++
		case r == ')':
			depth--
		case r == separator && depth <= 0:
			cells = append(cells, row[start:i])
			start = i + 1
		}
	}
	return append(cells, row[start:])
}
