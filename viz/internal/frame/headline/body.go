package headline

import (
	"cmp"
	"slices"
	"strconv"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// This file lays out the texts of a card from the top: the first line (a toast, the lead or the title), the main
// text, further paragraphs, and the choices of a question. The same functions measure and draw, so that the two
// cannot disagree. Their argument pass says which of the two they do.
//
// A toast is the answer to the user's last command. The lead is a short coloured line, such as the verdict on a
// prediction. A "plain caption" is a card with only a main text. A tall card may be divided into the parts leadOnly
// and withoutLead, and the former is laid out like a plain caption.
//
// measures gives the sizes in points: big and small are the range of the main text's font size, room is the height
// that is reserved for that text, and body is the font size of all other texts.

// layoutPass says whether a layout function only measures, or also draws.
type layoutPass bool

const (
	measuring layoutPass = false
	drawing   layoutPass = true
)

// textDrop is the share of the spare room that lies above a plain caption. It keeps the text close to the cluster.
const textDrop = 0.8

// longestUntitledLine is the largest width of the text of a card without a title, at scale 1. Two lines are easier
// to read than one across the whole window.
const longestUntitledLine = 1100

// layOutTexts returns the height of the texts and choices at the width of r. In the pass drawing, it draws them
// from the top of r.
func (in *In) layOutTexts(c widget.Surface, r draw.Rect, pass layoutPass) float32 {
	k := in.measures()
	top := r.Y
	if in.HidesTitle && !in.Presenting {
		r.W = min(r.W, longestUntitledLine*in.Scale)
	}

	// Each of these functions adds texts at r.Y, and moves r.Y below them.
	paragraph := func(id, text string, font draw.Font, size float32, color draw.Color) {
		r.H = c.ParagraphHeight(r.W, text, font, size)
		if pass == drawing {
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
		r.W -= in.layOutLinks(c, draw.Rect{X: r.X, Y: r.Y, W: r.W, H: 1.4 * k.body}, pass)
		paragraph(id, text, font, k.body, color)
		r.W = width
	}

	// The first line. A toast replaces it, or replaces the main text if there is no first line.
	id := in.ID + "/text"
	ink := in.ink(c.Theme)
	mainText := chipText{text: in.Text, chips: in.Chips, bySentence: !in.isPlainCaption()}
	hasToast := in.Toast.Text != ""
	switch {
	case in.part == withoutLead: // the other part of the divided card has the first line
	case in.part == leadOnly && !hasToast:
		id = in.ID + "/lead"
		ink = in.Tone.Color(c.Theme)
	case hasToast && in.isPlainCaption():
		id = "toast"
		mainText = chipText{text: in.Toast.Text}
		ink = in.Toast.ink(c.Theme)
	case hasToast:
		firstLine("toast", in.Toast.Text, draw.SansBold, in.Toast.ink(c.Theme))
	case in.Lead != "":
		firstLine(in.ID+"/lead", in.Lead, draw.SansBold, in.Tone.Color(c.Theme))
	case !in.isPlainCaption() && !in.HidesTitle:
		firstLine(in.ID+"/title", in.Title, draw.Sans, c.Theme.Dim)
	}
	if in.Replies { // a reply follows its verdict
		more()
	}

	// The main text. Unless fitFontSize or Height has fixed in.fontSize, it shrinks until it fits its room.
	// chipText does not scale its font size, so it gets the result of c.Size.
	size := cmp.Or(in.fontSize, k.big)
	roomTop := r.Y
	mainText.size = c.Size(size)
	for in.fontSize == 0 && size > k.small && mainText.height(r.W) > k.room {
		size = max(size-1, k.small)
		mainText.size = c.Size(size)
	}
	r.H = mainText.height(r.W)
	if in.isPlainCaption() && !in.Presenting {
		r.Y += max(k.room-r.H, 0) * textDrop
	}
	if pass == drawing {
		mainText.draw(c.Context, r, ink)
		c.Add(ui.Node{ID: id, Role: ui.RoleText, Label: mainText.text, Rect: r})
	}
	textTop := r.Y
	r.Y += r.H

	// The inline link follows the main text if both fit into one line, beside the room of the links and the note.
	if pass == drawing && in.Inline.ID != "" && !hasToast {
		textWidth := mainText.width(span{0, len(mainText.text)})
		linkWidth := c.ButtonWidth(in.Inline)
		if textWidth+linkWidth < r.W-in.layOutLinks(c, r, measuring)-in.noteWidth(c) {
			c.Button(draw.Rect{X: r.X + textWidth + 4, Y: textTop, W: linkWidth, H: r.H}, in.Inline)
		}
	}

	// The further paragraphs and the choices.
	if len(in.More) > 0 || len(in.Options) > 0 {
		r.Y += k.gap
	}
	if !in.Replies {
		more()
	}
	r.Y += in.layOutChoices(c, r, pass)
	if in.fontSize == 0 {
		// A short text keeps the whole room, so that the cluster below does not move.
		r.Y = max(r.Y, roomTop+k.room)
	}
	return r.Y - top
}

// ink returns the colour of the card's text. If there is a lead, that has the colour of the tone.
func (c *Card) ink(th *ui.Theme) draw.Color {
	switch {
	case c.Stale: // the text describes an earlier instant
		return th.Dim
	case c.Lead == "" && c.Tone >= widget.Wrong: // Wrong or Violated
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

// layOutChoices returns the height of the numbered choices, and draws them in the pass drawing. It uses up to four
// columns, and halves their number while a choice would need three lines.
func (in *In) layOutChoices(c widget.Surface, r draw.Rect, pass layoutPass) (height float32) {
	const mostColumns = 4
	size := in.measures().body
	columns := min(len(in.Options), mostColumns)
	// A line is higher than its font size, so two lines stay below 3*size, and three exceed it.
	hasThreeLines := func(o ui.Button) bool { return in.choiceHeight(c, o, choiceWidth(r, columns)) > 3*size }
	for columns > 1 && slices.ContainsFunc(in.Options, hasThreeLines) {
		columns /= 2
	}
	// On a phone, the height matters more than the number of lines.
	if in.Narrow && columns == 1 && in.layOutChoiceGrid(c, r, 2, measuring) < in.layOutChoiceGrid(c, r, 1, measuring) {
		columns = 2
	}
	return in.layOutChoiceGrid(c, r, columns, pass)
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

// layOutChoiceGrid returns the height of the choices in a number of columns, and draws them in the pass drawing.
func (in *In) layOutChoiceGrid(c widget.Surface, r draw.Rect, columns int, pass layoutPass) (height float32) {
	size := in.measures().body
	gap := float32(widget.Gap)
	width := choiceWidth(r, columns)
	textHeight := func(o ui.Button) float32 { return in.choiceHeight(c, o, width) }

	// A row is as high as its longest text with half a font size of padding, and at least as high as a finger needs.
	// The number (o.Key) and the wrapped label are drawn over the button.
	for list := range slices.Chunk(in.Options, max(columns, 1)) {
		h := float32(ui.TouchLeast) // of the row
		for _, o := range list {
			h = max(h, textHeight(o)+0.5*size)
		}
		for i := 0; pass == drawing && i < len(list); i++ {
			o := list[i]
			at := draw.Rect{X: r.X + float32(i)*(width+gap), Y: r.Y + height, W: width, H: h}
			c.Button(at, o)
			c.Text(draw.Point{X: at.X + size*choiceIndent/2, Y: at.Center().Y}, o.Key, draw.SansBold, size*1.15, draw.Center, 0, c.Theme.Accent)
			w := min(at.W-choiceMargin*size, c.Width(draw.Sans, size, o.Label)+size/2) // right-to-left text stays beside its number
			c.Paragraph(draw.Rect{X: at.X + choiceIndent*size, Y: at.Center().Y - textHeight(o)/2, W: w}, o.Label, draw.Sans, size, c.Theme.Text)
		}
		height += h + gap/2
	}
	return height
}
