package headline

import (
	"cmp"
	"slices"
	"strconv"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// In holds the panel's contents. Its methods measure them, split tall cards, and lay out the text and footer.
type In struct {
	Card
	// Toast, if it has any text, replaces a plain caption or a card's first line.
	Toast  Toast
	Links  []ui.Button // right-aligned in the footer, or in a card's first line
	Notice ui.Node     // left-aligned in the footer; Value is a shorter fallback for Label
	Note   ui.Node     // dim text, right-aligned in the footer; plain captions only

	Narrow     bool    // use the phone layout
	Landscape  bool    // a phone in landscape orientation
	Presenting bool    // size the text for a lecture hall
	HidesTitle bool    // give the title's space to the text
	Scale      float32 // at least 1

	part     part    // which part of the card to show
	fontSize float32 // fixed size for the main text, or 0 to use the metrics
}

// The headline's dimensions depend on the device, the kind of card and which part of it is shown. In.metrics lists the
// combinations. The main text starts at font size big and shrinks towards small until it fits in textHeight, so that a
// long caption doesn't push the cluster down.

// metrics holds the dimensions for one layout, in points.
type metrics struct {
	margin     float32 // left and right of the text
	gap        float32 // between paragraphs; doubled at the top of the panel
	big, small float32 // font size range for the main text
	// fitMax and fitMin replace that range when the text has to fill a given area.
	fitMax, fitMin float32
	textHeight     float32 // how tall the main text can get before it shrinks
	body           float32 // font size for other paragraphs
	footer         float32 // footer height
}

// metrics returns the dimensions for the panel's current contents. Text is never enlarged in the cases that omit
// fitMax. Squeezed cards omit big and textHeight, because fitFontSize chooses their font size.
func (in *In) metrics() metrics {
	scale := in.Scale                // at least 1
	phone := in.Narrow && scale == 1 // a narrow window with enlarged text uses the other cases
	switch {
	case in.part == withoutLead && in.Presenting:
		return metrics{margin: 8 * scale, gap: 3 * scale, big: 16 * scale, small: 14 * scale, textHeight: 44 * scale, body: 13 * scale}
	case in.part == withoutLead && phone:
		return metrics{margin: 10, gap: 2, big: 15, small: 13, textHeight: 42, body: 13}
	case in.part == withoutLead:
		return metrics{margin: 14, gap: 4 * scale, big: 18 * scale, small: 16 * scale, textHeight: 49 * scale, body: 15 * scale}
	case phone && in.isPlainCaption() && in.Landscape:
		return metrics{margin: 14, gap: 3, big: 16, small: 13, textHeight: 44, body: 13, footer: 16}
	case phone && in.isPlainCaption():
		return metrics{margin: 14, gap: 3, big: 16, small: 13, textHeight: 55, body: 13, footer: 16}
	case phone && in.part == squeezed:
		return metrics{margin: 14, gap: 2, small: 13, fitMax: 15, fitMin: 12, body: 13}
	case phone && in.HidesTitle && in.Landscape:
		return metrics{margin: 14, gap: 3, big: 17, small: 13, textHeight: 50, body: 13, footer: 16}
	case phone && in.HidesTitle:
		return metrics{margin: 14, gap: 5, big: 17, small: 13, textHeight: 78, body: 13, footer: 16}
	case phone:
		return metrics{margin: 14, gap: 3, big: 15, small: 13, fitMax: 19, fitMin: 13, textHeight: 62, body: 13, footer: 16}
	case in.part == squeezed:
		return metrics{margin: 24, gap: 3 * scale, small: 16 * scale, fitMax: 21 * scale, fitMin: 14 * scale, body: 15 * scale}
	case in.Presenting:
		return metrics{margin: 16 * scale, gap: 3 * scale, big: 22 * scale, small: 14 * scale, textHeight: 63 * scale, body: 13 * scale, footer: 14 * scale}
	case in.HidesTitle:
		return metrics{margin: 24, gap: 9 * scale, big: 26 * scale, small: 16 * scale, textHeight: 76 * scale, body: 15 * scale, footer: 16}
	case in.isPlainCaption():
		return metrics{margin: 24, gap: 4 * scale, big: 24 * scale, small: 16 * scale, textHeight: 45 * scale, body: 15 * scale, footer: 16}
	}
	return metrics{margin: 24, gap: 4 * scale, big: 21 * scale, small: 16 * scale, textHeight: 54 * scale, body: 15 * scale, footer: 16}
}

// Margin returns the text's side margin, in points.
func (in *In) Margin() float32 { return in.metrics().margin }

// Height returns the height that the contents need at the given width. A squeezed card is measured at its smallest font
// size, without its extra paragraphs.
func (in *In) Height(c widget.Surface, width float32) float32 {
	m := in.metrics()
	needed := *in
	switch in.part {
	case buttonsOnly:
		return c.ControlHeight() + 2 // a margin of one point above and below
	case squeezed:
		needed.fontSize = m.fitMin
		needed.More = nil
	}
	buttons, footer := in.rowsBelow(c)
	text := needed.layOutText(c, draw.Rect{W: width - 2*m.margin - in.widthBeside(c)}, measuring)
	return float32(int(2*m.gap + text + buttons + footer))
}

// PlainCaptionHeight returns how tall the panel would be if it showed a plain caption instead of its card.
func (in *In) PlainCaptionHeight() float32 {
	plain := *in
	plain.ID = PlainCaptionID
	m := plain.metrics()
	return float32(int(2*m.gap + m.textHeight + m.footer))
}

// isPlainCaption reports whether the panel shows a single paragraph: either a plain caption or a split card's lead.
func (in *In) isPlainCaption() bool { return in.ID == PlainCaptionID || in.part == leadOnly }

// hasButtonsBelow reports whether the buttons go below the text rather than beside it.
func (in *In) hasButtonsBelow() bool {
	portraitPhone := in.Narrow && !in.Landscape
	return portraitPhone || in.part == withoutLead
}

// widthBeside returns the total width of the buttons beside the text.
func (in *In) widthBeside(c widget.Surface) (width float32) {
	if in.hasButtonsBelow() {
		return 0
	}
	for _, b := range in.Buttons {
		width += c.ButtonWidth(b) + 2*widget.Gap
	}
	return width
}

// rowsBelow returns the heights of the button row and the footer. A plain caption always reserves a footer, so that the
// cluster doesn't move.
func (in *In) rowsBelow(c widget.Surface) (buttons, footer float32) {
	if in.hasButtonsBelow() && len(in.Buttons) > 0 {
		buttons = c.ControlHeight() + 4
	}
	if in.part == withoutLead {
		footer = 2 * in.metrics().gap // the box's bottom margin
	}
	if in.isPlainCaption() || in.Notice.ID != "" {
		footer = in.metrics().footer
	}
	return buttons, footer
}

// A card that is taller than the space above the cluster would push the servers down. Instead it's split in two, with a
// [Panel] for each part: one stays above the cluster, and the other borrows space from the logs. Package window decides
// how to split it, and the methods below build the parts.

// part selects how much of a card a panel shows.
type part uint8

const (
	wholeCard   part = iota
	leadOnly         // the first line, drawn like a plain caption
	withoutLead      // everything else, in a box above the logs
	squeezed         // the whole card, with the font sized to fit
	buttonsOnly      // one row with the buttons and the notice, below the logs
)

// secondPartSuffix is appended to the ID of the part that borrows space from the logs.
const secondPartSuffix = "/rest"

// DivideAtLead splits the card into its first line and the rest. Use it when the logs are beside the cluster.
func (in *In) DivideAtLead() (lead, rest In) {
	lead = *in
	lead.part = leadOnly
	lead.Card = Card{ID: in.ID, Caption: widget.Caption{Title: in.Title, Text: cmp.Or(in.Lead, in.Title), Tone: in.Tone}}
	lead.Note = ui.Node{}
	rest = In{Card: in.Card, Narrow: in.Narrow, Presenting: in.Presenting, Scale: in.Scale, part: withoutLead}
	return lead, rest
}

// Squeezed returns a copy of the card that sizes its font to fit. Extra paragraphs scroll if necessary.
func (in *In) Squeezed() In {
	card := *in
	card.part = squeezed
	return card
}

// DivideAtButtons splits the card into its text and its buttons. Use it when the logs are below the cluster.
func (in *In) DivideAtButtons() (text, buttons In) {
	text = in.Squeezed()
	text.Buttons = nil
	text.Notice = ui.Node{}
	buttons = In{Notice: in.Notice, Narrow: in.Narrow, Presenting: in.Presenting, Scale: in.Scale, part: buttonsOnly}
	buttons.Card = Card{ID: in.ID, Caption: widget.Caption{Title: in.Title, Tone: in.Tone}, Buttons: in.Buttons}
	return text, buttons
}

// ButtonsFit reports whether all the buttons fit in one row of the given width. Links don't count, because they're just
// shortcuts that a narrow card can drop.
func (in *In) ButtonsFit(c widget.Surface, width float32) bool {
	width -= 2*in.metrics().margin - widget.Gap // the loop subtracts one gap too many
	for _, b := range in.Buttons {
		if b.Kind != ui.Link {
			width -= c.ButtonWidth(b) + widget.Gap
		}
	}
	return width >= 0
}

// drawBackground draws this part's background and adds its node.
func (in *In) drawBackground(c widget.Surface, r draw.Rect) {
	const corner = 10
	id, radius := in.ID, float32(0)
	if in.part == withoutLead || in.part == buttonsOnly {
		id += secondPartSuffix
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

// drawButtons draws the buttons that fit in row, from right to left, and returns the remaining space.
func (in *In) drawButtons(c widget.Surface, row draw.Rect) draw.Rect {
	for _, b := range in.Buttons {
		if w := c.ButtonWidth(b); w <= row.W+1 {
			c.Button(widget.CutRight(&row, w), b)
			widget.CutRight(&row, widget.Gap)
		}
	}
	return row
}

// fitFontSize sets in.fontSize to the largest size, from fitMax down to fitMin, at which the text fits in r. It settles
// for fitMin if none does. At metrics.small and below it ignores the extra paragraphs, which can scroll. Like
// Panel.Draw, it tolerates one point of overflow.
func (in *In) fitFontSize(c widget.Surface, r draw.Rect) {
	m := in.metrics()
	for in.fontSize = m.fitMax; in.fontSize > m.fitMin; in.fontSize = max(in.fontSize-1, m.fitMin) {
		fitting := *in
		if in.fontSize <= m.small {
			fitting.More = nil
		}
		if fitting.layOutText(c, r, measuring) <= r.H+1 {
			return
		}
	}
}

// The methods below lay out a card from top to bottom: the first line (toast, lead or title), the main text, extra
// paragraphs and a question's choices. The same code does the measuring and the drawing, depending on the pass
// argument, so the two can't disagree.

// layoutPass says whether a layout function only measures, or also draws.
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

// layOutText returns the height of the text and choices at r's width. In the drawing pass it also draws them, starting
// at the top of r.
func (in *In) layOutText(c widget.Surface, r draw.Rect, pass layoutPass) float32 {
	m := in.metrics()
	top := r.Y
	if in.HidesTitle && !in.Presenting {
		r.W = min(r.W, maxUntitledWidth*in.Scale)
	}

	// Each of these helpers adds text at r.Y and advances r.Y past it.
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
			paragraph(in.ID+"/more/"+strconv.Itoa(i+1), text, draw.Sans, m.body, c.Theme.Text)
			r.Y += m.gap
		}
	}
	firstLine := func(id, text string, font draw.Font, color draw.Color) {
		width := r.W
		r.W -= in.layOutLinks(c, draw.Rect{X: r.X, Y: r.Y, W: r.W, H: 1.4 * m.body}, pass)
		paragraph(id, text, font, m.body, color)
		r.W = width
	}

	// Lay out the first line. A toast replaces a plain caption's main text. On any other card it becomes the first
	// line, even if the card otherwise has none.
	id := in.ID + "/text"
	ink := in.ink(c.Theme)
	mainText := chipText{text: in.Text, chips: in.Chips, bySentence: !in.isPlainCaption()}
	hasToast := in.Toast.Text != ""
	switch {
	case in.part == withoutLead: // the card's other part shows the first line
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
	if in.Replies { // feedback on an answer comes right after the verdict
		more()
	}

	// The main text shrinks until it fits, unless fitFontSize or Height has fixed its size. chipText doesn't scale its
	// font, so apply c.Size here.
	size := cmp.Or(in.fontSize, m.big)
	reservedTop := r.Y
	mainText.size = c.Size(size)
	for in.fontSize == 0 && size > m.small && mainText.height(r.W) > m.textHeight {
		size = max(size-1, m.small)
		mainText.size = c.Size(size)
	}
	r.H = mainText.height(r.W)
	if in.isPlainCaption() && !in.Presenting {
		r.Y += max(m.textHeight-r.H, 0) * textDrop
	}
	if pass == drawing {
		mainText.draw(c.Context, r, ink)
		c.Add(ui.Node{ID: id, Role: ui.RoleText, Label: mainText.text, Rect: r})
	}
	textTop := r.Y
	r.Y += r.H

	// Show the inline link only if it fits on one line with the main text, leaving space for the links and note.
	if pass == drawing && in.Inline.ID != "" && !hasToast {
		textWidth := mainText.width(span{0, len(mainText.text)})
		linkWidth := c.ButtonWidth(in.Inline)
		if textWidth+linkWidth < r.W-in.layOutLinks(c, r, measuring)-in.noteWidth(c) {
			c.Button(draw.Rect{X: r.X + textWidth + 4, Y: textTop, W: linkWidth, H: r.H}, in.Inline)
		}
	}

	// Extra paragraphs and choices.
	if len(in.More) > 0 || len(in.Options) > 0 {
		r.Y += m.gap
	}
	if !in.Replies {
		more()
	}
	r.Y += in.layOutChoices(c, r, pass)
	if in.fontSize == 0 {
		// Short text still takes up the full height, so that the cluster doesn't move.
		r.Y = max(r.Y, reservedTop+m.textHeight)
	}
	return r.Y - top
}

// Horizontal padding for a choice's text, in ems: the indent for its number, and the total.
const (
	choiceIndent = 2.2
	choiceMargin = 2.8
)

// layOutChoices measures or draws the numbered choices and returns their height. It starts with up to four columns, and
// keeps halving that while any choice needs three or more lines.
func (in *In) layOutChoices(c widget.Surface, r draw.Rect, pass layoutPass) (height float32) {
	const maxColumns = 4
	size := in.metrics().body
	columns := min(len(in.Options), maxColumns)
	// A line is taller than its font size, so two lines stay below 3*size, and three exceed it.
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

func choiceWidth(row draw.Rect, columns int) float32 {
	return (row.W+widget.Gap)/float32(columns) - widget.Gap
}

// choiceHeight returns the height of a choice's wrapped label.
func (in *In) choiceHeight(c widget.Surface, o ui.Button, width float32) float32 {
	size := in.metrics().body
	return c.ParagraphHeight(width-choiceMargin*size, o.Label, draw.Sans, size)
}

// layOutChoiceGrid is layOutChoices with a fixed number of columns.
func (in *In) layOutChoiceGrid(c widget.Surface, r draw.Rect, columns int, pass layoutPass) (height float32) {
	size := in.metrics().body
	gap := float32(widget.Gap)
	width := choiceWidth(r, columns)
	textHeight := func(o ui.Button) float32 { return in.choiceHeight(c, o, width) }

	// Each row fits its tallest label plus half an em of padding, and is at least as tall as a touch target. The number
	// (o.Key) and the wrapped label are drawn on top of the button.
	for list := range slices.Chunk(in.Options, max(columns, 1)) {
		h := float32(ui.TouchLeast) // row height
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

// linksShare is the maximum fraction of a line that links can occupy.
const linksShare = 0.65

// layOutLinks measures or draws the links that fit at the right end of r, and returns their total width.
func (in *In) layOutLinks(c widget.Surface, r draw.Rect, pass layoutPass) (width float32) {
	r.W += linkPadding // align the last link's text, not its padding, with the margin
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
		target := &c.Tree.Find(link.ID).Rect // extend the hit area towards the text
		target.H = c.RowHeight()
		if in.isPlainCaption() {
			target.Y = at.Y + at.H - target.H
		}
	}
	return width
}

// drawNote draws the note at the right end of r and returns the width used. On a phone, the notice takes priority.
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

// noteWidth returns the note's width, including padding.
func (in *In) noteWidth(c widget.Surface) float32 {
	if in.Note.ID == "" {
		return 0
	}
	return c.Width(draw.Sans, ui.SizeSmall, in.Note.Label) + 2*widget.Gap
}

// drawNotice draws the longest version of the notice that fits.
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
