package history

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"sort"
	"strconv"
	"strings"
	"unicode"

	"raftarium/internal/plaintext"
)

// Each line is a table's heading or row, a diagram's row, an initial value, a comment, or else unread (see unread.go).
// Line numbers start at 1.

const syntaxExamples = "`c1 0 4 put x 1` (client, start, end, operation) or `C1: |-Wx1-|`"

// statement is a line that is neither blank, a comment nor a ruler.
type statement struct {
	line int
	text string
}

// codeFence matches a line that opens or closes a block of code in Markdown.
var codeFence = regexp.MustCompile("^\\s*(```|~~~)[a-z]*\\s*$")

// statementsOf skips blank lines, comments, code fences, and rulers such as "|---|---|" or ";;;".
func statementsOf(all []string) (statements []statement) {
	isContent := func(r rune) bool {
		return !unicode.IsSpace(r) && !isStroke(r) && !isBar(r) && !strings.ContainsRune(",;:+`", r)
	}
	for i, line := range all {
		code, _, isComment := strings.Cut(line, "#")
		if isComment {
			code = strings.TrimSuffix(code, `"`) // a spreadsheet quotes a comment that has commas
		}
		if strings.ContainsFunc(code, isContent) && !codeFence.MatchString(code) {
			statements = append(statements, statement{i + 1, line})
		}
	}
	return statements
}

// reader parses a history line by line under one reading. Its sub-readers all add to the same History.
type reader struct {
	history   *History
	options   reading
	intervals map[int]interval // written times, keyed by line number
	heading   heading          // the zero value until the table's heading is read
	others    []statement      // neither rows nor a heading; they wait until the keys are known
	doubtful  []int            // the indexes in Ops of rows that could be sentences, such as "At 10:30 we start"

	operations *operationReader
	diagram    diagramReader
}

func newReader(options reading) *reader {
	h := &History{initial: map[string]state{}}
	operations := &operationReader{history: h, options: options}
	return &reader{
		history:    h,
		options:    options,
		intervals:  map[int]interval{},
		operations: operations,
		diagram:    diagramReader{history: h, widths: options.widths, operations: operations},
	}
}

// readAll parses the lines. The caller validates the history as a whole.
func (r *reader) readAll(all []string) (*History, error) {
	h := r.history
	statements := statementsOf(all)
	if err := r.readRows(statements); err != nil {
		return nil, err
	}
	if len(h.Ops) == 0 {
		return nil, errors.New("no operations were found. Each one needs its start and end: write it like " + syntaxExamples)
	}
	if !h.Diagram {
		if err := setTimes(h, r.intervals); err != nil {
			return nil, err
		}
	}

	nameUnlabelledRows(h.Ops)
	h.Unread = append(h.Unread, unreadLabels(h.Ops)...)
	h.Unread = append(h.Unread, unreadDoubtfulRows(h.Ops, r.doubtful, all)...)
	h.Clients, h.Keys = listClientsAndKeys(h.Ops)
	for _, s := range r.others {
		r.readOther(s, statements)
	}
	for i, line := range all {
		if err := plaintext.CheckPrintable(line); err != nil {
			h.Unread = append(h.Unread, UnreadLine{i + 1, line, err.Error()})
		}
	}
	sort.SliceStable(h.Unread, func(a, b int) bool { return h.Unread[a].Line < h.Unread[b].Line })
	return h, cmp.Or(r.operations.checkWordlikeForms(), r.operations.checkErrorResults())
}

// readRows reads the operations. Its error explains the first mistake, and names the other rows that have one.
func (r *reader) readRows(statements []statement) (mistake error) {
	var laterMistakes []string
	for _, s := range statements {
		err := r.readLine(s)
		switch {
		case len(r.history.Ops) > r.options.opLimit:
			return fmt.Errorf("line %d: a history can have at most %d operations", s.line, r.options.opLimit)
		case err != nil && mistake == nil:
			mistake = fmt.Errorf("line %d: %w", s.line, err)
		case err != nil:
			laterMistakes = append(laterMistakes, strconv.Itoa(s.line))
		}
	}
	if laterMistakes != nil {
		return fmt.Errorf("%w. Also check line %s", mistake, joinWords(laterMistakes, "and", 8))
	}
	return mistake
}

