package scene

import (
	"slices"

	"raftarium/viz/draw"
)

// isCause reports whether a thing is a cause of a violation.
func (cv *canvas) isCause(t Thing) bool {
	return len(cv.Options.Causes) > 0 && slices.Contains(cv.Options.Causes, t)
}

// causeRing marks a round thing if it is a cause.
func (cv *canvas) causeRing(t Thing, c draw.Point, r float32) {
	if cv.isCause(t) {
		cv.List.Circle(c, r, 0, cv.theme.Danger, 2.5)
		cv.causeBadge(polar(c, r, 0.16), max(r*0.24, cv.pt(8)))
	}
}

// causeBox marks a rectangular thing if it is a cause.
func (cv *canvas) causeBox(t Thing, r draw.Rect, radius float32) {
	if cv.isCause(t) {
		cv.List.Box(r.Inset(-1.5), radius+1.5, 0, cv.theme.Danger, 2.5)
		cv.causeBadge(draw.Point{X: r.X + 2, Y: r.Y + 2}, min(cv.pt(8), r.H/2))
	}
}

// causeBadge draws a red diamond, the sign of a violation, with an exclamation mark.
func (cv *canvas) causeBadge(p draw.Point, r float32) {
	th, right := cv.theme, draw.Point{X: 1}
	cv.diamond(p, right, r+2, r+2, th.Background)
	cv.diamond(p, right, r, r, th.Danger)
	cv.List.Line(th.Background, r*0.24, draw.Point{X: p.X, Y: p.Y - r*0.52}, draw.Point{X: p.X, Y: p.Y + r*0.12})
	cv.List.Circle(draw.Point{X: p.X, Y: p.Y + r*0.4}, r*0.14, th.Background, 0, 0)
}
