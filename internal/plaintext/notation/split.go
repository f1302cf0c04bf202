package notation

import (
	"encoding/csv"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// Format is a way to split lines into cells. Its value is the character between the cells.
type Format rune

// The formats.
const (
	Plain      Format = ' ' // each line is one cell, which the reader splits into words
	Commas     Format = ','
	Semicolons Format = ';'
	Tabs       Format = '\t'
	Markdown   Format = '|'
	LaTeX      Format = '&'
)

// Row is a row of a table.
type Row struct {
	Line
	Cells []string // without the empty ones at the end, so an empty row has none
	Width int      // the number of cells including those; 0 for a blank line
	Err   error    // why the line has no cells, or nil
	// Spaced maps a cell's index to its whole text, if CSV's quotes protect spaces at its ends. Cells lacks such spaces.
	Spaced map[int]string
}

// IsEmpty reports whether the row is a blank line, or has only empty cells.
func (r Row) IsEmpty() bool { return len(r.Cells) == 0 && r.Err == nil }

// Filled returns the number of cells that aren't empty.
func (r Row) Filled() (n int) {
	for _, cell := range r.Cells {
		if cell != "" {
			n++
		}
	}
	return n
}

// IsLoneCell reports whether the row has several cells, of which one is filled, as a spreadsheet's title does.
func (r Row) IsLoneCell() bool { return r.Width > 1 && r.Filled() == 1 }

func newRow(line Line, cells []string) Row {
	r := Row{Line: line, Cells: cells, Width: len(cells)}
	for i, cell := range cells {
		cells[i] = strings.TrimSpace(cell)
	}
	for len(r.Cells) > 0 && r.Cells[len(r.Cells)-1] == "" {
		r.Cells = r.Cells[:len(r.Cells)-1]
	}
	return r
}

// FormatOf chooses one format for all lines: LaTeX if they have a tabular, and otherwise the format that most of them
// begin in. Lines without a digit only break a tie, so that prose can't outvote the rows.
func FormatOf(lines []Line) Format {
	votes := map[Format]int{}
	for _, line := range lines {
		if beginsTabular.MatchString(line.Text) {
			return LaTeX
		}
		format, ok := formatOfLine(line.Text)
		if ok && strings.ContainsAny(line.Text, "0123456789") {
			votes[format] += len(lines)
		} else if ok {
			votes[format]++
		}
	}
	if len(votes) == 0 {
		return Plain
	}
	formats := []Format{Markdown, Tabs, Semicolons, Commas, Plain}
	return slices.MaxFunc(formats, func(a, b Format) int { return votes[a] - votes[b] })
}

// formatOfLine returns the format whose separator ends the line's first cell. The line is plain if that cell would have
// a colon or two numbers, as in "S1: 1, 1" and "c1 0 4 put x a,b". ok is false for a line that fits every format.
func formatOfLine(text string) (format Format, ok bool) {
	text = strings.TrimLeftFunc(text, unicode.IsSpace)
	end := IndexOutside(text, func(r rune) bool { return strings.ContainsRune(csvSeparators+"|│:：", r) })
	if end < 0 {
		return Plain, len(Fields(text)) > 1
	}

	numbers := 0
	for i, word := range Fields(text[:end]) {
		isLetterLabel := i == 0 && word[0] == '(' // "(a)" stands for a number
		if isLetterLabel || (word[0] != '(' && strings.ContainsFunc(word, unicode.IsDigit)) {
			numbers++
		}
	}
	switch rest := text[end:]; {
	case numbers > 1, strings.HasPrefix(rest, ":"), strings.HasPrefix(rest, "："):
		return Plain, true
	case strings.HasPrefix(rest, "│"):
		return Markdown, true
	}
	return Format(text[end]), true
}

// Split returns the rows of the lines, apart from comments and horizontal rules.
func (f Format) Split(lines []Line) (rows []Row) {
	if f == LaTeX {
		return latexRows(lines)
	}

	var barred []string // the lines with a bar so far
	for _, line := range lines {
		if strings.Contains(line.Text, "|") {
			barred = append(barred, line.Text)
		}
		isMarkdownRule := len(barred) == 2 && barred[1] == line.Text && isShortRule(line.Text, barred[0])
		if !line.IsComment() && !isMarkdownRule && !isLongRule(line.Text) {
			rows = append(rows, f.splitLine(line))
		}
	}
	return rows
}

func (f Format) splitLine(line Line) Row {
	text := line.Text
	switch {
	case strings.Trim(text, " ") == "":
		return Row{Line: line}
	case isPadding(text) && (f == Plain || f == Markdown):
		return Row{Line: line, Width: 1 + strings.Count(text, ",") + strings.Count(text, ";")}
	case f == Plain:
		return newRow(line, []string{text})
	case f == Markdown:
		return newRow(line, splitAtBars(text))
	}

	cells, spaced, err := splitCSV(text, f)
	if err != nil {
		return Row{Line: line, Err: err}
	}
	row := newRow(line, cells)
	row.Spaced = spaced
	return row
}

// CheckComment returns an error if the row's comment could also be the rest of its last cell, as in "put,x,Room #4".
func (f Format) CheckComment(row Row) error {
	hasCells := f != Plain && f != LaTeX
	touchesMark := row.Comment != "" && row.Comment[0] != ' '
	if !hasCells || !touchesMark || len(row.Cells) < row.Width {
		return nil
	}
	return TwoReadings("#"+row.Comment, "a comment or part of the cell: put a space after the #, or the cell in quotes")
}

// splitCSV reads one line by itself, so that a missing quote can't swallow the next lines. See [Row] for spaced.
func splitCSV(text string, f Format) (cells []string, spaced map[int]string, err error) {
	if strings.Count(text, `"`)%2 == 1 {
		return nil, nil, Expected(text[strings.LastIndex(text, `"`):], "a closing quote")
	}
	reader := csv.NewReader(strings.NewReader(strings.TrimRight(text, " ")))
	reader.Comma = rune(f)
	reader.LazyQuotes = true // a copied spreadsheet doesn't quote the cell put x "a b"
	reader.TrimLeadingSpace = f != Tabs
	if cells, err = reader.Read(); err != nil {
		return nil, nil, err
	}

	spaced = map[int]string{}
	for i, cell := range cells {
		_, column := reader.FieldPos(i)
		if cell != strings.TrimSpace(cell) && text[column-1] == '"' {
			spaced[i] = cell
		}
	}
	return cells, spaced, nil
}

// splitAtBars splits a row of a Markdown table, whose outer bars are optional. A cell may be in backticks.
func splitAtBars(text string) (cells []string) {
	text = strings.TrimSpace(strings.ReplaceAll(text, "│", "|"))
	text = strings.TrimPrefix(text, "|")
	start := 0
	inQuotes := false
	for i, r := range text {
		switch {
		case isQuote(r):
			inQuotes = !inQuotes
		case r == '|' && !inQuotes && !strings.HasSuffix(text[:i], `\`):
			cells = append(cells, text[start:i])
			start = i + 1
		}
	}
	cells = append(cells, text[start:])

	for i, cell := range cells {
		cell = strings.ReplaceAll(strings.TrimSpace(cell), `\|`, "|")
		if len(cell) > 2 && cell[0] == '`' && cell[len(cell)-1] == '`' {
			cell = cell[1 : len(cell)-1]
		}
		cells[i] = cell
	}
	return cells
}

var (
	longRule  = regexp.MustCompile(`---|===|──|\+-`)
	shortRule = regexp.MustCompile(`^\s*\|?( *:?-+:? *\|)*( *:?-+:? *\|?)\s*$`)
	// spacedDashes matches the start of "| - | - |", and entryFirst that of a row without a label.
	spacedDashes = regexp.MustCompile(`^\s*\|? +- `)
	entryFirst   = regexp.MustCompile(`^\s*\|? *\(?[\d-]`)
)

// isLongRule reports whether a line is a horizontal rule wherever it stands.
func isLongRule(text string) bool {
	return strings.Trim(text, "-=+|: \t─│┌┬┐├┼┤└┴┘") == "" && longRule.MatchString(text)
}

// isShortRule reports whether the second line of a Markdown table is its rule, such as "|-|:-:|". In a table of logs
// without labels, "| - | - |" is an empty log instead.
func isShortRule(text, firstRow string) bool {
	isEmptyLog := spacedDashes.MatchString(text) && entryFirst.MatchString(firstRow)
	return shortRule.MatchString(text) && !isEmptyLog
}

// IndexOutside is like [strings.IndexFunc], but skips the text in quotes and brackets.
func IndexOutside(text string, matches func(rune) bool) int {
	depth := 0
	inQuotes := false
	for i, r := range text {
		switch {
		case isQuote(r):
			inQuotes = !inQuotes
		case inQuotes:
		case r == '(' || r == '[':
			depth++
		case depth > 0 && (r == ')' || r == ']'):
			depth--
		case depth == 0 && matches(r):
			return i
		}
	}
	return -1
}

// Fields is like [strings.Fields], but doesn't split the text in quotes and brackets.
func Fields(text string) (fields []string) {
	for {
		text = strings.TrimLeftFunc(text, unicode.IsSpace)
		if text == "" {
			return fields
		}
		end := IndexOutside(text, unicode.IsSpace)
		if end < 0 {
			return append(fields, text)
		}
		fields = append(fields, text[:end])
		text = text[end:]
	}
}
