package script

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim/cluster/internal/logrows"
	"raftarium/raft"
)

// This file extracts a set of logs from pasted text, which may be an exam table or a whole scenario. Only the disk
// state is used, and remarks tell the user how the text was interpreted.

// PastedLogs is the result of [ReadLogs].
type PastedLogs struct {
	Given   Given    // one log per server, or just a single row
	Only    raft.ID  // for a single row, the server that its label names; otherwise raft.None
	Remarks []string // notes on labels, ignored text, and how digits and terms were interpreted
}

// ReadLogs parses either a scenario's header lines or a row of terms per server. Unlike [Parse], it accepts a single
// row and arbitrary labels. It rejects logs with holes, except in a `log` line with consecutive tabs, which may just be
// alignment.
func ReadLogs(text string) (PastedLogs, error) {
	if len(text) > logrows.MaxText || !hasHeaders(text) {
		return readPastedRows(text)
	}
	return readPastedScenario(text)
}

func readPastedScenario(text string) (PastedLogs, error) {
	sc, err := Parse(strings.NewReader(text), "")
	if first, ok := errors.AsType[*Error](err); ok {
		return PastedLogs{}, fmt.Errorf("line %w", first) // the error begins with the line number
	}
	if err != nil || len(sc.Config.Given.Logs) == 0 {
		return PastedLogs{}, logrows.ErrNoRows
	}
	if err := refuseHoles(Source{Text: text}); err != nil {
		return PastedLogs{}, err
	}

	// The result doesn't record the cluster size, so pad it with empty logs.
	given := sc.Config.Given
	for sc.Set["servers"] && len(given.Logs) < sc.Config.Servers {
		given.Logs = append(given.Logs, nil)
	}
	return PastedLogs{Given: given, Remarks: pastedRemarks(sc, given)}, nil
}

// refuseHoles returns an error for the first log with a missing entry, such as "log s1 1,,2". Parse accepts
// that line, and closes the hole.
func refuseHoles(source Source) error {
	for n, line := range source.numberedLines {
		mayBeAlignment := strings.Contains(line, "\t\t")
		if _, err := logrows.Line(line); errors.Is(err, logrows.ErrHole) && !mayBeAlignment {
			return &logrows.Error{Line: n, Err: err}
		}
	}
	return nil
}

// pastedRemarks explains how the state taken from a scenario differs from its text. Warnings come first.
func pastedRemarks(sc *Scenario, taken Given) (remarks []string) {
	extras := readRowExtras(sc.Source, sc.Config.Given)
	if extras.hole != "" {
		remarks = append(remarks, extras.hole+" The later entries were moved up to fill the gap.")
	}
	remarks = append(remarks, conflictWarnings(extras.conflict)...)
	remarks = append(remarks, leaderWarnings(taken, len(taken.Logs), extras.leaders)...)
	remarks = append(remarks, extras.remarks...)

	if len(sc.Steps) > 0 || len(sc.Config.Without) > 0 {
		remarks = append(remarks, "Only the logs were copied. To keep the rules and the actions, open the text as a file.")
	}
	return remarks
}

// readPastedRows parses rows of terms. A [Given] can't represent roles or crashes, so those labels become remarks.
func readPastedRows(text string) (PastedLogs, error) {
	p, err := logrows.Read(text)
	if err != nil {
		return PastedLogs{}, err
	}
	g := Given{Logs: p.Logs, Terms: p.Terms}
	remarks := slices.Concat(conflictWarnings(p.Conflict), downRemarks(p.Down), p.Remarks, sizeRemarks(len(p.Logs)))
	if len(p.Logs) > 1 { // a single row is only a part of the cluster
		remarks = slices.Concat(leaderWarnings(g, len(p.Logs), p.Leaders), remarks, leaderRemarks(g, p.Leaders))
	}
	return PastedLogs{g, p.Only, remarks}, nil
}

// hasHeaders reports whether text contains a scenario header that describes the logs.
func hasHeaders(text string) bool {
	for line := range strings.Lines(strings.ToLower(text)) {
		words := strings.Fields(line)
		if len(words) >= 2 && resemblesHeader(words[0], words[1]) {
			return true
		}
	}
	return false
}

// resemblesHeader guesses whether a line is a header from its first two words. Table headings such as "log index 1 2 3"
// and "term 1 1 2" start the same way, so the second word decides. The test is deliberately loose, so that mistakes
// like "servers -1" get the parser's error.
func resemblesHeader(name, value string) bool {
	switch name {
	case "servers", "committed":
		startsLikeNumber := value[0] <= '9' // digits and signs come before all letters
		return startsLikeNumber && len(value) <= len("999")
	case "log", "term":
		word := strings.TrimRight(value, "0123456789,:=[]-")
		return word == "s" || word == "server" // as in "s1" or "server 1", but not "slot"
	}
	return false
}
