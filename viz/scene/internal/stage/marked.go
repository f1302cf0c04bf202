package stage

import (
	"slices"

	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/plane"
	"raftarium/viz/scene/internal/thing"
)

// faint is the opacity of the messages that a beat of the book is not about.
const faint = 0.3

// arrowMargin is the gap between the line of a marked message and a server.
const arrowMargin = 3

// marksMessage reports whether a beat of the book is about a message.
func (st *stage) marksMessage() bool {
	return slices.ContainsFunc(st.Marked, func(t thing.Thing) bool { return t.Kind == thing.Message })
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
