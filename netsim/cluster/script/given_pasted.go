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
// row and arbitrary labels. It rejects a text that could get other answers as a file, because a [Given] has only logs and
// terms.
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

	// The result doesn't record the cluster size, so pad it with empty logs.
	given := sc.Config.Given
	for sc.Set["servers"] && len(given.Logs) < sc.Config.Servers {
		given.Logs = append(given.Logs, nil)
	}
	extras := readRowExtras(sc.Source, given)
	if err := checkPasted(sc.Source, given, extras); err != nil {
		return PastedLogs{}, err
	}
	if len(sc.Steps) > 0 || len(sc.Config.Without) > 0 {
		extras.remarks = append(extras.remarks, "Only the logs were copied. To keep the rules and the actions, open the text as a file.")
	}
	return PastedLogs{Given: given, Remarks: extras.remarks}, nil
}

// readPastedRows parses rows of terms.
func readPastedRows(text string) (PastedLogs, error) {
	p, err := logrows.Read(text)
	if err != nil {
		return PastedLogs{}, err
	}
	g := Given{Logs: p.Logs, Terms: p.Terms}
	extras := rowExtras{down: p.Down, doubts: p.Doubts}
	if len(p.Logs) > 1 { // a single row is only a part of the cluster
		extras.leaders = p.Leaders
		extras.oldLeaders = p.OldLeaders
	}
	if err := checkPasted(Source{Text: text}, g, extras); err != nil {
		return PastedLogs{}, err
	}
	return PastedLogs{g, p.Only, slices.Concat(p.Remarks, sizeRemarks(len(p.Logs)), leaderRemarks(g, extras.leaders))}, nil
}

// checkPasted returns an error if an answer about g alone could differ from the answer about the whole text.
func checkPasted(source Source, g Given, extras rowExtras) error {
	const asFile = "To keep the label, save the text and open it as a file."
	n := len(g.Logs)
	if err, ok := errors.AsType[*Error](newPremises(source, g, n, extras).Check(logrows.AllQuestions)); ok {
		if err.Line == 0 {
			return errors.New(err.Want)
		}
		return fmt.Errorf("line %w", err)
	}
	if len(extras.down) > 0 {
		return fmt.Errorf("the editor can't hold a crashed server such as S%d. %s", extras.down[0], asFile)
	}
	if reasons := leaderWarnings(g, n, extras.leaders); reasons != nil {
		return errors.New(reasons[0])
	}
	for _, id := range slices.Concat(extras.leaders, extras.oldLeaders) {
		// The latest term's leader changes no answer, because a majority found its log up to date.
		isLatest := slices.Contains(extras.leaders, id) && g.Terms[id] == g.highestTerm()
		if g.hasExplicitTerm(id) && !isLatest && lacksOlderEntry(g, id) {
			return fmt.Errorf("the editor can't hold a leader of an earlier term such as S%d. %s", id, asFile)
		}
	}
	return nil
}

// lacksOlderEntry reports whether a server lacks an entry from before its current term. As leader, it could overwrite
// that entry.
func lacksOlderEntry(g Given, id raft.ID) bool {
	t := newLogTable(g, len(g.Logs))
	for entry, term := range t.cells {
		if term < g.Terms[id] && !t.has(id, entry) {
			return true
		}
	}
	return false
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
