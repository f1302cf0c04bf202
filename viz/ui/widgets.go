package ui

import (
	"cmp"
	"unicode/utf8"

	"raftarium/viz/draw"
	"raftarium/viz/text"
)

// This file has the widgets that fill a panel. Most are described by a struct, and drawn by the method of Context with
// the same name. The caller owns a widget's value, including a scroll position, and handles the input.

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
//
// A button shows, from left to right, an optional icon, its label, and an optional key cap. If the button is too
// narrow, the label is shortened, and a very narrow button omits the key cap.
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
)

// ButtonWidth returns the width of a button with room for all of b. It must agree with the lengths in drawButtonLabel.
func (c *Context) ButtonWidth(b Button) float32 {
	if b.IconOnly {
		return c.ControlHeight()
	}
	w := 2*buttonPad + c.Width(b.enabledFont(), SizeBody, b.Label) + c.iconWidth(b.Icon, iconGap)
	if b.Key != "" {
		w += c.KeyCapWidth(b.Key) + iconGap
	}
	return w
}

// Button draws a button and adds its node.
func (c *Context) Button(r draw.Rect, b Button) {
	st := c.stateOf(b.ID)
	look := b.look(c.Theme, st)
	look.drawFrame(c.List, r)
	c.drawButtonLabel(r, &b, &look)
	c.drawFocusRing(st, r, buttonRadius)
	c.Add(Node{ID: b.ID, Role: RoleButton, Label: cmp.Or(b.Name, b.Label), Value: b.Value, Rect: r,
		Focusable: !b.Disabled, Disabled: b.Disabled, Selected: b.Selected || b.Armed, Key: b.Key})
}

// drawButtonLabel draws the icon, the label and the key cap of a button.
func (c *Context) drawButtonLabel(r draw.Rect, b *Button, look *buttonLook) {
	y := r.Y + r.H/2
	size := c.Size(iconSide)
	if b.IconOnly {
		b.Icon.Draw(c.List, r.Center(), c.Size(14), look.ink)
		return
	}

	// The label gets the room from x to end that the key cap and the icon leave.
	x, end := r.X+buttonPad, r.X+r.W-buttonPad
	// The key cap must leave the paddings and a little of the label (20, before scaling).
	showsKeyCap := b.Key != "" && r.W > 3*buttonPad+c.KeyCapWidth(b.Key)+c.Size(20)
	if showsKeyCap {
		end = r.X + r.W - 8
		end -= c.drawKeyCap(draw.Point{X: end, Y: y}, b.Key, look.keyCapColors(c.Theme)) + iconGap
	}
	end -= c.iconWidth(b.Icon, iconGap)

	label := text.Truncate(look.font, c.Size(SizeBody), b.Label, end-x)
	w := text.Width(look.font, c.Size(SizeBody), label)
	if b.Centered {
		x += max((end-x-w)/2, 0)
	}
	if !b.IconAfter && !b.IconEnd {
		x += c.drawLeadingIcon(draw.Point{X: x, Y: y}, b.Icon, iconGap, look.ink)
	}
	c.List.Text(draw.Point{X: x, Y: y}, label, look.font, c.Size(SizeBody), draw.Left, look.ink)

	// NoIcon draws nothing.
	switch {
	case b.IconEnd:
		b.Icon.Draw(c.List, draw.Point{X: end + iconGap + size/2, Y: y}, size, look.ink)
	case b.IconAfter:
		b.Icon.Draw(c.List, draw.Point{X: x + w + iconGap + size/2, Y: y}, size, look.ink)
	}
}

// Slider describes a slider: the label at the left, the track, and the value at the right.
type Slider struct {
	ID    string // "slider/loss"
	Label string
	Value string // with its unit: "5 %"
	// Min, Max and Now determine the position of the knob. For a logarithmic slider, they are
	// logarithms.
	Min, Max, Now float64
	Disabled      bool
	// LabelWidth and ValueWidth align a column of sliders. 0 selects the defaults of 72 and 56
	// points.
	LabelWidth, ValueWidth float32
}

// knobRadius is the radius of a slider's knob, in points. It is not scaled.
const knobRadius = 7

