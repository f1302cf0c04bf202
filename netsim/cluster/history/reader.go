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

// reader collects a history line by line.
type reader struct {
	*History
	reading
	wordlikeForms []wordlikeForm
	intervals     map[int]interval // the times of a table's rows as they are written, by line
}

func (how reading) newReader() *reader {
	return &reader{History: &History{initial: map[string]state{}}, reading: how, intervals: map[int]interval{}}
}

// readOperations reads the lines, without the checks of the whole history.
func (how reading) readOperations(all []string) (*History, error) {
	r := how.newReader()
	for i, line := range all {
		before := len(r.Ops)
		if err := r.readLine(i+1, line); err != nil {
			return nil, fmt.Errorf("line %d: %w", i+1, err)
		}
		if len(r.Ops) > how.opLimit {
			return nil, fmt.Errorf("line %d: a history has at most %d operations", i+1, how.opLimit)
		}
		if n, found := r.textBelowFirstOperation(); found && len(r.Ops) > before {
			// Text between operations may be a damaged operation, or the title of a second history.
			return nil, fmt.Errorf("line %d: %w", n, notAnOperation(all[n-1]))
		}
	}
	if len(r.Ops) == 0 {
		return nil, errors.New("there is no operation: write each like " + bothForms)
	}

	if !r.Diagram {
		if err := setTimes(r.History, r.intervals); err != nil {
			return nil, err
		}
	}

	// The names of the clients and keys show which of the ignored lines matter after all.
	r.nameUnlabelledRows()
	r.listClientsAndKeys()
	for _, n := range r.ignoredLines {
		if r.beginsWithClient(all[n-1]) {
			return nil, fmt.Errorf("line %d: %w", n, notAnOperation(all[n-1]))
		}
	}
	r.lateAssignment = r.readAssignments(all, how.assignsBelow)
	return r.History, r.checkWordlikeForms()
}

// textBelowFirstOperation returns the number of the last ignored line, if an operation precedes it.
func (r *reader) textBelowFirstOperation() (number int, found bool) {
	if len(r.Ops) == 0 || len(r.ignoredLines) == 0 {
		return 0, false
	}
	last := r.ignoredLines[len(r.ignoredLines)-1]
	return last, last > r.Ops[0].Line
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

	saysInitial := wordAt(words, 0).isAnyOf(initialWords)
	switch {
	case saysInitial && isChain(line): // "Initially x = y = 0" waits for readAssignments, which knows the keys
		r.ignoredLines = append(r.ignoredLines, number)
		return nil

	case saysInitial && quotesClosed: // "initial x 0"
		return r.readInitial(words[1:])

	case isTableRow(words): // "c1 0 4 put x 1"
		if len(r.Ops) > 0 && r.Diagram {
			return errTableAndDiagram
		}
		if !quotesClosed {
			return errQuote
		}
		return r.readTableRow(number, line, words)

	case isDiagramRow(line): // "C1: |-Wx1-|"
		if len(r.Ops) > 0 && !r.Diagram {
			return errTableAndDiagram
		}
		r.Diagram = true
		return r.readDiagramRow(number, line)
	}
	return r.readProse(number, line)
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
