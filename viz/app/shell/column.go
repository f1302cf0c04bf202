package shell

import (
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// column places controls below each other.
type column struct {
	s           *Shell
	x, y, w     float32
	button, row float32 // heights
	gap         float32
	uses        uses
}

// uses counts the controls in a column by kind. The counts determine its height.
type uses struct{ buttons, rows, headings, gaps int }

// density contains the heights of controls and the gap between them, in points.
type density struct{ button, row, gap float32 }

// densities are the densities for a mouse, from the widest to the tightest.
var densities = [...]density{{32, 24, 6}, {30, 22, 5}, {28, 21, 4}, {27, 20, 3}, {26, 19, 2}}

const headingHeight = 16

func (u *uses) height(d density) float32 {
	return float32(u.buttons)*(d.button+d.gap) + float32(u.rows)*d.row +
		float32(u.headings)*(headingHeight+2*d.gap) + float32(u.gaps)*d.gap + 16
}

// column starts a column in r at the vertical position top. It chooses the widest density at which
// the controls of the last layout have room.
func (s *Shell) column(r draw.Rect, top float32) *column {
	d := density{s.ctx.ControlHeight(), s.ctx.RowHeight(), 6}
	if !s.ctx.Touch {
		for _, d = range densities {
			if s.sidebar.uses.height(d) <= r.H {
				break
			}
		}
	}
	return &column{s: s, x: r.X + 12, y: top, w: r.W - 24, button: d.button, row: d.row, gap: d.gap}
}

// heading draws the heading of a section and reports whether the section is open. In a wide window,
// a click on the heading folds the section.
func (c *column) heading(sec *section) (open bool) {
	s := c.s
	c.y += c.gap
	c.uses.headings++
	at := draw.Point{X: c.x, Y: c.y + headingHeight/2}
	open = s.areas.narrow || !s.settings.folded(sec.id)
	if !s.areas.narrow {
		icon, value := draw.IconChevronDown, "open"
		if !open {
			icon, value = draw.IconChevronRight, "folded"
		}
		more := min(c.gap, 3)
		r := draw.Rect{X: c.x - 6, Y: c.y - more, W: c.w + 12, H: headingHeight + 2*more}
		s.ctx.FoldHeading(r, at, ui.Button{ID: s.on(sec.node, fold{sec.id}), Label: sec.title, Value: value, Icon: icon, Selected: open})
	} else {
		s.ctx.Heading(at, sec.title)
	}
	c.y += headingHeight + c.gap
	return open
}

// buttons places buttons of equal width side by side.
func (c *column) buttons(list ...ui.Button) {
	w := (c.w - between*float32(len(list)-1)) / float32(len(list))
	for i, b := range list {
		c.s.ctx.Button(draw.Rect{X: c.x + float32(i)*(w+between), Y: c.y, W: w, H: c.button}, b)
	}
	c.y += c.button + c.gap
	c.uses.buttons++
}

// between is the space between two buttons of a row.
const between = 6

// spare returns the width that a row of buttons leaves free. It is negative if they do not fit.
func (c *column) spare(list []ui.Button) float32 {
	spare := c.w - between*float32(len(list)-1)
	for i := range list {
		spare -= c.s.ctx.ButtonWidth(list[i])
	}
	return spare
}

// choices places buttons side by side. Each is as wide as its label needs, and they share the
// remaining width. Buttons without room go to the next row.
func (c *column) choices(list ...ui.Button) {
	spare := c.spare(list)
	if spare < 0 && len(list) > 1 {
		c.choices(list[:len(list)/2]...)
		c.choices(list[len(list)/2:]...)
		return
	}
	x := c.x
	for i := range list {
		w := c.s.ctx.ButtonWidth(list[i]) + spare/float32(len(list))
		c.s.ctx.Button(draw.Rect{X: x, Y: c.y, W: w, H: c.button}, list[i])
		x += w + between
	}
	c.y += c.button + c.gap
	c.uses.buttons++
}

func (c *column) sliders(ids ...string) {
	for _, id := range ids {
		c.slider(id)
	}
	c.y += c.gap
	c.uses.gaps++
}

func (c *column) slider(id string) {
	sl := slider(id)
	v := sl.now(&c.s.model)
	if h := c.s.sidebar.held; h != nil && h.id == id {
		v = h.value
	}
	c.s.ctx.Slider(draw.Rect{X: c.x, Y: c.y, W: c.w, H: c.row}, ui.Slider{
		ID: sl.node, Label: sl.Label, Value: sl.text(v),
		Min: 0, Max: float64(len(sl.stops) - 1), Now: sl.place(v), LabelWidth: c.s.ctx.Size(68), ValueWidth: c.s.ctx.Size(60),
	})
	c.y += c.row
	c.uses.rows++
}

// note draws a text at the right of the last heading.
func (c *column) note(text string) {
	c.s.ctx.Text(draw.Point{X: c.x + c.w, Y: c.y - c.gap - 8}, text, draw.Sans, ui.SizeSmall, draw.Right, 0, c.s.ctx.Theme.Dim)
}
