package script

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim/cluster/internal/logrows"
	"raftarium/raft"
)

// This file reads text that a user has pasted as a set of logs. The text may be a table from an exam or a
// whole scenario. Only the disks are taken from it, and remarks tell the user how it was read.

// PastedLogs is the result of [ReadLogs].
type PastedLogs struct {
	Given   Given    // one log for each server, or the only row
	Only    raft.ID  // the server in the label of the only row, or raft.None
	Remarks []string // sentences on the labels, on ignored text, and on the reading of digits and terms
}

// ReadLogs reads the header lines of a scenario, or a row of terms for each server. Unlike [Parse], it
// accepts a single row and arbitrary labels. It refuses a log with a hole, except in a `log` line with
// successive tabs, which may only align the terms.
func ReadLogs(text string) (PastedLogs, error) {
	if len(text) > logrows.MaxText || !hasHeaders(text) {
		return readPastedPicture(text)
	}
	sc, err := Parse(strings.NewReader(text), "")
	if first, ok := errors.AsType[*Error](err); ok {
		return PastedLogs{}, fmt.Errorf("line %w", first)
	} else if err != nil || len(sc.Config.Given.Logs) == 0 {
		return PastedLogs{}, logrows.ErrNoRows
	}
	n := 0
	for line := range strings.Lines(text) {
		n++
		_, err := logrows.Line(line)
		if errors.Is(err, logrows.ErrHole) && !strings.Contains(line, "\t\t") {
			return PastedLogs{}, &logrows.Error{Line: n, Err: err}
		}
	}
	p := PastedLogs{Given: sc.Config.Given}
	hole, remarks := sc.rowRemarks()
	if hole != "" {
		p.Remarks = []string{hole + " The hole is closed."}
	}
	for sc.Set["servers"] && len(p.Given.Logs) < sc.Config.Servers {
		p.Given.Logs = append(p.Given.Logs, nil)
	}
	facts := sc.Source.readRows()
	p.Remarks = slices.Concat(p.Remarks, conflictWarnings(facts.conflict), p.Given.leaderWarnings(len(p.Given.Logs), facts.leaders), remarks)
	if len(sc.Steps) > 0 || len(sc.Config.Without) > 0 {
		p.Remarks = append(p.Remarks, "Only the logs are taken. To keep the rules and the actions, open the text as a file.")
	}
	return p, nil
}

// readPastedPicture reads rows of terms. A [Given] has no roles and no crashes, so such labels become remarks.
func readPastedPicture(text string) (PastedLogs, error) {
	p, err := logrows.Read(text)
	if err != nil {
		return PastedLogs{}, err
	}
	g := Given{Logs: p.Logs, Terms: p.Terms}
	remarks := slices.Concat(conflictWarnings(p.Conflict), downRemarks(p.Down), p.Remarks)
	if len(p.Logs) > 1 { // a single row is only a part of the cluster
		remarks = slices.Concat(g.leaderWarnings(len(p.Logs), p.Leaders), remarks, g.leaderRemarks(p.Leaders))
	}
	return PastedLogs{g, p.Only, remarks}, nil
}

// hasHeaders reports whether a text has a header line of a scenario that describes the logs.
func hasHeaders(text string) bool {
	for line := range strings.Lines(strings.ToLower(text)) {
		words := strings.Fields(line)
		if len(words) < 2 {
			continue
		}
		name, value := words[0], words[1]
		hasCount := (name == "servers" || name == "committed") && len(value) < 4 && value[0] <= '9'
		hasServer := (name == "log" || name == "term") && value[0] == 's'
		if hasCount || hasServer {
			return true
		}
	}
	return false
}
