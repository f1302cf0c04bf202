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

// In has the contents of the panel.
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

// SentenceID is the ID of the plain caption: the card that has only one text, without a first line or buttons. It
// usually shows the automatic caption, which describes the run at the playhead.
const SentenceID = "sentence"

// Toast is the answer to the user's last command.
type Toast struct {
	Text string
	Bad  bool // it reports an error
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
