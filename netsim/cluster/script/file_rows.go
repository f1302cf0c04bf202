package script

import (
	"errors"
	"fmt"
	"strings"

	"raftarium/netsim/cluster/internal/logrows"
	"raftarium/raft"
)

// Users may write given logs as rows, such as "S1: [1,1,2]", instead of the header line "log s1 1 1 2".
// Package logrows knows their syntax. This file finds the rows among the header lines of a scenario.

// parseRow reads a line as a row. If isRow is false, the other results mean nothing, and the line is left to
// the parser of header lines. An invalid line counts as a row if logrows has the more helpful error:
//
//	S1: 1 2        a row
//	S1: 1 x        a row with a mistake
//	log s1 [1 x]   a row with a mistake
//	log s1 1 x     no row
//	log s1 1 2     no row, because a valid header line never is one
func parseRow(line string) (row logrows.Row, isRow bool, mistake error) {
	row, mistake = logrows.Line(line)
	switch {
	case mistake == nil:
		isRow = row.ID != raft.None
	case errors.Is(mistake, logrows.ErrLabel): // "Leader: 1 1", or the heading of a table
		isRow = true
	case strings.HasPrefix(line, "log "), strings.HasPrefix(line, "log\t"):
		isRow = strings.ContainsAny(line, "[(")
	default:
		isRow = strings.ContainsAny(line, "[(|:") || errors.Is(mistake, logrows.ErrHole)
	}
	return row, isRow && !isHeader(line), mistake
}

// logHeader returns the header line for the log of a row.
func logHeader(row logrows.Row) string {
	return fmt.Sprintf("log %v %s", row.ID, strings.Trim(fmt.Sprint(row.Log), "[]"))
}

// rowLines collects valid rows, to read them once more as one table.
type rowLines struct {
	text     string // with an empty line for each other line, so that errors have the line numbers of the file
	lastLine int    // the number of lines in text
}

func (r *rowLines) isEmpty() bool { return r.lastLine == 0 }

func (r *rowLines) add(row string, line int) {
	r.text += strings.Repeat("\n", line-r.lastLine-1) + row + "\n"
	r.lastLine = line
}

// check refuses rows that mean something else as a table than one by one. In a table, a gap between aligned
// columns is a hole, and "S1: 112" may be three entries. Other errors of the table do not count, because header
// lines may supply what it lacks, such as the log of a server.
func (r *rowLines) check() *Error {
	picture, err := logrows.Read(r.text)
	if e, ok := errors.AsType[*logrows.Error](err); ok && errors.Is(e, logrows.ErrHole) {
		return &Error{Line: e.Line, Column: 1, Want: e.Err.Error()}
	}
	if picture.Digits {
		return &Error{Line: r.lastLine, Column: 1,
			Want: "digits without blanks can be one term or several: write `S1: 1 2`, or `S1: [12]`"}
	}
	return nil
}
