package stage

import (
	"slices"

	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
)

// subjectOperation is the operation whose card has a frame and whose tokens have a ring. The zero value is none.
type subjectOperation thing.Thing

// findSubjectOperation returns the operation that the caption is about. If any things are marked, the first marked
// operation replaces it. While the user points at an operation, there is none.
func findSubjectOperation(cv *canvas.Canvas, ofCaption thing.Subject) subjectOperation {
	if cv.HasHighlighted() {
		return subjectOperation{}
	}
	if !cv.HasMarked() {
		return subjectOperation(ofCaption.Operation)
	}
	if i := slices.IndexFunc(cv.Marked, func(t thing.Thing) bool { return t.Kind == thing.Operation }); i >= 0 {
		return subjectOperation(cv.Marked[i])
	}
	return subjectOperation{}
}

func (s subjectOperation) is(op facts.OpID) bool {
	return thing.Thing(s) == thing.OfOperation(op.Client, op.Seq)
}