// fraction returns the position of the knob, from 0 to 1.
func (s *Slider) fraction() float32 {
	if s.Max <= s.Min {
		return 0
	}
	return float32(min(max((s.Now-s.Min)/(s.Max-s.Min), 0), 1))
}

// Slider draws a slider in the row r and adds its node. The node's rectangle is the track with room
// for the knob. SliderValue converts a pointer position in it to a value.
func (c *Context) Slider(r draw.Rect, s Slider) {
	t := c.Theme
	labelW := cmp.Or(s.LabelWidth, c.Size(72))
	valueW := cmp.Or(s.ValueWidth, c.Size(56))
	y := r.Y + r.H/2
	ink := t.Text
	filled := t.Accent
	knob := t.Text
	if s.Disabled {
		ink = t.Dim
		filled = t.Down
		knob = t.Down
	}

	c.Text(draw.Point{X: r.X, Y: y}, s.Label, draw.Sans, SizeBody, draw.Left, labelW-4, t.Dim)
	c.Text(draw.Point{X: r.X + r.W, Y: y}, s.Value, draw.Sans, SizeBody, draw.Right, valueW, ink)

	// The knob moves from x0 to x1, so that it stays inside the node's rectangle. SliderValue relies on
	// that.
	hit := draw.Rect{X: r.X + labelW, Y: r.Y, W: max(r.W-labelW-valueW, 4*knobRadius), H: r.H}
	x0, x1 := hit.X+knobRadius, hit.X+hit.W-knobRadius
	x := x0 + (x1-x0)*s.fraction()
	c.List.Rect(draw.Rect{X: x0, Y: y - 2, W: x1 - x0, H: 4}, 2, t.Line)
	if x > x0 {
		c.List.Rect(draw.Rect{X: x0, Y: y - 2, W: x - x0, H: 4}, 2, filled)
	}

	// The knob, with a halo under the pointer, and with the focus ring.
	st := c.stateOf(s.ID)
	if !s.Disabled && st.underPointer() {
		c.List.Circle(draw.Point{X: x, Y: y}, knobRadius+4, t.Accent.Fade(0.25), 0, 0)
	}
	c.List.Circle(draw.Point{X: x, Y: y}, knobRadius, knob, 0, 0)
	if st.showsRing {
		c.List.Circle(draw.Point{X: x, Y: y}, knobRadius+3, 0, t.Accent, 2)
	}

	c.Add(Node{ID: s.ID, Role: RoleSlider, Label: s.Label, Value: s.Value, Rect: hit,
		Focusable: !s.Disabled, Disabled: s.Disabled, Min: s.Min, Max: s.Max, Now: s.Now})
}

// SliderValue returns the value of a slider if its knob is dragged to x.
func SliderValue(n *Node, x float32) float64 {
	w := n.Rect.W - 2*knobRadius
	if w <= 0 {
		return n.Min
	}
	f := float64(min(max((x-n.Rect.X-knobRadius)/w, 0), 1))
	return n.Min + f*(n.Max-n.Min)
}

// Switch describes an on/off switch.
type Switch struct {
	ID, Label    string
	Key          string // the keyboard shortcut, drawn as a key cap, or ""
	On, Disabled bool
}

// Switch draws a label at the left and a switch at the right of r and adds its
// node.
func (c *Context) Switch(r draw.Rect, s Switch) {
	t := c.Theme
	h := c.Size(18)
	w := h * 1.75
	y := r.Y + r.H/2
	track := draw.Rect{X: r.X + r.W - w, Y: y - h/2, W: w, H: h}

	fill := t.Raised
	knob := t.Dim
	knobX := track.X + h/2
	edge := t.Dim
	ink := t.Text
	if s.On {
		fill = t.Accent
		edge = t.Accent
		knob = t.OnAccent
		knobX = track.X + w - h/2
	}
	if s.Disabled {
		fill = t.Panel
		edge = t.Line
		ink = t.Dim
		knob = t.Down
	}

	end := track.X - iconGap // the right end of the room for the label
	if s.Key != "" {
		end -= c.KeyCap(draw.Point{X: end, Y: y}, s.Key) + iconGap
	}
	c.Text(draw.Point{X: r.X, Y: y}, s.Label, draw.Sans, SizeBody, draw.Left, max(end-r.X, 1), ink)
	st := c.stateOf(s.ID)
	if !s.On && !s.Disabled {
		fill = st.surface(t, fill)
	}
	c.List.Box(track, h/2, fill, edge, 1)
	c.List.Circle(draw.Point{X: knobX, Y: y}, h/2-3.5, knob, 0, 0)
	c.drawFocusRing(st, track, h/2)

	value := "off"
	if s.On {
		value = "on"
	}
	c.Add(Node{ID: s.ID, Role: RoleSwitch, Label: s.Label, Value: value, Rect: r,
		Focusable: !s.Disabled, Disabled: s.Disabled, Selected: s.On, Key: s.Key})
}

