package stage

import (
	"slices"

	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/thing"
)

// faint is the opacity of the messages that a beat of the book is not about.
const faint = 0.3

// arrowMargin is the gap between the line of a marked message and a server.
const arrowMargin = 3

// subjectOperation returns the operation whose letters have a frame, or the zero Thing.
func (st *stage) subjectOperation() thing.Thing {
	if !st.HasMarked() {
		return st.in.Subject.Operation
	}
	if i := slices.IndexFunc(st.Marked, func(t thing.Thing) bool { return t.Kind == thing.Operation }); i >= 0 {
		return st.Marked[i]
	}
	return thing.Thing{}
}

// tracesMessages reports whether a beat of the book is about a message. The still picture then shows its whole path.
func (st *stage) tracesMessages() bool {
	return st.in.isFigure() && slices.ContainsFunc(st.Marked, func(t thing.Thing) bool { return t.Kind == thing.Message })
}

// messageRing draws the ring of a message that is marked, or at which the user points.
func (st *stage) messageRing(me thing.Thing, at draw.Point, r float32, pointedAt bool) {
	switch {
	case st.IsMarked(me):
		st.List.Circle(at, r, 0, st.Theme.Accent, st.Pt(2.5))
	case pointedAt:
		st.List.DashedCircle(at, r, 0, st.Theme.Text, 1.75, 3, 3)
	}
}

// wholeArrow draws the path of a marked message from its sender to its receiver. A message that pauses on its way would
// otherwise seem to belong to the nearest server.
func (st *stage) wholeArrow(w *path) {
	head := min(11, w.length/2)
	end := w.length - arrowMargin - head/2
	st.markedLine(w, end)
	draw.ArrowHead(st.List, w.at(end), plane.Direction(w.at(end-head), w.at(end)), head, st.Theme.Accent)
}

// markedLine draws the path of a marked message up to a distance.
func (st *stage) markedLine(w *path, end float32) {
	const points = 25
	var line [points]draw.Point
	for i := range line {
		line[i] = w.at(arrowMargin + (end-arrowMargin)*float32(i)/(points-1))
	}
	st.List.Line(st.Theme.Accent, 2, line[:]...)
}
