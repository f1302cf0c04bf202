package ui

import "raftarium/viz/draw"

// This file draws content that is higher than its rectangle. The caller keeps the scroll position, called
// the offset: the height of the content above the rectangle, in points. An edge that hides content fades
// out and shows a chevron, so that the user notices that there is more.

// ScrollArea describes a list that lays out only its visible rows.
type ScrollArea struct {
	ID, Label string
	Offset    float32   // the scroll position, in points
	Heights   []float32 // the heights of the rows, owned by the caller
}

// Height returns the total height of all rows.
func (s *ScrollArea) Height() float32 {
	total := float32(0)
	for _, h := range s.Heights {
		total += h
	}
	return total
}

// Scroll lays out the visible rows of a list. row draws row i in its rectangle. Scroll returns the
// maximum offset.
func (c *Context) Scroll(r draw.Rect, s ScrollArea, row func(i int, r draw.Rect)) float32 {
	c.Add(Node{ID: s.ID, Role: RoleGroup, Label: s.Label, Rect: r})
	if r.Empty() {
		return 0
	}
	height, w := s.Height(), r.W
	if height > r.H {
		w -= 10 // room for the scroll bar
	}
	return c.ScrollContent(r, height, s.Offset, func(y float32) {
		for i, h := range s.Heights {
			if y < r.Y+r.H && y+h > r.Y {
				row(i, draw.Rect{X: r.X, Y: y, W: w, H: h})
			}
			y += h
		}
	})
}

// ScrollContent draws scrollable content of the given height in r, with a scroll bar. It calls body
// with the position of the content's top. It returns the maximum offset.
func (c *Context) ScrollContent(r draw.Rect, height, offset float32, body func(top float32)) float32 {
	maxOffset := max(height-r.H, 0)
	offset = min(max(offset, 0), maxOffset)
	old := c.Clip(r)
	body(r.Y - offset)
	c.drawScrollEdges(r, offset, maxOffset)
	c.drawScrollBar(r, offset, height)
	c.Unclip(old)
	return maxOffset
}

// drawScrollEdges fades the content at an edge that hides more of it, and draws a chevron there.
func (c *Context) drawScrollEdges(r draw.Rect, offset, maxOffset float32) {
	if offset > 1 {
		c.drawScrollEdge(r, r.Y, 1, draw.IconChevronUp)
	}
	if offset < maxOffset-1 {
		c.drawScrollEdge(r, r.Y+r.H, -1, draw.IconChevronDown)
	}
}

// drawScrollEdge draws the edge at y. inwards is 1 if the content is below it, and -1 if it is above.
func (c *Context) drawScrollEdge(r draw.Rect, y, inwards float32, icon draw.Icon) {
	// The fade consists of bands in the colour of the panel, each more transparent than the one before.
	const bandHeight, bands = 7, 4
	for i := range bands {
		top := y + inwards*float32(i)*bandHeight
		if inwards < 0 {
			top -= bandHeight
		}
		// The bands leave 8 points at the right for the scroll bar.
		c.List.Rect(draw.Rect{X: r.X, Y: top, W: r.W - 8, H: bandHeight}, 0, c.Theme.Panel.Fade(1-0.24*float32(i)))
	}
	icon.Draw(c.List, draw.Point{X: r.X + r.W/2, Y: y + inwards*8}, c.Size(14), c.Theme.Text)
}

// drawScrollBar draws the thumb at the right edge of r, unless the content fits. total is the height of the
// content.
func (c *Context) drawScrollBar(r draw.Rect, offset, total float32) {
	if total <= r.H || r.Empty() {
		return
	}
	h := max(r.H*r.H/total, 24) // the thumb's share of the height is the visible share of the content
	y := r.Y + (r.H-h)*offset/(total-r.H)
	c.List.Rect(draw.Rect{X: r.X + r.W - 6, Y: y + 2, W: 4, H: max(h-4, 4)}, 2, c.Theme.Dim.Fade(0.6))
}
