package headline

import (
	"cmp"
	"slices"
	"strconv"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// longestBareLine is the width of a bare card's text, at scale 1. Two lines are easier to read than one
// across the whole window.
const longestBareLine = 1100

// body returns the height of the texts and choices at the width of r. With paint, it draws them from
// the top of r.
func (in *In) body(c widget.Surface, r draw.Rect, paint bool) float32 {
	k, top := in.measures(), r.Y
	if in.Bare && !in.Hall {
		r.W = min(r.W, longestBareLine*in.Scale)
	}
	paragraph := func(id, text string, font draw.Font, size float32, color draw.Color) {
		r.H = c.ParagraphHeight(r.W, text, font, size)
		if paint {
			c.Paragraph(r, text, font, size, color)
			c.Add(ui.Node{ID: id, Role: ui.RoleText, Label: text, Rect: r})
		}
		r.Y += r.H
	}
	more := func() {
		for i, text := range in.More {
			paragraph(in.ID+"/more/"+strconv.Itoa(i+1), text, draw.Sans, k.body, c.Theme.Text)
			r.Y += k.gap
		}
	}
	firstLine := func(id, text string, font draw.Font, color draw.Color) {
		width := r.W
		r.W -= in.links(c, draw.Rect{X: r.X, Y: r.Y, W: r.W, H: 1.4 * k.body}, paint)
		paragraph(id, text, font, k.body, color)
		r.W = width
	}

	id, ink := in.ID+"/text", in.ink(c.Theme)
	sentence := chipText{text: in.Text, chips: in.Chips, bySentence: !in.onlySentence()}
	hasToast := in.Toast.Text != ""
	switch {
	case in.part == withoutLead:
	case in.part == leadOnly && !hasToast:
		id = in.ID + "/lead"
		ink = in.Tone.Color(c.Theme)
	case hasToast && in.onlySentence():
		id = "toast"
		sentence = chipText{text: in.Toast.Text}
		ink = in.Toast.ink(c.Theme)
	case hasToast:
		firstLine("toast", in.Toast.Text, draw.SansBold, in.Toast.ink(c.Theme))
	case in.Lead != "":
		firstLine(in.ID+"/lead", in.Lead, draw.SansBold, in.Tone.Color(c.Theme))
	case !in.onlySentence() && !in.Bare:
		firstLine(in.ID+"/title", in.Title, draw.Sans, c.Theme.Dim)
	}
	if in.Replies { // a reply follows its verdict
		more()
	}

	size, from := cmp.Or(in.size, k.big), r.Y
	sentence.size = c.Size(size)
	for in.size == 0 && size > k.small && sentence.height(r.W) > k.room {
		size = max(size-1, k.small)
		sentence.size = c.Size(size)
	}
	r.H = sentence.height(r.W)
	if in.onlySentence() && !in.Hall {
		r.Y += max(k.room-r.H, 0) * 0.8
	}
	if paint {
		sentence.draw(c.Context, r, ink)
		c.Add(ui.Node{ID: id, Role: ui.RoleText, Label: sentence.text, Rect: r})
	}
	textTop := r.Y
	r.Y += r.H
	if paint && in.Inline.ID != "" && !hasToast {
		textWidth, linkWidth := sentence.width(span{0, len(sentence.text)}), c.ButtonWidth(in.Inline)
		if textWidth+linkWidth < r.W-in.links(c, r, false)-in.noteWidth(c) {
			c.Button(draw.Rect{X: r.X + textWidth + 4, Y: textTop, W: linkWidth, H: r.H}, in.Inline)
		}
	}

	if len(in.More) > 0 || len(in.Options) > 0 {
		r.Y += k.gap
	}
	if !in.Replies {
		more()
	}
	r.Y += in.options(c, r, paint)
	if in.size == 0 {
		r.Y = max(r.Y, from+k.room)
	}
	return r.Y - top
}

// ink returns the colour of the card's text. If there is a lead, that has the colour of the tone.
func (c *Card) ink(th *ui.Theme) draw.Color {
	switch {
	case c.Stale:
		return th.Dim
	case c.Lead == "" && c.Tone >= widget.Wrong:
		return c.Tone.Color(th)
	}
	return th.Text
}

func (t Toast) ink(th *ui.Theme) draw.Color {
	if t.Bad {
		return th.Warning
	}
	return th.Text
}

// The room beside the text of a choice, in font sizes: for its number, and in all.
const (
	choiceIndent = 2.2
	choiceMargin = 2.8
)

// options returns the height of the numbered choices. With paint, it draws them.
func (in *In) options(c widget.Surface, r draw.Rect, paint bool) (height float32) {
	size, columns := in.measures().body, min(len(in.Options), 4)
	hasThreeLines := func(o ui.Button) bool { return in.choiceHeight(c, o, choiceWidth(r, columns)) > 3*size }
	for columns > 1 && slices.ContainsFunc(in.Options, hasThreeLines) {
		columns /= 2
	}
	// On a phone, the height matters more than the number of lines.
	if in.Narrow && columns == 1 && in.optionGrid(c, r, 2, false) < in.optionGrid(c, r, 1, false) {
		columns = 2
	}
	return in.optionGrid(c, r, columns, paint)
}

// choiceWidth returns the width of a choice in a row.
func choiceWidth(row draw.Rect, columns int) float32 {
	return (row.W+widget.Gap)/float32(columns) - widget.Gap
}

// choiceHeight returns the height of the text of a choice.
func (in *In) choiceHeight(c widget.Surface, o ui.Button, width float32) float32 {
	size := in.measures().body
	return c.ParagraphHeight(width-choiceMargin*size, o.Label, draw.Sans, size)
}

// optionGrid returns the height of the choices in a number of columns. With paint, it draws them.
func (in *In) optionGrid(c widget.Surface, r draw.Rect, columns int, paint bool) (height float32) {
	size, gap, width := in.measures().body, float32(widget.Gap), choiceWidth(r, columns)
	high := func(o ui.Button) float32 { return in.choiceHeight(c, o, width) }
	for list := range slices.Chunk(in.Options, max(columns, 1)) {
		h := float32(ui.TouchLeast)
		for _, o := range list {
			h = max(h, high(o)+0.5*size)
		}
		for i := 0; paint && i < len(list); i++ {
			o, at := list[i], draw.Rect{X: r.X + float32(i)*(width+gap), Y: r.Y + height, W: width, H: h}
			c.Button(at, o)
			c.Text(draw.Point{X: at.X + size*choiceIndent/2, Y: at.Center().Y}, o.Key, draw.SansBold, size*1.15, draw.Center, 0, c.Theme.Accent)
			w := min(at.W-choiceMargin*size, c.Width(draw.Sans, size, o.Label)+size/2) // right-to-left text stays beside its number
			c.Paragraph(draw.Rect{X: at.X + choiceIndent*size, Y: at.Center().Y - high(o)/2, W: w}, o.Label, draw.Sans, size, c.Theme.Text)
		}
		height += h + gap/2
	}
	return height
}
