// Package logeditor implements the dialog where the user types or pastes a log for each server. After every change, it
// reports whether Raft could produce those logs.
//
// An [Editor] holds a draft: the term of each log entry, any current terms that the user entered, and the commit index.
// Scenario files call such initial logs "given" logs. Every edit ends by calling Editor.changed, which clamps the
// cursor, saves the draft for Undo and validates it. Typed rows are read in typing.go, validation is in terms.go, and
// drawing in draw.go.
package logeditor

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/widget"
)

// Editor holds a draft of each server's initial log. Call [Editor.Load] before using the zero value.
type Editor struct {
	script.Given // Terms holds only the current terms that the user entered
	// premises holds the servers' states, any partition, and the unread lines that the user hasn't dismissed.
	premises script.Premises
	// replaced is the draft that a table with fewer rows has replaced, until the user keeps its other rows or moves on.
	replaced draft

	// row and column are the 0-based cursor position. The cursor can be one past the last server or entry, where typing
	// adds a new one. Current terms are in column termColumn.
	row, column int
	firstColumn int // horizontal scroll position
	// revealCursor asks the next layout pass to scroll to the cursor. changed sets it, and drawGrid clears it.
	revealCursor bool
	// placedCursor is set if the user has put the cursor on its cell with a click or a cursor key.
	placedCursor bool

	// Typing in a log's first cell replaces the log. In any other cell, a digit overwrites just that cell.
	typing typing
	// typedSeparator is set once the user has typed a space or a comma between cells. Until then, each digit from 1 to 9
	// is an entry of its own: "112" is three entries. Afterwards, "1 12" is two.
	typedSeparator bool
	inNumber       bool   // the last input was a digit, so another digit may extend its number
	errorText      string // set by ShowProblem; cleared by the next input
	remark         string // a note about the last paste; cleared by the next input

	keep     bool      // see Keep
	versions []version // undo history, ending with the current draft

	checkedText string // the draft that verdict applies to, as a table
	verdict            // cached validation result
}

// draft is a copy of the editor's contents, which is never modified.
type draft struct {
	script.Given
	premises script.Premises
}

// termColumn is the column that shows each server's current term.
const termColumn = -1

// Load starts a new draft for the given number of servers from a copy of g. Undo brings the previous draft back.
func (e *Editor) Load(g script.Given, servers int, premises script.Premises) {
	e.replace(g, servers)
	e.premises = premises
	e.changed()
	e.keep = false
}

// Keep sets whether the draft exists nowhere else, and so must outlast the dialog. Every edit sets that too.
func (e *Editor) Keep(keep bool) { e.keep = keep }

// HasWork reports whether the draft must be kept and isn't empty.
func (e *Editor) HasWork() bool {
	return e.keep && (hasEntries(e.Logs) || len(e.Terms) > 0 || e.typing.isActive())
}

func hasEntries(logs [][]raft.Term) bool {
	return slices.ContainsFunc(logs, func(log []raft.Term) bool { return len(log) > 0 })
}

// replace starts a new draft from a copy of g, keeping the undo history.
func (e *Editor) replace(g script.Given, servers int) {
	// Keep checkedText and its verdict, so that the next call to changed can tell whether the draft differs.
	*e = Editor{keep: e.keep, versions: e.versions, checkedText: e.checkedText, verdict: e.verdict}
	e.Given = clone(g, servers)
}

func (e *Editor) snapshot() draft { return draft{clone(e.Given, len(e.Logs)), e.premises} }

func (e *Editor) restore(d draft) {
	e.Given = clone(d.Given, len(d.Logs))
	e.premises = d.premises
	e.replaced = draft{}
}

// clone returns a deep copy of g with a log for each of the given number of servers.
func clone(g script.Given, servers int) script.Given {
	c := script.Given{Terms: map[raft.ID]raft.Term{}, Committed: g.Committed}
	maps.Copy(c.Terms, g.Terms)
	for _, id := range script.FirstServers(servers) {
		c.Logs = append(c.Logs, slices.Clone(g.Log(id)))
	}
	return c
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
	e.premises = withinServers(e.premises, len(e.Logs))
	e.row = min(max(e.row, 0), len(e.Logs), script.MaxServers-1)
	e.column = min(max(e.column, termColumn), len(e.Log(e.server())))
	if e.row == len(e.Logs) {
		e.column = 0 // a new server has no current term yet
	}

	e.revealCursor = true
	e.errorText = ""
	e.remark = ""

	lines := e.premises.Table(e.Given, len(e.Logs)) // without the cursor
	e.record(lines != e.checkedText)
	if lines != e.checkedText {
		e.keep = true
		e.checkedText = lines
		e.verdict = checkLogs(e.Given, len(e.Logs))
		if len(e.premises.Leaders) > 0 && !e.origin.Impossible {
			e.origin = originWithLeaders(e.Given, e.premises)
		}
	}
}

