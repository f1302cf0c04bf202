package plot

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/ui"
)

// Heading writes a finding at the top of an area, and takes its room from the area.
func (pl *Plotter) Heading(area *draw.Rect, id, title, detail string, c draw.Color) {
	const (
		detailShare = 0.22 // of the height of the area
		detailLine  = 17
	)
	inner := draw.Rect{X: area.X + 26, Y: area.Y + 6, W: area.W - 40}
	inner.Y += pl.Wrapped(inner, title, draw.SansBold, 14, 2, c)
	if lines := int(area.H * detailShare / pl.Pt(detailLine)); lines > 1 {
		inner.Y += pl.Wrapped(inner, detail, draw.Sans, canvas.Body, lines, pl.Theme.Text)
	}

	h := min(inner.Y+8-area.Y, area.H)
	pl.List.Rect(draw.Rect{X: area.X + 14, Y: area.Y + 6, W: 3, H: max(h-14, 0)}, 1.5, c)
	pl.Tree.Add(ui.Node{ID: id, Role: ui.RoleText, Label: title, Value: detail, Rect: draw.Rect{X: area.X, Y: area.Y, W: area.W, H: h}})
	area.Y += h
	area.H -= h
}

// Label writes a text around a point, unless another one is there. It reports whether it did.
func (pl *Plotter) Label(p *Plot, at draw.Point, s string, font draw.Font, c draw.Color) bool {
	r := pl.TextRect(at, pl.Width(s, font, canvas.Small)+6, canvas.Small, draw.Center)
	r.X = max(min(r.X, p.Area.X+p.Area.W-r.W), p.Area.X)
	if !plane.Inside(r, p.Area.Inset(-0.5)) || !pl.Free(r) {
		return false
	}
	pl.Take(r)
	pl.List.Rect(r, 3, pl.Theme.Background.Fade(0.82))
	pl.Text(r.Center(), s, font, canvas.Small, draw.Center, c)
	return true
}

// tipPadding is the distance between the text of a tip and its edge, at scale 1.
const tipPadding = 8

// Tip explains the element at a point, in a box beside it.
func (pl *Plotter) Tip(p *Plot, at draw.Point, title, detail string) {
	const maxWidth, maxLines = 270, 4
	if pl.Narrow {
		pl.narrowTip(p, title)
		return
	}
	th := pl.Theme
	pad := pl.Pt(tipPadding)
	textWidth := max(pl.Width(title, draw.SansBold, canvas.Small), pl.Width(detail, draw.Sans, canvas.Small)) + 2
	inner := draw.Rect{W: min(textWidth, pl.Pt(maxWidth), p.Area.W-2*pad-2)}
	titleHeight := pl.Wrapped(inner, title, draw.SansBold, canvas.Small, maxLines, 0)
	detailHeight := pl.Wrapped(inner, detail, draw.Sans, canvas.Small, maxLines, 0)
	box := draw.Rect{W: inner.W + 2*pad, H: titleHeight + detailHeight + 2*pad}

	mid := draw.Point{X: at.X + box.W/2 + pad, Y: at.Y + box.H/2 + 2*pad}
	if mid.Y+box.H/2 > p.Area.Y+p.Area.H { // it goes above the point instead
		mid.Y = 2*at.Y - mid.Y
	}
	box = plane.Centred(box, mid, p.Area.Inset(1))

	pl.List.Box(box, 6, th.Panel, th.Down, 1)
	inner.X = box.X + pad
	inner.Y = box.Y + pad
	inner.Y += pl.Wrapped(inner, title, draw.SansBold, canvas.Small, maxLines, th.Text)
	pl.Wrapped(inner, detail, draw.Sans, canvas.Small, maxLines, th.Dim)
}

// narrowTip is the tip on a phone. It covers the time axis instead of the lanes, and leaves the details to
// the story.
func (pl *Plotter) narrowTip(p *Plot, title string) {
	const maxLines = 2
	pad := pl.Pt(tipPadding)
	names := pl.Pt(38)
	box := draw.Rect{X: p.Area.X - names, Y: p.Area.Y - pl.Pt(axisHeight), W: p.Area.W + names + 10}
	inner := draw.Rect{X: box.X + pad, Y: box.Y + pad/2, W: box.W - 2*pad}
	box.H = pl.Wrapped(inner, title, draw.SansBold, canvas.Small, maxLines, 0) + pad

	pl.List.Clip(box.Inset(-1))
	pl.List.Box(box, 6, pl.Theme.Panel, pl.Theme.Down, 1)
	pl.Wrapped(inner, title, draw.SansBold, canvas.Small, maxLines, pl.Theme.Text)
	pl.List.Clip(p.Area)
}
