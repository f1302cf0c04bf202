package inspector

import (
	"cmp"

	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// This file draws the rows that the other files have collected. A heading takes the whole width. Any other row has
// its label at the left and its value at the right, where a long value wraps. A row that the edge of the panel
// would cut is left out.

// The sizes of the inspector, at scale 1, which means before Pt applies the user's text size.
const (
	sidePadding  = 12
	endPadding   = 8  // above the first row and below the last
	lineHeight   = 18 // of a heading
	wrappedLine  = 17 // the distance between the lines of one value
	aboveHeading = 9
	belowHeading = 2
	belowValue   = 3
)

// columns is the horizontal layout of the rows.
type columns struct {
	x, w   float32
	labels float32 // the part of w that the labels have
}

// draw draws the rows that are completely visible, and returns the height of all.
func (ins *inspector) draw(area draw.Rect) (height float32) {
	const labelsWidth = 98 // room for "prevLogIndex"
	const maxLabelsShare = 0.36
	pad := ins.Pt(sidePadding)
	c := columns{x: area.X + pad, w: area.W - 2*pad, labels: min(ins.Pt(labelsWidth), area.W*maxLabelsShare)}
	height = ins.measure(c) // also sets the height of each row, which the loop below reads
	top := plane.Clamp(ins.in.Top, 0, max(height-area.H, 0))

	ins.List.Clip(area)
	ins.Tree.Add(ui.Node{ID: "inspector", Role: ui.RoleGroup, Label: ins.rows[0].label, Rect: area, Focusable: true})
	y := area.Y + ins.Pt(endPadding) - top
	for i := range ins.rows {
		if ins.rows[i].isHeading() {
			ins.drawHeading(i, c, y, area)
		} else {
			ins.drawValue(i, c, y, area)
		}
		y += ins.rows[i].height
	}
	ins.DrawScrollThumb(area, top, height)
	ins.List.Clip(draw.Rect{})
	return height
}

// wrap breaks the value of a row into ins.Lines.
func (ins *inspector) wrap(r *row, c columns) {
	ins.Lines = text.AppendWrap(ins.Lines[:0], draw.Sans, ins.Pt(canvas.Small), r.value, c.w-c.labels)
}

// measure sets the height of each row, and returns that of the content.
func (ins *inspector) measure(c columns) float32 {
	height := 2 * ins.Pt(endPadding)
	for i := range ins.rows {
		r := &ins.rows[i]
		switch {
		case !r.isHeading():
			ins.wrap(r, c)
			r.height = float32(max(len(ins.Lines), 1))*ins.Pt(wrappedLine) + ins.Pt(belowValue)
			if r.linked { // a link must be high enough to press
				r.margin = max(ins.MinHitSize()-r.height, 0) / 2
				r.height += 2 * r.margin
			}
		case i > 0: // a heading; the first needs no gap above it
			r.height = ins.Pt(aboveHeading) + ins.Pt(lineHeight) + ins.Pt(belowHeading)
		default:
			r.height = ins.Pt(lineHeight) + ins.Pt(belowHeading)
		}
		height += r.height
	}
	return height
}

// visible reports whether the lines from top to bottom have room in an area. They may begin up to half a line above
// it, but must not end below it.
func (ins *inspector) visible(top, bottom float32, area draw.Rect) bool {
	return top > area.Y-ins.Pt(lineHeight)/2 && bottom <= area.Y+area.H
}

// drawHeading draws the i-th row at y, if the row after it is visible too.
func (ins *inspector) drawHeading(i int, c columns, y float32, area draw.Rect) {
	r := &ins.rows[i]
	line := ins.Pt(lineHeight)
	// y moves past the gap above the heading. bottom includes the next row, so that a heading never stands alone at
	// the end of the panel.
	bottom := y + r.height
	y = bottom - line - ins.Pt(belowHeading)
	if i+1 < len(ins.rows) {
		bottom += ins.rows[i+1].height
	}
	if !ins.visible(y, bottom, area) {
		return
	}
	label := ins.Fit(r.label, draw.SansBold, canvas.Small, c.w)
	ins.Text(draw.Point{X: c.x, Y: y + line/2}, label, draw.SansBold, canvas.Small, draw.Left, ins.Theme.Dim)
	if i > 0 { // the first is the name of the panel
		rect := draw.Rect{X: c.x, Y: y, W: c.w, H: line}.Intersect(area)
		ins.Tree.Add(ui.Node{ID: ins.rowID(i), Role: ui.RoleHeading, Label: r.label, Rect: rect})
	}
}

// drawValue draws the i-th row at y, if all its lines are visible.
func (ins *inspector) drawValue(i int, c columns, y float32, area draw.Rect) {
	r := &ins.rows[i]
	if !ins.visible(y, y+r.height, area) {
		return
	}
	firstLine := y + r.margin + ins.Pt(lineHeight)/2
	label := ins.Fit(r.label, draw.Sans, canvas.Small, c.labels-ins.Pt(6))
	ins.Text(draw.Point{X: c.x, Y: firstLine}, label, draw.Sans, canvas.Small, draw.Left, ins.Theme.Dim)

	color := cmp.Or(r.color, ins.Theme.Text)
	if r.linked {
		color = cmp.Or(r.color, ins.Theme.Accent)
	}
	ins.wrap(r, c) // again, because ins.Lines holds only the last value that was wrapped
	for k, line := range ins.Lines {
		at := draw.Point{X: c.x + c.labels, Y: firstLine + float32(k)*ins.Pt(wrappedLine)}
		ins.Text(at, line, draw.Sans, canvas.Small, draw.Left, color)
		if r.linked {
			underline := draw.Rect{X: at.X, Y: at.Y + ins.Pt(7), W: ins.Width(line, draw.Sans, canvas.Small), H: 1}
			ins.List.Rect(underline, 0, color.Fade(0.45))
		}
	}

	rect := draw.Rect{X: c.x, Y: y, W: c.w, H: r.height}.Intersect(area)
	n := ui.Node{ID: ins.rowID(i), Role: ui.RoleText, Label: r.label, Value: r.value, Rect: rect}
	if r.linked {
		ins.AddInstant(r.to, n)
	} else {
		ins.Tree.Add(n)
	}
}

// rowID returns the ID of the i-th row's node in the tree.
func (ins *inspector) rowID(i int) string {
	return ins.Texts.Begin().Str("inspector/").Num(uint64(i)).End()
}
