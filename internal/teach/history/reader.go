package history

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"unicode"
)

// Each line is a table row, a diagram row, an initial value or prose. Prose is allowed only above and below the
// operations. Line numbers start at 1.

const syntaxExamples = "`c1 0 4 put x 1` (client, start, end, operation) or `C1: |-Wx1-|`"

// reader parses a history line by line under one reading. Its sub-readers all add to the same History.
type reader struct {
	history   *History
	options   reading
	intervals map[int]interval // written times, keyed by line number

	operations *operationReader
	diagram    diagramReader
	initials   initialReader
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
		initials:   initialReader{history: h, keyless: options.keyless},
	}
}

// readAll parses the lines. The caller validates the history as a whole.
func (r *reader) readAll(all []string) (*History, error) {
	for i, line := range all {
		before := len(r.history.Ops)
		if err := r.readLine(i+1, line); err != nil {
			return nil, fmt.Errorf("line %d: %w", i+1, err)
		}
		if len(r.history.Ops) > r.options.opLimit {
			return nil, fmt.Errorf("line %d: a history can have at most %d operations", i+1, r.options.opLimit)
		}
		if n, found := r.textBelowFirstOperation(); found && len(r.history.Ops) > before {
			// Text between operations may be a malformed operation, or the title of a second history.
			return nil, fmt.Errorf("line %d: %w", n, notAnOperation(all[n-1]))
		}
	}
	if len(r.history.Ops) == 0 {
		return nil, errors.New("no operations were found: write each one like " + syntaxExamples)
	}

	if !r.history.Diagram {
		if err := setTimes(r.history, r.intervals); err != nil {
			return nil, err
		}
	}

	// Now that we know the clients and keys, take another look at the ignored lines.
	nameUnlabelledRows(r.history.Ops)
	r.history.Clients, r.history.Keys = listClientsAndKeys(r.history.Ops)
	for _, n := range r.history.ignoredLines {
		if beginsWithClient(r.history.Clients, all[n-1]) {
			return nil, fmt.Errorf("line %d: %w", n, notAnOperation(all[n-1]))
		}
	}
	r.initials.readAssignments(all)
	return r.history, cmp.Or(r.operations.checkWordlikeForms(), r.operations.checkErrorResults())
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
	return fmt.Errorf("found %s, but expected an operation like %s. If this is a comment, begin it with #", quoteExcerpt(strings.TrimSpace(line)), syntaxExamples)
}

// readLine adds a line's operations or initial values, or records it in ignoredLines.
func (r *reader) readLine(number int, line string) error {
	if len(line) > maxLine {
		return fmt.Errorf("a line can have at most %d bytes", maxLine)
	}
	words, quotesClosed := cells(line)
	onlyComment := (len(words) == 0 && quotesClosed) || strings.HasPrefix(strings.TrimSpace(line), "//")
	if onlyComment || !strings.ContainsFunc(line, alphanumeric) || declaresKeyless(line) {
		return nil
	}
	if err := checkCharacters(line, words); err != nil {
		return err
	}
	if err := checkTimeNotation(line); err != nil {
		return err
	}

	saysInitial := wordAt(words, 0).isAnyOf(initialWords)
	switch {
	case saysInitial && isChainedAssignment(line): // "Initially x = y = 0" waits for readAssignments, which knows the keys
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
			"remove other columns, and any spaces inside a name or a number", quoteExcerpt(client))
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
	return r.operations.addOperation(o, words[operationColumn:])
}

var errTableAndDiagram = errors.New("a history must be either a table or a diagram, not both, because their times have different units")

// checkCharacters rejects control characters, and half-open intervals, whose brackets the tokenizer would silently
// drop.
func checkCharacters(line string, words []word) error {
	if strings.ContainsFunc(line, func(c rune) bool { return unicode.IsControl(c) && !unicode.IsSpace(c) }) {
		return fmt.Errorf("%s has a control character: save the file as plain text", quoteExcerpt(line))
	}
	if isHalfOpen(line) && isTableRow(words) {
		return errors.New("an interval must include both ends: write [0,2) like `c1 0 1.999 put x 1`. " +
			"Make sure that no other time in the history lies between 1.999 and 2")
	}
	return nil
}
