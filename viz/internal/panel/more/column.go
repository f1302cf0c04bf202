package more

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// This file draws the rows and sections that rows.go builds.

// Row dimensions, in points.
const (
	labelWidth   = 68
	valueWidth   = 60 // a slider's value
	headingBleed = 6  // how far a heading's button overhangs the column on each side
)

// foldPrefix begins the node ID of a section's heading.
const foldPrefix = "fold/"

// section is a collapsible group of rows.
type section struct {
	name  string // used in the settings and in the heading's ID
	title string
	note  string // summary of the contents, shown to the right of the title
	rows  []row
}

// row is either a slider or a set of buttons with an optional label.
type row struct {
	slider  ui.Slider
	label   string
	buttons []ui.Button
}

// column stacks controls vertically.
type column struct {
	c       widget.Surface
	x, y, w float32 // the left edge, the top of the next control, and the width
}

// drawSection draws a divider, the section's heading and, unless it's collapsed, its rows.
func (col *column) drawSection(s *section, folded bool) {
	c := col.c
	col.y += widget.Gap
	c.List.Rect(draw.Rect{X: col.x, Y: col.y, W: col.w, H: 1}, 0, c.Theme.Line)

	id := c.On(foldPrefix+s.name, Fold{s.name})
	heading := ui.Button{ID: id, Label: s.title, Value: "open", Icon: draw.IconChevronDown, Selected: !folded}
	if folded {
		heading.Value = "folded"
		heading.Icon = draw.IconChevronRight
	}
	r := draw.Rect{X: col.x - headingBleed, Y: col.y + widget.Gap, W: col.w + 2*headingBleed, H: c.RowHeight()}
	c.FoldHeading(r, draw.Point{X: col.x, Y: r.Center().Y}, heading)
	c.Text(draw.Point{X: col.x + col.w, Y: r.Center().Y}, s.note, draw.Sans, ui.SizeSmall, draw.Right, 0, c.Theme.Dim)
	col.y = r.Y + r.H

	if !folded {
		col.drawRows(s.rows)
	}
}

// drawRows draws rows from top to bottom, skipping empty ones.
func (col *column) drawRows(rows []row) {
	c := col.c
	for _, row := range rows {
		switch {
		case row.slider.ID != "":
			row.slider.LabelWidth = c.Size(labelWidth)
			row.slider.ValueWidth = c.Size(valueWidth)
			c.Slider(draw.Rect{X: col.x, Y: col.y, W: col.w, H: c.RowHeight()}, row.slider)
			col.y += c.RowHeight()
		case row.label != "":
			at := draw.Point{X: col.x, Y: col.y + (widget.Gap+c.ControlHeight())/2}
			c.Text(at, row.label, draw.Sans, ui.SizeBody, draw.Left, 0, c.Theme.Dim)
			col.drawButtons(c.Size(labelWidth), row.buttons)
		case len(row.buttons) > 0:
			col.drawButtons(0, row.buttons)
		}
	}
}

// drawButtons draws buttons side by side, sharing any spare width equally. If they don't fit, it splits the list in
// half and draws each half separately.
func (col *column) drawButtons(indent float32, list []ui.Button) {
	c := col.c
	spare := col.w - indent - widget.Gap*float32(len(list)-1)
	for i := range list {
		list[i].Key = "" // the tooltip shows the shortcut
		list[i].Centered = true
		spare -= c.ButtonWidth(list[i])
	}
	if spare < 0 && len(list) > 1 {
		col.drawButtons(indent, list[:len(list)/2])
		col.drawButtons(indent, list[len(list)/2:])
		return
	}

	x := col.x + indent
	for _, b := range list {
		w := c.ButtonWidth(b) + spare/float32(len(list))
		c.Button(draw.Rect{X: x, Y: col.y + widget.Gap/2, W: w, H: c.ControlHeight()}, b)
		x += w + widget.Gap
	}
	col.y += c.ControlHeight() + widget.Gap
}
