package logeditor

import (
	"maps"
	"slices"

	"raftarium/netsim/cluster/script"
)

// maxUndo is the number of changes that the editor can take back.
const maxUndo = 200

// version is a copy of the draft, with its cursor.
type version struct {
	script.Given
	row, column int
	spaced      bool
}

// record keeps the present draft as the newest version. Unless differs is set, it replaces that one.
func (e *Editor) record(differs bool) {
	v := version{Given: script.Given{Terms: maps.Clone(e.Terms), Committed: e.Committed}, row: e.row, column: e.column, spaced: e.spaced}
	for _, log := range e.Logs {
		v.Logs = append(v.Logs, slices.Clone(log))
	}
	if !differs && len(e.versions) > 0 {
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
	e.spaced = v.spaced
	e.moveCursor(v.row, v.column)
}
