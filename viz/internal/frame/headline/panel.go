package headline

import (
	"cmp"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// Panel is the area above the cluster view.
type Panel struct {
	widget.ScrollPosition
	overflow float32   // height of the text that doesn't fit
	covered  draw.Rect // see CoveredArea
}

// CoveredArea returns the area that the last call to Draw left free, if [In.Covered] was set.
func (p *Panel) CoveredArea() draw.Rect { return p.covered }

// Fits implements [widget.Fitter].
func (p *Panel) Fits() bool { return p.overflow == 0 }

// ScrollTo sets the scroll position, in points.
func (p *Panel) ScrollTo(top float32) { p.ScrollY = top }

// Draw draws the panel in r. If r is shorter than [In.Height], the text scrolls.
func (p *Panel) Draw(c widget.Surface, r draw.Rect, in In) {
	m := in.layout()
	drawBackground(c, r, &in)
	if in.part == buttonsOnly {
		drawNotice(c, drawButtons(c, widget.MiddleRow(r, c.ControlHeight(), m.margin), in.Buttons), in.Notice)
		return
	}

	// Size the text to its area if the card is squeezed, or if it has height to spare and its layout can use that.
	mayEnlarge := m.fitted.max > m.font.max && !in.Grows
	fitsToArea := in.part == squeezed || (mayEnlarge && r.H > in.Height(c, r.W))

	// Carve the button row and the footer out of the text area.
	text := draw.Rect{X: r.X + m.margin, Y: r.Y + 2*m.gap, W: r.W - 2*m.margin, H: r.H - 2*m.gap}
	buttonsHeight, footerHeight := in.rowsBelow(c)
	buttons := widget.CutBottom(&text, buttonsHeight)
	buttons = widget.CutTop(&buttons, c.ControlHeight())
	footer := widget.CutBottom(&text, footerHeight)
	if !in.hasButtonsBelow() {
		const minButtonHeight = 38
		beside := widget.CutRight(&text, in.widthBeside(c))
		buttons = widget.MiddleRow(widget.CutTop(&beside, m.textHeight+m.body), max(c.ControlHeight(), minButtonHeight), 0)
	}

	if in.Covered {
		p.covered = coveredArea(c, &in, r)
	}

	fontSize, height := fitText(c, &in, text, fitsToArea)
	p.overflow = max(height-text.H-1, 0) // tolerate one point of overflow
	p.ClampScroll(p.overflow)
	if buttonsHeight > 0 && text.H < c.RowHeight() {
		// The links' hit areas would cover the buttons.
		in.Links = nil
		in.Undo = ui.Button{}
	}
	// The scroll area extends 2 points above and below the text, and includes the side margins.
	c.ScrollContent(draw.Rect{X: r.X, Y: text.Y - 2, W: text.W + 2*m.margin, H: text.H + 4}, height, p.ScrollY, func(top float32) {
		layOutText(c, &in, draw.Rect{X: text.X, Y: top + 2, W: text.W}, fontSize, drawing)
	})

	drawButtons(c, buttons, in.Buttons)
	if in.isPlainCaption() {
		// Fill the footer from the right: the note, then the links, leaving the rest for the notice. Other cards put
		// their links on the first line.
		footer.W -= drawNote(c, footer, &in)
		footer.W -= layOutLinks(c, footer, &in, drawing)
	}
	drawNotice(c, footer, in.Notice)
}

// coveredArea returns the part of the panel r that holds its main text, including the margins.
func coveredArea(c widget.Surface, in *In, r draw.Rect) draw.Rect {
	r.W -= in.widthBeside(c)
	above, below := in.rowsAroundCover(c, r.W)
	widget.CutTop(&r, above)
	widget.CutBottom(&r, below)
	return r
}

// drawBackground draws the background of one part of a card, and adds its node.
func drawBackground(c widget.Surface, r draw.Rect, in *In) {
	const corner = 10
	id, radius := in.ID, float32(0)
	if in.part == withoutLead || in.part == buttonsOnly {
		id += "/rest" // the card's first part has the plain ID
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
func drawButtons(c widget.Surface, row draw.Rect, buttons []ui.Button) draw.Rect {
	for _, b := range buttons {
		if w := c.ButtonWidth(b); w <= row.W+1 {
			c.Button(widget.CutRight(&row, w), b)
			widget.CutRight(&row, widget.Gap)
		}
	}
	return row
}

const (
	linkPadding = 11   // in points, on each side of a link's text
	linkHeight  = 20   // in points, as drawn; the hit area is taller
	linksShare  = 0.65 // the maximum fraction of a line that links can occupy
)

// UndoLink is [In.Undo] without its ID.
var UndoLink = ui.Button{Label: "Undo", Kind: ui.Link}

// layOutLinks measures or draws the links that fit at the right end of r, and returns their total width. Links show
// their full Name if there is room for all of them, and otherwise their shorter Label.
func layOutLinks(c widget.Surface, r draw.Rect, in *In, pass layoutPass) (width float32) {
	r.W += linkPadding // align the last link's text, not its padding, with the margin
	maxWidth := r.W * linksShare
	// Always leave room for Undo, or the names would change when it expires.
	fullWidth := c.ButtonWidth(UndoLink)
	for _, link := range in.Links {
		fullWidth += c.ButtonWidth(withFullName(link))
	}

	place := func(link ui.Button) {
		w := c.ButtonWidth(link)
		if width+w > maxWidth {
			return
		}
		width += w
		if pass == drawing {
			drawLink(c, draw.Rect{X: r.X + r.W - width, Y: r.Y, W: w, H: r.H}, link, in.isPlainCaption())
		}
	}
	for _, link := range in.Links {
		if fullWidth <= maxWidth {
			link = withFullName(link)
		}
		place(link)
	}
	if in.Undo.ID != "" {
		place(in.Undo)
	}
	return width
}

// drawLink draws a link in r, and extends its hit area towards the text.
func drawLink(c widget.Surface, r draw.Rect, link ui.Button, inFooter bool) {
	c.Button(draw.Rect{X: r.X, Y: r.Center().Y - linkHeight/2, W: r.W, H: linkHeight}, link)
	target := &c.Tree.Find(link.ID).Rect
	target.H = c.RowHeight()
	if inFooter {
		target.Y = r.Y + r.H - target.H // end with the footer, because another control may start below it
	}
}

func withFullName(link ui.Button) ui.Button {
	link.Label = cmp.Or(link.Name, link.Label)
	return link
}

// drawNote draws the note at the right end of r and returns the width used. On a phone, the notice takes priority.
func drawNote(c widget.Surface, r draw.Rect, in *In) (width float32) {
	width = c.Width(draw.Sans, ui.SizeSmall, in.Note.Label)
	yieldsToNotice := in.Narrow && in.Notice.ID != ""
	if in.Note.ID == "" || yieldsToNotice || width > r.W {
		return 0
	}
	at := widget.CutRight(&r, width)
	c.Text(draw.Point{X: at.X, Y: at.Center().Y}, in.Note.Label, draw.Sans, ui.SizeSmall, draw.Left, 0, c.Theme.Dim)
	c.Add(ui.Node{ID: in.Note.ID, Role: ui.RoleStatus, Label: in.Note.Label, Rect: at}) // plain text would get no clicks
	return noteWidth(c, in.Note)
}

// noteWidth returns the note's width, including padding.
func noteWidth(c widget.Surface, note ui.Node) float32 {
	if note.ID == "" {
		return 0
	}
	return c.Width(draw.Sans, ui.SizeSmall, note.Label) + 2*widget.Gap
}

// drawNotice draws the longest version of the notice that fits.
func drawNotice(c widget.Surface, r draw.Rect, n ui.Node) {
	for _, text := range [...]string{n.Label, n.Value} {
		if text != "" && c.Width(draw.Sans, ui.SizeBody, text) <= r.W {
			widget.DrawSentence(c.Context, draw.Point{X: r.X, Y: r.Center().Y}, text, draw.Sans, ui.SizeBody, draw.Left, r.W, c.Theme.Accent)
			break
		}
	}
	if n.ID != "" {
		c.Add(ui.Node{ID: n.ID, Role: ui.RoleText, Label: n.Label, Rect: r})
	}
}
