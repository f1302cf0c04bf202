package script

import (
	"cmp"
	"fmt"
	"strings"

	"raftarium/netsim/cluster/internal/logrows"
)

// headerLines collects the lines that precede a file's steps.
type headerLines struct {
	config Config
	set    map[string]bool   // becomes Scenario.Set
	lineOf map[headerKey]int // each header's 1-based line number
	rows   rowLines          // rows like "S1: 1 2", which set the cluster size if there is no "servers" line
}

// add applies a header line, or returns an error if it's a duplicate.
func (h *headerLines) add(l *parsedLine, number int) *Error {
	if before := h.lineOf[l.header]; before != 0 {
		return l.errorAt(l.first, "line %d already sets that", before)
	}
	h.lineOf[l.header] = number
	h.set[l.header.name] = true
	h.config = l.config

	if !h.rows.isEmpty() && !h.set["servers"] {
		h.config.Servers = len(h.config.Given.Logs)
	}
	return nil
}

// addRow adds a row such as "S1 (term 3): 1 2" as the lines "log s1 1 2" and "term s1 3".
func (h *headerLines) addRow(row logrows.Row, typed string, number int) *Error {
	beforeComment, _, _ := strings.Cut(typed, "#")
	if err := checkEncoding(beforeComment); err != nil {
		return err
	}
	words := append(strings.Fields(strings.ToLower(typed)), "")
	if isLogLine := words[0] == "log" && words[1] != "of"; !isLogLine { // "Log of server 1" is a label
		h.rows.add(typed, number)
	}

	lines := []string{logHeader(row)}
	if row.HasTerm {
		lines = append(lines, fmt.Sprintf("term %v %d", row.ID, row.Term))
	}
	var l parsedLine
	for _, line := range lines {
		syntaxErr := l.parse(line, lineContext{config: &h.config})
		repeatErr := h.add(&l, number)
		if err := cmp.Or(repeatErr, syntaxErr); err != nil {
			err.Column = 1 // the user didn't type this line
			return err
		}
	}
	return nil
}

// finishRows checks the rows as a whole. If they determine the cluster size, they mustn't skip a server: rows for just
// S1 and S3 could mean two servers or three.
func (h *headerLines) finishRows() *Error {
	if h.rows.isEmpty() {
		return nil
	}
	if err := h.rows.check(); err != nil || h.set["servers"] {
		return err
	}
	for _, id := range FirstServers(len(h.config.Given.Logs)) {
		if h.lineOf[headerKey{"log", id}] == 0 {
			return &Error{Line: h.rows.lastLine, Column: 1, Want: logrows.MissingRow(id).Error()}
		}
	}
	h.set["servers"] = true
	return nil
}
