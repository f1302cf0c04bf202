// Package logeditor is the dialog in which the user types or pastes a log for each server.
//
// After each change, it says whether Raft can produce these logs.
package logeditor

import (
	"maps"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// The editor holds a draft: the terms of the entries in each server's log, some current terms, and the
// commit index. Scenario files call such initial logs "given" logs. Every input ends with a call of
// Editor.changed, which repairs the cursor, records the draft for Undo and checks it.

// Editor is a draft of given logs, with one log for each server.
type Editor struct {
	script.Given // its Terms has only the current terms that the user gave
	// row and column are the cursor, from 0. It can be one place after the last server or entry:
	// typing there adds one.
	row, column int
	first       int // the first visible column
	// revealCursor asks the next layout to scroll to the cursor. changed sets it, and drawGrid clears it.
	revealCursor bool
	// typedSeparator is set once the user has typed a space or a comma. Until then, each digit from 1 to 9 is
	// an entry of its own: "112" is three entries. Afterwards, "1 12" is two.
	typedSeparator bool
	inNumber       bool   // the last input was a digit, so another digit may extend its number
	errorText      string // the error that ShowProblem has set; the next input clears it
	remark         string // a note on the last paste; the next input clears it

	versions []version // for Undo; the last one is the present draft

	checkedText string // the draft that verdict describes, as the lines of a scenario file
	verdict            // the results of the checks: inferred, contradiction and origin
}

// termColumn is the column of the current terms.
const termColumn = -1

// New returns an editor with a copy of the given logs of a number of servers.
func New(g script.Given, servers int) Editor {
	var e Editor
	e.replace(g, servers)
	e.changed()
	return e
}

// replace begins a new draft with a copy of g. Undo can still return to the earlier ones.
func (e *Editor) replace(g script.Given, servers int) {
	// Keep checkedText and its verdict, so that the next call of changed can tell whether the draft differs.
	*e = Editor{versions: e.versions, checkedText: e.checkedText, verdict: e.verdict}
	e.Given = script.Given{Terms: map[raft.ID]raft.Term{}, Committed: g.Committed}
	maps.Copy(e.Terms, g.Terms)
	for _, id := range script.FirstServers(servers) {
		e.Logs = append(e.Logs, slices.Clone(g.Log(id)))
	}
}

// LogsOf returns the logs of a view, without current terms. They are empty if a log is compacted or
// beyond the limits of given logs.
func LogsOf(v *cluster.View) script.Given {
	g := script.Given{Logs: make([][]raft.Term, len(v.Servers))}
	for i := range v.Servers {
		st := &v.Servers[i].Raft
		if st.FirstIndex() > 1 || st.Last() > script.MaxGivenEntries || st.Term > script.MaxGivenTerm {
			return script.Given{}
		}
		for _, e := range st.Log {
			g.Logs[i] = append(g.Logs[i], e.Term)
		}
	}
	return g
}

// changed keeps the cursor within the logs, records them for Undo, and checks them.
func (e *Editor) changed() {
	maps.DeleteFunc(e.Terms, func(id raft.ID, _ raft.Term) bool { return int(id) > len(e.Logs) })
	e.row = min(max(e.row, 0), len(e.Logs), script.MaxServers-1)
	e.column = min(max(e.column, termColumn), len(e.Log(e.server())))
	if e.row == len(e.Logs) {
		e.column = 0 // a new server has no current term yet
	}

	e.revealCursor = true
	e.errorText = ""
	e.remark = ""

	lines := e.String() // Given.String, which does not include the cursor
	e.record(lines != e.checkedText)
	if lines != e.checkedText {
		e.checkedText = lines
		e.verdict = checkLogs(e.Given, len(e.Logs))
	}
}

// Valid reports whether a run can start from the draft. It does not prove that Raft can produce the logs.
func (e *Editor) Valid() bool { return e.contradiction == nil }

// Complete returns the draft, with the inferred current term for each server for which the user gave none.
func (e *Editor) Complete() script.Given { return withTerm(e.Given, len(e.Logs), e.inferred) }

// Scenario returns a scenario with the complete draft and the default settings.
func (e *Editor) Scenario() *script.Scenario { return scenarioOf(e.Complete(), len(e.Logs)) }

// ShowProblem shows an error below the logs, until the next change.
func (e *Editor) ShowProblem(text string) { e.errorText = text }

// contradictingCells returns the cells that make the logs impossible.
// If both checks fail, it returns the cells of origin, because the status text then gives that reason.
func (e *Editor) contradictingCells() []script.Cell {
	if e.contradiction != nil && !e.origin.Impossible {
		return e.contradiction.Cells
	}
	return e.origin.Cells
}

// server returns the server of the cursor's row.
func (e *Editor) server() raft.ID { return raft.ID(e.row + 1) }
