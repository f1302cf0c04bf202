package ui

import (
	"cmp"

	"raftarium/viz/draw"
	"raftarium/viz/text"
)

// A button shows, from left to right, an optional icon, its label, and an optional key cap (the picture of
// its keyboard shortcut). If the button is too narrow, the label is shortened, and a very narrow button
// omits the key cap. In this package, "ink" is the colour of text and icons.

// kind is the emphasis of a button.
type kind uint8

// The kinds of button.
const (
	normal   kind = iota
	Primary       // the recommended next step: filled with the accent colour
	Danger        // cuts links or destroys something
	Quiet         // no background until the pointer is on it
	Link          // like Quiet, in the accent colour: Undo in a toast
	Outlined      // one of several equal next steps
)

// Button describes a button. Only ID and Label are required.
type Button struct {
	ID    string // the ID of its node: "button/crash"
	Label string // its effect; with IconOnly, only screen readers use it
	Name  string // replaces Label for screen readers, if the place of the button completes its label
	Value string // its state for screen readers: "1/20 of real time"
	Key   string // the keyboard shortcut, drawn as a key cap at the right
	Icon  draw.Icon
	// IconAfter places the icon after the label, as the chevron of a menu. IconEnd places it at the
	// right end, so that the icons of a column of buttons are aligned.
	IconAfter, IconEnd, IconOnly bool
	Kind                         kind
	Centered                     bool
	Selected, Disabled           bool
	// Armed fills the button with the accent colour, to show that its tool is active, such as the tool that
	// cuts links. Selected only gives it an outline in that colour.
	Armed bool
	// Strong writes the label in bold, on the colour of a panel.
	Strong bool
}

const (
	buttonRadius = 6  // of the corners, in points
	buttonPad    = 11 // between an edge and the label
	iconSide     = 12 // of an icon beside a text, before scaling
	iconGap      = 6  // between the label and an icon or a key cap
)

// colors returns the colours of a button's surface, outline and text. A colour of 0 is not drawn.
func (b *Button) colors(t *Theme, st state) (fill, line, ink draw.Color) {
	fill = t.Raised
	line = t.Line
	ink = t.Text
	if b.Strong {
		fill = t.Panel
	}
	switch b.Kind { // a Primary button is filled, and gets its colours below
	case Danger:
		line, ink = t.Danger, t.Danger
	case Outlined:
		line, ink = t.Accent, t.Accent
	case Quiet:
		fill, line = 0, 0
	case Link:
		fill = 0
		line = 0
		ink = t.Accent
	}
	if b.Disabled {
		return 0, t.Down, t.Dim
	}

	// The button reacts to the pointer, and its text must stay readable on the changed surface.
	underPointer := st.underPointer()
	switch {
	case b.filled():
		fill = st.accentSurface(t)
		line = 0
		ink = t.OnAccent
	case fill != 0: // surface shades the colour while the button is under the pointer or held
		fill = st.surface(t, fill)
	case underPointer: // a Quiet or Link button has a background only now
		fill = t.Raised
	}
	if underPointer && b.Kind == normal && !b.Armed {
		line = line.Mix(t.Dim, 0.5)
	}
	if underPointer && !b.filled() {
		ink = t.Readable(ink, fill)
	}
	return fill, line, ink
}

// filled reports whether the surface has the accent colour.
func (b *Button) filled() bool { return b.Kind == Primary || b.Armed }

func (b *Button) font() draw.Font {
	if b.Kind == Primary || b.Strong {
		return draw.SansBold
	}
	return draw.Sans
}

// ButtonWidth returns the width of a button with room for all of b. It must agree with the lengths in drawButtonLabel.
func (c *Context) ButtonWidth(b Button) float32 {
	if b.IconOnly {
		return c.ControlHeight()
	}
	w := 2*buttonPad + c.Width(b.font(), SizeBody, b.Label)
	if b.Icon != draw.NoIcon {
		w += c.Size(iconSide) + iconGap
	}
	if b.Key != "" {
		w += c.KeyCapWidth(b.Key) + iconGap
	}
	return w
}

