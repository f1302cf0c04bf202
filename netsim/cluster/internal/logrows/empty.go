package logrows

import (
	"fmt"
	"slices"
	"strings"
)

// This file handles lines without entries: empty lines, and the horizontal rules of tables. Most of them
// are only layout, but the line ",," between two rows of a spreadsheet is a server with an empty log.

// cellBorders are the characters between the cells of a spreadsheet that was saved or copied.
const cellBorders = ",;\t"

// isEmpty reports whether a line has nothing but blanks and the borders of cells.
func isEmpty(line string) bool {
	return strings.Trim(strings.Map(normalize, line), " "+cellBorders) == ""
}

// placeEmptyRows decides which empty lines are servers with empty logs, and returns sentences on them.
//
// Beside rows with labels, an empty line is only a gap. Without labels, a spreadsheet has no other way to
// show an empty log, and to drop the row would change the majority. But an empty row before or after the
// logs may come from a careless selection, and a line without cells from double spacing.
func placeEmptyRows(rows, empty []row) (all []row, remarks []string) {
	if len(rows) < 2 || rows[0].kind != unlabelled {
		return rows, nil
	}
	first, last := rows[0], rows[len(rows)-1]
	isSheet := slices.ContainsFunc(rows, func(r row) bool { return strings.ContainsAny(r.whole, cellBorders) })
	var servers, gaps []int
	for _, e := range empty {
		hasCells := strings.ContainsAny(e.whole, cellBorders) && isSheet
		between := e.line > first.line && e.line < last.line
		switch {
		case hasCells && between:
			servers = append(servers, e.line)
			at := slices.IndexFunc(rows, func(r row) bool { return r.line > e.line })
			rows = slices.Insert(rows, at, row{line: e.line})
		case hasCells || between:
			gaps = append(gaps, e.line)
		}
	}
	if servers != nil {
		remarks = append(remarks, fmt.Sprintf("A row of empty cells, as in line %d, is a server with an empty log.", servers[0]))
	}
	if gaps != nil {
		remarks = append(remarks, fmt.Sprintf("The empty line %d is no server: write `-` for an empty log.", gaps[0]))
	}
	return rows, remarks
}

// isTableRule reports whether a line is a horizontal rule of a table. A row of dashes can also be an empty
// log, so short dashes between bars count only below the first row, where Markdown has its rule.
func isTableRule(line string, rowsAbove int) bool {
	line = strings.Map(normalize, line)
	if strings.Trim(line, "-=+|: \t┌┬┐├┼┤└┴┘") != "" {
		return false
	}
	hasCorners := strings.ContainsAny(line, "+┌┬┐├┼┤└┴┘")
	markdown := rowsAbove == 1 && strings.Contains(line, "|") && hasAny(line, "--", "|-", ":-", "-:")
	return hasAny(line, "---", "===") || hasCorners || markdown
}
