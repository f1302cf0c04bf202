package more

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// This file draws the rows and the sections that rows.go has chosen, from top to bottom.

// The measures of a row, in points.
const (
	labelWidth   = 68
	valueWidth   = 60 // of a slider
	headingBleed = 6  // a heading's button extends beyond the column on both sides
)

// section is a group of rows that can be folded.
type section struct {
	name  string // in the settings, and in the ID of its heading
	title string
	note  string // names the contents, at the right of the title
	rows  []row
}

// row is a slider, or else buttons with an optional label.
type row struct {
	slider  ui.Slider
	label   string
	buttons []ui.Button
}

// column places controls below each other.
type column struct {
	c       widget.Surface
	x, y, w float32 // the left edge, the top of the next control, and the width
}

// drawSection draws a line, the heading of a section and, unless the section is folded, its rows.
func (col *column) drawSection(s *section, folded bool) {
	c := col.c
	col.y += widget.Gap
	c.List.Rect(draw.Rect{X: col.x, Y: col.y, W: col.w, H: 1}, 0, c.Theme.Line)

	id := c.On("fold/"+s.name, Fold{s.name})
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

// drawRows draws rows below each other. An empty row takes no room.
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

// drawButtons draws buttons side by side. Each is as wide as its label needs, and they share the remaining
// width. If they do not fit, each half of them gets a row.
func (col *column) drawButtons(indent float32, list []ui.Button) {
	c := col.c
	spare := col.w - indent - widget.Gap*float32(len(list)-1)
	for i := range list {
		list[i].Key = "" // the tooltip names the key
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
