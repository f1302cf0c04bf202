package script

import (
	"errors"
	"fmt"
	"strings"

	"raftarium/netsim/cluster/internal/logrows"
	"raftarium/raft"
)

// Users may write given logs as rows, such as "S1: [1,1,2]", instead of the header line "log s1 1 1 2".
// Rows can stand among the header lines of a scenario, or make up a whole file, which is then called a
// picture. Package logrows reads the rows, and this file turns them into a scenario.

// isHeader reports whether a line is a valid header line, as it is or in its standard form.
func isHeader(line string) bool {
	f := file{Scenario: Scenario{Config: DefaultConfig()}}
	if f.parseLine(line, true) == nil {
		return f.reading.name != ""
	}
	form, ambiguous := standard(line, inFile)
	return ambiguous == nil && form.changed() && f.parseLine(string(form.text), true) == nil && f.reading.name != ""
}

// logLine returns the header line for a row such as "S1: [1,1,2]". For a valid header line and for
// a line that is no row, it returns "".
func logLine(line string) (string, *Error) {
	row, err := logrows.Line(line)
	hasRowPunctuation := strings.ContainsAny(line, "[(|:")
	plainLogLine := (strings.HasPrefix(line, "log ") || strings.HasPrefix(line, "log\t")) && !strings.ContainsAny(line, "[(")
	switch {
	case row.ID == raft.None && err == nil, isHeader(line):
		return "", nil
	case err == nil:
		return fmt.Sprintf("log %v %s", row.ID, strings.Trim(fmt.Sprint(row.Log), "[]")), nil
	case errors.Is(err, logrows.ErrLabel):
	case plainLogLine, !hasRowPunctuation && !errors.Is(err, logrows.ErrHole):
		return "", nil // the parser has the better error
	}
	return "", &Error{Column: 1, Want: err.Error()}
}

// readRow reads the header line for a row, and the row's current term.
func (f *file) readRow(line, header string) *Error {
	if words := strings.Fields(line); !strings.EqualFold(words[0], "log") {
		// Pad with empty lines, so that errors about f.rows have the line numbers of the file.
		f.rows += strings.Repeat("\n", f.line-1-strings.Count(f.rows, "\n")) + line + "\n"
	}
	err := f.read(header)
	if row, _ := logrows.Line(line); err == nil && row.HasTerm {
		err = f.read(fmt.Sprintf("term %v %d", row.ID, row.Term))
	}
	if err != nil {
		err.Column = 1
	}
	return err
}

// endRows refuses rows such as "S1: 1 1" that have another meaning without the other lines of the file.
func (f *file) endRows() {
	if f.rows == "" || len(f.errs.List) > 0 {
		return
	}
	err := &Error{File: f.Source.Name, Line: strings.Count(f.rows, "\n"), Column: 1}
	picture, readErr := logrows.Read(f.rows)
	if e, ok := errors.AsType[*logrows.Error](readErr); ok && errors.Is(e, logrows.ErrHole) {
		err.Line, err.Want = e.Line, e.Err.Error()
	} else if picture.Digits {
		err.Want = "digits without blanks can be one term or several: write `S1: 1 2`, or `S1: [12]`"
	}
	for _, id := range FirstServers(len(f.Config.Given.Logs)) {
		if !f.Set["servers"] && f.headerAt["log "+id.String()] == 0 && err.Want == "" {
			err.Want = fmt.Sprintf("the labels leave out server %d: for an empty log, write a row like `S%[1]d: -`", id)
		}
	}
	f.Set["servers"] = true
	if err.Want != "" {
		f.errs.add(err)
	}
}

// maxPictureLines leaves room for the rules of a table, and for a question.
const maxPictureLines = 4 * MaxServers

// isPicture reports whether a text can be a picture of logs: none of its lines begins like a line
// of a scenario.
func isPicture(text string) bool {
	if len(text) > logrows.MaxText || strings.Count(text, "\n") > maxPictureLines {
		return false
	}
	for line := range strings.Lines(text) {
		line = strings.TrimRight(line, "\n")
		l := lexer{line: line}
		first, second := l.next().lower(), l.next().lower()
		setting := lookup(headers, first) != nil && (first != "log" || isName(second))
		if first == "at" || setting || isHeader(line) {
			return false
		}
		if _, err := ParseStep(line); err == nil {
			return false
		}
	}
	return true
}

