package ui

import (
	"math"
	"strings"

	"raftarium/viz/draw"
	"raftarium/viz/text"
)

// MenuItem is an entry of a menu.
type MenuItem struct {
	ID, Label string
	Key       string
	Icon      draw.Icon
	// Separator draws a line above the item.
	Separator                  bool
	Danger, Disabled, Selected bool
}

// Menu is a pop-up list of actions or choices.
type Menu struct {
	ID    string
	Label string // the thing that the actions apply to: "S2", drawn as the heading
	Items []MenuItem
}

const (
	menuPad  = 5
	menuSide = 10
)

func (c *Context) menuItemHeight() float32 {
	if c.Touch {
		return max(TouchLeast, c.Size(28))
	}
	return c.Size(28)
}

// MenuSize returns the size of a menu.
func (c *Context) MenuSize(m Menu) (w, h float32) {
	h = 2 * menuPad
	if m.Label != "" {
		h += c.Size(26)
		w = c.Width(draw.SansBold, SizeSmall, m.Label) * 1.15
	}
	for i := range m.Items {
		it := &m.Items[i]
		iw := c.Width(draw.Sans, SizeBody, it.Label)
		if it.Icon != draw.NoIcon || it.Selected {
			iw += c.Size(12) + 8
		}
		if it.Key != "" {
			iw += c.KeyCapWidth(it.Key) + 24
		}
		w = max(w, iw)
		h += c.menuItemHeight()
		if it.Separator {
			h += 9
		}
	}
	return max(w+2*menuPad+2*menuSide, 140), h
}

// popup returns a box of size w, h inside bounds, with its top left corner as close as possible to
// p. The corner has whole coordinates.
func popup(bounds draw.Rect, p draw.Point, w, h float32) draw.Rect {
	x := max(floor(min(p.X, bounds.X+bounds.W-w)), bounds.X)
	y := max(floor(min(p.Y, bounds.Y+bounds.H-h)), bounds.Y)
	return draw.Rect{X: x, Y: y, W: w, H: h}
}

func floor(v float32) float32 { return float32(math.Floor(float64(v))) }

// shadow draws a shadow around a floating box.
func (c *Context) shadow(r draw.Rect, radius float32) {
	a := float32(0.055)
	if c.Theme.Name == "light" {
		a = 0.014
	}
	black := draw.RGB(0).Fade(a)
	for i := float32(1); i <= 8; i++ {
		s := r.Inset(-i * 1.25)
		s.Y += 3
		c.List.Rect(s, radius+i*1.25, black)
	}
}

// float draws the surface of a floating box.
func (c *Context) float(r draw.Rect, radius float32) {
	c.shadow(r, radius)
	c.List.Box(r, radius, c.Theme.Panel, c.Theme.Line, 1)
}

// Popover draws the surface of a small dialog that leaves the window visible, and adds its node. A tip
// on its edge points at anchor, if that is beside it.
func (c *Context) Popover(r, anchor draw.Rect, id, title string) {
	const radius, tip = 10, 8
	c.float(r, radius)
	c.Add(Node{ID: id, Role: RoleDialog, Label: title, Rect: r})
	if anchor.Empty() || !r.Intersect(anchor).Empty() {
		return
	}
	// base is the point of the edge that is nearest to the anchor, and out leads away from the edge.
	to, straight := anchor.Center(), r.Inset(radius+tip)
	base := draw.Point{X: min(max(to.X, straight.X), straight.X+straight.W), Y: min(max(to.Y, straight.Y), straight.Y+straight.H)}
	var out draw.Point
	switch {
	case anchor.X >= r.X+r.W:
		base.X = r.X + r.W - 1
		out.X = tip
	case anchor.X+anchor.W <= r.X:
		base.X = r.X + 1
		out.X = -tip
	case anchor.Y >= r.Y+r.H:
		base.Y = r.Y + r.H - 1
		out.Y = tip
	default:
		base.Y = r.Y + 1
		out.Y = -tip
	}
	corners := []draw.Point{{X: base.X - out.Y, Y: base.Y - out.X}, {X: base.X + out.X, Y: base.Y + out.Y}, {X: base.X + out.Y, Y: base.Y + out.X}}
	c.List.Polygon(c.Theme.Panel, corners...)
	c.List.Line(c.Theme.Line, 1, corners...)
}

