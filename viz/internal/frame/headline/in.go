package headline

import (
	"cmp"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// In holds the panel's contents. Its methods measure them, and split tall cards.
type In struct {
	Card
	Screen
	// Toast, if it has any text, replaces a plain caption or a card's first line.
	Toast  Toast
	Links  []ui.Button // right-aligned in the footer, or in a card's first line
	Undo   ui.Button   // a link to the left of Links, which stay in place when it expires; no ID if there is none
	Notice ui.Node     // left-aligned in the footer; Value is a shorter fallback for Label
	Note   ui.Node     // dim, pressable text, right-aligned in the footer; plain captions only
	// Covered means that a step's card takes the place of the text, which keeps its nodes but isn't painted. The title,
	// the links and the buttons stay.
	Covered bool

	part    part    // which part of the card to show
	smaller float32 // points to take off each font size, so that a translation fits
}

func (in *In) layout() layout { return in.englishLayout().smallerBy(in.smaller).scaledBy(in.Scale) }

// englishLayout returns the layout before it shrinks for a translation, and before scaling.
func (in *In) englishLayout() layout {
	set := in.layouts()
	m := set.card
	switch {
	case in.part == withoutLead:
		m = set.rest
	case in.part == squeezed:
		m = set.squeezed
	case in.isPlainCaption():
		m = set.caption
	}
	return m
}

// Margin returns the text's side margin, in points.
func (in *In) Margin() float32 { return in.layout().margin }

// Height returns the height that the contents need at the given width. A squeezed card is measured at its smallest font
// size, without its extra paragraphs.
func (in *In) Height(c widget.Surface, width float32) float32 {
	m := in.layout()
	needed, fontSize := *in, automaticSize
	switch in.part {
	case buttonsOnly:
		return c.ControlHeight() + 2 // a margin of one point above and below
	case squeezed:
		fontSize = m.fitted.min
		needed.More = nil
	}
	buttons, footer := in.rowsBelow(c)
	text := layOutText(c, &needed, draw.Rect{W: width - 2*m.margin - in.widthBeside(c)}, fontSize, measuring)
	return float32(int(2*m.gap + text + buttons + footer))
}

// HeightWithCover returns the height that the panel needs at the given width if a card covers its text; see Covered.
// coverHeight returns that card's height for its own width.
func (in *In) HeightWithCover(c widget.Surface, width float32, coverHeight func(width float32) float32) float32 {
	width -= in.widthBeside(c)
	above, below := in.rowsAroundCover(c, width)
	return above + coverHeight(width) + below
}

// rowsAroundCover returns the heights that stay in view above and below a covering card of the given width. A
// presentation has nothing in its footer.
func (in *In) rowsAroundCover(c widget.Surface, width float32) (above, below float32) {
	m := in.layout()
	if !in.isPlainCaption() {
		above = 2*m.gap + firstLineHeight(c, in, width-2*m.margin)
	}
	buttons, footer := in.rowsBelow(c)
	if in.Presenting {
		footer = 0
	}
	return above, max(buttons+footer, 1.5*m.gap) // the gap keeps the card off a marked server's ring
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
		footer = 2 * in.layout().gap // the box's bottom margin
	}
	if in.isPlainCaption() || in.Notice.ID != "" {
		footer = in.layout().footer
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

// DivideAtLead splits the card into its first line and the rest. Use it when the logs are beside the cluster.
func (in *In) DivideAtLead() (lead, rest In) {
	lead = *in
	lead.part = leadOnly
	lead.Card = Card{ID: in.ID, Caption: widget.Caption{Title: in.Title, Text: cmp.Or(in.Lead, in.Title), Tone: in.Tone}}
	lead.Note = ui.Node{}
	rest = In{Card: in.Card, Screen: in.Screen, part: withoutLead}
	rest.HidesTitle = false // the box has no title, and its text uses the full width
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
	buttons = In{Notice: in.Notice, Screen: in.Screen, part: buttonsOnly}
	buttons.Card = Card{ID: in.ID, Caption: widget.Caption{Title: in.Title, Tone: in.Tone}, Buttons: in.Buttons}
	return text, buttons
}

// ButtonsFit reports whether all the buttons fit in one row of the given width. Links don't count, because they're just
// shortcuts that a narrow card can drop.
func (in *In) ButtonsFit(c widget.Surface, width float32) bool {
	width -= 2*in.layout().margin - widget.Gap // the loop subtracts one gap too many
	for _, b := range in.Buttons {
		if b.Kind != ui.Link {
			width -= c.ButtonWidth(b) + widget.Gap
		}
	}
	return width >= 0
}