// Tab describes one of several views.
type Tab struct{ ID, Label, Key string }

// Tabs draws tabs from the left of r, adds their nodes and returns their total width. selected is the ID of
// the active tab. For touch, their hit areas extend above and below the drawn tabs.
func (c *Context) Tabs(r draw.Rect, selected string, tabs ...Tab) float32 {
	const padding, gap, radius = 12, 4, 5
	t := c.Theme
	widthOf := func(label string) float32 { return c.Width(draw.Sans, SizeBody, label) + 2*padding }
	end := r.X
	for _, tab := range tabs {
		end += widthOf(tab.Label) + gap
	}
	list := draw.Rect{X: r.X, Y: r.Y, W: end - r.X, H: r.H}
	c.Add(Node{ID: "tabs", Role: RoleTabList, Label: "Views", Rect: list})

	x := r.X
	for _, tab := range tabs {
		w := widthOf(tab.Label)
		box := draw.Rect{X: x, Y: r.Y, W: w, H: r.H}
		st := c.stateOf(tab.ID)
		ink := t.Dim
		switch {
		case tab.ID == selected:
			c.List.Rect(box, radius, t.Raised)
			ink = t.Text
		case st.hovered:
			c.List.Rect(box, radius, t.Raised.Fade(0.5))
			ink = t.Text
		}
		c.Text(box.Center(), tab.Label, draw.Sans, SizeBody, draw.Center, 0, ink)
		c.drawFocusRing(st, box, radius)

		if c.Touch && box.H < TouchLeast {
			box.Y, box.H = box.Y-(TouchLeast-box.H)/2, TouchLeast
		}
		c.Add(Node{ID: tab.ID, Role: RoleTab, Label: tab.Label, Rect: box, Focusable: true,
			Selected: tab.ID == selected, Key: tab.Key})
		x += w + gap
	}
	return list.W
}

// TextField describes a text field.
type TextField struct {
	ID, Label   string
	Text        string
	Caret       int // the position of the caret, in bytes of Text
	Placeholder string
	Error       string // the error message, "" if there is none
	Mono        bool
	Disabled    bool
	Selected    bool // the whole text is selected
	// Extent selects a part of the text: so many bytes after the caret, or before it if negative.
	Extent int
}

// blinkTicks is the time for which the caret is shown, and then hidden: half a second.
const blinkTicks = 30

