package canvas

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/thing"
)

// PointAt finds the operations to highlight: those under the pointer, or else those of the selection, unless
// its card marks them. A view that shows operations calls it first.
func (cv *Canvas) PointAt(v *cluster.View) {
	cv.pointed = cv.appendOperations(cv.pointed[:0], v, cv.Hover)
	if len(cv.pointed) == 0 && !cv.HasMarked() {
		cv.pointed = cv.appendOperations(cv.pointed, v, cv.Selected)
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
	// Given entries of different terms share the number of their index.
	return op.Client != 0 && op.Client != cluster.GivenClient && slices.Contains(cv.pointed, op)
}

// Highlights reports whether any operation is highlighted.
func (cv *Canvas) Highlights() bool { return slices.ContainsFunc(cv.pointed, cv.Highlighted) }

// Highlight outlines r if it shows a highlighted operation. The outline has the colour of text,
// because the accent resembles the colour of a term.
func (cv *Canvas) Highlight(op facts.OpID, r draw.Rect, radius float32) {
	if cv.Highlighted(op) {
		cv.List.Box(r.Inset(-1), radius+1, 0, cv.Theme.Text, 2)
	}
}