// Valid reports whether a run can start from the draft. It does not prove that Raft can produce the logs.
func (e *Editor) Valid() bool {
	return e.contradiction == nil && e.typing.err == nil && len(e.premises.Unread) == 0
}

// Complete returns the draft with the inferred current term filled in wherever the user didn't enter one.
func (e *Editor) Complete() script.Given { return withTerm(e.Given, len(e.Logs), e.inferred) }

// Scenario returns a scenario with the complete draft, its premises and the default settings.
func (e *Editor) Scenario() (*script.Scenario, error) {
	if hasPremises(e.premises) {
		return questionOf(e.Complete(), e.premises)
	}
	return scenarioOf(e.Complete(), len(e.Logs)), nil
}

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
//   - Typing in a log's first cell enters whole rows, in any notation that can be pasted (see [typing]).
//   - In another cell, a digit enters a term (see typeDigit). A space or comma ends the number.
//   - Enter moves to the next server.
//   - "+" adds a server.
//   - "c" toggles whether the entries up to the cursor are committed, unless it's part of a label.
func (e *Editor) Press(k Key) widget.Intent {
	isCharacter := utf8.RuneCountInString(string(k)) == 1
	switch {
	case k == "+" && e.typing.err == nil:
		e.resize(len(e.Logs) + 1)
	case (k == "c" || k == "C") && e.isAtEntry():
		e.toggleCommitted(raft.Index(min(e.column+1, len(e.Log(e.server())))))
	case isCharacter && e.extendsTypedRows(k):
		e.typeText(string(k))
	case k == "Enter" && e.typing.takesEnter():
		e.typeText("\n")
	case k == "Backspace" && e.typing.isActive():
		e.typing.removeLastCharacter()
		e.readTypedRows()
	case e.typing.err != nil: // any other key would drop the text
	case k == "Enter" && e.row == len(e.Logs):
		return Start{}
	default:
		e.pressInCell(k)
	}
	return nil
}

// isAtEntry reports whether the user is working on an entry, rather than about to type a label.
func (e *Editor) isAtEntry() bool {
	if e.typing.isActive() {
		return e.typing.isAfterEntry()
	}
	return e.placedCursor || e.column != 0
}

// extendsTypedRows reports whether the character k continues or begins the typed rows, rather than editing one cell.
func (e *Editor) extendsTypedRows(k Key) bool {
	switch {
	case e.typing.isActive():
		return true
	case k == " " || k == ",":
		return false
	}
	return e.column == 0 || !k.isDigit()
}

// typeText adds text to the typed rows.
func (e *Editor) typeText(text string) {
	if !e.typing.isActive() {
		e.typing = typing{row: e.row, before: e.snapshot()}
	}
	e.typing.text += text
	e.keep = true
	e.readTypedRows()
}

// readTypedRows pastes the typed rows over the draft that they began with. If they can't be read yet, the draft stays.
func (e *Editor) readTypedRows() {
	t := e.typing
	if !t.isActive() { // Backspace has removed all of the text
		e.restore(t.before)
		e.typing = typing{}
		e.row = t.row
		e.column = 0
		e.changed()
		return
	}

	var parts []script.PastedLogs
	var remarks []string
	parts, t.err = t.parts()
	if t.err == nil {
		e.restore(t.before)
		e.row = t.row
		for _, logs := range parts {
			e.insert(logs)
			remarks = append(remarks, logs.Remarks...)
		}
		if t.lineIsBlank() {
			e.row++
			e.column = 0
		}
		if t.committed != nil {
			e.Committed = *t.committed
		}
	}
	e.typing = t
	e.changed()
	e.remark = strings.Join(remarks, " ") // after changed, which clears it
}

// pressInCell handles a key that moves the cursor or edits its cell, and ends any typed rows. It needs no bounds checks,
// because Editor.changed clamps the cursor.
func (e *Editor) pressInCell(k Key) {
	if k.isDigit() {
		e.typeDigit(raft.Term(k[0] - '0'))
	}
	switch k {
	case " ", ",":
		e.typedSeparator = true
	case "Enter":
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
		e.column = len(e.Log(e.server()))
	}

	// typeDigit sets inNumber when it accepts a digit. Any other key ends the number.
	e.inNumber = k.isDigit() && e.inNumber
	e.placedCursor = k != "Enter"
	e.typing = typing{}
	e.changed()
}

// moveCursor puts the cursor on a cell that the user has clicked, and ends any typed rows, unless they can't be read.
func (e *Editor) moveCursor(row, column int) {
	if e.typing.err != nil {
		return
	}
	e.row = row
	e.column = column
	e.placedCursor = true
	e.inNumber = false
	e.typing = typing{}
	e.changed()
}

