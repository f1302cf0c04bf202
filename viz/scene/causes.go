package scene

import (
	"slices"

	"raftarium/viz/draw"
)

// isCause reports whether a thing is a cause of a violation.
func (f *Frame) isCause(t Thing) bool {
	return len(f.Options.Causes) > 0 && slices.Contains(f.Options.Causes, t)
}

// causeRing marks a round thing if it is a cause.
func (f *Frame) causeRing(t Thing, c draw.Point, r float32) {
	if f.isCause(t) {
		f.List.Circle(c, r, 0, f.theme().Danger, 2.5)
		f.causeBadge(polar(c, r, 0.16), max(r*0.24, f.pt(8)))
	}
}

// causeBox marks a rectangular thing if it is a cause.
func (f *Frame) causeBox(t Thing, r draw.Rect, radius float32) {
	if f.isCause(t) {
		f.List.Box(inset(r, -1.5), radius+1.5, 0, f.theme().Danger, 2.5)
		f.causeBadge(draw.Point{X: r.X + 2, Y: r.Y + 2}, min(f.pt(8), r.H/2))
	}
}

// causeBadge draws a red diamond, the sign of a violation, with an exclamation mark.
func (f *Frame) causeBadge(p draw.Point, r float32) {
	th, right := f.theme(), draw.Point{X: 1}
	f.diamond(p, right, r+2, r+2, th.Background)
	f.diamond(p, right, r, r, th.Danger)
	f.List.Line(th.Background, r*0.24, draw.Point{X: p.X, Y: p.Y - r*0.52}, draw.Point{X: p.X, Y: p.Y + r*0.12})
	f.List.Circle(draw.Point{X: p.X, Y: p.Y + r*0.4}, r*0.14, th.Background, 0, 0)
}
