package shell

import (
	"maps"
	"slices"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/ui"
)

// logEditor is a draft of given logs, with one log for each server.
type logEditor struct {
	script.Given
	// row and column are the cursor, from 0. It can be one place after the last server or entry:
	// typing there adds one.
	row, column int
	first       int  // the first visible column
	moved       bool // the next layout scrolls to the cursor
	// spaced is set once the user has typed a separator. Until then, each digit is an entry.
	spaced   bool
	inNumber bool   // the last input was a digit
	problem  string // of the last paste
	remark   string // on the last paste
	found    *script.Contradiction
	// origin says whether Raft can produce the logs. decided has the header lines that it is about.
	origin  script.Origin
	decided string
}

// termColumn is the column of the current terms.
const termColumn = -1

// editLogs opens the editor with the logs on the stage.
type editLogs struct{}

func (editLogs) apply(m *model) {
	if g := m.base.Config.Given; m.view.Now == 0 && !g.IsZero() {
		m.openEditor(g, m.base.Config.Servers)
		return
	}
	n, terms := len(m.view.Servers), map[raft.ID]raft.Term{}
	g := script.Given{Logs: make([][]raft.Term, n)}
	for i := range m.view.Servers {
		st := &m.view.Servers[i].Raft
		if st.FirstIndex() > 1 || st.Last() > script.MaxGivenEntries || st.Term > script.MaxGivenTerm {
			m.openEditor(script.Given{}, n)
			return
		}
		for _, e := range st.Log {
			g.Logs[i] = append(g.Logs[i], e.Term)
		}
		terms[raft.ID(i+1)] = st.Term
	}
	if g.Contradiction(n) != nil { // otherwise the default terms are better: they follow the typing
		g.Terms = terms
	}
	m.openEditor(g, n)
}

// openEditor opens the editor with a copy of g for n servers.
func (m *model) openEditor(g script.Given, n int) {
	m.halt()
	m.playing = false
	showDialog{dialogLogs}.apply(m)
	m.editor = logEditor{Given: script.Given{Terms: map[raft.ID]raft.Term{}, Committed: g.Committed}}
	maps.Copy(m.editor.Terms, g.Terms)
	for _, id := range script.FirstServers(n) {
		m.editor.Logs = append(m.editor.Logs, slices.Clone(g.Log(id)))
	}
	m.editor.changed()
}

// changed keeps the cursor within the logs, and checks them.
func (e *logEditor) changed() {
	maps.DeleteFunc(e.Terms, func(id raft.ID, _ raft.Term) bool { return int(id) > len(e.Logs) })
	e.row = min(max(e.row, 0), len(e.Logs), script.MaxServers-1)
	e.column = min(max(e.column, termColumn), len(e.Log(e.server())))
	if e.row == len(e.Logs) {
		e.column = 0
	}
	e.moved, e.problem, e.remark = true, "", ""
	if lines := e.String(); lines != e.decided {
		e.decided, e.found = lines, e.Contradiction(len(e.Logs))
		e.origin, _ = e.scenario().Origin() // the draft is within the limits
	}
}

func (e *logEditor) scenario() *script.Scenario {
	sc := &script.Scenario{Config: script.DefaultConfig()}
	sc.Config.Servers, sc.Config.Given = len(e.Logs), e.Given
	return sc
}

// marked returns the cells that make the logs impossible.
func (e *logEditor) marked() []script.Cell {
	if e.found != nil && !e.origin.Impossible {
		return e.found.Cells
	}
	return e.origin.Cells
}

func (e *logEditor) server() raft.ID { return raft.ID(e.row + 1) }

// The intents of the editor.
type (
	// editorKey is a typed character or the name of a key.
	editorKey string
	// moveCursor puts the cursor on a cell.
	moveCursor struct{ row, column int }
	// commitUpTo sets the committed index, or clears it if it has this value.
	commitUpTo raft.Index
	// clearLogs empties the draft.
	clearLogs struct{}
	// startFromLogs starts a paused run from the draft.
	startFromLogs struct{}
	// showOrigin opens a run from empty logs to the draft.
	showOrigin struct{}
)

func (i moveCursor) apply(m *model) {
	e := &m.editor
	e.row, e.column, e.inNumber = i.row, i.column, false
	e.changed()
}

func (i commitUpTo) apply(m *model) {
	e := &m.editor
	if e.Committed == raft.Index(i) {
		i = 0
	}
	e.Committed = raft.Index(i)
	e.changed()
	e.moved = false
}

func (clearLogs) apply(m *model) { m.openEditor(script.Given{}, len(m.editor.Logs)) }

