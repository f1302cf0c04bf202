package headline

import (
	"cmp"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// A card that is taller than the room above the cluster would move the servers. It is divided into two parts
// instead, each for its own [Panel]: one stays in that room, and the other takes room from the logs. Package
// window chooses the division, and this file makes the parts.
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