// Menu draws a menu inside bounds, with its top left corner as close as possible to p. It adds the
// nodes of the menu and its items and returns the menu's rectangle. A menu that is too high, as on
// a phone in landscape orientation, has two columns.
func (c *Context) Menu(bounds draw.Rect, p draw.Point, m Menu) draw.Rect {
	t := c.Theme
	w, h := c.MenuSize(m)
	rowH, column := c.menuItemHeight(), w-2*menuPad
	rows := len(m.Items)
	if h > bounds.H && 2*column+2*menuPad <= bounds.W {
		rows = (rows + 1) / 2
		h -= float32(len(m.Items)-rows) * rowH
		w += column
	}
	r := popup(bounds, p, w, h)
	c.float(r, 8)
	c.Add(Node{ID: m.ID, Role: RoleMenu, Label: m.Label, Rect: r})
	y := r.Y + menuPad
	if m.Label != "" {
		c.Heading(draw.Point{X: r.X + menuPad + menuSide, Y: y + c.Size(12)}, m.Label)
		y += c.Size(26)
	}
	x, top := r.X+menuPad, y
	for i := range m.Items {
		it := &m.Items[i]
		if i > 0 && i == rows {
			x, y = x+column, top
		}
		if it.Separator && rows == len(m.Items) {
			c.List.Line(t.Line, 1, draw.Point{X: r.X + 1, Y: y + 4.5}, draw.Point{X: r.X + r.W - 1, Y: y + 4.5})
			y += 9
		}
		row := draw.Rect{X: x, Y: y, W: column, H: rowH}
		c.menuItem(row, it)
		y += rowH
	}
	return r
}

func (c *Context) menuItem(row draw.Rect, it *MenuItem) {
	t := c.Theme
	ink := t.Text
	switch {
	case it.Disabled:
		ink = t.Dim
	case it.Danger:
		ink = t.Danger
	}
	if !it.Disabled && (c.Hover == it.ID || c.Focus == it.ID || c.Pressed == it.ID) {
		c.List.Rect(row, 5, t.Raised)
	}
	y := row.Y + row.H/2
	x, end := row.X+menuSide, row.X+row.W-menuSide
	icon := it.Icon
	if it.Selected && icon == draw.NoIcon {
		icon = draw.IconCheck
	}
	if icon != draw.NoIcon {
		s := c.Size(12)
		icon.Draw(c.List, draw.Point{X: x + s/2, Y: y}, s, ink)
		x += s + 8
	}
	if it.Key != "" {
		end -= c.KeyCap(draw.Point{X: end, Y: y}, it.Key) + 8
	}
	c.Text(draw.Point{X: x, Y: y}, it.Label, draw.Sans, SizeBody, draw.Left, max(end-x, 1), ink)
	if c.FocusVisible && c.Focus == it.ID {
		c.List.Box(row, 5, 0, t.Accent, 2)
	}
	c.Add(Node{ID: it.ID, Role: RoleMenuItem, Label: it.Label, Rect: row, Focusable: !it.Disabled,
		Disabled: it.Disabled, Selected: it.Selected, Key: it.Key})
}

// Toast is a short message about the effect of an action.
type Toast struct {
	ID   string
	Text string
	// More is drawn below Text on its own line, if one line is enough.
	More   string
	Icon   draw.Icon
	Color  draw.Color // colour of the bar at its left and of its icon; 0 is the accent colour
	Action Button     // a button such as Undo, if it has an ID
	// Fill extends the toast to the full width.
	Fill bool
	// Compact extends the toast to the full width, with smaller text on up to three lines.
	Compact bool
	// Shown is the progress of its appearance, from 0 to 1.
	Shown float32
}

// ToastWidth returns the width of a toast with its text on one line.
func (c *Context) ToastWidth(t Toast) float32 {
	w := max(c.Width(draw.Sans, SizeBody, t.Text), c.Width(draw.Sans, SizeSmall, t.More)) + 34
	if t.Icon != draw.NoIcon {
		w += c.Size(12) + 8
	}
	if t.Action.ID != "" {
		w += c.ButtonWidth(t.Action) + 6
	}
	return w
}

