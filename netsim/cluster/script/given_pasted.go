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

	// The result has no number of servers, so each server without a line gets an empty log.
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

// pastedRemarks says how the disks that were taken from a scenario differ from its text. Warnings come first.
func pastedRemarks(sc *Scenario, taken Given) (remarks []string) {
	facts := readRowFacts(sc.Source, sc.Config.Given)
	if facts.hole != "" {
		remarks = append(remarks, facts.hole+" The hole is closed.")
	}
	remarks = append(remarks, conflictWarnings(facts.conflict)...)
	remarks = append(remarks, leaderWarnings(taken, len(taken.Logs), facts.leaders)...)
	remarks = append(remarks, facts.remarks...)

	if len(sc.Steps) > 0 || len(sc.Config.Without) > 0 {
		remarks = append(remarks, "Only the logs are taken. To keep the rules and the actions, open the text as a file.")
	}
	return remarks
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
		remarks = slices.Concat(leaderWarnings(g, len(p.Logs), p.Leaders), remarks, leaderRemarks(g, p.Leaders))
	}
	return PastedLogs{g, p.Only, remarks}, nil
}

// hasHeaders reports whether a text has a header line of a scenario that describes the logs.
func hasHeaders(text string) bool {
	for line := range strings.Lines(strings.ToLower(text)) {
		words := strings.Fields(line)
		if len(words) >= 2 && resemblesHeader(words[0], words[1]) {
			return true
		}
	}
	return false
}

// resemblesHeader judges a line by its first two words. Tables have the same first words in their headings,
// such as "log index 1 2 3" and "term 1 1 2", so the second word decides. The test is loose, so that a
// mistake such as "servers -1" gets the parser's error.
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
