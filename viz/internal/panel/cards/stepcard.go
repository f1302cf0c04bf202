package cards

import (
	"cmp"
	"slices"
	"strings"

	"raftarium/viz/draw"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/translation"
	"raftarium/viz/internal/widget"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// StepCard describes the event of a single step.
//
// People press the step key many times in a row, so all these cards have the same height and type. If a text doesn't
// fit, the card first leaves out its routine effects, and then the words that its comparison doesn't need. A phone
// leaves out the comparison instead. Smaller type is the last resort.
type StepCard struct {
	ID string // node ID, and the ID prefix for its children
	entrytext.Text
	ShortReason string   // Reason without its routine effects, or "" to keep all of Reason
	Gists       []string // ever shorter replacements for Reason, which only make sense beside the comparison
	Routine     bool     // the step is no news, so the card is dim
	Forbidden   bool     // Raft doesn't allow the step, so the card is red
	// Buttons is ordered most important first. A narrow card drops buttons from the end.
	Buttons []ui.Button
	Close   widget.Intent // nil for a card without a close button
}

// fontSizes holds the font sizes of the bold line and of the reason, at scale 1.
type fontSizes struct{ bold, plain float32 }

// These lists begin with the usual sizes. The others are for a text that wouldn't fit otherwise.
var (
	wideStepFonts   = []fontSizes{{20, 16}, {18, 14}, {14, minFontSize}}
	narrowStepFonts = []fontSizes{{15, 13}, {14, minFontSize}}
)

// Dimensions of a step's card, in points at scale 1.
const (
	stepLineSpacing = 1.2 // the line height, as a multiple of the font size
	stepPadding     = 2   // above and below the contents
	// A card that is at least twoLineWidth wide has two lines for its reason. A narrower one has three.
	twoLineWidth    = 1200
	twoLineHeight   = 72
	threeLineHeight = 91
	// A card that is narrower than stackedWidth has its comparison or its buttons below the text.
	stackedWidth  = 560
	stackedHeight = 105
)

// Height returns the height that the card needs in an area as wide as at.Area. It doesn't depend on the text.
func (card *StepCard) Height(c widget.Surface, at Place) float32 {
	const margin = 2 // above the card
	switch width := at.Area.W / at.Scale; {
	case width < stackedWidth && card.hasFramedButtons():
		return stackedHeight*at.Scale + c.ControlHeight() + margin
	case width < stackedWidth:
		return stackedHeight*at.Scale + margin
	case width < twoLineWidth:
		return threeLineHeight*at.Scale + margin
	}
	return twoLineHeight*at.Scale + margin
}

// hasFramedButtons reports whether the card has buttons besides a dim card's link, which is the last one.
func (card *StepCard) hasFramedButtons() bool {
	return len(card.Buttons) > 1 || (len(card.Buttons) == 1 && !card.Routine)
}

// Draw draws the card at the top of at.Area, and returns its bounds.
func (card *StepCard) Draw(c widget.Surface, at Place) draw.Rect {
	const radius = 10
	r := card.bounds(c, at)
	edge, ink := c.Theme.Accent, c.Theme.Text
	boldInk := ink
	switch {
	case card.Forbidden:
		edge, boldInk = c.Theme.Danger, c.Theme.Danger
	case card.Routine:
		edge, ink = c.Theme.Line, c.Theme.Dim
		boldInk = ink
	}
	c.List.Box(r, radius, c.Theme.Panel, edge, 2)
	c.Add(ui.Node{ID: card.ID, Role: ui.RoleGroup, Label: card.Title, Rect: r})
	c.Add(ui.Node{ID: card.ID + "/text", Role: ui.RoleText, Label: card.String(), Rect: r}) // the window's status announces it

	// The buttons and the icon take their space first.
	rest := widget.MiddleRow(r, r.H-2*stepPadding, cardPadding)
	isStacked := at.Area.W/at.Scale < stackedWidth
	buttons := card.cutButtons(c, &rest, at.Scale, isStacked)
	if !at.Narrow && card.Icon.Shape != entrytext.NoShape {
		drawIcon(c, widget.CutLeft(&rest, (iconSize+2*cardPadding)*at.Scale).Center(), at.Scale, card.Icon)
	}

	contents := card.arrange(c, rest, at, isStacked)
	contents.text.draw(c, contents.textArea, boldInk, ink)
	contents.evidence.draw(contents.evidenceArea)
	addEvidenceNode(c, card.ID, &card.Text, contents.evidenceArea)

	c.Type = at.Scale
	drawButtons(c, buttons, card.Buttons)
	c.Type = 0
	if card.Close != nil {
		size := c.ControlHeight()
		c.Button(draw.Rect{X: r.X + r.W - size, Y: r.Y - 2, W: size, H: size}, closeButton(c, card.ID, card.Close))
	}
	return r
}

func (card *StepCard) bounds(c widget.Surface, at Place) draw.Rect {
	margin := float32(12)
	if at.Narrow {
		margin = 2
	}
	return draw.Rect{
		X: at.Area.X + margin, Y: at.Area.Y + 2,
		W: min(at.Area.W-2*margin, evidenceWidth*at.Scale), H: min(at.Area.H, card.Height(c, at)) - 2,
	}
}

// cutButtons cuts the buttons' space from r, and returns their row.
func (card *StepCard) cutButtons(c widget.Surface, r *draw.Rect, scale float32, isStacked bool) draw.Rect {
	if len(card.Buttons) == 0 {
		return draw.Rect{}
	}
	c.Type = scale
	defer func() { c.Type = 0 }()
	height := c.ControlHeight()

	if !isStacked {
		width := buttonsWidth(c, card.Buttons, r.W/2)
		if card.Close != nil { // the close button is in the corner
			widget.CutRight(r, height-cardPadding)
		}
		return widget.MiddleRow(widget.CutRight(r, width), height, 0)
	}

	row := draw.Rect{X: r.X, Y: r.Y + r.H - height, W: r.W, H: height}
	if card.hasFramedButtons() {
		row.Y -= stepPadding // clear of the border
		widget.CutBottom(r, height+stepPadding)
		return row
	}
	// A link has no frame, so the text may reach into its touch target.
	const linkHeight = 30
	widget.CutBottom(r, linkHeight)
	row.Y += stepPadding
	return widget.CutRight(&row, buttonsWidth(c, card.Buttons, row.W))
}

// stepContents holds a step card's text and comparison, with their places.
type stepContents struct {
	text                   stepText
	evidence               *strip
	textArea, evidenceArea draw.Rect
}

// arrange returns the fullest contents that fit in r.
func (card *StepCard) arrange(c widget.Surface, r draw.Rect, at Place, isStacked bool) (contents stepContents) {
	fonts := wideStepFonts
	if at.Narrow {
		fonts = narrowStepFonts
	}
	if c.Translations != nil {
		fonts = append(slices.Clip(fonts), fontSizes{minFontSize, translation.MinFontSize})
	}
	choices := []stepContents{{evidence: &strip{}, textArea: r, evidenceArea: r}}
	if with := card.withEvidence(c, r, at, isStacked); with.evidence.width > 0 {
		choices = []stepContents{with, choices[0]}
	}

	for _, sizes := range fonts {
		sizes = fontSizes{sizes.bold * at.Scale, sizes.plain * at.Scale}
		for _, contents = range choices {
			// The text keeps clear of the close button's icon, which is narrower than the button.
			if card.Close != nil {
				contents.textArea.W = min(contents.textArea.W, r.W-c.ControlHeight()+2*cardPadding)
			}
			reasons := []string{card.Reason, cmp.Or(card.ShortReason, card.Reason)}
			if contents.evidence.width > 0 && !at.Narrow {
				reasons = append(reasons, card.Gists...)
			}
			for _, reason := range reasons {
				contents.text = wrapStepText(c, card.Verdict, reason, sizes, contents.textArea.W)
				if contents.text.height() <= contents.textArea.H {
					return contents
				}
			}
		}
	}
	return contents
}

// withEvidence divides r between the text and the comparison. The strip is empty if there is none, or if it's too large.
func (card *StepCard) withEvidence(c widget.Surface, r draw.Rect, at Place, isStacked bool) stepContents {
	const (
		maxShare  = 0.45 // of the width, beside the text
		wideScale = 1.15 // brings the headings to 14 points
	)
	if isStacked {
		evidence := fitStrip(c, &card.Text, at.Scale, r.W)
		row := widget.CutBottom(&r, stripHeight*at.Scale)
		return stepContents{evidence: evidence, textArea: r, evidenceArea: row}
	}

	scale := at.Scale
	if !at.Narrow {
		scale = max(scale, wideScale)
	}
	if card.Close != nil && len(card.Buttons) == 0 {
		widget.CutRight(&r, c.ControlHeight()-cardPadding)
	}
	evidence := fitStrip(c, &card.Text, scale, r.W*maxShare)
	column := widget.CutRight(&r, evidence.width+2*cardPadding)
	return stepContents{evidence: evidence, textArea: r, evidenceArea: column}
}

// stepText is a step card's text, broken into lines.
type stepText struct {
	bold, reason []string
	sizes        fontSizes
	english      [2]string // the bold line and the reason, before translating and wrapping
}

func wrapStepText(c widget.Surface, bold, reason string, sizes fontSizes, width float32) stepText {
	return stepText{
		bold:    text.Wrap(draw.SansBold, sizes.bold, c.Translations.Lookup(bold), width),
		reason:  text.Wrap(draw.Sans, sizes.plain, c.Translations.Lookup(reason), width),
		sizes:   sizes,
		english: [2]string{bold, reason},
	}
}

func (t *stepText) height() float32 {
	return stepLineSpacing * (float32(len(t.bold))*t.sizes.bold + float32(len(t.reason))*t.sizes.plain)
}

// draw draws the lines that fit in r, centred vertically.
func (t *stepText) draw(c widget.Surface, r draw.Rect, boldInk, ink draw.Color) {
	for _, sentence := range t.english {
		c.Translations.Show(sentence)
	}
	y := r.Y + max(r.H-t.height(), 0)/2
	write := func(lines []string, font draw.Font, size float32, ink draw.Color) {
		for _, line := range cutTranslation(c, lines, font, size, stepLineSpacing, r.W, r.Y+r.H-y) {
			if y+size > r.Y+r.H { // in a tiny frame, even the smallest font can overflow
				return
			}
			c.List.Text(draw.Point{X: r.X, Y: y + stepLineSpacing*size/2}, strings.TrimSpace(line), font, size, draw.Left, ink)
			y += stepLineSpacing * size
		}
	}
	write(t.bold, draw.SansBold, t.sizes.bold, boldInk)
	write(t.reason, draw.Sans, t.sizes.plain, ink)
}
