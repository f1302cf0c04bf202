package logrows

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

var (
	beginsEnvironment = regexp.MustCompile(`(?m)^[^#%\n]*\\begin *\{`)
	// latexComment matches a comment after its first group. A # begins one too, unless it fills a cell, or is a
	// parameter such as #1 in a definition.
	latexComment = regexp.MustCompile(`(?m)(^|[^\\]|\\\\)(%.*|#([^ \t\d&\n].*|[ \t]+[^ \t&\n].*|[ \t]*$))|^#\d.*`)
	commandName  = regexp.MustCompile(`^([a-zA-Z]+|(?s:.)|)`)
)

// latexReader converts LaTeX to rows. It reads `S1 & 1 & 2 \\ \hline` as "|S1 | 1 | 2|". In a table, only the double
// backslash or the end of the table ends a row, so a row may span lines or share one. Elsewhere each line is a row.
type latexReader struct {
	source string // without comments
	rest   string // the unread suffix of source

	inTable  bool
	nested   int   // the tables that are open inside a cell, where they only arrange its lines
	depth    int   // the braces that are open in the table; a double backslash inside them only breaks a cell's line
	tableTop int   // the index in rows of the latest table's first row, or -1
	noTable  error // names the first environment, in case none is a table

	rows       []row
	rulesBelow map[int]int // counts the horizontal rules below a row, by its index in rows
	draft      latexDraft
	err        error // the first error
}

// latexDraft is the current row so far.
type latexDraft struct {
	text    []byte
	line    int   // where its text begins, or 0
	merged  bool  // a cell spans several columns or rows
	unknown error // for its first unknown command
}

// latexRows parses text that contains a LaTeX tabular.
func latexRows(text string) ([]row, error) {
	source := latexComment.ReplaceAllString(text, "$1")
	l := latexReader{source: source, rest: source, tableTop: -1, rulesBelow: map[int]int{}}
	for l.rest != "" && l.err == nil {
		l.readToken()
	}
	l.endRow()
	if l.tableTop < 0 {
		return nil, cmp.Or(l.err, l.noTable)
	}

	// A rule sets the first row apart, as in Markdown, unless the next row has as many.
	if l.tableTop < len(l.rows) {
		l.rows[l.tableTop].aboveTableRule = l.rulesBelow[l.tableTop] > l.rulesBelow[l.tableTop+1]
	}
	return l.rows, l.err
}

func (l *latexReader) line() int {
	return 1 + strings.Count(l.source[:len(l.source)-len(l.rest)], "\n")
}

func (l *latexReader) write(text string) {
	if l.draft.line == 0 && strings.TrimSpace(text) != "" {
		l.draft.line = l.line()
	}
	l.draft.text = append(l.draft.text, text...)
}

// skip consumes arguments of the given kinds, and returns the last.
func (l *latexReader) skip(kinds string) (last string) {
	for _, kind := range kinds {
		last, l.rest = cutArgument(l.rest, kind)
	}
	return last
}