func (startFromLogs) apply(m *model) {
	if m.editor.found != nil {
		return
	}
	sc := &script.Scenario{Config: m.configuration()}
	c := &sc.Config
	c.Servers, c.Given = len(m.editor.Logs), m.editor.Given
	c.For, c.Faults, c.Workload = 0, nil, script.NoWorkload
	mark(sc, "servers")
	m.restart(sc, freePlay, "A new run from your logs.", "")
	m.dialog, m.drawer, m.playing = noDialog, noDrawer, false
	m.warnOfLogs()
}

// warnOfLogs shows the warnings on the given logs of the run.
func (m *model) warnOfLogs() {
	if warnings := m.base.Warnings(); len(warnings) > 0 {
		if m.toast == nil { // an existing one may offer Undo
			m.toast = &toast{left: toastTicks}
		}
		m.toast.Text, m.toast.Bad = strings.Join(warnings, " "), true
	}
}

func (showOrigin) apply(m *model) {
	a, err := cluster.Possible(m.code, m.editor.scenario())
	if err != nil || a.Demo == nil {
		m.editor.problem = "The logs are possible, but their run cannot be shown."
		return
	}
	before := m.travel
	if m.restart(a.Demo.Scenario, a.Demo.Title, a.Demo.Title+".", ""); m.travel == before {
		return
	}
	m.dialog, m.drawer, m.playing, m.toast.silent = noDialog, noDrawer, false, true
	m.talk.demo = &demo{title: a.Demo.Title, last: menuItem{Label: "Edit logs", Intent: editLogs{}}}
	m.startDemo()
}

func (k editorKey) apply(m *model) {
	e := &m.editor
	length, digit := len(e.Log(e.server())), len(k) == 1 && k[0] >= '0' && k[0] <= '9'
	if digit {
		e.typeDigit(raft.Term(k[0] - '0'))
	}
	switch k {
	case " ", ",":
		e.spaced = true
	case "+":
		if len(e.Logs) < script.MaxServers {
			e.Logs = append(e.Logs, nil)
		}
	case "-":
		e.Logs = e.Logs[:max(len(e.Logs)-1, 1)]
	case "c", "C":
		commitUpTo(min(e.column+1, length)).apply(m)
	case "Enter":
		if e.row == len(e.Logs) {
			startFromLogs{}.apply(m)
			return
		}
		e.row, e.column = e.row+1, min(e.column, 0)
	case "Backspace", "Delete":
		e.erase(k == "Backspace")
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
	e.inNumber = digit && e.inNumber
	e.changed()
}

// typeDigit continues the last number, or replaces the cell under the cursor.
func (e *logEditor) typeDigit(d raft.Term) {
	extended := func(t raft.Term) raft.Term {
		if 10*t+d > script.MaxGivenTerm {
			return t
		}
		return 10*t + d
	}
	switch log := e.Log(e.server()); {
	case e.column == termColumn && e.inNumber:
		e.Terms[e.server()] = extended(e.Terms[e.server()])
	case e.column == termColumn:
		e.Terms[e.server()] = d
	case e.inNumber && (e.spaced || d == 0):
		log[e.column-1] = extended(log[e.column-1])
	case d == 0 || e.column == script.MaxGivenEntries:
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

// erase removes the entry under the cursor. With back, it removes the entry that was just typed, or
// the last one if the cursor is after it. A current term returns to its default.
func (e *logEditor) erase(back bool) {
	if e.column == termColumn {
		delete(e.Terms, e.server())
		return
	}
	log := e.Log(e.server())
	if back && e.column > 0 && (e.inNumber || e.column == len(log)) {
		e.column--
	}
	if e.column < len(log) {
		e.Logs[e.row] = slices.Delete(log, e.column, e.column+1)
	}
}

// editorKeys handles the keyboard while the editor is open. After Tab, a button has the keys, until
// the user types a digit.
func (s *Shell) editorKeys(in *ui.Input) {
	if s.focus == "button/logs" { // the button that opened the editor
		s.focus = ""
	}
	for _, r := range in.Runes {
		if r >= '0' && r <= '9' {
			s.focus = ""
		}
		if s.inGrid() {
			s.Apply(editorKey(r))
		}
	}
	for _, k := range in.Keys {
		switch {
		case k.Ctrl || k.Alt || s.dialog != dialogLogs:
		case k.Name == "Tab" || k.Name == "Escape" || !s.inGrid():
			s.dirty = true
			s.key(k)
		case slices.Contains(editingKeys, k.Name):
			s.Apply(editorKey(k.Name))
		}
	}
}

var editingKeys = []string{"Enter", "Backspace", "Delete", "ArrowUp", "ArrowDown", "ArrowLeft", "ArrowRight", "Home", "End"}

// cursorID is the node of the editor's cursor.
const cursorID = "editor/cursor"

func (s *Shell) inGrid() bool { return s.focus == "" || s.focus == cursorID }
