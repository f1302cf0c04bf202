package stage

import (
	"slices"

	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/thing"
)

// A figure of the book, or an info card that the user has opened, can mark the things that it is about. A marked
// message gets a ring. In a figure, it also gets an arrow along its whole path, and the other messages fade, so that
// the still picture shows who sends what to whom.

// unmarkedOpacity is the opacity of the other messages in a figure that marks a message.
const unmarkedOpacity = 0.3

// arrowMargin is the gap between the line of a marked message and a server, in points.
const arrowMargin = 3

// subjectOperation returns the operation whose letters have a frame, or the zero Thing. If any things are marked,
// that is the first marked operation. Otherwise it is the operation that the caption is about.
func (st *stage) subjectOperation() thing.Thing {
	if !st.HasMarked() {
		return st.in.Subject.Operation
	}
	if i := slices.IndexFunc(st.Marked, func(t thing.Thing) bool { return t.Kind == thing.Operation }); i >= 0 {
		return st.Marked[i]
	}
	return thing.Thing{}
}

// tracesMessages reports whether the stage is a figure that marks a message, and so shows its whole path.
func (st *stage) tracesMessages() bool {
	isMessage := func(t thing.Thing) bool { return t.Kind == thing.Message }
	return st.in.isFigure() && slices.ContainsFunc(st.Marked, isMessage)
}

// drawMessageRing draws the ring of a message that is marked, or at which the user points.
func (st *stage) drawMessageRing(me thing.Thing, at draw.Point, r float32, pointedAt bool) {
	switch {
	case st.IsMarked(me):
		st.List.Circle(at, r, 0, st.Theme.Accent, st.Pt(2.5))
	case pointedAt:
		st.List.DashedCircle(at, r, 0, st.Theme.Text, 1.75, 3, 3)
	}
}

// drawMarkedArrow draws the path of a marked message from its sender to its receiver. A message that pauses on its
// way would otherwise seem to belong to the nearest server.
func (st *stage) drawMarkedArrow(route *path) {
	const largestHead = 11
	head := min(largestHead, route.length/2)
	end := route.length - arrowMargin - head/2
	st.drawMarkedLine(route, end)
	draw.ArrowHead(st.List, route.at(end), plane.Direction(route.at(end-head), route.at(end)), head, st.Theme.Accent)
}

// drawMarkedLine draws the path of a marked message up to a distance. end is measured along the path, from its start.
func (st *stage) drawMarkedLine(route *path, end float32) {
	const points = 25
	var line [points]draw.Point
	for i := range line {
		line[i] = route.at(arrowMargin + (end-arrowMargin)*float32(i)/(points-1))
	}
	st.List.Line(st.Theme.Accent, 2, line[:]...)
}