func (l *latexReader) readToken() {
	character := l.rest[:1]
	l.rest = l.rest[1:]
	switch {
	case character == `\`:
		name := commandName.FindString(l.rest)
		l.rest = strings.TrimPrefix(l.rest[len(name):], "*")
		l.readCommand(name)
	case character == "{":
		l.depth++
	case character == "}":
		l.depth--
		if strings.HasPrefix(l.rest, "{") { // two arguments, as in \diagbox{Server}{Index}
			l.write(" ")
		}
	case character == "&":
		l.write("|")
	case character == "\n" && !l.inTable:
		l.endRow()
	case character == "~":
		l.write(" ")
	case character == "^" && strings.HasPrefix(strings.TrimPrefix(l.rest, "{"), "*"): // a raised asterisk is still an asterisk
	case character != "$":
		l.write(character)
	}
}

func (l *latexReader) readCommand(name string) {
	switch name {
	case `\`, "tabularnewline":
		l.skip("+")
		if l.inTable && (l.depth > 0 || l.nested > 0) {
			l.write(" ")
		} else {
			l.endRow()
		}
	case "hline", "midrule":
		l.skip("+")
		l.rulesBelow[len(l.rows)-1]++
	case "begin":
		l.beginEnvironment()
	case "end":
		l.endEnvironment()
	case "multicolumn":
		l.readMergedCell(name, l.skip("{"), "{")
	case "multirow":
		l.readMergedCell(name, l.skip("[{"), "{[")
	case "captionof":
		l.skip("{")
		l.readCaption()
	case "caption", "section", "subsection", "subsubsection", "paragraph", "title":
		l.readCaption()
	default:
		l.readLayoutCommand(name)
	}
}

// readLayoutCommand handles a command from latexCommands, or records that it's unknown.
func (l *latexReader) readLayoutCommand(name string) {
	c, known := findLatexCommand(name)
	text := string(l.draft.text)
	followsWord := l.inTable && hasLetter(text[strings.LastIndex(text, "|")+1:])
	isEscapedSpace := strings.TrimSpace(name) == ""
	isArrow := name == "to" || strings.HasSuffix(name, "arrow")
	switch {
	case known:
		l.skip(c.skipped)
		l.write(c.text)
	case isEscapedSpace, followsWord && isArrow: // "Index \to"
		l.write(" ")
	default:
		inName := followsWord && !strings.Contains(text, "|") && highestServer(text) == 0 // "Leader \star"
		inRemark := strings.Count(text, "(") > strings.Count(text, ")")                   // "1 (x \gets 2)"
		if l.draft.unknown == nil && !inRemark && !inName {
			l.draft.unknown = l.unsupported(`\` + name)
		}
		l.write(`\` + name)
	}
}

func (l *latexReader) unsupported(command string) error {
	return &Error{l.line(), fmt.Errorf("the LaTeX command %.40s isn't supported: "+
		"write a plain tabular with one term in each cell, like `S1 & 1 & 1 & 2 \\\\`", command)}
}

// beginEnvironment starts a table, or skips a wrapper such as \begin{minipage}[t]{5cm}.
func (l *latexReader) beginEnvironment() {
	name := l.skip("{")
	if arguments, isTable := tableArguments[name]; isTable {
		l.skip(arguments)
		if l.inTable {
			l.nested++
			return
		}
		l.endRow()
		l.inTable = true
		l.depth = 0
		l.tableTop = len(l.rows)
		return
	}

	if l.noTable == nil || !inList(name, "table center figure document") { // the innermost is meant to be the table
		l.noTable = l.unsupported(`\begin{` + name + "}")
	}
	for strings.IndexAny(l.rest, "[{") == 0 {
		before := l.rest
		l.skip(l.rest[:1])
		if l.rest == before { // the bracket isn't closed
			return
		}
	}
}

func (l *latexReader) endEnvironment() {
	_, isTable := tableArguments[l.skip("{")]
	switch {
	case isTable && l.nested > 0:
		l.nested--
	case isTable:
		l.endRow()
		l.inTable = false
	}
}

// readMergedCell reads a \multicolumn or \multirow up to its text. A term mustn't span several cells, because it could
// mean one entry or several.
func (l *latexReader) readMergedCell(name, count, otherArguments string) {
	l.skip(otherArguments)
	if strings.TrimSpace(count) == "1" {
		return
	}
	content, _ := cutArgument(l.rest, '{')
	text := plainText(content)
	if hasDigit(text) && !hasLetter(text) && l.draft.unknown == nil {
		l.draft.unknown = l.unsupported(`\` + name + " around a term")
	}
	l.draft.merged = true
}

// readCaption adds a caption as a row of its own, which is never a log.
func (l *latexReader) readCaption() {
	line := l.line()
	if r := newRow(plainText(l.skip("[{"))); r.trimmed != "" {
		r.line = line
		r.isCaption = true
		l.rows = append(l.rows, r)
	}
}

// plainText returns LaTeX source without its layout commands, on one line.
func plainText(source string) string {
	l := latexReader{source: source, rest: source, inTable: true, depth: len(source), rulesBelow: map[int]int{}}
	for l.rest != "" {
		l.readToken()
	}
	return strings.Join(strings.Fields(string(l.draft.text)), " ")
}

// endRow turns the draft into a row. Outside the table, an unknown command can't affect the logs, so its line is
// ignored like a caption.
func (l *latexReader) endRow() {
	draft := l.draft
	l.draft = latexDraft{}
	text := strings.Join(strings.Fields(string(draft.text)), " ")
	if text == "" || (!l.inTable && isTableRule(text, 0)) {
		return
	}

	r := newRow(text)
	r.isCaption = draft.unknown != nil
	if l.inTable {
		l.err = cmp.Or(l.err, draft.unknown)
		r = newRow("|" + text + "|")
	}
	if l.inTable && draft.merged && l.tableTop == len(l.rows) && !r.isNumeric() && !r.saysEmpty() {
		// This row only names groups of columns, as in `Server & \multicolumn{3}{c}{Log index}`.
		r = newRow(strings.Join(slices.DeleteFunc(strings.Split(text, "|"), isEmpty), "  "))
		r.isCaption = true
		l.tableTop++
	}
	r.line = draft.line
	l.rows = append(l.rows, r)
}
