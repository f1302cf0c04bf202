package stage

import (
	"slices"

	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
)

// subjectOperation is the operation whose card is outlined and whose tokens are circled. The zero value means none.
type subjectOperation thing.Thing

// findSubjectOperation returns the operation that the caption is about or, if anything is marked, the first marked
// operation. It returns none while the user is pointing at an operation.
func findSubjectOperation(cv *canvas.Canvas, caption thing.Subject) subjectOperation {
	if cv.HasHighlighted() {
		return subjectOperation{}
	}
	if !cv.HasMarked() {
		return subjectOperation(caption.Operation)
	}
	if i := slices.IndexFunc(cv.Marked, func(t thing.Thing) bool { return t.Kind == thing.Operation }); i >= 0 {
		return subjectOperation(cv.Marked[i])
	}
	return subjectOperation{}
}

func (s subjectOperation) is(op facts.OpID) bool {
	return thing.Thing(s) == thing.OfOperation(op.Client, op.Seq)
}
