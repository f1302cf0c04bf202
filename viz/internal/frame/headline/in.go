package headline

import (
	"cmp"
	"slices"
	"strconv"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// In has the contents of the panel. Its methods measure them, divide a tall card, and lay out the texts and the foot line.
type In struct {
	Card
	// Toast takes the place of the caption, or of the first line of a card, unless its text is "".
	Toast  Toast
	Links  []ui.Button // at the right of the foot line, or of the first line of a card
	Notice ui.Node     // at the left of the foot line, which is the line below the text; its Value is a shorter text
	Note   ui.Node     // a dim text at the right of the foot line; only a plain caption has it

	Narrow     bool    // the layout of a phone
	Landscape  bool    // a phone in landscape orientation
	Presenting bool    // the text is for a lecture hall
	HidesTitle bool    // a card has no title, and its text takes that room
	Scale      float32 // at least 1

	part     part    // the share of the card that this panel shows
	fontSize float32 // the font size of the text, or 0 if the measures determine it
}

// The sizes of the headline depend on the device, on the kind of card, and on the part of the card that is shown.
// The method measures is the table of all combinations. The main text starts at the font size big, and shrinks
// towards small until it fits the height room, so that a long caption does not move the cluster.
//
// A tall card is shown in parts: leadOnly is its first line, withoutLead is the rest in a box, and buttonsOnly is its
// row of buttons. A squeezed card is one whose font size must fit a given height.

// measures has the sizes of one layout, in points.
type measures struct {
	margin     float32 // left and right of the text
	gap        float32 // between two paragraphs; the top of the panel has two gaps
	big, small float32 // the range of the font size of the text
	// largest and least replace that range if the text must fill a given room.
	largest, least float32
	room           float32 // the height that the text fills before it shrinks
	body           float32 // the font size of other paragraphs
	foot           float32 // the height of the foot line
}

// measures returns the sizes for the panel's present contents. The first case that applies decides. A field that a
// case omits is 0: without largest, the text is never enlarged, and a squeezed card needs no big and no room, because
// fitFontSize chooses its size.
func (in *In) measures() measures {
	k := in.Scale                // at least 1
	phone := in.Narrow && k == 1 // a narrow window with enlarged text uses the other cases
	switch {
	case in.part == withoutLead && in.Presenting:
		return measures{margin: 8 * k, gap: 3 * k, big: 16 * k, small: 14 * k, room: 44 * k, body: 13 * k}
	case in.part == withoutLead && phone:
		return measures{margin: 10, gap: 2, big: 15, small: 13, room: 42, body: 13}
	case in.part == withoutLead:
		return measures{margin: 14, gap: 4 * k, big: 18 * k, small: 16 * k, room: 49 * k, body: 15 * k}
	case phone && in.isPlainCaption() && in.Landscape:
		return measures{margin: 14, gap: 3, big: 16, small: 13, room: 44, body: 13, foot: 16}
	case phone && in.isPlainCaption():
		return measures{margin: 14, gap: 3, big: 16, small: 13, room: 55, body: 13, foot: 16}
	case phone && in.part == squeezed:
		return measures{margin: 14, gap: 2, small: 13, largest: 15, least: 12, body: 13}
	case phone && in.HidesTitle && in.Landscape:
		return measures{margin: 14, gap: 3, big: 17, small: 13, room: 50, body: 13, foot: 16}
	case phone && in.HidesTitle:
		return measures{margin: 14, gap: 5, big: 17, small: 13, room: 78, body: 13, foot: 16}
	case phone:
		return measures{margin: 14, gap: 3, big: 15, small: 13, largest: 19, least: 13, room: 62, body: 13, foot: 16}
	case in.part == squeezed:
		return measures{margin: 24, gap: 3 * k, small: 16 * k, largest: 21 * k, least: 14 * k, body: 15 * k}
	case in.Presenting:
		return measures{margin: 16 * k, gap: 3 * k, big: 22 * k, small: 14 * k, room: 63 * k, body: 13 * k, foot: 14 * k}
	case in.HidesTitle:
		return measures{margin: 24, gap: 9 * k, big: 26 * k, small: 16 * k, room: 76 * k, body: 15 * k, foot: 16}
	case in.isPlainCaption():
		return measures{margin: 24, gap: 4 * k, big: 24 * k, small: 16 * k, room: 45 * k, body: 15 * k, foot: 16}
	}
	return measures{margin: 24, gap: 4 * k, big: 21 * k, small: 16 * k, room: 54 * k, body: 15 * k, foot: 16}
}

// Margin returns the distance of the text from the sides of the window, in points.
func (in *In) Margin() float32 { return in.measures().margin }

// Height returns the height that the contents need at a width. A squeezed card needs
// only the room of the main text in the smallest type.
func (in *In) Height(c widget.Surface, width float32) float32 {
	k := in.measures()
	needed := *in
	switch in.part {
	case buttonsOnly:
		return c.ControlHeight() + 2 // a margin of one point above and below
	case squeezed:
		needed.fontSize = k.least
		needed.More = nil
	}
	buttons, foot := in.rowsBelow(c)
	text := needed.layOutTexts(c, draw.Rect{W: width - 2*k.margin - in.widthBeside(c)}, measuring)
	return float32(int(2*k.gap + text + buttons + foot))
}

// SentenceHeight returns the height that the panel would have with a plain caption in place of its card.
func (in *In) SentenceHeight() float32 {
	sentence := *in
	sentence.ID = SentenceID
	k := sentence.measures()
	return float32(int(2*k.gap + k.room + k.foot))
}

// isPlainCaption reports whether the panel shows a single text: the plain caption, or the first line of a divided
// card.
func (in *In) isPlainCaption() bool { return in.ID == SentenceID || in.part == leadOnly }

// hasButtonsBelow reports whether the buttons are below the text, and not beside it.
func (in *In) hasButtonsBelow() bool {
	uprightPhone := in.Narrow && !in.Landscape
	return uprightPhone || in.part == withoutLead
}

// widthBeside returns the width of the buttons at the right of the text.
func (in *In) widthBeside(c widget.Surface) (width float32) {
	if in.hasButtonsBelow() {
		return 0
	}
	for _, b := range in.Buttons {
		width += c.ButtonWidth(b) + 2*widget.Gap
	}
	return width
}

// rowsBelow returns the heights of the rows below the text. Free play always has the foot line, so
// that the cluster stays in its place.
func (in *In) rowsBelow(c widget.Surface) (buttons, foot float32) {
	if in.hasButtonsBelow() && len(in.Buttons) > 0 {
		buttons = c.ControlHeight() + 4
	}
	if in.part == withoutLead {
		foot = 2 * in.measures().gap // the lower margin of the part's box
	}
	if in.isPlainCaption() || in.Notice.ID != "" {
		foot = in.measures().foot
	}
	return buttons, foot
}

// A card that is taller than the room above the cluster would move the servers. It is divided into two parts
// instead, each for its own [Panel]: one stays in that room, and the other takes room from the logs. Package
// window chooses the division, and the methods below make the parts.
//
// The "lead" is the first line of a card, such as the verdict on a prediction. The title stands in for an empty lead.

// part selects the contents of a card that a panel shows.
type part uint8

const (
	wholeCard   part = iota
	leadOnly         // the first line, drawn like a plain caption
	withoutLead      // the other texts and the buttons, in a box above the logs
	squeezed         // the whole card, in a font size that fits the room
	buttonsOnly      // one row with the buttons and the notice, below the logs
)

// secondPartID is the end of the ID of the part that takes room from the logs.
const secondPartID = "/rest"

// DivideAtLead returns the first line of a card, and all the rest. It suits logs beside the cluster.
func (in *In) DivideAtLead() (lead, rest In) {
	lead = *in
	lead.part = leadOnly
	lead.Card = Card{ID: in.ID, Caption: widget.Caption{Title: in.Title, Text: cmp.Or(in.Lead, in.Title), Tone: in.Tone}}
	lead.Note = ui.Node{}
	rest = In{Card: in.Card, Narrow: in.Narrow, Presenting: in.Presenting, Scale: in.Scale, part: withoutLead}
	return lead, rest
}

// Squeezed returns the card in type that fits its room. The further paragraphs scroll if they must.
func (in *In) Squeezed() In {
	card := *in
	card.part = squeezed
	return card
}

// DivideAtButtons returns the texts of a card, and its buttons. It suits logs below the cluster.
func (in *In) DivideAtButtons() (text, buttons In) {
	text = in.Squeezed()
	text.Buttons = nil
	text.Notice = ui.Node{}
	buttons = In{Notice: in.Notice, Narrow: in.Narrow, Presenting: in.Presenting, Scale: in.Scale, part: buttonsOnly}
	buttons.Card = Card{ID: in.ID, Caption: widget.Caption{Title: in.Title, Tone: in.Tone}, Buttons: in.Buttons}
	return text, buttons
}

// ButtonsFit reports whether one row at a width has room for all buttons. Links do not count: they
// are shortcuts, which a narrow card leaves out.
func (in *In) ButtonsFit(c widget.Surface, width float32) bool {
	width -= 2*in.measures().margin - widget.Gap // the loop subtracts one gap too many
	for _, b := range in.Buttons {
		if b.Kind != ui.Link {
			width -= c.ButtonWidth(b) + widget.Gap
		}
	}
	return width >= 0
}

// drawBackground draws the background of a part, and adds its node.
func (in *In) drawBackground(c widget.Surface, r draw.Rect) {
	const corner = 10
	id, radius := in.ID, float32(0)
	if in.part == withoutLead || in.part == buttonsOnly {
		id += secondPartID
	}
	if in.part == withoutLead {
		radius = corner
		c.List.Box(r, radius, c.Theme.Panel, c.Theme.Line, 1)
	}
	if in.Tone == widget.Violated && in.part != leadOnly {
		c.List.Rect(r, radius, c.Theme.Danger.Fade(0.1))
	}
	c.Add(ui.Node{ID: id, Role: ui.RoleGroup, Label: in.Title, Rect: r})
}

// drawButtons draws the buttons that have room in a row, from the right. It returns the rest of the row.
func (in *In) drawButtons(c widget.Surface, row draw.Rect) draw.Rect {
	for _, b := range in.Buttons {
		if w := c.ButtonWidth(b); w <= row.W+1 {
			c.Button(widget.CutRight(&row, w), b)
			widget.CutRight(&row, widget.Gap)
		}
	}
	return row
}

// fitFontSize sets in.fontSize to the largest size at which the texts fit into r. From measures.small downwards,
// the further paragraphs need not fit, because they can scroll.
// It tries the sizes from measures.largest, and ends at measures.least if none fits. One point of excess still fits,
// as in Panel.Draw.
func (in *In) fitFontSize(c widget.Surface, r draw.Rect) {
	k := in.measures()
	for in.fontSize = k.largest; in.fontSize > k.least; in.fontSize = max(in.fontSize-1, k.least) {
		fitting := *in
		if in.fontSize <= k.small {
			fitting.More = nil
		}
		if fitting.layOutTexts(c, r, measuring) <= r.H+1 {
			return
		}
	}
}

// The methods below lay out the texts of a card from the top: the first line (a toast, the lead or the title), the main
// text, further paragraphs, and the choices of a question. The same functions measure and draw, so that the two
// cannot disagree. Their argument pass says which of the two they do.
//
// A "plain caption" is a card with only a main text. The part leadOnly is laid out like one.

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

// linksShare is the largest share of a line that its links take.
const linksShare = 0.65

// layOutLinks returns the width of the links that have room at the right of a line, and draws them in the pass drawing.
func (in *In) layOutLinks(c widget.Surface, r draw.Rect, pass layoutPass) (width float32) {
	r.W += linkPadding // the text of the rightmost link, and not its padding, ends at the margin
	for _, link := range in.Links {
		w := c.ButtonWidth(link)
		if width+w > r.W*linksShare {
			continue
		}
		width += w
		if pass == measuring {
			continue
		}
		at := draw.Rect{X: r.X + r.W - width, Y: r.Center().Y - linkHeight/2, W: w, H: linkHeight}
		c.Button(at, link)
		target := &c.Tree.Find(link.ID).Rect // the target grows towards the text
		target.H = c.RowHeight()
		if in.isPlainCaption() {
			target.Y = at.Y + at.H - target.H
		}
	}
	return width
}

// drawNote draws the note at the right of a line, and returns its width. On a phone, the notice
// has priority.
func (in *In) drawNote(c widget.Surface, r draw.Rect) (width float32) {
	width = c.Width(draw.Sans, ui.SizeSmall, in.Note.Label)
	yieldsToNotice := in.Narrow && in.Notice.ID != ""
	if in.Note.ID == "" || yieldsToNotice || width > r.W {
		return 0
	}
	at := widget.CutRight(&r, width)
	c.Text(draw.Point{X: at.X, Y: at.Center().Y}, in.Note.Label, draw.Sans, ui.SizeSmall, draw.Left, 0, c.Theme.Dim)
	c.Add(ui.Node{ID: in.Note.ID, Role: ui.RoleText, Label: in.Note.Label, Rect: at})
	return in.noteWidth(c)
}

// noteWidth returns the room that the note takes from the foot line.
func (in *In) noteWidth(c widget.Surface) float32 {
	if in.Note.ID == "" {
		return 0
	}
	return c.Width(draw.Sans, ui.SizeSmall, in.Note.Label) + 2*widget.Gap
}

// drawNotice draws the longest text of the notice that has room.
func (in *In) drawNotice(c widget.Surface, r draw.Rect) {
	n := in.Notice
	for _, text := range [...]string{n.Label, n.Value} {
		if text != "" && c.Width(draw.Sans, ui.SizeBody, text) <= r.W {
			c.Text(draw.Point{X: r.X, Y: r.Center().Y}, text, draw.Sans, ui.SizeBody, draw.Left, 0, c.Theme.Accent)
			break
		}
	}
	if n.ID != "" {
		c.Add(ui.Node{ID: n.ID, Role: ui.RoleText, Label: n.Label, Rect: r})
	}
}
