package history

import (
	"fmt"
	"slices"
	"strings"
)

// columnNames lists the accepted names for each table column, separated by spaces, in column order.
var columnNames = [...]string{
	clientColumn:    "client process thread",
	startColumn:     "start begin call invoke invoked invocation sent from",
	endColumn:       "end finish return returned response received to",
	operationColumn: "operation op type action request",
	// The parts of the operation may have columns of their own.
	"key", "old expected", "value new argument arguments", "version", "result output reply",
}

const columnOrder = "the columns must be in this order: client, start, end, operation, key, value, result"

// columnOf returns the index in columnNames for a heading such as "start_ms" or "EndTime".
func columnOf(heading string) (column int, known bool) {
	name, _, _ := strings.Cut(heading, "_")
	name = strings.TrimSuffix(strings.ToLower(name), "time")
	column = slices.IndexFunc(columnNames[:], func(names string) bool { return oneOf(name, names) })
	return column, column >= 0
}

// headingNames returns a heading's words without fillers, so "Start time (ms)" yields only "Start".
func headingNames(line string) []word {
	words, _ := split(strings.ReplaceAll(line, "#", " ")) // # doesn't start a comment here
	return slices.DeleteFunc(words, func(w word) bool { return w.isAnyOf("time id at s ms") })
}

// isHeading reports whether a line looks like a table heading. The line must not contain digits.
func isHeading(line string) bool {
	const (
		minKnownNames = 3 // enough for client, start and end
		maxNames      = 7 // a longer line with the word "duration" is a sentence
	)
	names := headingNames(line)
	known := 0
	for _, name := range names {
		if _, ok := columnOf(name.text); ok {
			known++
		}
	}
	cellCount := len(strings.FieldsFunc(line, func(r rune) bool { return strings.ContainsRune(",;|\t", r) }))
	isDuration := func(w word) bool { return w.isAnyOf("duration latency elapsed") }

	mostlyKnown := known >= minKnownNames && known > len(names)/2                   // "who start end op"
	oneWordCells := cellCount > operationColumn && len(names) <= cellCount+1        // "wer, von, bis, was"
	hasDuration := len(names) <= maxNames && slices.ContainsFunc(names, isDuration) // "who when duration what"
	return mostlyKnown || oneWordCells || hasDuration
}

// checkHeading rejects unknown or reordered columns, because rows are parsed by position.
func checkHeading(line string) error {
	previous := clientColumn
	for position, name := range headingNames(line) {
		column, known := columnOf(name.text)
		var inPlace bool
		switch position {
		case clientColumn:
			inPlace = !known || column == clientColumn
		case startColumn, endColumn:
			inPlace = known && column == position
		default: // later columns may be missing
			inPlace = known && column >= previous
		}
		if !inPlace {
			return fmt.Errorf("found the column %s, but %s, like `c1 0 4 put x 1`", quoteExcerpt(name.text), columnOrder)
		}
		previous = column
	}
	return nil
}
