package notation

import (
	"regexp"
	"strconv"
	"strings"
)

var (
	beginsTabular = regexp.MustCompile(`(?m)^[^#%\n]*\\begin *\{tabular[*x]?\}`)
	commandName   = regexp.MustCompile(`^([a-zA-Z]+|[^\n]|)`)
)

// latexSplitter splits a tabular into rows. It drops the commands that only affect the layout. Any other command stays
// in its cell, which then doesn't fit the grammar.
type latexSplitter struct {
	lines []Line
	line  int    // the index in lines of rest's first line
	rest  string // the source that is still to be read

	inTable bool
	depth   int // the open braces in the table; a double backslash inside them only breaks a cell's line

	rows []Row
	// The current row.
	cells   []string
	cell    strings.Builder
	rowLine int // the index in lines of its first text or separator, or -1
	spanned int // the empty cells that follow the current one, because it spans several columns
}

func latexRows(lines []Line) []Row {
	var source strings.Builder
	for _, line := range lines {
		source.WriteString(line.Text + "\n")
	}
	s := latexSplitter{lines: lines, rest: source.String(), rowLine: -1}
	for s.rest != "" {
		s.readToken()
	}
	s.endRow()
	return s.rows
}

// take removes the first n bytes of the source, and returns them.
func (s *latexSplitter) take(n int) string {
	taken := s.rest[:n]
	s.rest = s.rest[n:]
	s.line += strings.Count(taken, "\n")
	return taken
}

// skip removes arguments of the given kinds, and returns the last.
func (s *latexSplitter) skip(kinds string) (last string) {
	for _, kind := range kinds {
		last = strings.Trim(s.take(argumentLength(s.rest, kind)), "{} \t\n")
	}
	return last
}

func (s *latexSplitter) write(text string) {
	if s.rowLine < 0 && strings.TrimSpace(text) != "" {
		s.rowLine = min(s.line, len(s.lines)-1)
	}
	s.cell.WriteString(text)
}

func (s *latexSplitter) readToken() {
	switch character := s.take(1); character {
	case `\`:
		name := s.take(len(commandName.FindString(s.rest)))
		s.rest = strings.TrimPrefix(s.rest, "*")
		s.readCommand(name)
	case "{":
		s.depth++
	case "}":
		s.depth--
		if strings.HasPrefix(s.rest, "{") { // two arguments, as in \diagbox{Server}{Index}
			s.write(" ")
		}
	case "&":
		if s.rowLine < 0 {
			s.rowLine = s.line
		}
		s.endCell()
	case "\n":
		if !s.continuesRow() {
			s.endRow()
		}
	case "~":
		s.write(" ")
	case "$":
	default:
		s.write(character)
	}
}

// continuesRow reports whether a line break is next to an &, which is where a row may have one.
func (s *latexSplitter) continuesRow() bool {
	followsSeparator := len(s.cells) > 0 && strings.TrimSpace(s.cell.String()) == ""
	precedesSeparator := len(s.cells) > 0 && strings.HasPrefix(strings.TrimLeft(s.rest, " \t"), "&")
	return s.inTable && (followsSeparator || precedesSeparator)
}

func (s *latexSplitter) readCommand(name string) {
	switch name {
	case `\`, "tabularnewline":
		s.skip("+")
		if s.inTable && s.depth > 0 {
			s.write(" ")
		} else {
			s.endRow()
		}
	case "begin":
		s.beginEnvironment(s.skip("{"))
	case "end":
		if _, isTable := tableArguments[s.skip("{")]; isTable {
			s.endRow()
			s.inTable = false
		}
	case "multicolumn":
		s.spanColumns()
	default:
		command, known := latexCommands[name]
		if !known {
			command.text = `\` + name
		}
		s.skip(command.skipped)
		s.write(command.text)
	}
}

// beginEnvironment starts a table, or skips a wrapper such as \begin{minipage}[t]{5cm}.
func (s *latexSplitter) beginEnvironment(name string) {
	arguments, isTable := tableArguments[name]
	if isTable {
		s.endRow()
		s.inTable = true
		s.depth = 0
	} else if name == "minipage" {
		arguments = "[{"
	} else {
		arguments = "["
	}
	s.skip(arguments)
}

// spanColumns reads a \multicolumn up to its text. A number that spans several columns could be one entry or several,
// so the command then stays in its cell.
func (s *latexSplitter) spanColumns() {
	const maxColumns = 100
	columns, _ := strconv.Atoi(s.skip("{"))
	s.skip("{")
	s.spanned = min(max(columns, 1), maxColumns) - 1
	text := s.rest[:argumentLength(s.rest, '{')]
	if s.spanned > 0 && strings.ContainsAny(text, "0123456789") {
		s.write(`\multicolumn `)
	}
}

func (s *latexSplitter) endCell() {
	s.cells = append(s.cells, strings.Join(strings.Fields(s.cell.String()), " "))
	s.cells = append(s.cells, make([]string, s.spanned)...)
	s.cell.Reset()
	s.spanned = 0
}

// endRow adds the current row. Text outside the table, such as a caption, is a row with an error.
func (s *latexSplitter) endRow() {
	s.endCell()
	if s.rowLine >= 0 {
		row := newRow(s.lines[s.rowLine], s.cells)
		if !s.inTable {
			row = Row{Line: row.Line, Err: Expected(s.cells[0], "only the tabular, or a comment")}
		}
		s.rows = append(s.rows, row)
	}
	s.cells = nil
	s.rowLine = -1
}
