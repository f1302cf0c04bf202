package headline

import (
	"cmp"
	"strconv"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// layoutPass says whether a layout function only measures, or also draws. The same code does both, so the two
// can't disagree.
type layoutPass bool

const (
	measuring layoutPass = false
	drawing   layoutPass = true
)

// textDrop is the fraction of the spare height that goes above a plain caption, to keep it close to the cluster.
const textDrop = 0.8

// maxUntitledWidth limits an untitled card's text width at scale 1. Two lines are easier to read than one that spans
// the window.
const maxUntitledWidth = 1100

// automaticSize stands in for a font size, and lets the main text shrink until it fits in its layout's textHeight.
const automaticSize float32 = 0

// fitText returns the main text's font size, and the height of all the text in r. The space was reserved for the English
// text, so on a translated page it raises in.smaller until the text fits. Whatever still doesn't fit has to scroll.
func fitText(c widget.Surface, in *In, r draw.Rect, fitsToArea bool) (fontSize, height float32) {
	const maxSmaller = 5 // brings every layout to translation.MinFontSize
	for ; ; in.smaller++ {
		fontSize = automaticSize
		if fitsToArea {
			fontSize = fittingFontSize(c, in, r)
		}
		height = layOutText(c, in, r, fontSize, measuring)
		if c.Translations == nil || height <= r.H+1 || in.smaller == maxSmaller {
			return fontSize, height
		}
	}
}

// fittingFontSize returns the largest size in the layout's fitted range at which the text fits in r, or the smallest if
// none does. At font.min and below it ignores the extra paragraphs, which can scroll. Like Panel.Draw, it tolerates one
// point of overflow.
func fittingFontSize(c widget.Surface, in *In, r draw.Rect) float32 {
	m := in.layout()
	fitting := *in
	for size := m.fitted.max; size > m.fitted.min; size-- {
		if size <= m.font.min {
			fitting.More = nil
		}
		if layOutText(c, &fitting, r, size, measuring) <= r.H+1 {
			return size
		}
	}
	return m.fitted.min
}

// layOutText returns the height of the card's text and choices at r's width. In the drawing pass it also draws them,
// starting at the top of r.
func layOutText(c widget.Surface, in *In, r draw.Rect, fontSize float32, pass layoutPass) float32 {
	col := textColumn{c: c, in: in, layout: in.layout(), pass: pass, next: r}
	if in.HidesTitle && !in.Presenting {
		col.next.W = min(r.W, maxUntitledWidth*in.Scale)
	}

	if !in.isPlainCaption() && in.part != withoutLead {
		col.addFirstLine()
	}
	col.isCovered = in.Covered
	if in.Replies { // feedback on an answer comes right after the verdict
		col.addMore()
	}
	mainTop := col.next.Y
	col.addMainText(fontSize)
	if len(in.More) > 0 || len(in.Options) > 0 {
		col.next.Y += col.layout.gap
	}
	if !in.Replies {
		col.addMore()
	}

	choices := choiceGrid{c: c, options: in.Options, fontSize: col.layout.body, area: col.next}
	columns := choices.columns(in.Narrow)
	choices.enlarge(columns, in.englishLayout().scaledBy(in.Scale).body)
	bottom := col.next.Y + choices.layOut(columns, pass)
	if fontSize == automaticSize {
		// Short text still takes up the full height, so that the cluster doesn't move.
		bottom = max(bottom, mainTop+col.layout.textHeight)
	}
	return bottom - r.Y
}

// firstLineHeight returns the height that the toast, the lead or the title takes above the main text, at the given width.
func firstLineHeight(c widget.Surface, in *In, width float32) float32 {
	col := textColumn{c: c, in: in, layout: in.layout(), pass: measuring, next: draw.Rect{W: width}}
	col.addFirstLine()
	return col.next.Y
}

// textColumn stacks a card's paragraphs. Each add method puts its text at next, and moves next below it.
type textColumn struct {
	c         widget.Surface
	in        *In
	layout    layout
	pass      layoutPass
	next      draw.Rect // its height is unused
	isCovered bool      // the text from here on gets nodes, but isn't painted
}

// addFirstLine adds the toast, the lead or the title. A toast gets a line even if the card otherwise has none.
func (col *textColumn) addFirstLine() {
	in, theme := col.in, col.c.Theme
	add := func(id, text string, font draw.Font, color draw.Color) {
		line := col.next
		line.H = 1.4 * col.layout.body
		col.addParagraph(id, text, font, color, line.W-layOutLinks(col.c, line, in, col.pass))
	}
	switch {
	case in.Toast.Text != "":
		add("toast", in.Toast.Text, draw.SansBold, in.Toast.ink(theme))
	case in.Lead != "":
		add(in.ID+"/lead", in.Lead, draw.SansBold, in.Tone.Color(theme))
	case in.StressesTitle:
		add(in.ID+"/title", in.Title, draw.Sans, theme.Accent)
	case !in.HidesTitle:
		add(in.ID+"/title", in.Title, draw.Sans, theme.Dim)
	}
}

// addMore adds the extra paragraphs.
func (col *textColumn) addMore() {
	for i, text := range col.in.More {
		col.addParagraph(col.in.ID+"/more/"+strconv.Itoa(i+1), text, draw.Sans, col.c.Theme.Text, col.next.W)
		col.next.Y += col.layout.gap
	}
}

func (col *textColumn) addParagraph(id, text string, font draw.Font, color draw.Color, width float32) {
	r := draw.Rect{X: col.next.X, Y: col.next.Y, W: width, H: col.c.ParagraphHeight(width, text, font, col.layout.body)}
	if col.pass == drawing {
		if !col.isCovered {
			col.c.Paragraph(r, text, font, col.layout.body, color)
		}
		col.c.Add(ui.Node{ID: id, Role: ui.RoleText, Label: text, Rect: r})
	}
	col.next.Y += r.H
}

// mainText returns the main text, with its node ID and its colour.
func (col *textColumn) mainText() (id string, text chipText, ink draw.Color) {
	in, theme := col.in, col.c.Theme
	text = chipText{text: in.Text, chips: in.Chips, bySentence: !in.isPlainCaption()}
	switch {
	case in.Toast.Text != "" && in.isPlainCaption():
		return "toast", chipText{text: in.Toast.Text}, in.Toast.ink(theme)
	case in.part == leadOnly:
		return in.ID + "/lead", text, in.Tone.Color(theme)
	case in.Stale:
		return in.ID + "/text", text, theme.Dim
	case in.Lead == "" && in.Tone >= widget.Wrong: // Wrong or Violated, and there is no lead to show it
		return in.ID + "/text", text, in.Tone.Color(theme)
	}
	return in.ID + "/text", text, theme.Text
}

// addMainText adds the main text and its inline link.
func (col *textColumn) addMainText(fontSize float32) {
	c := col.c
	in := col.in
	m := &col.layout
	id, english, ink := col.mainText()
	text := english.translatedAs(c.Translations.Lookup(english.text))
	r := col.next

	size := cmp.Or(fontSize, m.font.max)
	text.size = c.Size(size) // chipText doesn't scale its font
	for fontSize == automaticSize && size > m.font.min && text.height(r.W) > m.textHeight {
		size = max(size-1, m.font.min)
		text.size = c.Size(size)
	}
	r.H = text.height(r.W)
	if in.isPlainCaption() && !in.Presenting {
		r.Y += max(m.textHeight-r.H, 0) * textDrop
	}
	col.next.Y = r.Y + r.H
	if col.pass == measuring {
		return
	}
	c.Add(ui.Node{ID: id, Role: ui.RoleText, Label: english.text, Rect: r})
	if !col.isCovered {
		c.Translations.Show(english.text)
		text.draw(c.Context, r, ink)
	}

	// Show the inline link only if it fits on one line with the main text, leaving space for the links and note.
	if in.Inline.ID != "" && in.Toast.Text == "" {
		textWidth := text.width(span{0, len(text.text)})
		linkWidth := c.ButtonWidth(in.Inline)
		if textWidth+linkWidth < r.W-layOutLinks(c, r, in, measuring)-noteWidth(c, in.Note) {
			col.addInlineLink(draw.Rect{X: r.X + textWidth + 4, Y: r.Y, W: linkWidth, H: r.H})
		}
	}
}

// addInlineLink adds the link after the main text. A covered link gets a node without a height, which takes no clicks.
func (col *textColumn) addInlineLink(r draw.Rect) {
	link := col.in.Inline
	if !col.isCovered {
		col.c.Button(r, link)
		return
	}
	r.H = 0
	col.c.Add(ui.Node{ID: link.ID, Role: ui.RoleButton, Label: link.Label, Rect: r})
}
