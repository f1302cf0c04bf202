package script

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/plaintext"
	"raftarium/internal/plaintext/notation"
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
// row of any server. It succeeds despite unread lines, which the caller must show, unless one of them begins like a row.
// The error then is a *[notation.Refusal], which has all the unread lines.
func ReadTable(text string) (PastedLogs, error) {
	if len(text) > logrows.MaxText {
		return PastedLogs{}, logrows.ErrNoRows
	}
	if row, ok := readSingleRow(plaintext.Text([]byte(text))); ok {
		return row, nil
	}

	sc, err := Parse(strings.NewReader(text), "")
	if refusal, ok := errors.AsType[*notation.Refusal](err); ok {
		return PastedLogs{}, refusal
	}
	first, hasLine := errors.AsType[*Error](err)
	switch {
	case err == nil && len(sc.Config.Given.Logs) > 0:
		return pastedScenario(sc), nil
	case hasLine && first.Line > 0 && slices.ContainsFunc(strings.Split(text, "\n"), describesLogs):
		return PastedLogs{}, fmt.Errorf("line %w", first) // the error begins with the line number
	}
	return PastedLogs{}, logrows.ErrNoRows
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

// readSingleRow parses a text that has one server's row, and no header line.
func readSingleRow(text string) (row PastedLogs, ok bool) {
	lines, ok := splitRowsOnly(text)
	if !ok || strings.TrimSpace(lines.headers) != "" {
		return row, false
	}
	p := logrows.Read(slices.Concat(lines.rows, lines.faults))
	if len(p.Logs) != 1 || p.Incomplete {
		return row, false
	}

	g := Given{Logs: p.Logs, Terms: p.Terms}
	premises := newPremises(Source{Text: text}, g, 1, rowExtras{unread: p.Unread})
	premises.Leaders = p.Leaders
	premises.OldLeaders = p.OldLeaders
	premises.Down = p.Down
	return PastedLogs{Given: g, Only: p.Only, Premises: premises, Remarks: p.Remarks}, true
}

// ReadLogs is like [ReadTable], for a caller that keeps only the result's exported fields. It returns an error if the
// text gets no answer for a reason that those can't hold, such as two commands in one entry. Its errors fit in a status
// line, so they name only one unread line.
func ReadLogs(text string) (PastedLogs, error) {
	pasted, err := ReadTable(text)
	if refusal, ok := errors.AsType[*notation.Refusal](err); ok {
		return PastedLogs{}, firstMistake(refusal.Unread)
	}
	refusals := pasted.Premises.refusals
	if pasted.Premises.Unread != nil {
		refusals = refusals[1:] // the caller shows those lines
	}
	if len(refusals) > 0 {
		return PastedLogs{}, errors.New(refusals[0].reason)
	}
	return pasted, err
}

// firstMistake returns the error for the first unread line that has a number, since a line without one can't be a row.
func firstMistake(unread []UnreadLine) error {
	for _, u := range unread {
		if strings.ContainsAny(u.Text, "0123456789") {
			return errors.New(u.String())
		}
	}
	return logrows.ErrNoRows
}

// describesLogs reports whether a line is a row, or resembles a header about the logs.
func describesLogs(line string) bool {
	words := strings.Fields(strings.ToLower(line))
	return logrows.IsRow(line) || (len(words) > 1 && resemblesHeader(words[0], words[1]))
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
