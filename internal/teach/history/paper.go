package history

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"raftarium/internal/plaintext/notation"

	"raftarium/netsim/cluster/check"
)

// This file prepares a teacher's history for an exam sheet and its key.

// DrawnRows returns a diagram's rows as they were drawn, with a name before each, and without comments.
func DrawnRows(h *History) string {
	lines := notation.Lines(h.Text)
	firstColumn, nameWidth := Never, 0
	for _, o := range h.Ops {
		firstColumn = min(firstColumn, o.Start)
		nameWidth = max(nameWidth, utf8.RuneCountInString(o.Client))
	}

	var rows strings.Builder
	for i, o := range h.Ops {
		if i > 0 && h.Ops[i-1].Line == o.Line {
			continue
		}
		line := lines[o.Line-1].Text
		column := int(o.Start/unit) - 1
		drawn := strings.Repeat(" ", int((o.Start-firstColumn)/unit))
		for _, r := range line[strings.IndexFunc(line, isBar):] {
			next := plainWidths.advance(column, r)
			if r == '\t' {
				drawn += strings.Repeat(" ", next-column)
			} else {
				drawn += string(r)
			}
			column = next
		}
		fmt.Fprintf(&rows, "%-*s %s\n", nameWidth+1, o.Client+":", strings.TrimRight(drawn, " "))
	}
	return rows.String()
}

// Justifications returns one order of the operations for each possible value of each "?", as list items below a
// sentence. It lists at most maxValues per "?". ok is false if a search reached its limit.
func Justifications(a *Answer, maxValues int) (lines []string, ok bool) {
	h := a.History
	if a.Linearizable != check.Yes {
		return nil, true
	}
	// a.Order won't do as a start, because its points are no longer the earliest.
	keyOrders, _ := h.decideKeys(fullBudget)
	for _, result := range a.Results {
		lines = append(lines, "These orders give each value of "+h.describeAs(result.Op, (*Op).invocation)+":")
		for _, value := range result.Values[:min(len(result.Values), maxValues)] {
			m := merger{history: h, remaining: fullBudget}
			order, found := m.reorder(result.Key, keyOrders.Order, constraints{wantedKey: result.Key, wanted: &outcome{result.Op, value}})
			if !found {
				return nil, false
			}
			lines = append(lines, "  "+value+": "+describeOrder(h, order))
		}
		if more := len(result.Values) - maxValues; more > 0 {
			lines = append(lines, fmt.Sprintf("  For the other %d, write the value in place of the ?, and check that history with raftarium.", more))
		}
	}
	return lines, true
}

// describeOrder lists the operations of a linearization in one line.
func describeOrder(h *History, order []Step) string {
	var steps []string
	for _, s := range order {
		steps = append(steps, h.describe(s.Op))
	}
	return strings.Join(steps, ", ") + "."
}
