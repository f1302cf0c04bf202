package script

import (
	"errors"
	"strings"

	"raftarium/netsim/cluster/internal/logrows"
	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/raft"
)

// A picture is a file that has only rows of terms, one for each server, such as a table from an exam:
//
//	S1 (leader): 1 1 2
//	S2:          1 1
//
// Package logrows reads the rows. This file decides whether a text is a picture, and makes it a scenario.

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

// asPicture reads a text that has only rows of terms. ok is false for any other text.
func asPicture(text string) (p logrows.Picture, ok bool, err error) {
	if !isPicture(text) {
		return p, false, nil
	}
	p, err = logrows.Read(text)
	if err != nil || p.Named { // a scenario with a misspelt first word has such rows too
		return p, logrows.Resembles(text), err
	}
	return p, len(p.Logs) > 1, nil
}

// readPictureFile reads a file that has only rows of terms, as a cluster of these servers. It returns
// nil and no error for any other file.
func readPictureFile(s Source) (*Scenario, error) {
	p, ok, err := asPicture(s.Text)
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

// crashOf returns the action that stops some servers.
func crashOf(servers []raft.ID) Action { return Crash{Target{IDs: servers}} }
