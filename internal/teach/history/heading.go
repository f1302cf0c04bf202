package history

import (
	"slices"
	"strings"
	"unicode"

	"raftarium/internal/plaintext/notation"
)

// The columns of a table, in their usual order. The operation's parts may have columns of their own.
const (
	clientColumn = iota
	startColumn
	endColumn
	operationColumn
	keyColumn
	oldColumn
	valueColumn
	versionColumn
	resultColumn
	columnCount

	unknownColumn = -1
)

// usualColumns are the columns of a table without a heading.
var usualColumns = []int{clientColumn, startColumn, endColumn, operationColumn}

// columnNames lists the accepted names for each column, separated by spaces.
var columnNames = [columnCount]string{
	clientColumn:    "client process thread who",
	startColumn:     "start begin call invoke invoked invocation sent from",
	endColumn:       "end finish return returned response received to",
	operationColumn: "operation op type action request",
	keyColumn:       "key",
	oldColumn:       "old expected",
	valueColumn:     "value new",
	versionColumn:   "version",
	resultColumn:    "result output reply",
}

// unitWords may follow a column's name.
const unitWords = "time id at s ms us ns"

// columnNamed returns the column for a name such as "Start", "Start time (ms)", "start_ms" or "StartTime".
func columnNamed(name string) int {
	words := strings.FieldsFunc(strings.ToLower(name), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	if len(words) == 0 || slices.ContainsFunc(words[1:], func(word string) bool { return !oneOf(word, unitWords+" value") }) {
		return unknownColumn
	}
	first := strings.TrimSuffix(words[0], "time")
	return slices.IndexFunc(columnNames[:], func(names string) bool { return oneOf(first, names) })
}

// isHeading reports whether a line by itself is a table's heading.
func isHeading(line notation.Line) bool {
	if line.Text == "" || strings.ContainsAny(line.Text, "0123456789") { // rules out the rows cheaply
		return false
	}
	lines := []notation.Line{line}
	return slices.ContainsFunc(notation.FormatOf(lines).Split(lines), isHeadingRow)
}

func isHeadingRow(row notation.Row) bool {
	ok, _ := new(tableReader).readHeading(row)
	return ok
}