// compactLines is the maximum number of lines in a compact toast.
const compactLines = 3

// ToastFits reports whether a compact toast of the given width has room for its whole text.
func (c *Context) ToastFits(width float32, t Toast) bool {
	var room [8]string
	w := width - 2*compactMargin - compactLeft - compactRight
	if t.Icon != draw.NoIcon {
		w -= c.Size(12) + 8
	}
	if t.Action.ID != "" {
		w -= c.ButtonWidth(t.Action)
	}
	return w >= c.Size(60) && len(text.AppendWrap(room[:0], draw.Sans, c.Size(SizeSmall), t.Text, w)) <= compactLines
}

// The margins of a compact toast: around it, and to the left and right of its text.
const (
	compactMargin = 4
	compactLeft   = 14
	compactRight  = 6
)

// Toast draws a toast at the bottom of bounds, centred. It adds the toast's node and returns its
// rectangle. A long text takes two lines.
func (c *Context) Toast(bounds draw.Rect, t Toast) draw.Rect {
	col := t.Color
	if col == 0 {
		col = c.Theme.Accent
	}
	h := max(c.ControlHeight(), c.Size(36)) + 6
	action := float32(0)
	if t.Action.ID != "" {
		action = c.ButtonWidth(t.Action)
	}
	w, left, right := bounds.W-16, float32(18), float32(14)
	switch {
	case t.Compact:
		w = bounds.W - 2*compactMargin
		left = compactLeft
		right = compactRight
	case !t.Fill:
		w = min(c.ToastWidth(t), w)
	}
	shown := min(max(t.Shown, 0), 1)
	rise := (1 - shown) * 16
	if c.ReducedMotion {
		rise = 0
	}
	r := draw.Rect{X: bounds.X + (bounds.W-w)/2, Y: bounds.Y + bounds.H - h - 14 + rise, W: w, H: h}
	c.float(r, 8)
	c.List.Rect(draw.Rect{X: r.X + 6, Y: r.Y + 8, W: 3, H: h - 16}, 1.5, col)
	x, end := r.X+left, r.X+r.W-right
	y := r.Y + h/2
	c.Add(Node{ID: t.ID, Role: RoleStatus, Label: t.Text, Value: t.More, Rect: r})
	if action > 0 {
		end = r.X + r.W - min(right, 6) - action
		bh := c.ControlHeight()
		c.Button(draw.Rect{X: end, Y: y - bh/2, W: action, H: bh}, t.Action)
		if !t.Compact {
			end -= 8
		}
	}
	if t.Icon != draw.NoIcon {
		s := c.Size(12)
		t.Icon.Draw(c.List, draw.Point{X: x + s/2, Y: y}, s, col)
		x += s + 8
	}
	c.toastText(draw.Point{X: x, Y: y}, max(end-x, 1), t)
	return r
}

// toastText draws the text of a toast, vertically centred at p.
func (c *Context) toastText(p draw.Point, width float32, t Toast) {
	var room [8]string
	if t.Compact {
		c.compactText(p, width, t)
		return
	}
	lines := text.AppendWrap(room[:0], draw.Sans, c.Size(SizeBody), t.Text, width)
	line := func(dy float32, s string, size float32, ink draw.Color) {
		c.Text(draw.Point{X: p.X, Y: p.Y + c.Size(dy)}, s, draw.Sans, size, draw.Left, width, ink)
	}
	switch {
	case len(lines) > 1:
		line(-8, lines[0], SizeBody, c.Theme.Text)
		line(8, strings.TrimLeft(t.Text[len(lines[0]):], " "), SizeBody, c.Theme.Text)
	case t.More != "":
		line(-8, t.Text, SizeBody, c.Theme.Text)
		line(9, t.More, SizeSmall, c.Theme.Dim)
	default:
		line(0, t.Text, SizeBody, c.Theme.Text)
	}
}

