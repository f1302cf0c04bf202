// Package logeditor is the dialog in which the user types or pastes a log for each server.
//
// After each change, it says whether Raft can produce these logs.
package logeditor

import (
	"cmp"
	"maps"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/widget"
)

// The editor holds a draft: the terms of the entries in each server's log, some current terms, and the
// commit index. Scenario files call such initial logs "given" logs. Every input ends with a call of
// Editor.changed, which repairs the cursor, records the draft for Undo and checks it. The methods that draw the
// editor are in draw.go.

// Editor is a draft of given logs, with one log for each server.
type Editor struct {
	script.Given // its Terms has only the current terms that the user gave
	// row and column are the cursor, from 0. It can be one place after the last server or entry:
	// typing there adds one. The column termColumn has the current terms.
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

// Edits reports whether a key that types no character has a meaning for [Editor.Press].
func Edits(name string) bool { return slices.Contains(editingKeys, name) }

var editingKeys = []string{"Enter", "Backspace", "Delete", "ArrowUp", "ArrowDown", "ArrowLeft", "ArrowRight", "Home", "End"}

// Press handles a key. It returns [Start] for Enter below the last log, and otherwise nil.
//
// The keys of the editor are these:
//
//   - A digit types a term at the cursor: see typeDigit. A space or a comma ends a number.
//   - Enter goes to the next server. Below the last log, it starts the run.
//   - "+" and "-" add a server and remove the last one.
//   - "c" marks the entries up to the cursor as committed, or removes that mark.
//
// The cases of Press may move the cursor out of the grid, because Editor.changed moves it back.
func (e *Editor) Press(k Key) widget.Intent {
	length := len(e.Log(e.server()))
	isDigit := len(k) == 1 && k[0] >= '0' && k[0] <= '9'
	if isDigit {
		e.typeDigit(raft.Term(k[0] - '0'))
	}
	switch k {
	case " ", ",":
		e.typedSeparator = true
	case "+":
		if len(e.Logs) < script.MaxServers {
			e.Logs = append(e.Logs, nil)
		}
	case "-":
		e.Logs = e.Logs[:max(len(e.Logs)-1, 1)]
	case "c", "C":
		e.toggleCommitted(raft.Index(min(e.column+1, length)))
	case "Enter":
		if e.row == len(e.Logs) {
			return Start{}
		}
		e.row++
		e.column = min(e.column, 0) // to the first entry, unless the cursor is among the current terms
	case "Backspace", "Delete":
		e.erase(k)
	case "ArrowUp":
		e.row--
	case "ArrowDown":
		e.row++
	case "ArrowLeft":
		e.column--
	case "ArrowRight":
		e.column++
	case "Home":
		e.column = 0
	case "End":
		e.column = length
	}

	// typeDigit sets inNumber if it accepts the digit, so that the next digit may extend the number. Any other key
	// ends it.
	e.inNumber = isDigit && e.inNumber
	e.changed()
	return nil
}

// moveCursor puts the cursor on a cell.
func (e *Editor) moveCursor(row, column int) {
	e.row = row
	e.column = column
	e.inNumber = false
	e.changed()
}

// toggleCommitted sets the committed index, or clears it if it has this value.
func (e *Editor) toggleCommitted(index raft.Index) {
	if e.Committed == index {
		index = 0
	}
	e.Committed = index
	e.changed()
	e.revealCursor = false // the user has clicked on an index, so do not scroll away from it
}

// PasteLog replaces one log with the first one of g. If server is None, it replaces the log at the
// cursor. remark appears below the logs.
func (e *Editor) PasteLog(server raft.ID, g script.Given, remark string) {
	server = cmp.Or(server, e.server())
	row := int(server) - 1
	for len(e.Logs) <= row {
		e.Logs = append(e.Logs, nil)
	}
	// The pasted log is that of S1 in g, whichever server gets it.
	e.Logs[row] = g.Logs[0]
	if term, stated := g.Terms[1]; stated {
		e.Terms[server] = term
	}
	e.moveCursor(row, len(g.Logs[0]))
	e.remark = remark // after moveCursor, which clears it
}

// PasteLogs replaces all logs. remark appears below them.
func (e *Editor) PasteLogs(g script.Given, remark string) {
	e.replace(g, len(g.Logs))
	e.moveCursor(len(g.Logs), 0)
	e.remark = remark // after moveCursor, which clears it
}

// Empty removes all entries and current terms.
func (e *Editor) Empty() {
	e.replace(script.Given{}, len(e.Logs))
	e.changed()
}

// typeDigit extends the number that was just typed, or else replaces the cell under the cursor. In a log,
// the cursor then moves on. A digit extends an entry's term only if the user separates numbers, or if it is
// 0, which is no term by itself.
func (e *Editor) typeDigit(d raft.Term) {
	// extended appends the digit to a term, unless the result would be too large.
	extended := func(t raft.Term) raft.Term {
		if 10*t+d > script.MaxGivenTerm {
			return t
		}
		return 10*t + d
	}

	log := e.Log(e.server())
	switch {
	case e.column == termColumn && e.inNumber:
		e.Terms[e.server()] = extended(e.Terms[e.server()])
	case e.column == termColumn:
		e.Terms[e.server()] = d
	case e.inNumber && (e.typedSeparator || d == 0):
		log[e.column-1] = extended(log[e.column-1]) // the first digit has moved the cursor past its entry
	case d == 0 || e.column == script.MaxGivenEntries: // no entry has term 0, and a full log takes no more
		return
	default:
		if e.row == len(e.Logs) {
			e.Logs = append(e.Logs, nil)
		}
		e.Logs[e.row] = slices.Replace(log, e.column, min(e.column+1, len(log)), d)
		e.column++
	}
	e.inNumber = true
}

// erase handles the key Delete or Backspace. Delete removes the entry under the cursor. Backspace does the
// same, except that it removes the entry before the cursor if that was just typed or is the last one. Both keys
// remove a current term that the user gave, so that it is inferred again.
func (e *Editor) erase(k Key) {
	if e.column == termColumn {
		delete(e.Terms, e.server())
		return
	}
	log := e.Log(e.server())
	if k == "Backspace" && e.column > 0 && (e.inNumber || e.column == len(log)) {
		e.column--
	}
	if e.column < len(log) {
		e.Logs[e.row] = slices.Delete(log, e.column, e.column+1)
	}
}

// maxUndo is the number of changes that the editor can take back.
const maxUndo = 200

// version is a copy of the draft, with its cursor.
type version struct {
	script.Given
	row, column    int
	typedSeparator bool
}

// record saves the present draft as the newest version. If isNew is false, the logs have not changed, and
// the draft replaces the newest version instead of following it. So Undo takes back changes of the logs, and not moves
// of the cursor.
func (e *Editor) record(isNew bool) {
	v := version{row: e.row, column: e.column, typedSeparator: e.typedSeparator}
	v.Terms = maps.Clone(e.Terms)
	v.Committed = e.Committed
	for _, log := range e.Logs {
		v.Logs = append(v.Logs, slices.Clone(log))
	}

	if !isNew && len(e.versions) > 0 {
		e.versions = e.versions[:len(e.versions)-1]
	}
	e.versions = append(e.versions[max(len(e.versions)-maxUndo, 0):], v)
}

// Undo takes back the last change of the draft, if there is one.
func (e *Editor) Undo() {
	if len(e.versions) < 2 {
		return
	}
	v := e.versions[len(e.versions)-2]
	e.versions = e.versions[:len(e.versions)-2] // moveCursor records v again
	e.Given = v.Given
	e.typedSeparator = v.typedSeparator
	e.moveCursor(v.row, v.column)
}
