package script

import (
	"errors"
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
// This file detects that format and converts it to a scenario, using package logrows to parse the rows.

// maxRowsOnlyLines allows for table borders and an accompanying question.
const maxRowsOnlyLines = 4 * MaxServers

// mayBeRowsOnly reports whether text could be a rows-only file: it's short enough, and no line starts like a scenario
// line.
func mayBeRowsOnly(text string) bool {
	if len(text) > logrows.MaxText || strings.Count(text, "\n") > maxRowsOnlyLines {
		return false
	}
	for line := range strings.Lines(text) {
		line = strings.TrimRight(line, "\n")
		l := lex.New(line)
		first, second := l.Next().Lower(), l.Next().Lower()
		setting := lookup(headers, first) != nil && (first != "log" || lex.IsName(second))
		if first == "at" || setting || isHeader(line) {
			return false
		}
		if _, err := ParseStep(line); err == nil {
			return false
		}
	}
	return true
}

// parseRowsOnly parses a rows-only file. ok is false if text isn't one.
func parseRowsOnly(text string) (p logrows.LogSet, ok bool, err error) {
	if !mayBeRowsOnly(text) {
		return p, false, nil
	}
	p, err = logrows.Read(text)
	if err != nil || p.Named { // a scenario line with a misspelt keyword can also look like a row
		return p, logrows.Resembles(text), err
	}
	return p, len(p.Logs) > 1, nil
}

// readRowsOnlyFile converts a rows-only file to a scenario with one server per row. For any other file, it returns nil,
// nil.
func readRowsOnlyFile(s Source) (*Scenario, error) {
	p, ok, err := parseRowsOnly(s.Text)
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
	sc.Config.Servers = len(p.Logs)
	sc.Config.Given = Given{Logs: p.Logs, Terms: p.Terms}
	if len(p.Down) > 0 {
		sc.Steps = []Step{{Action: crashOf(p.Down)}}
	}
	return sc, nil
}

func crashOf(servers []raft.ID) Action { return Crash{Target{IDs: servers}} }