// readLine adds a row's operations. It puts any line but a row or a heading aside.
func (r *reader) readLine(s statement) error {
	if len(s.text) > maxLine {
		return fmt.Errorf("a line can have at most %d bytes", maxLine)
	}
	if declaresKeyless(s.text) {
		return nil
	}
	if heading, ok := parseHeading(s.text); ok && r.heading.columns == nil && len(r.history.Ops) == 0 {
		r.heading = heading
		return nil
	}

	row, fits := r.heading.arrange(s.text)
	if !fits || beginsWithInitial(s.text) || beginsWithMarks(s.text) {
		r.others = append(r.others, s)
		return nil
	}
	row = withTimesFirst(row)
	if err := checkTimeNotation(row); err != nil {
		return err
	}

	words, _ := cells(row)
	switch {
	case isTableRow(words) && !beginsWithDrawing(row): // "c1 0 4 put x 1"
		if r.history.Diagram {
			return errTableAndDiagram
		}
		return r.readTableRow(s.line, row)

	case isDiagramRow(s.text): // "C1: |-Wx1-|"
		if len(r.history.Ops) > 0 && !r.history.Diagram {
			return errTableAndDiagram
		}
		r.history.Diagram = true
		return r.diagram.readRow(s.line, s.text)
	}
	r.others = append(r.others, s)
	return nil
}

// readOther reads a line that isn't a row as initial values or as the title. If it's neither, it's unread.
func (r *reader) readOther(s statement, all []statement) {
	h := r.history
	var hint string
	switch {
	case beginsWithInitial(s.text) || parseAssignments(s.text) != nil:
		err := initialReader{h}.read(s)
		if err == nil {
			return
		}
		hint = err.Error()
	case s == all[0] && isTitle(all):
		h.Title = strings.TrimSpace(withoutComment(s.text))
		h.noteReading("line %d is read as a title: %s.", s.line, quoteExcerpt(h.Title))
		return
	case resemblesHeading(s.text):
		hint = "a table has one heading, and its columns are client, start, end, operation, key, value and result"
	case r.heading.isReordered():
		hint = "a row needs one cell for each column of the heading"
	}
	h.Unread = append(h.Unread, UnreadLine{s.line, s.text, hint})
}

// readTableRow reads CLIENT START END OPERATION.
func (r *reader) readTableRow(number int, line string) error {
	words, quotesClosed := cells(line)
	if isHalfOpen(line) { // the tokenizer would drop the brackets
		return errors.New("an interval must include both ends: write [0,2) like `c1 0 1.999 put x 1`. " +
			"Make sure that no other time in the history lies between 1.999 and 2")
	}
	if !quotesClosed {
		return errQuote
	}
	if err := checkTimeFormat(line, words); err != nil {
		return err
	}
	client := words[clientColumn].text
	if isTime(wordAt(words, operationColumn)) {
		return fmt.Errorf("found more than two numbers after the client %s, but expected a start and an end, like `c1 0 4.5 put x 1`: "+
			"remove other columns, and any spaces inside a name or a number, or end the name with a colon, like `Client 1:`", quoteExcerpt(client))
	}

	times, err := readInterval(words[startColumn], words[endColumn])
	if err != nil {
		return err
	}
	r.intervals[number] = times

	o := Op{Line: number, Client: client} // setTimes fills in the times later
	if times.pending {
		o.End = Never
	}

	// Parentheses directly after the verb, or in a comment, aren't a remark.
	code, _, _ := strings.Cut(line, " #")
	operation, remark := cutRemark(code)
	shorter, _ := cells(operation)
	verb := wordAt(words, operationColumn)
	if remark != "" && (len(shorter) > operationColumn+1 || isShortForm(verb)) {
		return r.operations.addWithRemark(o, remark, shorter[min(operationColumn, len(shorter)):], words[operationColumn:])
	}

	err = r.operations.addOperation(o, words[operationColumn:])
	if err == nil && isShortForm(verb) && isLettersOnly(verb.text) && verb.text == strings.ToLower(verb.text) {
		r.doubtful = append(r.doubtful, len(r.history.Ops)-1)
	}
	return err
}

var errTableAndDiagram = errors.New("a history must be either a table or a diagram, not both, because their times have different units")
