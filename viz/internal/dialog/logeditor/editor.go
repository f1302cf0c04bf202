// Package logeditor implements the dialog where the user types or pastes a log for each server. After every change, it
// reports whether Raft could produce those logs.
//
// An [Editor] holds a draft: the term of each log entry, any current terms that the user entered, and the commit index.
// Scenario files call such initial logs "given" logs. Every edit ends by calling Editor.changed, which clamps the
// cursor, saves the draft for Undo and validates it. Validation is in terms.go, and drawing in draw.go.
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

// Editor holds a draft of each server's initial log.
type Editor struct {
	script.Given // Terms holds only the current terms that the user entered
	// row and column are the 0-based cursor position. The cursor can be one past the last server or entry, where typing
	// adds a new one. Current terms are in column termColumn.
	row, column int
	firstColumn int // horizontal scroll position
	// revealCursor asks the next layout pass to scroll to the cursor. changed sets it, and drawGrid clears it.
	revealCursor bool
	// typedSeparator is set once the user has typed a space or a comma. Until then, each digit from 1 to 9 is
	// an entry of its own: "112" is three entries. Afterwards, "1 12" is two.
	typedSeparator bool
	inNumber       bool   // the last input was a digit, so another digit may extend its number
	errorText      string // set by ShowProblem; cleared by the next input
	remark         string // a note about the last paste; cleared by the next input

	versions []version // undo history, ending with the current draft

	checkedText string // the draft that verdict applies to, in scenario file syntax
	verdict            // cached validation result
}

// termColumn is the column that shows each server's current term.
const termColumn = -1

// New returns an editor for the given number of servers, initialised with a copy of g.
func New(g script.Given, servers int) Editor {
	var e Editor
	e.replace(g, servers)
	e.changed()
	return e
}

// replace starts a new draft from a copy of g, keeping the undo history.
func (e *Editor) replace(g script.Given, servers int) {
	// Keep checkedText and its verdict, so that the next call to changed can tell whether the draft differs.
	*e = Editor{versions: e.versions, checkedText: e.checkedText, verdict: e.verdict}
	e.Given = script.Given{Terms: map[raft.ID]raft.Term{}, Committed: g.Committed}
	maps.Copy(e.Terms, g.Terms)
	for _, id := range script.FirstServers(servers) {
		e.Logs = append(e.Logs, slices.Clone(g.Log(id)))
	}
}

// LogsOf extracts the logs from v, without current terms. The result is empty if any log is compacted, or if a log or
// current term exceeds the limits for given logs.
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

// changed clamps the cursor, saves the draft for Undo, and revalidates it if necessary.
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

// Complete returns the draft with the inferred current term filled in wherever the user didn't enter one.
func (e *Editor) Complete() script.Given { return withTerm(e.Given, len(e.Logs), e.inferred) }

// Scenario returns a scenario with the complete draft and the default settings.
func (e *Editor) Scenario() *script.Scenario { return scenarioOf(e.Complete(), len(e.Logs)) }

// ShowProblem shows an error in place of the verdict, until the next change.
func (e *Editor) ShowProblem(text string) { e.errorText = text }

// contradictingCells returns the cells that make the logs impossible. If both checks fail, origin takes precedence, as
// it does in the status text.
func (e *Editor) contradictingCells() []script.Cell {
	if e.contradiction != nil && !e.origin.Impossible {
		return e.contradiction.Cells
	}
	return e.origin.Cells
}

// server returns the server that the cursor is on.
func (e *Editor) server() raft.ID { return raft.ID(e.row + 1) }

// IsEditingKey reports whether name is a non-printing key that [Editor.Press] handles.
func IsEditingKey(name string) bool { return slices.Contains(editingKeys, name) }

var editingKeys = []string{"Enter", "Backspace", "Delete", "ArrowUp", "ArrowDown", "ArrowLeft", "ArrowRight", "Home", "End"}

// Press handles a key. It returns [Start] for Enter below the last log, and nil otherwise.
//
//   - A digit enters a term at the cursor (see typeDigit). A space or comma ends the number.
//   - Enter moves to the next server.
//   - "+" adds a server, and "-" removes the last one.
//   - "c" toggles whether the entries up to the cursor are committed.
//
// Cursor movement needs no bounds checks here, because Editor.changed clamps the cursor.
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
		e.column = min(e.column, 0) // go to the first entry, or stay in the term column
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

	// typeDigit sets inNumber when it accepts a digit. Any other key ends the number.
	e.inNumber = isDigit && e.inNumber
	e.changed()
	return nil
}

func (e *Editor) moveCursor(row, column int) {
	e.row = row
	e.column = column
	e.inNumber = false
	e.changed()
}

// toggleCommitted sets the commit index to index, or clears it if it's already there.
func (e *Editor) toggleCommitted(index raft.Index) {
	if e.Committed == index {
		index = 0
	}
	e.Committed = index
	e.changed()
	e.revealCursor = false // don't scroll away from the index that the user clicked
}

// PasteLog replaces server's log with the first log in g. If server is None, it replaces the log at the cursor. remark
// is shown with the verdict.
func (e *Editor) PasteLog(server raft.ID, g script.Given, remark string) {
	server = cmp.Or(server, e.server())
	row := int(server) - 1
	for len(e.Logs) <= row {
		e.Logs = append(e.Logs, nil)
	}
	// g stores the pasted log as S1's, whatever its destination.
	e.Logs[row] = g.Logs[0]
	if term, stated := g.Terms[1]; stated {
		e.Terms[server] = term
	}
	e.moveCursor(row, len(g.Logs[0]))
	e.remark = remark // after moveCursor, which clears it
}

// PasteLogs replaces all logs. remark is shown with the verdict.
func (e *Editor) PasteLogs(g script.Given, remark string) {
	e.replace(g, len(g.Logs))
	e.moveCursor(len(g.Logs), 0)
	e.remark = remark // after moveCursor, which clears it
}

// Empty removes all entries and current terms, and clears the commit index.
func (e *Editor) Empty() {
	e.replace(script.Given{}, len(e.Logs))
	e.changed()
}

// typeDigit either extends the number just typed or overwrites the cell at the cursor, advancing the cursor if it's in
// a log. An entry's term is extended only if the user has been typing separators, or if d is 0, which isn't a valid
// term on its own.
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
		log[e.column-1] = extended(log[e.column-1]) // the first digit already advanced the cursor
	case d == 0 || e.column == script.MaxGivenEntries: // invalid term, or the log is full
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

// erase handles Delete and Backspace. Both remove the entry at the cursor, except that Backspace removes the previous
// entry if it was just typed or ends the log. In the term column, both clear the user's value so that the term is
// inferred again.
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

// maxUndo is how many changes can be undone.
const maxUndo = 200

// version is a snapshot of the draft and cursor.
type version struct {
	script.Given
	row, column    int
	typedSeparator bool
}

// record pushes the current draft onto the undo history. If isNew is false, the draft hasn't changed and it overwrites
// the latest version instead, so that cursor movements don't become undo steps.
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

// Undo reverts the last change to the draft, if any.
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