// picture reads a text that has only rows of terms. ok is false for any other text.
func (s Source) picture() (p logrows.Picture, ok bool, err error) {
	if !isPicture(s.Text) {
		return p, false, nil
	}
	p, err = logrows.Read(s.Text)
	if err != nil || p.Named { // a scenario with a misspelt first word has such rows too
		return p, logrows.Resembles(s.Text), err
	}
	return p, len(p.Logs) > 1, nil
}

// readPicture reads a file that has only rows of terms, as a cluster of these servers. It returns
// nil and no error for any other file.
func (s Source) readPicture() (*Scenario, error) {
	p, ok, err := s.picture()
	if !ok {
		return nil, nil
	}
	if e, placed := errors.AsType[*logrows.Error](err); placed {
		return nil, &Errors{List: []*Error{{File: s.Name, Line: e.Line, Column: 1, Want: e.Err.Error()}}}
	} else if err != nil {
		return nil, &Errors{List: []*Error{{File: s.Name, Line: 1, Column: 1, Want: err.Error()}}}
	}
	s.Text = strings.ToValidUTF8(s.Text, "\ufffd")
	sc := &Scenario{Config: DefaultConfig(), Set: map[string]bool{"servers": true, "log": true, "term": p.Terms != nil}, Source: s}
	sc.Config.Servers, sc.Config.Given = len(p.Logs), Given{Logs: p.Logs, Terms: p.Terms}
	if len(p.Down) > 0 {
		sc.Steps = []Step{{Action: crashOf(p.Down)}}
	}
	return sc, nil
}

// crashOf returns the action that stops some servers.
func crashOf(servers []raft.ID) Action { return Crash{Target{IDs: servers}} }

// rowFacts has the parts of a file's rows that a [Given] cannot hold.
type rowFacts struct {
	hole     string    // a sentence on the first hole in a log, or ""
	conflict string    // sentences on different commands in one entry, or ""
	leaders  []raft.ID // the servers with this label
	remarks  []string  // sentences on the reading of the rows

	isPicture bool // the file has only rows
}

// readRows returns the facts of a picture, or of the rows among the header lines of a scenario.
func (s Source) readRows() (facts rowFacts) {
	if p, ok, _ := s.picture(); ok {
		facts = rowFacts{conflict: p.Conflict, leaders: p.Leaders, remarks: p.Remarks, isPicture: true}
		if len(p.Down) > 0 {
			facts.remarks = append(facts.remarks, fmt.Sprintf("The run begins with `%v`.", crashOf(p.Down)))
		}
		return facts
	}
	var down []raft.ID
	var rows []logrows.Row
	for line := range strings.Lines(s.Text) {
		if strings.HasPrefix(line, "at ") {
			break
		}
		row, err := logrows.Line(strings.TrimRight(line, "\n"))
		if errors.Is(err, logrows.ErrHole) && facts.hole == "" {
			facts.hole = fmt.Sprintf("In the log of S%d, %v.", row.ID, err)
		}
		if row.Leader {
			facts.leaders = append(facts.leaders, row.ID)
		}
		if row.Down {
			down = append(down, row.ID)
		}
		facts.remarks = append(facts.remarks, row.Remarks...)
		if row.ID != raft.None {
			rows = append(rows, row)
		}
	}
	conflict, doubts := logrows.CompareCommands(rows)
	facts.conflict = conflict
	facts.remarks = append(facts.remarks, doubts...)
	// The steps of a scenario are the author's, and may have futures. So a label adds none.
	facts.remarks = append(facts.remarks, downRemarks(down)...)
	return facts
}

// rowRemarks returns the first hole in the given logs, or "", and sentences on the reading of their rows.
func (s *Scenario) rowRemarks() (hole string, remarks []string) {
	facts := s.Source.readRows()
	remarks = append(facts.remarks, s.Config.Given.leaderRemarks(facts.leaders)...)
	// A picture has its own notation for terms with several digits.
	if hint := s.Config.Given.digitsHint(); hint != "" && !facts.isPicture {
		remarks = append(remarks, hint)
	}
	return facts.hole, remarks
}
