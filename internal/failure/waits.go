package failure

import (
	"fmt"
	"slices"

	"raftarium/internal/failure/stall"
)

const (
	// maxActions is the most actions that a stall report lists in full. A minimised scenario rarely has more; a run
	// with random faults has hundreds.
	maxActions = 20
	// maxOperationWidth truncates client operations, whose values can be long.
	maxOperationWidth = 40
	// maxLabelWidth is the longest label that is aligned in a column.
	maxLabelWidth = 18
)

// joinActions merges all Action events into the first one, to save rows.
func joinActions(events []Event) (joined []Event) {
	first := slices.IndexFunc(events, func(e Event) bool { return e.Action })
	for i, e := range events {
		if e.Action && i > first {
			joined[first].Text += fmt.Sprintf("; at %s %s", FormatTime(e.At), e.Text)
		} else {
			joined = append(joined, e)
		}
	}
	return joined
}

// countOperations replaces each long series of client operations, such as the writes that fill a snapshot, with one
// event that gives their number.
func countOperations(events []Event) (counted []Event) {
	const longSeries = 4
	for len(events) > 0 {
		n := 0
		for n < len(events) && events[n].isOperation {
			n++
		}
		e := events[0]
		if n >= longSeries {
			e.Text = fmt.Sprintf("the first of %d client operations", n)
		} else {
			n = 1
		}
		counted = append(counted, e)
		events = events[n:]
	}
	return counted
}

// waitLines renders each wait as a heading, followed by rows saying what the servers did.
func waitLines(waits []stall.Section, width int) (lines []Line) {
	for _, section := range waits {
		lines = append(lines, wrapIndented(Line{spaces(2)}, section.Heading, Bold, width)...)
		labelWidth := 0
		for _, row := range section.Rows {
			if len(row.Label) <= maxLabelWidth {
				labelWidth = max(labelWidth, len(row.Label))
			}
		}
		for _, row := range section.Rows {
			switch {
			case row.Label == "":
				lines = append(lines, wrapIndented(Line{spaces(4)}, row.Text, Plain, width)...)
			case len(row.Label) > maxLabelWidth:
				lines = append(lines, wrapIndented(Line{spaces(4)}, row.Label+": "+row.Text, Plain, width)...)
			default:
				lines = append(lines, wrapIndented(Line{{Text: fmt.Sprintf("    %-*s  ", labelWidth, row.Label)}}, row.Text, Plain, width)...)
			}
		}
	}
	return lines
}
