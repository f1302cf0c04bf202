package more

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// labelWidth is the room for the label of a row, in points.
const labelWidth = 68

// column places controls below each other.
type column struct {
	c       widget.Surface
	x, y, w float32
}

func (col *column) section(s *Section) {
	c := col.c
	col.y += widget.Gap
	c.List.Rect(draw.Rect{X: col.x, Y: col.y, W: col.w, H: 1}, 0, c.Theme.Line)

	heading := ui.Button{ID: s.ID, Label: s.Title, Value: "open", Icon: draw.IconChevronDown, Selected: !s.Folded}
	if s.Folded {
		heading.Value = "folded"
		heading.Icon = draw.IconChevronRight
	}
	r := draw.Rect{X: col.x - 6, Y: col.y + widget.Gap, W: col.w + 12, H: c.RowHeight()}
	c.FoldHeading(r, draw.Point{X: col.x, Y: r.Center().Y}, heading)
	c.Text(draw.Point{X: col.x + col.w, Y: r.Center().Y}, s.Note, draw.Sans, ui.SizeSmall, draw.Right, 0, c.Theme.Dim)
	col.y = r.Y + r.H

	if !s.Folded {
		col.rows(s.Rows)
	}
}

func (col *column) rows(rows []Row) {
	c := col.c
	for _, row := range rows {
		switch {
		case row.Slider.ID != "":
			row.Slider.LabelWidth = c.Size(labelWidth)
			row.Slider.ValueWidth = c.Size(60)
			c.Slider(draw.Rect{X: col.x, Y: col.y, W: col.w, H: c.RowHeight()}, row.Slider)
			col.y += c.RowHeight()
		case row.Label != "":
			at := draw.Point{X: col.x, Y: col.y + (widget.Gap+c.ControlHeight())/2}
			c.Text(at, row.Label, draw.Sans, ui.SizeBody, draw.Left, 0, c.Theme.Dim)
			col.buttons(c.Size(labelWidth), row.Buttons)
		case len(row.Buttons) > 0:
			col.buttons(0, row.Buttons)
		}
	}
}

// buttons places buttons side by side. Each is as wide as its label needs, and they share the
// remaining width. Buttons without room go to the next row.
func (col *column) buttons(indent float32, list []ui.Button) {
	c := col.c
	spare := col.w - indent - widget.Gap*float32(len(list)-1)
	for i := range list {
		list[i].Key = "" // the tooltip names the key
		list[i].Centered = true
		spare -= c.ButtonWidth(list[i])
	}
	if spare < 0 && len(list) > 1 {
		col.buttons(indent, list[:len(list)/2])
		col.buttons(indent, list[len(list)/2:])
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