// resize adds an empty log or removes the last one, to reach the given number of servers if that is allowed.
func (e *Editor) resize(servers int) {
	e.Given = clone(e.Given, min(max(servers, 1), script.MaxServers))
	e.replaced = draft{}
	e.inNumber = false
	e.typing = typing{}
	e.changed()
}

// cycleState makes a follower crashed, a crashed server the leader, and any other server a follower.
func (e *Editor) cycleState(id raft.ID) {
	if e.typing.err != nil {
		return
	}
	e.premises = withNextState(e.premises, id)
	e.typing = typing{}
	e.changed()
}

// dismissUnread drops the unread lines that are on screen.
func (e *Editor) dismissUnread() {
	e.premises.Unread = e.premises.Unread[len(e.shownUnread()):]
	e.typing = typing{}
	e.changed()
}

func (e *Editor) shownUnread() []script.UnreadLine {
	const maxShown = 3 // more would hide the logs on a phone
	return e.premises.Unread[:min(len(e.premises.Unread), maxShown)]
}

// removedRows returns the servers that a shorter table has removed, unless all of their logs were empty.
func (e *Editor) removedRows() []raft.ID {
	old := e.replaced.Logs
	kept := min(len(e.Logs), len(old))
	if !hasEntries(old[kept:]) {
		return nil
	}
	return script.FirstServers(len(old))[kept:]
}

// keepRemovedRows brings the removed rows back, below the new ones.
func (e *Editor) keepRemovedRows() {
	for _, id := range e.removedRows() {
		e.Logs = append(e.Logs, slices.Clone(e.replaced.Log(id)))
		if term, isStated := e.replaced.Terms[id]; isStated {
			e.Terms[id] = term
		}
		e.premises = withStateFrom(e.premises, id, e.replaced.premises, id)
	}
	e.replaced = draft{}
	e.typing = typing{}
	e.changed()
}

// toggleCommitted sets the commit index to index, or clears it if it's already there.
func (e *Editor) toggleCommitted(index raft.Index) {
	if e.Committed == index {
		index = 0
	}
	e.Committed = index
	e.typing.committed = &index
	e.inNumber = false
	e.changed()
	e.revealCursor = false // don't scroll away from the index that the user clicked
}

// Paste inserts logs, and shows their remarks with the verdict.
func (e *Editor) Paste(logs script.PastedLogs) {
	e.insert(logs)
	if len(logs.Given.Logs) > 1 {
		e.row = len(e.Logs) // where Enter starts the run
	}
	e.inNumber = false
	e.typing = typing{}
	e.changed()
	e.remark = strings.Join(logs.Remarks, " ") // after changed, which clears it
}

// insert puts logs into the draft, and the cursor after their last entry. Several rows replace the whole draft. A single
// row replaces the log that its label names, or else the log at the cursor.
func (e *Editor) insert(logs script.PastedLogs) {
	g := logs.Given
	if len(g.Logs) > 1 {
		old := e.snapshot()
		e.replace(g, len(g.Logs))
		e.premises = logs.Premises
		e.replaced = old
		e.row = len(g.Logs) - 1
		e.column = len(g.Logs[e.row])
		return
	}

	server := cmp.Or(logs.Only, e.server())
	e.Given = clone(e.Given, max(len(e.Logs), int(server)))
	e.row = int(server) - 1
	e.column = len(g.Logs[0])
	// g stores a single log as S1's, whatever its destination.
	e.Logs[e.row] = g.Logs[0]
	if term, stated := g.Terms[1]; stated {
		e.Terms[server] = term
	}
	e.Committed = cmp.Or(g.Committed, e.Committed)
	if logs.Only != raft.None || hasPremises(logs.Premises) { // terms without a label keep the row's state
		e.premises = withStateFrom(e.premises, server, logs.Premises, cmp.Or(logs.Only, 1))
	}
	e.premises.Unread = slices.Concat(e.premises.Unread, logs.Premises.Unread)
}

// Empty removes all entries, current terms and premises, and clears the commit index.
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
	draft
	row, column    int
	typing         typing
	typedSeparator bool
}

// record pushes the current draft onto the undo history. If isNew is false, the draft hasn't changed and it overwrites
// the latest version instead, so that cursor movements don't become undo steps.
func (e *Editor) record(isNew bool) {
	v := version{draft: e.snapshot(), row: e.row, column: e.column, typing: e.typing, typedSeparator: e.typedSeparator}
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
	e.versions = e.versions[:len(e.versions)-2] // changed records v again
	e.restore(v.draft)
	e.typedSeparator = v.typedSeparator
	e.typing = v.typing
	e.row = v.row
	e.column = v.column
	e.inNumber = false
	e.changed()
}
