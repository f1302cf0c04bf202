package spacetime

import (
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// legend explains the shapes at the bottom of an area, and takes its room from the area.
func (d *diagram) legend(area *draw.Rect) {
	area.H -= d.Pt(26)
	at := draw.Point{X: area.X + 14, Y: area.Y + area.H + d.Pt(15)}
	long := d.Pt(22)
	grey := d.Theme.Dim
	item := func(name string) (from, to draw.Point) {
		from = at
		to = draw.Point{X: at.X + long, Y: at.Y}
		d.Text(draw.Point{X: to.X + 7, Y: at.Y}, name, draw.Sans, canvas.Small, draw.Left, grey)
		at.X = to.X + d.Width(name, draw.Sans, canvas.Small) + d.Pt(24)
		return from, to
	}
	bar := func(name string, c draw.Color, h float32) {
		a, _ := item(name)
		d.List.Rect(draw.Rect{X: a.X, Y: a.Y - d.Pt(h)/2, W: long, H: d.Pt(h)}, 0, c)
	}
	dashes := func(name string, width, dash, gap float32) {
		a, b := item(name)
		d.List.DashedLine(grey, d.Pt(width), dash, gap, a, b)
	}
	bar("leader", grey, 11)
	dashes("candidate", 8, 5, 3)
	bar("follower", grey, 3)
	dashes("crashed", 1.5, 2, 6)
	bar("message", grey, 1)
	dashes("refusal", 1, 6, 4)
	bar("cut", d.Theme.Danger.Fade(0.2), 12)
	long = d.Pt(8)
	a, _ := item("lost")
	d.Cross(draw.Point{X: a.X + long/2, Y: a.Y}, long/2, d.Theme.Danger)
	item("colour: term")
}
