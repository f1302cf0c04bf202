package history

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"raftarium/internal/plaintext/notation"
)

// call is an operation whose words are still to be parsed.
type call struct {
	line   notation.Line
	client string // "" in a diagram's row without a label
	times  interval
	words  []word            // from the operation's column
	parts  [columnCount]word // from the columns of the key, the values and the result
}

// source is a history's text, split into its parts. It's the same for all readings.
type source struct {
	calls     []call
	initials  []notation.Line // each Text is without a spreadsheet's padding
	keysNone  bool            // the text has the line `keys none`
	isDiagram bool
	title     notation.Line // the zero value if there is none
	notes     []string
	unread    []UnreadLine
}

const (
	wordPattern       = `(?:"[^"]*"|[^\s=,;:|()"]+)`
	assignmentPattern = `(?:` + wordPattern + ` *= *)+` + wordPattern + `(?: v\d+)?`
)

var (
	keysNoneLine = regexp.MustCompile(`^(?i)keys\s+none$`)
	// initialLinePattern matches the start of "initial x 0", and all of "x = y = 0, z = 1".
	initialLinePattern = regexp.MustCompile(`^(?:[Ii]nitial\s|` + assignmentPattern + `(?:[, ]+` + assignmentPattern + `)*$)`)
)

func newSource(lines []notation.Line) *source {
	s := &source{unread: notation.Damaged(lines)}
	first := notation.FirstStatement(lines)
	var rows []notation.Line
	for i, line := range lines {
		switch bare := line.Bare(); {
		case keysNoneLine.MatchString(bare):
			s.keysNone = true
		case initialLinePattern.MatchString(bare):
			line.Text = bare
			s.initials = append(s.initials, line)
		case i == first && line.TitleWord() != "" && !isVerb(line.TitleWord()):
			s.title = line
		default:
			rows = append(rows, line)
		}
	}

	if s.isDiagram = isDiagram(rows); s.isDiagram {
		s.readDiagram(rows)
	} else {
		s.readTable(rows)
	}
	return s
}

// isDiagram reports whether at least as many lines have the form of a diagram's row as of a table's.
func isDiagram(lines []notation.Line) bool {
	if !slices.ContainsFunc(lines, func(l notation.Line) bool { return isDiagramRow(l.Text) }) {
		return false
	}
	lead := 0
	for _, line := range lines {
		if isDiagramRow(line.Text) {
			lead++
		} else if isTableRow(line.Text) {
			lead--
		}
	}
	return lead >= 0
}

func (s *source) readTable(lines []notation.Line) {
	var format notation.Format
	if i := slices.IndexFunc(lines, isHeading); i >= 0 {
		format = notation.FormatOf(lines[i : i+1])
	}
	if byMajority := notation.FormatOf(lines); format == 0 || byMajority == notation.LaTeX {
		format = byMajority
	}
	rows := slices.DeleteFunc(format.Split(lines), notation.Row.IsEmpty)

	t := tableReader{columns: usualColumns}
	for i, row := range rows {
		isTitle := i == 0 && s.title.Number == 0 && row.IsLoneCell() && len(rows) > 1 && isHeading(rows[1].Line)
		if isTitle {
			s.title = row.Line
			continue
		}
		if !t.hasHeading && len(s.calls) == 0 {
			if ok, err := t.readHeading(row); ok {
				s.refuseIf(row.Line, err)
				continue
			}
		}

		c, err := t.readRow(row)
		if !s.refuseIf(row.Line, cmp.Or(format.CheckComment(row), err)) {
			s.calls = append(s.calls, c)
		}
	}
}

func (s *source) readDiagram(lines []notation.Line) {
	d := diagram{lineOf: map[string]int{}}
	for _, row := range notation.Plain.Split(lines) {
		if !row.IsEmpty() {
			s.refuseIf(row.Line, d.readRow(row.Line))
		}
	}
	s.calls = d.calls
	s.notes = d.notes
	s.unread = append(s.unread, d.checkWidths()...)
}

// refuseIf records the line as unread if err isn't nil, and reports whether it did.
func (s *source) refuseIf(line notation.Line, err error) bool {
	if err != nil {
		s.unread = append(s.unread, line.Unread(err))
	}
	return err != nil
}

// titleText returns the title without its padding, or "".
func (s *source) titleText() string { return strings.TrimLeft(s.title.Bare(), ",;\t") }
