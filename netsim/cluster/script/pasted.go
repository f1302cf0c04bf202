package script

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim/cluster/internal/logrows"
	"raftarium/raft"
)

// PastedLogs is the result of [ReadLogs].
type PastedLogs struct {
	Given   Given    // one log for each server, or the only row
	Only    raft.ID  // the server in the label of the only row, or raft.None
	Remarks []string // sentences on the labels, on ignored text, and on the reading of digits and terms
}

// ReadLogs reads the header lines of a scenario, or a row of terms for each server. Unlike [Parse],
// it accepts a single row and arbitrary labels, and refuses every hole.
func ReadLogs(text string) (PastedLogs, error) {
	if len(text) > logrows.MaxText || !hasHeaders(text) {
		p, err := logrows.Read(text)
		return PastedLogs{Given{Logs: p.Logs, Terms: p.Terms}, p.Only, p.Remarks}, err
	}
	sc, err := Parse(strings.NewReader(text), "")
	if first, ok := errors.AsType[*Error](err); ok {
		return PastedLogs{}, fmt.Errorf("line %w", first)
	} else if err != nil || len(sc.Config.Given.Logs) == 0 {
		return PastedLogs{}, logrows.ErrNoRows
	}
	p, n := PastedLogs{Given: sc.Config.Given}, 0
	for line := range strings.Lines(text) {
		n++
		row, err := logrows.Line(line)
		if errors.Is(err, logrows.ErrHole) {
			return PastedLogs{}, &logrows.Error{Line: n, Err: err}
		}
		p.Remarks = append(p.Remarks, row.Remarks...)
	}
	for sc.Set["servers"] && len(p.Given.Logs) < sc.Config.Servers {
		p.Given.Logs = append(p.Given.Logs, nil)
	}
	return p, nil
}

// hasHeaders reports whether a text has a header line of a scenario that describes the logs.
func hasHeaders(text string) bool {
	for line := range strings.Lines(strings.ToLower(text)) {
		if f := strings.Fields(line); len(f) > 1 && (slices.Contains([]string{"servers", "committed"}, f[0]) && len(f[1]) < 4 && f[1][0] <= '9' ||
			slices.Contains([]string{"log", "term"}, f[0]) && f[1][0] == 's') {
			return true
		}
	}
	return false
}
