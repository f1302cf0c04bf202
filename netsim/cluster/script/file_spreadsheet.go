package script

import (
	"encoding/csv"
	"errors"
	"io"
	"strconv"
	"strings"

	"raftarium/raft"
)

// Opening a scenario in a spreadsheet and saving it changes the text: "servers 5" may become "servers 5,,". This file
// restores the lines before the parser sees them.

// undoSpreadsheet reverses what a spreadsheet does when it saves a scenario: splitting lines at commas, padding rows to
// the same number of cells, and quoting some cells. Other text is returned unchanged.
func undoSpreadsheet(text string) (string, *Error) {
	for _, separator := range []string{",", ";", "\t"} {
		t := sheet{text, separator}
		if !t.hasPadding() || !t.isTable() || !hasInvalidLine(text) {
			continue
		}
		return t.join(), t.lostSemicolon()
	}
	return text, nil
}

// sheet is text that may be CSV, with a single-byte separator.
type sheet struct{ text, separator string }

// sheetRow is a row with its cells rejoined, so "faults crash,pause,," becomes "faults crash,pause".
type sheetRow struct {
	line   int    // 1-based line number
	text   string // without trailing empty cells
	padded bool   // the row had trailing empty cells
}

// hasPadding reports whether some line ends with an empty cell.
func (s sheet) hasPadding() bool {
	return strings.Contains(s.text, s.separator+"\n") || strings.HasSuffix(s.text, s.separator)
}

// isTable reports whether all rows have the same number of cells, and at least two.
func (s sheet) isTable() bool { return s.eachRow(func(sheetRow) {}) }

// eachRow calls visit for each row until one doesn't fit the table, and reports whether they all fit. It streams the
// rows, because there may be millions.
func (s sheet) eachRow(visit func(sheetRow)) bool {
	reader := csv.NewReader(strings.NewReader(s.text))
	reader.Comma = rune(s.separator[0])
	reader.ReuseRecord = true
	for {
		cells, err := reader.Read()
		if err != nil || len(cells) < 2 {
			return errors.Is(err, io.EOF)
		}
		used := len(cells)
		for used > 0 && cells[used-1] == "" {
			used--
		}
		line, _ := reader.FieldPos(0)
		visit(sheetRow{line: line, text: strings.Join(cells[:used], s.separator), padded: used < len(cells)})
	}
}

// join turns the rows back into lines.
func (s sheet) join() string {
	var out strings.Builder
	out.Grow(len(s.text) + 1)
	lastLine := 0
	s.eachRow(func(row sheetRow) {
		out.WriteString(strings.Repeat("\n", row.line-lastLine-1)) // the reader skips empty lines
		out.WriteString(row.text + "\n")
		lastLine = row.line
	})
	return out.String()
}

// lostSemicolon returns an error for the first value that may have ended with a semicolon. Such values are
// common, and the row "at 1s append c1 x paid;" can have the value "paid;", or "paid" and an empty cell.
func (s sheet) lostSemicolon() (first *Error) {
	if s.separator != ";" {
		return nil
	}
	s.eachRow(func(row sheetRow) {
		if first != nil || !row.padded {
			return
		}
		if value := unquotedValueAtEnd(row.text); value != "" {
			first = &Error{Line: row.line, Column: 1, Found: "an unquoted value in a file saved by a spreadsheet",
				Want: "a `;` at its end may have been lost: put the value in quotes, like " + strconv.Quote(shorten(value))}
		}
	})
	return first
}

// unquotedValueAtEnd returns the operation's value if line ends with an unquoted one, or "".
func unquotedValueAtEnd(line string) string {
	step, err := ParseStep(line)
	if err != nil || strings.HasSuffix(line, `"`) {
		return ""
	}
	if do, ok := Final(step.Action).(Do); ok && do.Via == raft.None {
		return do.Op.Value
	}
	return ""
}

func hasInvalidLine(text string) bool {
	var parsed parsedLine
	for line := range strings.Lines(text) {
		if !parsed.isValid(strings.TrimRight(line, "\n"), startOfFile) {
			return true
		}
	}
	return false
}
