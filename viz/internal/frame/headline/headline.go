// Package headline is the text above the cluster: the caption, or a card in its place.
//
// A [Source] makes the [Card] from the caption or from the stops of a scenario: its words, its chips, its
// buttons, and the room that it needs. It only reads the guide, so each move through the stops is an
// intent. A [Panel] draws any card, without access to the run. [DrawWelcome] draws the offer of the
// introduction.
//
// A "stop" is an instant at which a lesson pauses. The "stage" is the picture of the cluster. The foot line is the
// line below the text. It has up to three things: the Notice at the left, and the Links and the Note at the right.
package headline

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Panel is the area above the stage.
type Panel struct {
	top      float32 // the scroll position
	overflow float32 // the height of the text that has no room
}

// Scroll implements [widget.Scroller].
func (p *Panel) Scroll(by draw.Point) { p.top += by.Y }

// Fits implements [widget.Fitter].
func (p *Panel) Fits() bool { return p.overflow == 0 }

// ScrollTo sets the scroll position, in points.
func (p *Panel) ScrollTo(top float32) { p.top = top }

// Draw draws the panel in r. If r is lower than [In.Height], the text scrolls.
func (p *Panel) Draw(c widget.Surface, r draw.Rect, in In) {
	k := in.measures()
	in.drawBackground(c, r)
	if in.part == buttonsOnly {
		in.drawNotice(c, in.drawButtons(c, widget.MiddleRow(r, c.ControlHeight(), k.margin)))
		return
	}

	// The text normally has a font size of at most k.big. With fillsRoom, it instead takes the largest size from
	// k.least to k.largest that fits r. That applies to a squeezed card, which must fit a given height, and to a card
	// that has more height than it needs. k.largest is 0 for the layouts that never enlarge.
	mayEnlarge := k.largest > k.big && !in.Grows
	fillsRoom := in.part == squeezed
	if !fillsRoom && mayEnlarge {
		fillsRoom = r.H > in.Height(c, r.W)
	}

	// Cut the rows of the buttons and the foot line from the area of the text.
	text := draw.Rect{X: r.X + k.margin, Y: r.Y + 2*k.gap, W: r.W - 2*k.margin, H: r.H - 2*k.gap}
	buttonsHeight, footHeight := in.rowsBelow(c)
	buttons := widget.CutBottom(&text, buttonsHeight)
	buttons = widget.CutTop(&buttons, c.ControlHeight())
	foot := widget.CutBottom(&text, footHeight)
	if !in.hasButtonsBelow() {
		beside := widget.CutRight(&text, in.widthBeside(c))
		buttons = widget.MiddleRow(widget.CutTop(&beside, k.room+k.body), max(c.ControlHeight(), leastButtonHeight), 0)
	}

	// fitFontSize sets in.fontSize, which both passes below read. in is a copy, so the caller does not see that.
	if fillsRoom {
		in.fitFontSize(c, text)
	}
	height := in.layOutTexts(c, text, measuring)
	p.overflow = max(height-text.H-1, 0) // an excess of one point does not scroll
	p.top = min(max(p.top, 0), p.overflow)
	if buttonsHeight > 0 && text.H < c.RowHeight() {
		in.Links = nil // their targets would cover the buttons
	}
	// The scrolling area is 2 points higher than the text at both ends, and includes the side margins.
	c.ScrollContent(draw.Rect{X: r.X, Y: text.Y - 2, W: text.W + 2*k.margin, H: text.H + 4}, height, p.top, func(top float32) {
		in.layOutTexts(c, draw.Rect{X: text.X, Y: top + 2, W: text.W}, drawing)
	})

	in.drawButtons(c, buttons)
	if in.isPlainCaption() {
		// Each takes its room from the right, so the note comes first, then the links, and the notice gets the rest.
		// Any other card has its links in its first line.
		foot.W -= in.drawNote(c, foot)
		foot.W -= in.layOutLinks(c, foot, drawing)
	}
	in.drawNotice(c, foot)
}

// The measures of the buttons and the links, in points.
const (
	leastButtonHeight = 38 // of a button beside the text
	linkPadding       = 11 // beside the text of a link
	linkHeight        = 20 // as drawn; the target for a press is higher
)

// Card is a text with the buttons that belong to it.
type Card struct {
	ID string // of its node, and the prefix of the nodes of its texts
	widget.Caption
	Options []ui.Button   // the choices of a question
	Buttons []ui.Button   // from the right
	Inline  ui.Button     // a link after the text, if it has room
	Chips   []Chip        // in the order of Text, without overlaps
	Subject scene.Subject // the things that the stage marks while the text shows
	// Grows means that further paragraphs may appear. The text then leaves the spare room to them, so
	// that its size does not change.
	Grows bool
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

// SentenceID is the ID of the plain caption: the card that has only one text, without a first line or buttons. It
// usually shows the automatic caption, which describes the run at the playhead.
const SentenceID = "sentence"

// Toast is the answer to the user's last command.
type Toast struct {
	Text string
	Bad  bool // it reports an error
}

func (t Toast) ink(th *ui.Theme) draw.Color {
	if t.Bad {
		return th.Warning
	}
	return th.Text
}
