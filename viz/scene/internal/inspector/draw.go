package inspector

import (
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/ui"
)

// painter draws a layout without modifying it. It skips rows that the area's edge would clip.
type painter struct {
	*canvas.Canvas
	layout *layout
	area   draw.Rect
}

// draw draws the rows visible at scroll offset top.
func (p *painter) draw(top float32) {
	l := p.layout
	top = draw.Clamp(top, 0, max(l.height-p.area.H, 0))

	p.List.Clip(p.area)
	p.Tree.Add(ui.Node{ID: "inspector", Role: ui.RoleGroup, Label: l.boxes[0].label, Rect: p.area, Focusable: true})
	y := p.area.Y + p.Pt(endPadding) - top
	for i := range l.boxes {
		if l.boxes[i].kind == headingRow {
			p.drawHeading(i, y)
		} else {
			p.drawValue(i, y)
		}
		y += l.boxes[i].height
	}
	p.DrawScrollThumb(p.area, top, l.height)
	p.List.Clip(draw.Rect{})
}

// visible reports whether the span from top to bottom fits in the area. It may start up to half a line above the area,
// but must not end below it.
func (p *painter) visible(top, bottom float32) bool {
	return top > p.area.Y-p.Pt(lineHeight)/2 && bottom <= p.area.Y+p.area.H
}

// drawHeading draws the i-th row at y, if the row after it is visible too.
func (p *painter) drawHeading(i int, y float32) {
	l := p.layout
	b := &l.boxes[i]
	line := p.Pt(lineHeight)
	// Skip the gap above the heading, and extend bottom over the next row so that a heading is never orphaned at the
	// end of the panel.
	bottom := y + b.height
	y = bottom - line - p.Pt(belowHeading)
	if i+1 < len(l.boxes) {
		bottom += l.boxes[i+1].height
	}
	if !p.visible(y, bottom) {
		return
	}
	label := p.Fit(b.label, draw.SansBold, canvas.Small, l.w)
	p.Text(draw.Point{X: l.x, Y: y + line/2}, label, draw.SansBold, canvas.Small, draw.Left, p.Theme.Dim)
	if i > 0 { // the first heading already labels the panel's node
		rect := draw.Rect{X: l.x, Y: y, W: l.w, H: line}.Intersect(p.area)
		p.Tree.Add(ui.Node{ID: p.rowID(i), Role: ui.RoleHeading, Label: b.label, Rect: rect})
	}
}

// drawValue draws the i-th row at y, if all its lines are visible.
func (p *painter) drawValue(i int, y float32) {
	l := p.layout
	b := &l.boxes[i]
	if !p.visible(y, y+b.height) {
		return
	}
	firstLine := y + b.margin + p.Pt(lineHeight)/2
	label := p.Fit(b.label, draw.Sans, canvas.Small, l.labelWidth-p.Pt(6))
	p.Text(draw.Point{X: l.x, Y: firstLine}, label, draw.Sans, canvas.Small, draw.Left, p.Theme.Dim)

	color := b.color.resolve(p.Theme)
	if b.kind == linkRow && b.color == normal {
		color = p.Theme.Accent
	}
	for k, line := range b.lines {
		at := draw.Point{X: l.x + l.labelWidth, Y: firstLine + float32(k)*p.Pt(wrappedLine)}
		p.Text(at, line, draw.Sans, canvas.Small, draw.Left, color)
		if b.kind == linkRow {
			underline := draw.Rect{X: at.X, Y: at.Y + p.Pt(7), W: p.Width(line, draw.Sans, canvas.Small), H: 1}
			p.List.Rect(underline, 0, color.Fade(0.45))
		}
	}

	rect := draw.Rect{X: l.x, Y: y, W: l.w, H: b.height}.Intersect(p.area)
	n := ui.Node{ID: p.rowID(i), Role: ui.RoleText, Label: b.label, Value: b.value, Rect: rect}
	if b.kind == linkRow {
		p.AddLink(b.to, n)
	} else {
		p.Tree.Add(n)
	}
}

func (p *painter) rowID(i int) string {
	return p.Texts.Begin().Str("inspector/").Num(uint64(i)).End()
}
