package script

import (
	"encoding/csv"
	"errors"
	"io"
	"strconv"
	"strings"
)

// rejoined undoes the change that a spreadsheet makes to a scenario when it saves it as a
// table: it splits lines at their commas, fills up all rows to the same number of cells,
// and puts some cells in quotes. Other texts stay as they are.
func rejoined(text string) (string, *Error) {
	for _, sep := range []string{",", ";", "\t"} {
		if !strings.Contains(text, sep+"\n") && !strings.HasSuffix(text, sep) {
			continue
		}
		if joined, lost, ok := rejoin(text, sep, false); ok && misread(text) {
			if _, ok, _ := (Source{Text: joined}).picture(); ok { // an empty row can be an empty log
				joined, _, _ = rejoin(text, sep, true)
			}
			return joined, lost
		}
	}
	return text, nil
}

// rejoin reads a table whose rows have the same number of cells, and at least two. Between
// empty cells, a semicolon at the end of a value is lost without a trace, and values such
// as "paid;" are common: then the error asks for quotes.
func rejoin(text, sep string, keepEmptyRows bool) (joined string, lost *Error, ok bool) {
	r := csv.NewReader(strings.NewReader(text))
	r.Comma = rune(sep[0])
	r.ReuseRecord = true
	var b strings.Builder
	for line := 1; ; line++ {
		row, err := r.Read()
		if errors.Is(err, io.EOF) {
			return b.String(), lost, true
		}
		if err != nil || len(row) < 2 {
			return "", nil, false
		}
		if line == 1 {
			b.Grow(len(text) + 1)
		}
		for at, _ := r.FieldPos(0); line < at; line++ { // empty lines count, too
			b.WriteByte('\n')
		}
		cells := len(row)
		for len(row) > 0 && row[len(row)-1] == "" {
			row = row[:len(row)-1]
		}
		whole := strings.Join(row, sep)
		if whole == "" && keepEmptyRows {
			whole = sep
		}
		b.WriteString(whole + "\n")
		if sep == ";" && lost == nil && len(row) < cells && !strings.HasSuffix(whole, `"`) {
			if s, err := ParseStep(whole); err == nil {
				if do, ok := Final(s.Action).(Do); ok && do.Op.Value != "" && do.Via == 0 {
					lost = &Error{Line: line, Column: 1, Found: "a value in a table that a spreadsheet saved",
						Want: "a `;` at its end may be lost: put the value in quotes, like " + strconv.Quote(clip(do.Op.Value))}
				}
			}
		}
	}
}

// misread reports whether a text has an invalid line.
func misread(text string) bool {
	f := file{Scenario: Scenario{Config: DefaultConfig()}}
	for line := range strings.Lines(text) {
		if f.parseLine(strings.TrimRight(line, "\n"), true) != nil {
			return true
		}
	}
	return false
}