// TextField draws a text field and adds its node. A long text is shifted so that the caret is
// visible. The caret is drawn only while the field has the focus.
func (c *Context) TextField(r draw.Rect, f TextField) {
	t := c.Theme
	font, size := draw.Sans, c.Size(SizeBody)
	if f.Mono {
		font = draw.Mono
	}
	edge, width := t.Line, float32(1)
	focused := c.stateOf(f.ID).focused
	switch {
	case f.Error != "":
		edge = t.Danger
	case focused:
		edge, width = t.Accent, 2
	}
	c.List.Box(r, buttonRadius, t.Background, edge, width)

	// The text begins at x. That is left of the field if the caret would otherwise be beyond its right end.
	inner := draw.Rect{X: r.X + 9, Y: r.Y + 2, W: max(r.W-18, 1), H: max(r.H-4, 1)}
	old := c.Clip(draw.Rect{X: inner.X - 1, Y: inner.Y, W: inner.W + 2, H: inner.H})
	y := r.Y + r.H/2
	caret := min(max(f.Caret, 0), len(f.Text))
	caretOffset := text.Width(font, size, f.Text[:caret])
	x := inner.X - max(caretOffset-inner.W+2, 0)
	ink := t.Text
	if f.Disabled {
		ink = t.Dim
	}

	// The selection is drawn behind the text. anchor is its end without the caret.
	anchor := min(max(caret+f.Extent, 0), len(f.Text))
	from, to := min(caret, anchor), max(caret, anchor)
	if f.Selected {
		from, to = 0, len(f.Text)
	}
	if focused && from < to {
		left, right := text.Width(font, size, f.Text[:from]), text.Width(font, size, f.Text[:to])
		c.List.Rect(draw.Rect{X: x + left - 1, Y: y - size*0.7, W: right - left + 2, H: size * 1.4}, 2, t.Accent.Fade(0.3))
	}

	if f.Text == "" {
		c.List.Text(draw.Point{X: inner.X, Y: y}, f.Placeholder, font, size, draw.Left, t.Dim)
	} else {
		c.List.Text(draw.Point{X: x, Y: y}, f.Text, font, size, draw.Left, ink)
	}

	blinkIsOn := c.ReducedMotion || c.Tick/blinkTicks%2 == 0
	if focused && !f.Disabled && blinkIsOn {
		c.List.Rect(draw.Rect{X: x + caretOffset, Y: y - size*0.6, W: 1.5, H: size * 1.2}, 0, t.Text)
	}
	c.Unclip(old)

	value := f.Text
	if f.Error != "" {
		value += " (" + f.Error + ")"
	}
	c.Add(Node{ID: f.ID, Role: RoleTextBox, Label: f.Label, Value: value, Rect: r,
		Focusable: !f.Disabled, Disabled: f.Disabled})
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
	return c.Width(draw.Sans, SizeBody, b.Label) + 2*badgePad + c.iconWidth(b.Icon, iconGap)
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

// Panel fills a panel and adds it to the tree as a group.
func (c *Context) Panel(r draw.Rect, id, label string) {
	c.List.Rect(r, 0, c.Theme.Panel)
	c.Add(Node{ID: id, Role: RoleGroup, Label: label, Rect: r})
}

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

// ScrollArea describes a list that lays out only its visible rows.
type ScrollArea struct {
	ID, Label string
	Offset    float32   // the scroll position: the height of the content above the visible part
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

// The distances from the right edge of a scrolling area at which its parts end or begin.
const (
	scrollRowInset  = 10 // the rows of a list that has a scroll bar
	scrollFadeInset = 8
	scrollBarInset  = 6
)

// Scroll lays out the visible rows of a list. row draws row i in its rectangle. Scroll returns the
// maximum offset.
func (c *Context) Scroll(r draw.Rect, s ScrollArea, row func(i int, r draw.Rect)) float32 {
	c.Add(Node{ID: s.ID, Role: RoleGroup, Label: s.Label, Rect: r})
	if r.Empty() {
		return 0
	}
	height, w := s.Height(), r.W
	if height > r.H {
		w -= scrollRowInset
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
	if offset > 1 {
		c.drawScrollEdge(r, r.Y, 1, draw.IconChevronUp)
	}
	if offset < maxOffset-1 {
		c.drawScrollEdge(r, r.Y+r.H, -1, draw.IconChevronDown)
	}
	c.drawScrollBar(r, offset, height)
	c.Unclip(old)
	return maxOffset
}

// drawScrollEdge fades the content at an edge that hides more of it, and draws a chevron there, so that the user
// notices. inwards is 1 if the content is below the edge at y, and -1 if it is above.
func (c *Context) drawScrollEdge(r draw.Rect, y, inwards float32, icon draw.Icon) {
	// The fade consists of bands in the colour of the panel, each more transparent than the one before.
	const bandHeight, bands = 7, 4
	for i := range bands {
		top := y + inwards*float32(i)*bandHeight
		if inwards < 0 {
			top -= bandHeight
		}
		c.List.Rect(draw.Rect{X: r.X, Y: top, W: r.W - scrollFadeInset, H: bandHeight}, 0, c.Theme.Panel.Fade(1-0.24*float32(i)))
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
	c.List.Rect(draw.Rect{X: r.X + r.W - scrollBarInset, Y: y + 2, W: 4, H: max(h-4, 4)}, 2, c.Theme.Dim.Fade(0.6))
}
