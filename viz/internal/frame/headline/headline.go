// Package headline draws the text above the cluster: the caption, or a card that replaces it.
//
// A [Source] builds a [Card] from the automatic caption or from a scenario's stops, and a [Ruler] measures the space it
// needs. Source only reads from the guide, which tracks the current stop, so all navigation between stops goes through
// intents. A [Panel] draws any card, with no access to the run. [DrawWelcome] draws the welcome strip.
//
// This package uses the following terms:
//
//   - A stop is a point where a lesson pauses.
//   - The automatic caption is the program's own description of the run, as opposed to a stop's hand-written text.
//   - The lead is a card's first line, such as the verdict on a prediction. It defaults to the title.
//   - The footer is the line below the text, with the Notice on the left and the Links and Note on the right.
package headline

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Panel is the area above the cluster view.
type Panel struct {
	scrollY  float32
	overflow float32 // height of the text that doesn't fit
}

// Scroll implements [widget.Scroller].
func (p *Panel) Scroll(by draw.Point) { p.scrollY += by.Y }

// Fits implements [widget.Fitter].
func (p *Panel) Fits() bool { return p.overflow == 0 }

// ScrollTo sets the scroll position, in points.
func (p *Panel) ScrollTo(top float32) { p.scrollY = top }

// Draw draws the panel in r. If r is shorter than [In.Height], the text scrolls.
func (p *Panel) Draw(c widget.Surface, r draw.Rect, in In) {
	m := in.metrics()
	in.drawBackground(c, r)
	if in.part == buttonsOnly {
		in.drawNotice(c, in.drawButtons(c, widget.MiddleRow(r, c.ControlHeight(), m.margin)))
		return
	}

	// The font size is normally at most m.big. If the card is squeezed or has height to spare, use the largest size
	// between m.fitMin and m.fitMax that fits r instead. m.fitMax is 0 in layouts that never enlarge the text.
	mayEnlarge := m.fitMax > m.big && !in.Grows
	fitToArea := in.part == squeezed
	if !fitToArea && mayEnlarge {
		fitToArea = r.H > in.Height(c, r.W)
	}

	// Carve the button row and the footer out of the text area.
	text := draw.Rect{X: r.X + m.margin, Y: r.Y + 2*m.gap, W: r.W - 2*m.margin, H: r.H - 2*m.gap}
	buttonsHeight, footerHeight := in.rowsBelow(c)
	buttons := widget.CutBottom(&text, buttonsHeight)
	buttons = widget.CutTop(&buttons, c.ControlHeight())
	footer := widget.CutBottom(&text, footerHeight)
	if !in.hasButtonsBelow() {
		beside := widget.CutRight(&text, in.widthBeside(c))
		buttons = widget.MiddleRow(widget.CutTop(&beside, m.textHeight+m.body), max(c.ControlHeight(), minButtonHeight), 0)
	}

	// fitFontSize sets in.fontSize for both passes below. in is a copy, so the caller isn't affected.
	if fitToArea {
		in.fitFontSize(c, text)
	}
	height := in.layOutText(c, text, measuring)
	p.overflow = max(height-text.H-1, 0) // tolerate one point of overflow
	p.scrollY = min(max(p.scrollY, 0), p.overflow)
	if buttonsHeight > 0 && text.H < c.RowHeight() {
		in.Links = nil // their hit areas would cover the buttons
	}
	// The scroll area extends 2 points above and below the text, and includes the side margins.
	c.ScrollContent(draw.Rect{X: r.X, Y: text.Y - 2, W: text.W + 2*m.margin, H: text.H + 4}, height, p.scrollY, func(top float32) {
		in.layOutText(c, draw.Rect{X: text.X, Y: top + 2, W: text.W}, drawing)
	})

	in.drawButtons(c, buttons)
	if in.isPlainCaption() {
		// Fill the footer from the right: the note, then the links, leaving the rest for the notice. Other cards put
		// their links on the first line.
		footer.W -= in.drawNote(c, footer)
		footer.W -= in.layOutLinks(c, footer, drawing)
	}
	in.drawNotice(c, footer)
}

// Button and link dimensions, in points.
const (
	minButtonHeight = 38 // for buttons beside the text
	linkPadding     = 11 // on each side of a link's text
	linkHeight      = 20 // as drawn; the hit area is taller
)

// Card is a caption together with its buttons.
type Card struct {
	ID string // node ID, and the ID prefix for its text nodes
	widget.Caption
	Options []ui.Button   // a question's choices
	Buttons []ui.Button   // from right to left
	Inline  ui.Button     // a link after the text, shown if it fits
	Chips   []Chip        // in text order, not overlapping
	Subject scene.Subject // what to highlight in the cluster view
	// Grows is true if more paragraphs may appear later. The text then isn't enlarged to fill spare space, so that its
	// size stays constant.
	Grows bool
}

// ink returns the colour of the card's main text. If there is a lead, the lead shows the tone instead.
func (c *Card) ink(th *ui.Theme) draw.Color {
	switch {
	case c.Stale: // the text describes an earlier point in the run
		return th.Dim
	case c.Lead == "" && c.Tone >= widget.Wrong: // Wrong or Violated
		return c.Tone.Color(th)
	}
	return th.Text
}

// PlainCaptionID identifies the plain caption, a card with just its main text and no lead or buttons. It usually shows
// the automatic caption.
const PlainCaptionID = "sentence"

// Toast is feedback on the user's last command.
type Toast struct {
	Text string
	Bad  bool // Text reports an error
}

func (t Toast) ink(th *ui.Theme) draw.Color {
	if t.Bad {
		return th.Warning
	}
	return th.Text
}
