package history

import (
	"errors"
	"fmt"
	"strings"
	"unicode"
)

// This file sorts each line of a history into one of four kinds: a row of a table, a row of a diagram, an initial
// value, or other text. Other text may stand only above and below the operations. Line numbers count from 1.

const bothForms = "`c1 0 4 put x 1` (client, start, end, operation) or `C1: |-Wx1-|`"

// reader collects a history line by line, in one reading. Its parts add to the same history.
type reader struct {
	history   *History
	how       reading
	intervals map[int]interval // the times of a table's rows as they are written, by line

	operations *operationReader
	diagram    diagramReader
	initials   initialReader
}

func newReader(how reading) *reader {
	h := &History{initial: map[string]state{}}
	operations := &operationReader{history: h, how: how}
	return &reader{
		history:    h,
		how:        how,
		intervals:  map[int]interval{},
		operations: operations,
		diagram:    diagramReader{history: h, widths: how.widths, operations: operations},
		initials:   initialReader{history: h, keyless: how.keyless},
	}
}

// readAll reads the lines, without the checks of the whole history.
func (r *reader) readAll(all []string) (*History, error) {
	for i, line := range all {
		before := len(r.history.Ops)
		if err := r.readLine(i+1, line); err != nil {
			return nil, fmt.Errorf("line %d: %w", i+1, err)
		}
		if len(r.history.Ops) > r.how.opLimit {
			return nil, fmt.Errorf("line %d: a history has at most %d operations", i+1, r.how.opLimit)
		}
		if n, found := r.textBelowFirstOperation(); found && len(r.history.Ops) > before {
			// Text between operations may be a damaged operation, or the title of a second history.
			return nil, fmt.Errorf("line %d: %w", n, notAnOperation(all[n-1]))
		}
	}
	if len(r.history.Ops) == 0 {
		return nil, errors.New("there is no operation: write each like " + bothForms)
	}

	if !r.history.Diagram {
		if err := setTimes(r.history, r.intervals); err != nil {
			return nil, err
		}
	}

	// The names of the clients and keys show which of the ignored lines matter after all.
	nameUnlabelledRows(r.history.Ops)
	r.history.Clients, r.history.Keys = listClientsAndKeys(r.history.Ops)
	for _, n := range r.history.ignoredLines {
		if beginsWithClient(r.history.Clients, all[n-1]) {
			return nil, fmt.Errorf("line %d: %w", n, notAnOperation(all[n-1]))
		}
	}
	r.history.lateAssignment = r.initials.readAssignments(all, r.how.assignsBelow)
	return r.history, r.operations.checkWordlikeForms()
}

// textBelowFirstOperation returns the number of the last ignored line, if an operation precedes it.
func (r *reader) textBelowFirstOperation() (number int, found bool) {
	if len(r.history.Ops) == 0 || len(r.history.ignoredLines) == 0 {
		return 0, false
	}
	last := r.history.ignoredLines[len(r.history.ignoredLines)-1]
	return last, last > r.history.Ops[0].Line
}

func notAnOperation(line string) error {
	return fmt.Errorf("found %s, but expected an operation like %s. Begin a remark with #", quoteStart(strings.TrimSpace(line)), bothForms)
}

// readLine adds the operations or the initial values of a line, or lists it in ignoredLines.
func (r *reader) readLine(number int, line string) error {
	if len(line) > maxLine {
		return fmt.Errorf("a line has at most %d bytes", maxLine)
	}
	words, quotesClosed := cells(line)
	onlyComment := (len(words) == 0 && quotesClosed) || strings.HasPrefix(strings.TrimSpace(line), "//")
	if onlyComment || !strings.ContainsFunc(line, alphanumeric) || declaresKeyless(line) {
		return nil
	}
	if err := checkCharacters(line, words); err != nil {
		return err
	}
	if text := isoTimeOfRow(line); text != "" {
		return fmt.Errorf("the time %s is in ISO format, which isn't supported: write each time as one number, "+
			"such as a Unix time, like `c1 1735729200 1735729200.5 put x 1`", quoteStart(text))
	}

	saysInitial := wordAt(words, 0).isAnyOf(initialWords)
	switch {
	case saysInitial && isChain(line): // "Initially x = y = 0" waits for readAssignments, which knows the keys
		r.history.ignoredLines = append(r.history.ignoredLines, number)
		return nil

	case saysInitial && quotesClosed: // "initial x 0"
		return r.initials.readInitial(words[1:])

	case isTableRow(words): // "c1 0 4 put x 1"
		if len(r.history.Ops) > 0 && r.history.Diagram {
			return errTableAndDiagram
		}
		if !quotesClosed {
			return errQuote
		}
		return r.readTableRow(number, line, words)

	case isDiagramRow(line): // "C1: |-Wx1-|"
		if len(r.history.Ops) > 0 && !r.history.Diagram {
			return errTableAndDiagram
		}
		r.history.Diagram = true
		return r.diagram.readRow(number, line)
	}

	isTableHeading, err := checkProse(line)
	if err == nil && !isTableHeading {
		r.history.ignoredLines = append(r.history.ignoredLines, number)
	}

	return err
}

// readTableRow reads CLIENT START END OPERATION.
func (r *reader) readTableRow(number int, line string, words []word) error {
	if err := checkTimeFormat(line, words); err != nil {
		return err
	}
	client := words[clientColumn].text
	if isTime(wordAt(words, operationColumn)) {
		return fmt.Errorf("found more than two numbers after the client %s, but expected a start and an end, like `c1 0 4.5 put x 1`: "+
			"remove other columns, and blanks in a name", quoteStart(client))
	}

	times, err := readInterval(words[startColumn], words[endColumn])
	if err != nil {
		return err
	}
	r.intervals[number] = times

	o := Op{Line: number, Client: client} // setTimes completes it
	if times.pending {
		o.End = Never
	}
	return r.operations.addOperation(o, words[operationColumn:])
}

var errTableAndDiagram = errors.New("a history is either a table or a diagram, because their times have different units")

// checkCharacters refuses control characters, and brackets whose meaning the words of the line would lose.
func checkCharacters(line string, words []word) error {
	if strings.ContainsFunc(line, func(c rune) bool { return unicode.IsControl(c) && !unicode.IsSpace(c) }) {
		return fmt.Errorf("%s has a control character: save the file as plain text", quoteStart(line))
	}
	if isHalfOpen(line) && isTableRow(words) {
		return errors.New("an interval must include both ends: write [0,2) like `c1 0 1.9 put x 1`")
	}
	return nil
}
