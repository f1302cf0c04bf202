package plot

import (
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/ui"
)

// This file draws a plot's heading, labels and tooltip. Labels never overlap: each reserves its bounds on the canvas,
// and a later label that would collide is dropped.
//
// Lengths that go through Pt grow with the user's text size. Other lengths are font sizes, or fixed margins and radii
// in points. Theme.Down, the grey used for crashed servers, doubles as the tooltip's outline.

// DrawHeading draws title at the top of area in colour c, with a matching bar on its left, followed by detail if the
// area is tall enough. It then shrinks area to exclude the heading. id is the heading's node ID.
func (pl *Plotter) DrawHeading(area *draw.Rect, id, title, detail string, c draw.Color) {
	const (
		detailShare = 0.22 // fraction of the area's height
		detailLine  = 17
	)
	inner := draw.Rect{X: area.X + 26, Y: area.Y + 6, W: area.W - 40} // to the right of the bar
	inner.Y += pl.DrawSentence(inner, title, draw.SansBold, 14, 2, c)
	if lines := int(area.H * detailShare / pl.Pt(detailLine)); lines > 1 {
		inner.Y += pl.DrawSentence(inner, detail, draw.Sans, canvas.Body, lines, pl.Theme.Text)
	}

	h := min(inner.Y+8-area.Y, area.H)
	pl.List.Rect(draw.Rect{X: area.X + 14, Y: area.Y + 6, W: 3, H: max(h-14, 0)}, 1.5, c)
	whole := draw.Rect{X: area.X, Y: area.Y, W: area.W, H: h}
	pl.Tree.Add(ui.Node{ID: id, Role: ui.RoleText, Label: title, Value: detail, Rect: whole})
	area.Y += h
	area.H -= h
}

// DrawLabel draws s centred on the given point, shifting it sideways into the plot if necessary. It returns false, and
// draws nothing, if that space is reserved or outside the plot.
func (pl *Plotter) DrawLabel(p *Plot, at draw.Point, s string, font draw.Font, c draw.Color) bool {
	r := pl.TextRect(at, pl.Width(s, font, canvas.Small)+6, canvas.Small, draw.Center)
	r.X = max(min(r.X, p.Area.X+p.Area.W-r.W), p.Area.X)
	if !draw.Inside(r, p.Area.Inset(-0.5)) || !pl.IsFree(r) {
		return false
	}
	pl.Reserve(r)
	pl.List.Rect(r, 3, pl.Theme.Background.Fade(0.82))
	pl.Text(r.Center(), s, font, canvas.Small, draw.Center, c)
	return true
}

// tipPadding is a tooltip's unscaled padding.
const tipPadding = 8

// DrawTip draws a tooltip below and to the right of the given point, or above it if there's no space below. On a phone,
// only the title is shown, over the time axis.
func (pl *Plotter) DrawTip(p *Plot, at draw.Point, title, detail string) {
	const maxWidth, maxLines = 270, 4
	title = pl.Translations.Show(title)
	if pl.Narrow {
		pl.drawPhoneTip(p, title)
		return
	}
	detail = pl.Translations.Show(detail)
	th := pl.Theme
	pad := pl.Pt(tipPadding)
	textWidth := max(pl.Width(title, draw.SansBold, canvas.Small), pl.Width(detail, draw.Sans, canvas.Small)) + 2
	inner := draw.Rect{W: min(textWidth, pl.Pt(maxWidth), p.Area.W-2*pad-2)}
	titleHeight := pl.DrawWrapped(inner, title, draw.SansBold, canvas.Small, maxLines, canvas.MeasureOnly)
	detailHeight := pl.DrawWrapped(inner, detail, draw.Sans, canvas.Small, maxLines, canvas.MeasureOnly)

	box := draw.Rect{W: inner.W + 2*pad, H: titleHeight + detailHeight + 2*pad}

	mid := draw.Point{X: at.X + box.W/2 + pad, Y: at.Y + box.H/2 + 2*pad}
	if mid.Y+box.H/2 > p.Area.Y+p.Area.H { // flip it above the point
		mid.Y = 2*at.Y - mid.Y
	}
	box = draw.CentredWithin(box, mid, p.Area.Inset(1))

	pl.List.Box(box, 6, th.Panel, th.Down, 1)
	inner.X = box.X + pad
	inner.Y = box.Y + pad
	inner.Y += pl.DrawWrapped(inner, title, draw.SansBold, canvas.Small, maxLines, th.Text)
	pl.DrawWrapped(inner, detail, draw.Sans, canvas.Small, maxLines, th.Dim)
}

// drawPhoneTip draws a title-only tooltip over the time axis, rather than over the lanes. The axis is outside p.Area,
// so it changes the clip, and leaves it set to p.Area.
func (pl *Plotter) drawPhoneTip(p *Plot, title string) {
	const maxLines = 2
	pad := pl.Pt(tipPadding)
	names := pl.Pt(38) // also cover most of the lane name column
	box := draw.Rect{X: p.Area.X - names, Y: p.Area.Y - pl.Pt(axisHeight), W: p.Area.W + names + 10}
	inner := draw.Rect{X: box.X + pad, Y: box.Y + pad/2, W: box.W - 2*pad}
	box.H = pl.DrawWrapped(inner, title, draw.SansBold, canvas.Small, maxLines, canvas.MeasureOnly) + pad

	pl.List.Clip(box.Inset(-1))
	pl.List.Box(box, 6, pl.Theme.Panel, pl.Theme.Down, 1)
	pl.DrawWrapped(inner, title, draw.SansBold, canvas.Small, maxLines, pl.Theme.Text)
	pl.List.Clip(p.Area)
}
