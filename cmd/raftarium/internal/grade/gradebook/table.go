package gradebook

import (
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"raftarium/netsim/cluster/script/plain"
)

const (
	maxSize      = 32 << 20 // of a table, in bytes
	maxTitleRows = 10       // above the header
)

// table is a CSV file without its empty rows, and without the rows above its header.
type table struct {
	header  []string
	rows    []*row
	warning string // of a guessed encoding, or ""
}

// row has one cell for each heading.
type row struct {
	line  int // in the file, from 1
	cells []string
}

var errNoHeader = errors.New("no header")

// readTable reads a table with any usual separator and encoding. isHeader reports whether the first
// of two consecutive rows is the header.
func readTable(r io.Reader, isHeader func(first, second []string) bool) (*table, error) {
	data, err := io.ReadAll(io.LimitReader(plain.NewReader(r), maxSize+1))
	if err != nil {
		return nil, err
	}
	if len(data) > maxSize {
		return nil, fmt.Errorf("found more than %d MB, which is too much for a table of grades", maxSize>>20)
	}
	text, guessed := decodeWindows1252(string(data))

	for _, separator := range ",;\t" {
		rows, err := readRows(text, separator)
		for i := range min(len(rows)-1, maxTitleRows+1) {
			if !isHeader(rows[i].cells, rows[i+1].cells) {
				continue
			}
			if err != nil {
				return nil, err
			}
			return newTable(rows[i].cells, rows[i+1:], guessed)
		}
	}
	return nil, errNoHeader
}

// withEncodingWarning adds the warning of a guessed encoding to an error, which garbled names may have caused.
func (t *table) withEncodingWarning(err error) error {
	if t.warning == "" {
		return err
	}
	return fmt.Errorf("%w\n%s", err, t.warning)
}

// readRows returns the rows that are not empty, up to the first error.
func readRows(text string, separator rune) ([]*row, error) {
	reader := csv.NewReader(strings.NewReader(text))
	reader.Comma = separator
	reader.FieldsPerRecord = -1

	var rows []*row
	for {
		cells, err := reader.Read()
		if errors.Is(err, io.EOF) {
			return rows, nil
		}
		if parse, ok := errors.AsType[*csv.ParseError](err); ok {
			return rows, fmt.Errorf(`line %d: found a stray or missing quote, but a cell with quotes looks like "Ann ""Annie"" Lee"`, parse.StartLine)
		}
		if len(withoutEmptyEnd(cells)) > 0 {
			line, _ := reader.FieldPos(0)
			rows = append(rows, &row{line: line, cells: cells})
		}
	}
}

// newTable gives all rows the length of the header, because Moodle refuses a file in which they differ.
// guessed has the characters whose encoding is a guess.
func newTable(header []string, rows []*row, guessed map[rune]bool) (*table, error) {
	header = withoutEmptyEnd(header)
	for _, r := range rows {
		if n := len(withoutEmptyEnd(r.cells)); n > len(header) {
			return nil, fmt.Errorf("line %d: found %d cells, but there are only %d headings", r.line, n, len(header))
		}
		cells := make([]string, len(header))
		copy(cells, r.cells)
		r.cells = cells
	}

	t := &table{header: header, rows: rows}
	t.warning = t.encodingWarning(guessed)
	return t, nil
}

func withoutEmptyEnd(cells []string) []string {
	for len(cells) > 0 && strings.TrimSpace(cells[len(cells)-1]) == "" {
		cells = cells[:len(cells)-1]
	}
	return cells
}

func (t *table) write(w io.Writer) error {
	records := [][]string{t.header}
	for _, r := range t.rows {
		records = append(records, r.cells)
	}
	return csv.NewWriter(w).WriteAll(records)
}

// text returns a cell without the blanks around it, or "" if the row has no such column.
func (r *row) text(column int) string {
	if column < 0 || column >= len(r.cells) {
		return ""
	}
	return strings.TrimSpace(r.cells[column])
}

// column returns the index of a heading, or -1 unless exactly one column has it.
func (t *table) column(heading string) int {
	matches := func(cell string) bool { return sameHeading(cell, heading) }
	i := slices.IndexFunc(t.header, matches)
	if slices.ContainsFunc(t.header[i+1:], matches) {
		return -1
	}
	return i
}

func sameHeading(a, b string) bool {
	return strings.EqualFold(strings.TrimSpace(a), strings.TrimSpace(b))
}

// listHeadings returns one indented line for each heading, each after a line break.
func listHeadings(headings []string) (list string) {
	for _, heading := range headings {
		list += "\n  " + strconv.Quote(heading)
	}
	return list
}
