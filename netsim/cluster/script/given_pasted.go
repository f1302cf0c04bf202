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

// PastedLogs is the result of [ReadTable].
type PastedLogs struct {
	Given    Given    // one log per server, or just a single row
	Only     raft.ID  // for a single row, the server that its label names; otherwise raft.None
	Premises Premises // for a single row, they call its server Only, or S1 if it names none
	Remarks  []string // notes on labels, ignored text, and how digits and terms were interpreted
}

// ReadTable parses either a scenario's header lines or a row of terms per server. Unlike [Parse], it accepts a single
// row and arbitrary labels. It succeeds despite unread lines, which the caller must show.
func ReadTable(text string) (PastedLogs, error) {
	if len(text) > logrows.MaxText {
		return PastedLogs{}, logrows.ErrNoRows
	}
	sc, err := Parse(strings.NewReader(text), "")
	isTable := err == nil && len(sc.Config.Given.Logs) > 0 && !isSingleRow(text)
	first, hasLine := errors.AsType[*Error](err)
	switch {
	case isTable:
		return pastedScenario(sc), nil
	case !hasHeaders(text):
		return readPastedRows(text)
	case hasLine:
		return PastedLogs{}, fmt.Errorf("line %w", first) // the error begins with the line number
	}
	return PastedLogs{}, logrows.ErrNoRows
}

// isSingleRow reports whether text has one server's row, and no header line.
func isSingleRow(text string) bool {
	p, _ := logrows.Read(text)
	return len(p.Logs) == 1 && !hasHeaders(text)
}

func pastedScenario(sc *Scenario) PastedLogs {
	// The result doesn't record the cluster size, so pad it with empty logs.
	given := sc.Config.Given
	for sc.Set["servers"] && len(given.Logs) < sc.Config.Servers {
		given.Logs = append(given.Logs, nil)
	}
	extras := readRowExtras(sc.Source, given)
	premises := newPremises(sc.Source, given, len(given.Logs), extras)
	if otherSteps := premises.readSteps(sc.Steps); otherSteps || len(sc.Config.Without) > 0 {
		extras.remarks = append(extras.remarks, "Only the logs were copied. To keep the rules and the actions, open the text as a file.")
	}
	return PastedLogs{Given: given, Premises: premises, Remarks: slices.Concat(extras.remarks, extras.runRemarks)}
}

// readPastedRows parses rows of terms that aren't a valid file.
func readPastedRows(text string) (PastedLogs, error) {
	p, err := logrows.Read(text)
	if err != nil {
		return PastedLogs{}, err
	}
	g := Given{Logs: p.Logs, Terms: p.Terms}
	premises := newPremises(Source{Text: text}, g, len(g.Logs), rowExtras{conflict: logrows.CompareCommands(p.Rows, nil), unread: p.Unread})
	premises.Leaders = p.Leaders
	premises.OldLeaders = p.OldLeaders
	premises.Down = p.Down
	return PastedLogs{Given: g, Only: p.Only, Premises: premises, Remarks: slices.Concat(p.Remarks, sizeRemarks(len(p.Logs)))}, nil
}

// ReadLogs is like [ReadTable], for a caller that keeps only the result's exported fields. It returns an error if the
// text gets no answer for a reason that those can't hold, such as two commands in one entry.
func ReadLogs(text string) (PastedLogs, error) {
	pasted, err := ReadTable(text)
	refusals := pasted.Premises.refusals
	if pasted.Premises.Unread != nil {
		refusals = refusals[1:] // the caller shows those lines
	}
	if len(refusals) > 0 {
		return PastedLogs{}, errors.New(refusals[0].reason)
	}
	return pasted, err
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
