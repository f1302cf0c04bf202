package stage

import (
	"slices"

	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/plane"
	"raftarium/viz/scene/internal/thing"
)

// faint is the opacity of the messages that a beat of the book is not about.
const faint = 0.3

// marksMessage reports whether a beat of the book is about a message.
func (st *stage) marksMessage() bool {
	return slices.ContainsFunc(st.Marked, func(t thing.Thing) bool { return t.Kind == thing.Message })
}

// wholeArrow draws the path of a marked message from its sender to its receiver. A message that pauses on its way would
// otherwise seem to belong to the nearest server.
func (st *stage) wholeArrow(w *path) {
	const points, margin = 25, 3
	head := min(11, w.length/2)
	end := w.length - margin - head/2

	var line [points]draw.Point
	for i := range line {
		line[i] = w.at(margin + (end-margin)*float32(i)/(points-1))
	}
	st.List.Line(st.Theme.Accent, 2, line[:]...)
	draw.ArrowHead(st.List, w.at(end), plane.Direction(w.at(end-head), w.at(end)), head, st.Theme.Accent)
}
