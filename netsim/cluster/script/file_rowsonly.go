package script

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"raftarium/netsim/cluster/internal/logrows"
	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/raft"
)

// A rows-only file contains just a row of terms for each server, like a table from an exam:
//
//	S1 (leader): 1 1 2
//	S2:          1 1
//
// It may also have the lines that complete such a table: the headers "term", "committed" and "servers", and the lines
// about faults in given_faults.go.
//
// This file detects that format and converts it to a scenario, using package logrows to parse the rows.

// maxRowsOnlyLines allows for table borders, an accompanying question and the header lines.
const maxRowsOnlyLines = 6 * MaxServers

// tableHeaders are the headers that a rows-only file may have.
var tableHeaders = []string{"term", "committed", "servers"}

// rowsOnlyFile is a parsed rows-only file.
type rowsOnlyFile struct {
	logrows.LogSet
	headers *Scenario // what the header lines say
	faults  faultLines
}

// splitRowsOnly separates a table from its header lines, keeping the line numbers of both. ok is false if text is too
// long for a rows-only file, or if any other line starts like a scenario line.
func splitRowsOnly(text string) (table, headers string, ok bool) {
	if len(text) > logrows.MaxText || strings.Count(text, "\n") > maxRowsOnlyLines {
		return "", "", false
	}
	for line := range strings.Lines(text) {
		line = strings.TrimRight(line, "\n")
		name := headerName(line)
		if words := strings.Fields(strings.ToLower(line)); name == "" && len(words) > 1 && resemblesHeader(words[0], words[1]) {
			name = words[0] // a mistyped header gets its own error
		}
		switch {
		case isFaultLine(line):
			table += "#\n"
			headers += "\n"
		case slices.Contains(tableHeaders, name):
			table += "#\n" // an empty line could be an empty log
			headers += line + "\n"
		case isHeader(line), startsLikeScenarioLine(line):
			return "", "", false
		default:
			table += line + "\n"
			headers += "\n"
		}
	}
	return table, headers, true
}

// IsTableLine reports whether a line has a form that a table of logs may contain: a row of terms, a line about faults,
// or one of the headers "term", "committed" and "servers".
func IsTableLine(line string) bool {
	if name := headerName(line); name != "" {
		return slices.Contains(tableHeaders, name)
	}
	return isFaultLine(line) || (!startsLikeScenarioLine(line) && logrows.IsRow(line))
}

// IsScenarioLine reports whether a line is a valid header, or begins like a step.
func IsScenarioLine(line string) bool {
	standard, _ := standardLine(line)
	var parsed parsedLine
	return parsed.isValid(standard, startOfFile) || parsed.hasTime
}

// startsLikeScenarioLine reports whether a line is a step, or has the form of a mistyped step or header: it begins with
// a keyword that is in lower case or precedes a number. "For (a), give the votes" does not.
func startsLikeScenarioLine(line string) bool {
	if _, err := ParseStep(line); err == nil {
		return true
	}
	l := lex.New(line)
	first, second := l.Next(), l.Next().Lower()
	keyword := first.Lower()
	setting := lookup(headers, keyword) != nil && (keyword != "log" || lex.IsName(second))
	value := strings.TrimLeft(line[first.Offset+len(first.Text):], " \t=:")
	hasNumber := strings.IndexAny(value, "0123456789") == 0 || lex.IsName(second)
	return (keyword == "at" || setting) && (first.Text == keyword || hasNumber)
}

