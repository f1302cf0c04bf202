package shell

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// column places controls below each other.
type column struct {
	s       *Shell
	x, y, w float32
}

// heading draws the heading of a section, which folds it, and reports whether the section is open.
func (c *column) heading(sec *section) (open bool) {
	s, icon, value := c.s, draw.IconChevronDown, "open"
	open = !s.settings.folded(sec.id)
	if !open {
		icon, value = draw.IconChevronRight, "folded"
	}
	r := draw.Rect{X: c.x - 6, Y: c.y + 2, W: c.w + 12, H: s.ctx.RowHeight()}
	s.ctx.FoldHeading(r, draw.Point{X: c.x, Y: r.Center().Y}, ui.Button{ID: s.on(sec.node, fold{sec.id}), Label: sec.title, Value: value, Icon: icon, Selected: open})
	c.y += r.H + widget.Gap
	return open
}

// spare returns the width that a row of buttons leaves free. It is negative if they do not fit.
func (c *column) spare(list []ui.Button) float32 {
	spare := c.w - widget.Gap*float32(len(list)-1)
	for i := range list {
		spare -= c.s.ctx.ButtonWidth(list[i])
	}
	return spare
}

// choices places buttons side by side. Each is as wide as its label needs, and they share the
// remaining width. Buttons without room go to the next row.
func (c *column) choices(list ...ui.Button) {
	for i := range list {
		list[i].Key = ""
		list[i].Centered = true // the tooltip names the key
	}
	spare := c.spare(list)
	if spare < 0 && len(list) > 1 {
		c.choices(list[:len(list)/2]...)
		c.choices(list[len(list)/2:]...)
		return
	}
	x := c.x
	for i := range list {
		w := c.s.ctx.ButtonWidth(list[i]) + spare/float32(len(list))
		c.s.ctx.Button(draw.Rect{X: x, Y: c.y, W: w, H: c.s.ctx.ControlHeight()}, list[i])
		x += w + widget.Gap
	}
	c.y += c.s.ctx.ControlHeight() + widget.Gap
}

func (c *column) sliders(ids ...string) {
	for _, id := range ids {
		c.slider(id)
	}
	c.y += widget.Gap
}

func (c *column) slider(id string) {
	sl := slider(id)
	v := sl.now(&c.s.model)
	if h := c.s.sidebar.held; h != nil && h.id == id {
		v = h.value
	}
	c.s.ctx.Slider(draw.Rect{X: c.x, Y: c.y, W: c.w, H: c.s.ctx.RowHeight()}, ui.Slider{
		ID: sl.node, Label: sl.Label, Value: sl.text(v),
		Min: 0, Max: float64(len(sl.stops) - 1), Now: sl.place(v), LabelWidth: c.s.ctx.Size(68), ValueWidth: c.s.ctx.Size(60),
	})
	c.y += c.s.ctx.RowHeight()
}

// note draws a text at the right of the last heading.
func (c *column) note(text string) {
	c.s.ctx.Text(draw.Point{X: c.x + c.w, Y: c.y - widget.Gap + 2 - c.s.ctx.RowHeight()/2}, text, draw.Sans, ui.SizeSmall, draw.Right, 0, c.s.ctx.Theme.Dim)
}
