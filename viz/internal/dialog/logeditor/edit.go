package logeditor

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/widget"
)

// The keys of the editor are these:
//
//   - A digit types a term at the cursor: see typeDigit. A space or a comma ends a number.
//   - Enter goes to the next server. Below the last log, it starts the run.
//   - "+" and "-" add a server and remove the last one.
//   - "c" marks the entries up to the cursor as committed, or removes that mark.
//
// The cases of Press may move the cursor out of the grid, because Editor.changed moves it back.
//
// The cursor is e.row and e.column, both from 0. The column termColumn (-1) has the current terms. The row
// len(e.Logs) and the column len(log) are the empty places in which typing adds a server or an entry.

// Edits reports whether a key that types no character has a meaning for [Editor.Press].
func Edits(name string) bool { return slices.Contains(editingKeys, name) }

var editingKeys = []string{"Enter", "Backspace", "Delete", "ArrowUp", "ArrowDown", "ArrowLeft", "ArrowRight", "Home", "End"}

// Press handles a key. It returns [Start] for Enter below the last log, and otherwise nil.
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