// Button draws a button and adds its node.
func (c *Context) Button(r draw.Rect, b Button) {
	st := c.stateOf(b.ID)
	fill, line, ink := b.colors(c.Theme, st)
	if b.Selected && fill == 0 {
		fill = c.Theme.Raised
	}
	t := c.Theme
	switch {
	case b.Disabled: // its label must stay readable, so a paler colour cannot be the only sign
		c.List.DashedBox(r, buttonRadius, fill, line, 1, 3, 3)
		b.Kind = normal // for a label that is not bold
		b.Strong = false
	case b.Selected && !b.filled():
		c.List.Box(r, buttonRadius, fill, t.Accent, 2)
	case line != 0:
		c.List.Box(r, buttonRadius, fill, line, 1)
	default:
		c.List.Rect(r, buttonRadius, fill)
	}

	c.drawButtonLabel(r, b, ink)
	c.drawFocusRing(st, r, buttonRadius)
	c.Add(Node{ID: b.ID, Role: RoleButton, Label: cmp.Or(b.Name, b.Label), Value: b.Value, Rect: r,
		Focusable: !b.Disabled, Disabled: b.Disabled, Selected: b.Selected || b.Armed, Key: b.Key})
}

// drawButtonLabel draws the icon, the label and the key cap of a button.
func (c *Context) drawButtonLabel(r draw.Rect, b Button, ink draw.Color) {
	y := r.Y + r.H/2
	size := c.Size(iconSide)
	if b.IconOnly {
		b.Icon.Draw(c.List, r.Center(), c.Size(14), ink)
		return
	}

	// The label gets the room from x to end that the key cap and the icon leave.
	x, end := r.X+buttonPad, r.X+r.W-buttonPad
	// The key cap must leave the paddings and a little of the label (20, before scaling).
	showsKeyCap := b.Key != "" && r.W > 3*buttonPad+c.KeyCapWidth(b.Key)+c.Size(20)
	if showsKeyCap {
		end = r.X + r.W - 8
		edge, dim := c.keyCapColors()
		if b.filled() && !b.Disabled {
			edge, dim = ink.Fade(0.45), ink
		}
		end -= c.drawKeyCap(draw.Point{X: end, Y: y}, b.Key, edge, dim) + iconGap
	}
	if b.Icon != draw.NoIcon {
		end -= size + iconGap
	}

	label := text.Truncate(b.font(), c.Size(SizeBody), b.Label, end-x)
	w := text.Width(b.font(), c.Size(SizeBody), label)
	if b.Centered {
		x += max((end-x-w)/2, 0)
	}
	if !b.IconAfter && !b.IconEnd {
		x += c.drawLeadingIcon(draw.Point{X: x, Y: y}, b.Icon, iconGap, ink)
	}
	c.List.Text(draw.Point{X: x, Y: y}, label, b.font(), c.Size(SizeBody), draw.Left, ink)

	// NoIcon draws nothing.
	switch {
	case b.IconEnd:
		b.Icon.Draw(c.List, draw.Point{X: end + iconGap + size/2, Y: y}, size, ink)
	case b.IconAfter:
		b.Icon.Draw(c.List, draw.Point{X: x + w + iconGap + size/2, Y: y}, size, ink)
	}
}

// KeyCapWidth returns the width of a key cap.
func (c *Context) KeyCapWidth(key string) float32 {
	return max(c.Width(draw.Sans, SizeSmall, key)+c.Size(10), c.Size(18))
}

// KeyCap draws a key cap and returns its width. right is the middle of its right edge.
func (c *Context) KeyCap(right draw.Point, key string) float32 {
	edge, ink := c.keyCapColors()
	return c.drawKeyCap(right, key, edge, ink)
}

// keyCapColors returns the colours of the outline and the letter of a key cap. The letter is readable
// on every surface of a button.
func (c *Context) keyCapColors() (edge, ink draw.Color) {
	return c.Theme.Dim.Fade(0.4), c.Theme.Dim.Mix(c.Theme.Text, 0.35)
}

func (c *Context) drawKeyCap(right draw.Point, key string, edge, ink draw.Color) float32 {
	w, h := c.KeyCapWidth(key), c.Size(18)
	r := draw.Rect{X: right.X - w, Y: right.Y - h/2, W: w, H: h}
	c.List.Box(r, 3, 0, edge, 1)
	c.List.Text(r.Center(), key, draw.Sans, c.Size(SizeSmall), draw.Center, ink)
	return w
}
