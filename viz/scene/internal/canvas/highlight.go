package canvas

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/thing"
)

// One operation of a client appears in many places: in a message, in log cells, in a value and in a session. When
// the user points at one of them, all get an outline, so that the user can follow the operation through the
// cluster.

// FindHighlighted finds the operations to highlight: those of the thing under the pointer, or else those of the
// selected thing. The selection does not count while Marked has things, which an open card or the book has framed. A
// view that shows operations must call this method before Highlighted, HasHighlighted or DrawHighlight.
func (cv *Canvas) FindHighlighted(v *cluster.View) {
	cv.highlighted = cv.appendOperations(cv.highlighted[:0], v, cv.Hover)
	if len(cv.highlighted) == 0 && !cv.HasMarked() {
		cv.highlighted = cv.appendOperations(cv.highlighted, v, cv.Selected)
	}
}

// appendOperations appends the operations that a thing shows to list.
func (cv *Canvas) appendOperations(list []facts.OpID, v *cluster.View, t thing.Thing) []facts.OpID {
	switch {
	case t.Kind == thing.Operation:
		return append(list, facts.OpID{Client: t.Client, Seq: t.Seq})
	case t.Kind == thing.Client && v.Client(t.Client) != nil:
		op, _ := facts.OperationOf(v.Client(t.Client))
		return append(list, op)
	case t.Kind == thing.Message && v.Message(t.Message) != nil:
		return cv.Entries.AppendCarried(list, v.Message(t.Message))
	case t.Kind == thing.Cell:
		if e := facts.EntryAt(v, t.Server, t.Index); e != nil {
			return append(list, cv.Entries.Decode(e).ID)
		}
	}
	return list
}

// Highlighted reports whether the user points at an operation.
func (cv *Canvas) Highlighted(op facts.OpID) bool {
	// Client 0 is no operation, as in a no-op entry. The entries of a log that a scenario gives at its start belong to
	// GivenClient, and are numbered by their index. Different entries can thus have the same OpID, so they are never
	// highlighted.
	return op.Client != 0 && op.Client != cluster.GivenClient && slices.Contains(cv.highlighted, op)
}

// HasHighlighted reports whether any operation is highlighted.
func (cv *Canvas) HasHighlighted() bool { return slices.ContainsFunc(cv.highlighted, cv.Highlighted) }

// DrawHighlight outlines r if it shows a highlighted operation. The outline has the colour of text,
// because the accent resembles the colour of a term.
func (cv *Canvas) DrawHighlight(op facts.OpID, r draw.Rect, radius float32) {
	if cv.Highlighted(op) {
		cv.List.Box(r.Inset(-1), radius+1, 0, cv.Theme.Text, 2)
	}
}
