package script

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"raftarium/netsim/cluster/internal/logrows"
	"raftarium/raft"
)

// Users may write given logs as rows, such as "S1: [1,1,2]", instead of the header line "log s1 1 1 2".
// This file reads rows that stand among the header lines of a scenario. Each becomes a header line at once.
// After the last line, endRows looks at all rows together.

// isHeader reports whether a line is a valid header line, as it is or in its standard form.
func isHeader(line string) bool {
	var parsed parsedLine
	valid := parsed.isValid(line, startOfFile)
	if !valid {
		form, ambiguous := standard(line, inFile)
		valid = ambiguous == nil && form.changed() && parsed.isValid(string(form.text), startOfFile)
	}
	return valid && parsed.header != ""
}

// parseRow reads a line as a row. isRow is false for a line that the parser should read or refuse instead.
// An error means that the line is meant as a row, but has a mistake.
func parseRow(line string) (row logrows.Row, isRow bool, err error) {
	row, err = logrows.Line(line)
	isValid := err == nil && row.ID != raft.None
	isFaulty := err != nil && isMeantAsRow(line, err)
	if (!isValid && !isFaulty) || isHeader(line) {
		return logrows.Row{}, false, nil
	}
	return row, true, err
}

// isMeantAsRow decides who explains a line that package logrows refuses with err. That package has the
// better error for "S1: 1 x", and the parser has it for "log s1 1 x".
//
// The sign of a row is its punctuation, or an empty cell before an entry (ErrHole). After "log", only a bracket counts.
func isMeantAsRow(line string, err error) bool {
	if errors.Is(err, logrows.ErrLabel) { // a heading, or a label that names no single server
		return true
	}
	if strings.HasPrefix(line, "log ") || strings.HasPrefix(line, "log\t") {
		return strings.ContainsAny(line, "[(")
	}
	return strings.ContainsAny(line, "[(|:") || errors.Is(err, logrows.ErrHole)
}

// logHeader returns the header line for the log of a row.
func logHeader(row logrows.Row) string {
	return fmt.Sprintf("log %v %s", row.ID, strings.Trim(fmt.Sprint(row.Log), "[]"))
}

// rowLines has the rows of a file, apart from those that begin with "log".
type rowLines struct {
	text     string // with an empty line for each other line, so that errors have the line numbers of the file
	lastLine int    // the number of lines in text
}

func (r *rowLines) isEmpty() bool { return r.lastLine == 0 }

func (r *rowLines) add(row string, line int) {
	r.text += strings.Repeat("\n", line-r.lastLine-1) + row + "\n"
	r.lastLine = line
}

// check refuses rows that would have another meaning in a file of their own. There, a gap between aligned
// columns is a hole, and "S1: 112" may be three entries.
func (r *rowLines) check() *Error {
	picture, err := logrows.Read(r.text)
	if e, ok := errors.AsType[*logrows.Error](err); ok && errors.Is(e, logrows.ErrHole) {
		return &Error{Line: e.Line, Want: e.Err.Error()}
	}
	if picture.Digits {
		return &Error{Line: r.lastLine, Want: "digits without blanks can be one term or several: write `S1: 1 2`, or `S1: [12]`"}
	}
	return nil
}

// readRow adds the log and the current term of a row. handled is false if the line is no row.
func (f *file) readRow(line string) (handled bool, err *Error) {
	row, isRow, mistake := parseRow(line)
	if !isRow {
		return false, nil
	}
	if mistake != nil {
		f.cannotContinue = errors.Is(mistake, logrows.ErrLabel) // each further row of that table would repeat the error
		return true, &Error{Column: 1, Want: mistake.Error()}
	}
	beforeComment, _, _ := strings.Cut(line, "#")
	if err := checkEncoding(beforeComment); err != nil {
		return true, err
	}

	if firstWord := strings.Fields(line)[0]; !strings.EqualFold(firstWord, "log") {
		f.rows.add(line, f.line)
	}
	err = f.parseAndAdd(logHeader(row))
	if err == nil && row.HasTerm {
		err = f.parseAndAdd(fmt.Sprintf("term %v %d", row.ID, row.Term))
	}
	if err != nil {
		err.Column = 1 // the user has not typed these header lines
	}
	return true, err
}

// endRows checks the rows of a file that has no other errors.
func (f *file) endRows() {
	if f.rows.isEmpty() || len(f.errs.List) > 0 {
		return
	}
	if err := cmp.Or(f.rows.check(), f.missingRow()); err != nil {
		err.File = f.Source.Name
		err.Column = 1
		f.errs.add(err)
	}
	f.Set["servers"] = true // by its own line, or by the rows
}

// missingRow returns an error if the rows give the number of servers, but leave one out. Rows for only S1 and
// S3 could mean two servers or three.
func (f *file) missingRow() *Error {
	for _, id := range FirstServers(len(f.Config.Given.Logs)) {
		hasLog := f.headerAt[headerKey("log", id)] != 0
		if !hasLog && !f.Set["servers"] {
			return &Error{Line: f.rows.lastLine, Want: fmt.Sprintf("the labels leave out server %d: for an empty log, write a row like `S%[1]d: -`", id)}
		}
	}
	return nil
}
