package script

import (
	"errors"
	"fmt"
	"strings"

	"raftarium/netsim/cluster/internal/logrows"
	"raftarium/raft"
)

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
	id, log, _, err := logrows.Line(line)
	switch {
	case id == raft.None || isHeader(line):
		return "", nil
	case err == nil:
		return fmt.Sprintf("log %v %s", id, strings.Trim(fmt.Sprint(log), "[]")), nil
	case !strings.ContainsAny(line, "[(|") && !errors.Is(err, logrows.ErrHole) && !strings.Contains(line, ":") || strings.HasPrefix(line, "log ") && !strings.ContainsAny(line, "[("):
		return "", nil // the parser has the better error
	}
	return "", &Error{Column: 1, Want: err.Error()}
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
		if first == "at" || lookup(headers, first) != nil && (first != "log" || isName(second)) || isHeader(line) {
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
	rows := 0
	for line := range strings.Lines(s.Text) {
		if id, _, _, _ := logrows.Line(line); id != raft.None && strings.ContainsAny(line, ":|") {
			rows++
		}
	}
	return p, err == nil && len(p.Logs) > 1 && !p.Named || err != nil && rows > 1, err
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
	sc := &Scenario{Config: DefaultConfig(), Set: map[string]bool{"servers": true, "log": true}, Source: s}
	sc.Config.Servers, sc.Config.Given.Logs = len(p.Logs), p.Logs
	return sc, nil
}

// rowRemarks returns the first hole in the logs of a file, or "", and sentences on ignored text.
func (s Source) rowRemarks() (hole string, remarks []string) {
	if p, ok, _ := s.picture(); ok {
		return "", p.Remarks
	}
	for line := range strings.Lines(s.Text) {
		if strings.HasPrefix(line, "at ") {
			break
		}
		line = strings.TrimRight(line, "\n")
		id, _, ignored, err := logrows.Line(line)
		if errors.Is(err, logrows.ErrHole) && hole == "" {
			hole = fmt.Sprintf("In the log of S%d, %v.", id, err)
		} else if err == nil && len(remarks) == 0 {
			remarks = ignored
		}
	}
	return hole, remarks
}