// compactText draws the text of a compact toast.
func (c *Context) compactText(p draw.Point, width float32, t Toast) {
	var room [8]string
	lines, high := text.AppendWrap(room[:0], draw.Sans, c.Size(SizeSmall), t.Text, width), c.Size(15)
	texts := len(lines)
	if t.More != "" && texts == 1 && c.Width(draw.Sans, SizeSmall, t.More) <= width {
		lines = append(lines, t.More)
	}
	p.Y -= float32(len(lines)-1) * high / 2
	for i, line := range lines {
		if i < texts {
			c.Text(p, line, draw.Sans, SizeSmall, draw.Left, width, c.Theme.Text)
		} else {
			c.Text(p, line, draw.Sans, SizeSmall, draw.Left, width, c.Theme.Dim)
		}
		p.Y += high
	}
}

// widestTooltip is the width at which the text of a tooltip wraps, in points.
const widestTooltip = 280

// tooltipSize returns the size of a tooltip.
func (c *Context) tooltipSize(s, key string) (w, h float32) {
	size, lines := c.Size(12), 0
	eachLine(s, size, widestTooltip, func(line string) {
		w = max(w, text.Width(draw.Sans, size, line))
		lines++
	})
	if key != "" {
		w += c.KeyCapWidth(key) + 8
	}
	return floor(w + 17), floor(float32(lines)*text.LineHeight(size) + 11)
}

// Tooltip draws a note with an optional key below anchor, or above it if there is no room. It adds
// no node: the text must also be in the Value of the anchor's node.
func (c *Context) Tooltip(bounds, anchor draw.Rect, s, key string) draw.Rect {
	w, h := c.tooltipSize(s, key)
	p := draw.Point{X: anchor.Center().X - w/2, Y: anchor.Y + anchor.H + tooltipGap}
	if p.Y+h > bounds.Y+bounds.H {
		p.Y = anchor.Y - h - tooltipGap
	}
	return c.drawTooltip(popup(bounds, p, w, h), s, key)
}

// tooltipGap is the distance of a tooltip from its anchor.
const tooltipGap = 6

// TooltipClear is Tooltip without covering any rectangle in keep: the tooltip moves down past them.
// If beside is not empty, the tooltip is to the right of that panel, at the height of the anchor.
func (c *Context) TooltipClear(bounds, anchor, beside draw.Rect, keep []draw.Rect, s, key string) draw.Rect {
	w, h := c.tooltipSize(s, key)
	p := draw.Point{X: anchor.Center().X - w/2, Y: anchor.Y + anchor.H + tooltipGap}
	if !beside.Empty() {
		p = draw.Point{X: beside.X + beside.W + tooltipGap, Y: anchor.Center().Y - h/2}
	}
	r := popup(bounds, p, w, h)
	for range keep { // each iteration clears at least one rectangle
		for _, k := range keep {
			if over := r.Intersect(k); over.W > 0 && over.H > 0 {
				r.Y = floor(k.Y + k.H + tooltipGap)
			}
		}
	}
	r = popup(bounds, draw.Point{X: r.X, Y: r.Y}, w, h)
	if !r.Intersect(anchor).Empty() { // there is no room below it
		r = popup(bounds, draw.Point{X: r.X, Y: anchor.Y - h - tooltipGap}, w, h)
	}
	return c.drawTooltip(r, s, key)
}

func (c *Context) drawTooltip(r draw.Rect, s, key string) draw.Rect {
	size := c.Size(12)
	lh := text.LineHeight(size)
	c.float(r, 5)
	y := r.Y + 5 + lh/2
	if key != "" {
		c.KeyCap(draw.Point{X: r.X + r.W - 8, Y: y}, key)
	}
	eachLine(s, size, widestTooltip, func(line string) {
		c.List.Text(draw.Point{X: r.X + 8, Y: y}, line, draw.Sans, size, draw.Left, c.Theme.Text)
		y += lh
	})
	return r
}

// eachLine wraps s and calls visit for each line.
func eachLine(s string, size, width float32, visit func(string)) {
	var room [8]string
	for _, line := range text.AppendWrap(room[:0], draw.Sans, size, s, width) {
		visit(line)
	}
}

// Paragraph draws s from the top of r, wrapped to its width, and returns the height of the text. It
// adds no node.
func (c *Context) Paragraph(r draw.Rect, s string, f draw.Font, size float32, col draw.Color) float32 {
	r.H = 0 // no limit
	return text.Paragraph(c.List, r, s, f, c.Size(size), col)
}

