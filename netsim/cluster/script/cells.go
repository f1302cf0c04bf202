package script

import (
	"encoding/csv"
	"errors"
	"io"
	"strconv"
	"strings"
)

// A scenario that was opened in a spreadsheet and saved again is no longer the same text: the line
// "servers 5" may have become "servers 5,,". This file restores the lines before the parser sees them.

// undoSpreadsheet undoes the change that a spreadsheet makes to a scenario when it saves it as a
// table: it splits lines at their commas, fills up all rows to the same number of cells,
// and puts some cells in quotes. Other texts stay as they are.
func undoSpreadsheet(text string) (string, *Error) {
	for _, sep := range []string{",", ";", "\t"} {
		if !strings.Contains(text, sep+"\n") && !strings.HasSuffix(text, sep) {
			continue
		}
		if joined, lost, ok := joinCells(text, sep, false); ok && hasInvalidLine(text) {
			if _, ok, _ := (Source{Text: joined}).picture(); ok { // an empty row can be an empty log
				joined, _, _ = joinCells(text, sep, true)
			}
			return joined, lost
		}
	}
	return text, nil
}

// joinCells joins the cells of each row with sep again, without the empty cells at its end. ok is false
// unless all rows have the same number of cells, and at least two.
//
// If sep is a semicolon, a value such as "paid;" cannot be told from "paid" before an empty cell. Such
// values are common, so lost then has an error that asks for quotes.
func joinCells(text, sep string, keepEmptyRows bool) (joined string, lost *Error, ok bool) {
	reader := csv.NewReader(strings.NewReader(text))
	reader.Comma = rune(sep[0])
	reader.ReuseRecord = true
	var out strings.Builder
	for line := 1; ; line++ {
		row, err := reader.Read()
		if errors.Is(err, io.EOF) {
			return out.String(), lost, true
		}
		if err != nil || len(row) < 2 {
			return "", nil, false
		}
		if line == 1 {
			out.Grow(len(text) + 1)
		}
		for rowLine, _ := reader.FieldPos(0); line < rowLine; line++ { // empty lines count, too
			out.WriteByte('\n')
		}
		width := len(row)
		for len(row) > 0 && row[len(row)-1] == "" {
			row = row[:len(row)-1]
		}
		whole := strings.Join(row, sep)
		if whole == "" && keepEmptyRows {
			whole = sep
		}
		out.WriteString(whole + "\n")
		if sep == ";" && lost == nil && len(row) < width && !strings.HasSuffix(whole, `"`) {
			if s, err := ParseStep(whole); err == nil {
				if do, ok := Final(s.Action).(Do); ok && do.Op.Value != "" && do.Via == 0 {
					lost = &Error{Line: line, Column: 1, Found: "a value in a table that a spreadsheet saved",
						Want: "a `;` at its end may be lost: put the value in quotes, like " + strconv.Quote(shorten(do.Op.Value))}
				}
			}
		}
	}
}

// hasInvalidLine reports whether a text has an invalid line.
func hasInvalidLine(text string) bool {
	f := file{Scenario: Scenario{Config: DefaultConfig()}}
	for line := range strings.Lines(text) {
		if f.parseLine(strings.TrimRight(line, "\n"), true) != nil {
			return true
		}
	}
	return false
}
