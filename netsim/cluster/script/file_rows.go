package script

import (
	"errors"
	"fmt"
	"strings"

	"raftarium/netsim/cluster/internal/logrows"
	"raftarium/raft"
)

// Users can write initial logs as rows, such as "S1: [1,1,2]", instead of header lines like "log s1 1 1 2". Package
// logrows defines the row syntax, and this file picks the rows out from a scenario's header lines.

// parseRow tries to parse line as a row. If isRow is false, ignore the other results and leave the line to the header
// parser. An invalid line counts as a row if logrows would give the more helpful error:
//
//	S1: 1 2        a row
//	S1: 1 x        an invalid row
//	log s1 [1 x]   an invalid row
//	log s1 1 x     not a row
//	log s1 1 2     not a row, because it's a valid header line
func parseRow(line string) (row logrows.Row, isRow bool, err error) {
	row, err = logrows.Line(line)
	switch {
	case err == nil:
		isRow = row.ID != raft.None
	case errors.Is(err, logrows.ErrLabel): // "Leader: 1 1", or a table heading
		isRow = true
	case strings.HasPrefix(line, "log "), strings.HasPrefix(line, "log\t"):
		isRow = strings.ContainsAny(line, "[(")
	default:
		isRow = strings.ContainsAny(line, "[(|:") || errors.Is(err, logrows.ErrHole)
	}
	return row, isRow && !isHeader(line), err
}

// logHeader returns the "log" line that is equivalent to row.
func logHeader(row logrows.Row) string {
	return fmt.Sprintf("log %v %s", row.ID, strings.Trim(fmt.Sprint(row.Log), "[]"))
}

// rowLines collects valid rows so that their layout can be checked as a table's.
type rowLines struct {
	text     string // other lines are left blank, to preserve line numbers in errors
	lastLine int    // the number of lines in text
}

func (r *rowLines) isEmpty() bool { return r.lastLine == 0 }

func (r *rowLines) add(row string, line int) {
	r.text += strings.Repeat("\n", line-r.lastLine-1) + row + "\n"
	r.lastLine = line
}

// check rejects rows with two readings, such as a gap in aligned columns, and "S1: 112".
func (r *rowLines) check() *Error {
	if unread, found := logrows.CheckLayout(r.text); found {
		return &Error{Line: unread.Line, Column: 1, Want: unread.Message}
	}
	return nil
}
