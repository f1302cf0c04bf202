package ui

import (
	"cmp"
	"unicode/utf8"

	"raftarium/viz/draw"
	"raftarium/viz/text"
)

// This file has the parts of a panel that mostly show something: its background, headings, badges and
// labels.

// capitals contains the letters of Heading as substrings, so that Heading does not allocate.
const capitals = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"

// Heading draws the heading of a panel or section in spaced capitals and adds its node. p.Y is the
// middle of the text. Heading returns its width.
func (c *Context) Heading(p draw.Point, label string) float32 {
	// A draw.List has no letter spacing, so each letter is a text of its own.
	const spacing = 0.09 // as a share of the font size
	size := c.Size(SizeSmall)
	x := p.X
	for rest := label; rest != ""; {
		r, n := utf8.DecodeRuneInString(rest)
		s := rest[:n]
		rest = rest[n:]
		if r >= 'a' && r <= 'z' {
			s = capitals[r-'a' : r-'a'+1]
		}
		c.List.Text(draw.Point{X: x, Y: p.Y}, s, draw.SansBold, size, draw.Left, c.Theme.Dim)
		x += text.Width(draw.SansBold, size, s) + size*spacing
	}

	c.Add(Node{Role: RoleHeading, ID: "heading/" + label, Label: label,
		Rect: draw.Rect{X: p.X, Y: p.Y - size*0.7, W: x - p.X, H: size * 1.4}})
	return x - p.X
}

// FoldHeading draws the heading of a section that can be folded, with a chevron to the right of the label. The text
// begins at p. r is the hit area of the heading's button. b.Icon is the chevron, and b.Selected means that the section
// is open. The button's node must directly follow that of the heading, because parentOf and Tree.Mirror pair them
// by position.
func (c *Context) FoldHeading(r draw.Rect, p draw.Point, b Button) {
	st := c.stateOf(b.ID)
	if st.hovered {
		c.List.Rect(r, buttonRadius, c.Theme.Raised)
	}
	w := c.Heading(p, b.Label)
	b.Icon.Draw(c.List, draw.Point{X: p.X + w + c.Size(9), Y: p.Y}, c.Size(10), c.Theme.Dim)
	c.drawFocusRing(st, r, buttonRadius)
	c.Add(Node{ID: b.ID, Role: RoleButton, Label: b.Label, Value: b.Value, Rect: r, Focusable: true, Selected: b.Selected, Fold: true})
}

// Panel fills a panel and adds it to the tree as a group.
func (c *Context) Panel(r draw.Rect, id, label string) {
	c.List.Rect(r, 0, c.Theme.Panel)
	c.Add(Node{ID: id, Role: RoleGroup, Label: label, Rect: r})
}

// Badge describes a verdict or a state in a pill-shaped frame.
type Badge struct {
	ID    string
	Label string
	Value string // further details for screen readers
	Icon  draw.Icon
	Color draw.Color // colour of outline, icon and text; 0 is Theme.Dim
	// Button makes the badge a button.
	Button bool
	Key    string
}

// badgePad is the distance between the left or right edge of a badge and its contents, in points.
const badgePad = 11

// BadgeWidth returns the width of a badge.
func (c *Context) BadgeWidth(b Badge) float32 {
	w := c.Width(draw.Sans, SizeBody, b.Label) + 2*badgePad
	if b.Icon != draw.NoIcon {
		w += c.Size(iconSide) + iconGap
	}
	return w
}

// Badge draws a badge that fills r and adds its node as a status or a button.
func (c *Context) Badge(r draw.Rect, b Badge) {
	st := c.stateOf(b.ID)
	col := cmp.Or(b.Color, c.Theme.Dim)
	fill := c.Theme.Panel.Mix(col, 0.08)
	if b.Button {
		fill = st.surface(c.Theme, fill)
	}
	c.List.Box(r, buttonRadius, fill, col, 1)

	col = c.Theme.Readable(col, fill)
	y := r.Y + r.H/2
	x, end := r.X+badgePad, r.X+r.W-badgePad
	x += c.drawLeadingIcon(draw.Point{X: x, Y: y}, b.Icon, iconGap, col)
	c.Text(draw.Point{X: x, Y: y}, b.Label, draw.Sans, SizeBody, draw.Left, max(end-x, 1), col)

	role := RoleStatus
	if b.Button {
		role = RoleButton
		c.drawFocusRing(st, r, buttonRadius)
	}
	c.Add(Node{ID: b.ID, Role: role, Label: b.Label, Value: b.Value, Rect: r, Focusable: b.Button, Key: b.Key})
}

// Label draws a text, adds its node, and returns its rectangle. If live is set, the node has RoleStatus, so
// that a screen reader announces each change of the text.
func (c *Context) Label(p draw.Point, id, s string, f draw.Font, size float32, a draw.Align, col draw.Color, live bool) draw.Rect {
	w, h := c.Width(f, size, s), c.Size(size)*1.4
	r := draw.Rect{X: p.X, Y: p.Y - h/2, W: w, H: h}
	switch a {
	case draw.Center:
		r.X -= w / 2
	case draw.Right:
		r.X -= w
	}
	c.Text(p, s, f, size, a, 0, col)
	role := RoleText
	if live {
		role = RoleStatus
	}
	c.Add(Node{ID: id, Role: role, Label: s, Rect: r})
	return r
}