// parseRowsOnly parses a rows-only file. ok is false if text isn't one.
func parseRowsOnly(text string) (f rowsOnlyFile, ok bool, err error) {
	table, headers, ok := splitRowsOnly(text)
	if !ok {
		return f, false, nil
	}
	f.LogSet, err = logrows.Read(table)
	ok = len(f.Logs) > 1
	if err != nil || f.Named { // a scenario line with a misspelt keyword can also look like a row
		ok = logrows.Resembles(table)
	}

	// A scenario can have header lines and rows too, and its rows may skip servers. That reading comes first.
	if ok && strings.TrimSpace(headers) != "" {
		_, scenarioErr := readLines(Source{Text: text}, nil)
		ok = scenarioErr != nil && (err == nil || !hasOnlyScenarioRows(table))
	}
	if !ok || err != nil {
		return f, ok, err
	}
	faults, unread := readFaultLines(text, f.Rows)
	f.faults = faults
	f.Unread = append(f.Unread, unread...)
	f.headers, err = readLines(Source{Text: headers}, nil)
	return f, true, err
}

// hasOnlyScenarioRows reports whether each line of a table, apart from comments, has a label like "S1".
func hasOnlyScenarioRows(table string) bool {
	for line := range strings.Lines(table) {
		content, _, _ := strings.Cut(line, "#")
		if row, _ := logrows.Line(line); row.ID == raft.None && strings.TrimSpace(content) != "" {
			return false
		}
	}
	return true
}

// remarks returns the notes on how the table was interpreted.
func (f rowsOnlyFile) remarks() []string {
	if f.headers == nil || f.headers.Set["servers"] {
		return f.Remarks
	}
	return slices.Concat(f.Remarks, sizeRemarks(len(f.Logs)))
}

// sizeRemarks warns about an even number of rows. Most clusters have an odd size, so a row may be missing, which could
// change the majority.
func sizeRemarks(rows int) []string {
	if rows%2 == 1 {
		return nil
	}
	return []string{fmt.Sprintf("This assumes a cluster of %d servers, one for each row. If it has more, add their rows.", rows)}
}

// readRowsOnlyFile converts a rows-only file to a scenario with one server per row. For any other file, it returns nil,
// nil.
func readRowsOnlyFile(s Source) (*Scenario, error) {
	f, ok, err := parseRowsOnly(s.Text)
	if !ok {
		return nil, nil
	}
	if err != nil {
		return nil, inFile(s.Name, err)
	}

	sc := f.headers
	sc.Source = s
	sc.Source.Text = strings.ToValidUTF8(s.Text, "\ufffd")
	given := &sc.Config.Given
	given.Logs = f.Logs
	for _, id := range slices.Sorted(maps.Keys(f.Terms)) {
		if term, stated := given.Terms[id]; stated && term != f.Terms[id] {
			conflict := errorAt(id.String(), "S%d's row already says term %d: state each server's term only once", id, f.Terms[id])
			conflict.header = "term"
			s.locateInHeader(conflict)
			return nil, &Errors{List: []*Error{conflict}}
		}
	}
	if given.Terms == nil {
		given.Terms = f.Terms
	} else {
		maps.Copy(given.Terms, f.Terms)
	}

	if !sc.Set["servers"] {
		sc.Config.Servers = len(f.Logs)
	}
	maps.Copy(sc.Set, map[string]bool{"servers": true, "log": true, "term": given.Terms != nil})
	if len(f.Down) > 0 {
		sc.Steps = []Step{{Action: crashOf(f.Down)}}
	}
	if f.faults.partition != nil {
		sc.Steps = append(sc.Steps, Step{Action: partitionOf(f.faults.partition)})
	}
	return sc, nil
}

// inFile converts an error from parseRowsOnly to an error in the named file.
func inFile(name string, err error) *Errors {
	errs := &Errors{List: []*Error{{Line: 1, Column: 1, Want: err.Error()}}}
	if inHeaders, ok := errors.AsType[*Errors](err); ok {
		errs = inHeaders
	} else if inRow, ok := errors.AsType[*logrows.Error](err); ok {
		errs.List[0] = &Error{Line: inRow.Line, Column: 1, Want: inRow.Err.Error()}
	}
	for _, e := range errs.List {
		e.File = name
	}
	return errs
}

func crashOf(servers []raft.ID) Action { return Crash{Target{IDs: servers}} }
