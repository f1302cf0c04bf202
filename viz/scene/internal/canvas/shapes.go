package canvas

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
)

// Cross draws the mark of a lost message or a cut link.
func (cv *Canvas) Cross(p draw.Point, r float32, c draw.Color) {
	draw.Cross(cv.List, p, r, max(r*0.42, 1.5), c)
}

// Triangle draws a filled triangle that points along the unit vector d, with its middle at p. long is its length
// along d, and wide the length of its base.
func (cv *Canvas) Triangle(p, d draw.Point, long, wide float32, c draw.Color) {
	n := draw.Point{X: -d.Y * wide / 2, Y: d.X * wide / 2}
	back := draw.Point{X: p.X - d.X*long/2, Y: p.Y - d.Y*long/2}
	cv.List.Polygon(c,
		draw.Point{X: p.X + d.X*long/2, Y: p.Y + d.Y*long/2},
		draw.Point{X: back.X + n.X, Y: back.Y + n.Y},
		draw.Point{X: back.X - n.X, Y: back.Y - n.Y})
}

// Diamond draws a filled diamond around p. long is half of its length along d, and wide half of its width.
func (cv *Canvas) Diamond(p, d draw.Point, long, wide float32, c draw.Color) {
	n := draw.Point{X: -d.Y * wide, Y: d.X * wide}
	cv.List.Polygon(c,
		draw.Point{X: p.X + d.X*long, Y: p.Y + d.Y*long}, draw.Point{X: p.X + n.X, Y: p.Y + n.Y},
		draw.Point{X: p.X - d.X*long, Y: p.Y - d.Y*long}, draw.Point{X: p.X - n.X, Y: p.Y - n.Y})
}

// UprightDiamond draws a filled square that stands on a corner.
func (cv *Canvas) UprightDiamond(p draw.Point, r float32, c draw.Color) {
	cv.Diamond(p, draw.Point{X: 1}, r, r, c)
}

// ScrollThumb draws a scroll bar at the right edge of an area. height is that of the whole contents, and top is
// the scroll position. It draws nothing if the contents fit.
func (cv *Canvas) ScrollThumb(area draw.Rect, top, height float32) {
	const margin, minLength = 4, 24
	if height <= area.H || area.H <= 0 {
		return
	}
	track := area.H - 2*margin
	length := max(track*area.H/height, minLength)
	y := area.Y + margin + (track-length)*plane.Clamp(top/(height-area.H), 0, 1)
	cv.List.Rect(draw.Rect{X: area.X + area.W - 6, Y: y, W: 3, H: length}, 1.5, cv.Theme.Dim.Fade(0.5))
}