// ParagraphHeight returns the height of a text that Paragraph draws.
func (c *Context) ParagraphHeight(width float32, s string, f draw.Font, size float32) float32 {
	var room [16]string
	px := c.Size(size)
	return float32(len(text.AppendWrap(room[:0], f, px, s, width))) * text.LineHeight(px)
}

// Dialog darkens bounds and draws a dialog of size w, h in its middle, with a title and a close
// button. The ID of the button is id + "/close". Dialog returns the room inside. Call it before
// adding the nodes of the dialog's contents.
func (c *Context) Dialog(bounds draw.Rect, id, title string, w, h float32) draw.Rect {
	return c.DialogAt(bounds, 0.5, id, title, w, h)
}

// DialogAt is Dialog with a vertical position: down is 0 at the top and 1 at the bottom.
func (c *Context) DialogAt(bounds draw.Rect, down float32, id, title string, w, h float32) draw.Rect {
	t := c.Theme
	w, h = min(w, bounds.W-16), min(h, bounds.H-16)
	c.List.Rect(bounds, 0, draw.RGB(0).Fade(0.5))
	r := draw.Rect{X: bounds.X + (bounds.W-w)/2, Y: bounds.Y + (bounds.H-h)*down, W: w, H: h}
	c.float(r, 10)
	// The backdrop is a node, so that a click beside the dialog does not reach the nodes behind it.
	c.Add(Node{ID: id + "/backdrop", Role: RoleImage, Label: "", Rect: bounds})
	c.Add(Node{ID: id, Role: RoleDialog, Label: title, Rect: r})
	head := max(c.ControlHeight(), c.Size(32)) + 12
	c.Text(draw.Point{X: r.X + 18, Y: r.Y + head/2}, title, draw.SansBold, SizeTitle, draw.Left, max(w-36-c.ControlHeight(), 1), t.Text)
	s := c.ControlHeight()
	c.Button(draw.Rect{X: r.X + w - s - 8, Y: r.Y + (head-s)/2, W: s, H: s},
		Button{ID: id + "/close", Label: "Close", Key: "Escape", Icon: draw.IconCross, IconOnly: true, Kind: Quiet})
	c.List.Line(t.Line, 1, draw.Point{X: r.X + 1, Y: r.Y + head}, draw.Point{X: r.X + w - 1, Y: r.Y + head})
	return draw.Rect{X: r.X + 18, Y: r.Y + head + 12, W: w - 36, H: h - head - 24}
}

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
		w -= 10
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
	most := max(height-r.H, 0)
	off := min(max(offset, 0), most)
	old := c.Clip(r)
	body(r.Y - off)
	c.scrollEdges(r, off, most)
	c.scrollBar(r, off, height)
	c.Unclip(old)
	return most
}

// scrollEdges fades the content at an edge that hides more of it, and draws a chevron there.
func (c *Context) scrollEdges(r draw.Rect, off, most float32) {
	if off > 1 {
		c.scrollEdge(r, r.Y, 1, draw.IconChevronUp)
	}
	if off < most-1 {
		c.scrollEdge(r, r.Y+r.H, -1, draw.IconChevronDown)
	}
}

// scrollEdge draws the edge at y. in is 1 if the content is below it, and -1 if it is above.
func (c *Context) scrollEdge(r draw.Rect, y, in float32, icon draw.Icon) {
	const band, bands = 7, 4
	for i := range bands {
		top := y + in*float32(i)*band
		if in < 0 {
			top -= band
		}
		c.List.Rect(draw.Rect{X: r.X, Y: top, W: r.W - 8, H: band}, 0, c.Theme.Panel.Fade(1-0.24*float32(i)))
	}
	icon.Draw(c.List, draw.Point{X: r.X + r.W/2, Y: y + in*8}, c.Size(14), c.Theme.Text)
}

func (c *Context) scrollBar(r draw.Rect, off, total float32) {
	if total <= r.H || r.Empty() {
		return
	}
	h := max(r.H*r.H/total, 24)
	y := r.Y + (r.H-h)*off/(total-r.H)
	c.List.Rect(draw.Rect{X: r.X + r.W - 6, Y: y + 2, W: 4, H: max(h-4, 4)}, 2, c.Theme.Dim.Fade(0.6))
}
