package shell

import (
	"slices"
	"strconv"

	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// band draws the text above the stage: the sentence, or a card in its place. It has no access to
// the run. The shell fills it before each layout.
type band struct {
	card
	toast  *toast      // takes the place of the sentence, or of the first line of a card; may be nil
	links  []ui.Button // at the right of the foot line, or of the first line of a card
	notice ui.Node     // at the left of the foot line; its Value is a shorter text
	narrow bool
	low    bool // a phone in landscape orientation
	scale  float32
	hall   bool    // the text is for a lecture hall
	top    float32 // the scroll position
}

// card is a text with the buttons that belong to it.
type card struct {
	id string // of its node, and the prefix of the nodes of its texts
	caption
	options []ui.Button // the choices of a question
	buttons []ui.Button // from the right
	inline  ui.Button   // a link after the text, if it has room
}

// sentenceID is the ID of the card that has only the sentence.
const sentenceID = "sentence"

// bandType has the measures of a band, in points.
type bandType struct {
	margin, gap float32
	big, small  float32 // the range of the font size of the text
	room        float32 // the height that the text fills before it shrinks
	body, foot  float32 // the font size of other paragraphs, and the height of the foot line
}

func (b *band) measures() bandType {
	k, alone := b.scale, b.id == sentenceID
	switch {
	case b.narrow && k == 1 && alone:
		return bandType{14, 3, 16, 13, 44, 13, 16}
	case b.narrow && k == 1:
		return bandType{14, 3, 15, 13, 62, 13, 16}
	case b.hall:
		return bandType{16 * k, 3 * k, 22 * k, 14 * k, 63 * k, 13 * k, 14 * k}
	case alone:
		return bandType{24, 4 * k, 24 * k, 16 * k, 45 * k, 15 * k, 16}
	}
	return bandType{24, 4 * k, 21 * k, 16 * k, 54 * k, 15 * k, 16}
}

func (b *band) scroll(_ *Shell, by draw.Point) { b.top += by.Y }

// stacked reports whether the buttons are below the text, and not beside it.
func (b *band) stacked() bool { return b.narrow && !b.low }

// beside returns the width of the buttons at the right of the text.
func (b *band) beside(c *ui.Context) (w float32) {
	for i := 0; i < len(b.buttons) && !b.stacked(); i++ {
		w += c.ButtonWidth(b.buttons[i]) + 2*between
	}
	return w
}

// below returns the height of the rows below the text. Free play always has the foot line, so that
// the cluster stays in its place.
func (b *band) below(c *ui.Context) (buttons, foot float32) {
	if b.stacked() && len(b.buttons) > 0 {
		buttons = c.ControlHeight() + 4
	}
	if b.id == sentenceID || b.notice.ID != "" {
		foot = b.measures().foot
	}
	return buttons, foot
}

// height returns the height of the band at a width.
func (b *band) height(c *ui.Context, width float32) float32 {
	k := b.measures()
	buttons, foot := b.below(c)
	return float32(int(2*k.gap + b.body(c, draw.Rect{W: width - 2*k.margin - b.beside(c)}, false) + buttons + foot))
}

func (b *band) draw(s *Shell, _ frame, r draw.Rect) { b.paint(&s.ctx, r) }

func (b *band) paint(c *ui.Context, r draw.Rect) {
	k := b.measures()
	if b.tone == toneViolated {
		c.List.Rect(r, 0, c.Theme.Danger.Fade(0.1))
	}
	c.Add(ui.Node{ID: b.id, Role: ui.RoleGroup, Label: b.title, Rect: r})
	in := draw.Rect{X: r.X + k.margin, Y: r.Y + 2*k.gap, W: r.W - 2*k.margin, H: r.H - 2*k.gap}
	buttons, foot := b.below(c)
	row := cutTop(new(cutBottom(&in, buttons)), c.ControlHeight())
	footLine := cutBottom(&in, foot)
	if !b.stacked() {
		row = middleRow(cutTop(new(cutRight(&in, b.beside(c))), k.room+k.body), max(c.ControlHeight(), 38), 0)
	}
	height := b.body(c, in, false)
	b.top = min(max(b.top, 0), max(height-in.H-1, 0))
	if buttons > 0 && in.H < c.RowHeight() {
		b.links = nil // their targets would cover the buttons
	}
	c.ScrollContent(draw.Rect{X: r.X, Y: in.Y - 2, W: in.W + 2*k.margin, H: in.H + 4}, height, b.top, func(top float32) {
		b.body(c, draw.Rect{X: in.X, Y: top + 2, W: in.W}, true)
	})
	for _, button := range b.buttons {
		if w := c.ButtonWidth(button); w <= row.W+1 {
			c.Button(cutRight(&row, w), button)
			cutRight(&row, between)
		}
	}
	if b.id == sentenceID {
		footLine.W -= b.drawLinks(c, footLine, true)
	}
	b.drawNotice(c, footLine)
}

// drawLinks returns the width of the links that have room at the right of a line. With paint, it
// draws them.
func (b *band) drawLinks(c *ui.Context, r draw.Rect, paint bool) (width float32) {
	r.W += 11 // the padding of a link
	for _, link := range b.links {
		w := c.ButtonWidth(link)
		if width+w > r.W*0.65 {
			continue
		}
		if width += w; paint {
			at := draw.Rect{X: r.X + r.W - width, Y: r.Center().Y - 10, W: w, H: 20}
			c.Button(at, link)
			target := &c.Tree.Find(link.ID).Rect // it grows towards the text
			if target.H = c.RowHeight(); b.id == sentenceID {
				target.Y = at.Y + at.H - target.H
			}
		}
	}
	return width
}

// drawNotice draws the longest text of the notice that has room.
func (b *band) drawNotice(c *ui.Context, r draw.Rect) {
	n, size := b.notice, float32(ui.SizeBody)
	for _, text := range [...]string{n.Label, n.Value} {
		if text != "" && c.Width(draw.Sans, size, text) <= r.W {
			c.Text(draw.Point{X: r.X, Y: r.Center().Y}, text, draw.Sans, size, draw.Left, 0, c.Theme.Accent)
			break
		}
	}
	if n.Role, n.Rect, n.Value = ui.RoleText, r, ""; n.ID != "" {
		c.Add(n)
	}
}

// body returns the height of the texts and choices at the width of r. With paint, it draws them from
// the top of r.
func (b *band) body(c *ui.Context, r draw.Rect, paint bool) float32 {
	k, top := b.measures(), r.Y
	paragraph := func(id, text string, font draw.Font, size float32, color draw.Color) {
		if r.H = c.ParagraphHeight(r.W, text, font, size); paint {
			c.Paragraph(r, text, font, size, color)
			c.Add(ui.Node{ID: id, Role: ui.RoleText, Label: text, Rect: r})
		}
		r.Y += r.H
	}
	more := func() {
		for i, text := range b.more {
			paragraph(b.id+"/more/"+strconv.Itoa(i+1), text, draw.Sans, k.body, c.Theme.Text)
			r.Y += k.gap
		}
	}
	first := func(id, text string, font draw.Font, color draw.Color) {
		width := r.W
		r.W -= b.drawLinks(c, draw.Rect{X: r.X, Y: r.Y, W: r.W, H: 1.4 * k.body}, paint)
		paragraph(id, text, font, k.body, color)
		r.W = width
	}
	id, text, ink := b.id+"/text", b.text, b.ink(c.Theme)
	switch t := b.toast; {
	case t != nil && b.id == sentenceID:
		id, text, ink = "toast", t.Text, t.ink(c.Theme)
	case t != nil:
		first("toast", t.Text, draw.SansBold, t.ink(c.Theme))
	case b.lead != "":
		first(b.id+"/lead", b.lead, draw.SansBold, b.tone.color(c.Theme))
	case b.id != sentenceID:
		first(b.id+"/title", b.title, draw.Sans, c.Theme.Dim)
	}
	if b.replies { // a reply follows its verdict
		more()
	}
	size, from := k.big, r.Y
	for size > k.small && c.ParagraphHeight(r.W, text, draw.SansBold, size) > k.room {
		size = max(size-1, k.small)
	}
	if b.id == sentenceID && !b.hall {
		r.Y += max(k.room-c.ParagraphHeight(r.W, text, draw.SansBold, size), 0) * 0.8
	}
	line := r
	paragraph(id, text, draw.SansBold, size, ink)
	if w := c.ButtonWidth(b.inline); paint && b.inline.ID != "" && b.toast == nil && c.Width(draw.SansBold, size, text)+w < r.W-b.drawLinks(c, r, false) {
		line.X, line.W, line.H = r.X+c.Width(draw.SansBold, size, text)+4, w, r.H
		c.Button(line, b.inline)
	}
	if len(b.more) > 0 || len(b.options) > 0 {
		r.Y += k.gap
	}
	if !b.replies {
		more()
	}
	r.Y += b.choices(c, r, paint)
	return max(r.Y, from+k.room) - top
}

// The room beside the text of a choice, in font sizes: for its number, and in all.
const (
	choiceIndent = 2.2
	choiceMargin = 2.8
)

// choices returns the height of the numbered choices. With paint, it draws them.
func (b *band) choices(c *ui.Context, r draw.Rect, paint bool) (height float32) {
	size, gap, columns := b.measures().body, float32(between), min(len(b.options), 4)
	width := func() float32 { return (r.W+gap)/float32(columns) - gap }
	high := func(o ui.Button) float32 {
		return c.ParagraphHeight(width()-choiceMargin*size, o.Label, draw.Sans, size)
	}
	for columns > 1 && slices.ContainsFunc(b.options, func(o ui.Button) bool { return high(o) > 3*size }) {
		columns /= 2 // no choice needs more than two lines
	}
	for list := range slices.Chunk(b.options, max(columns, 1)) {
		h := float32(ui.TouchLeast)
		for _, o := range list {
			h = max(h, high(o)+0.5*size)
		}
		for i := 0; paint && i < len(list); i++ {
			o, at := list[i], draw.Rect{X: r.X + float32(i)*(width()+gap), Y: r.Y + height, W: width(), H: h}
			c.Button(at, o)
			c.Text(draw.Point{X: at.X + size*choiceIndent/2, Y: at.Center().Y}, o.Key, draw.SansBold, size*1.15, draw.Center, 0, c.Theme.Accent)
			w := min(at.W-choiceMargin*size, c.Width(draw.Sans, size, o.Label)+size/2) // right-to-left text stays beside its number
			c.Paragraph(draw.Rect{X: at.X + choiceIndent*size, Y: at.Center().Y - high(o)/2, W: w}, o.Label, draw.Sans, size, c.Theme.Text)
		}
		height += h + gap/2
	}
	return height
}
