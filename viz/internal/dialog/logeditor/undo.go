package logeditor

import (
	"maps"
	"slices"

	"raftarium/netsim/cluster/script"
)

// The editor records the whole draft after each input. An input that only moves the cursor replaces the
// newest version, so Undo takes back changes of the logs, and not moves of the cursor.

// maxUndo is the number of changes that the editor can take back.
const maxUndo = 200

// version is a copy of the draft, with its cursor.
type version struct {
	script.Given
	row, column    int
	typedSeparator bool
}

// record saves the present draft as the newest version. If isNew is false, the logs have not changed, and
// the draft replaces the newest version instead of following it.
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
