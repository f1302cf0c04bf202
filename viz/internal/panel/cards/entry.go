package cards

import (
	"strings"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// The nodes of an entry's card.
const (
	TextID        = ID + "/text"
	ExplanationID = ID + "/explanation"
)

// Entry has the contents of an entry's card.
type Entry struct {
	Title string // for screen readers
	// Verdict is bold, and Reason follows it.
	Verdict, Reason string
	// Explanation shows the link of that name.
	Explanation bool
	// Compact selects the layout of a phone.
	Compact bool
	Scale   float32 // of the caption
}

// entrySizes has the measures of an entry's card, in points.
type entrySizes struct {
	margin  draw.Point // around the card
	padding float32    // at the left and the right of its text
	largest float32    // font size
}

// leastEntryType is the smallest font size of an entry's card, in points.
const leastEntryType = 12

func (e *Entry) sizes() entrySizes {
	if e.Compact {
		return entrySizes{margin: draw.Point{X: 4, Y: 2}, padding: 10, largest: 16 * e.Scale}
	}
	return entrySizes{margin: draw.Point{X: 12, Y: 6}, padding: 12, largest: 21 * e.Scale}
}

// DrawEntry draws the card of an entry into the area of the caption. Its text has the largest type that fits.
func (p *Panel) DrawEntry(c widget.Surface, area draw.Rect, e Entry) {
	const radius = 10
	k := e.sizes()
	card := draw.Rect{X: area.X + k.margin.X, Y: area.Y + k.margin.Y, W: area.W - 2*k.margin.X, H: area.H - 2*k.margin.Y}
	c.List.Box(card, radius, c.Theme.Panel, c.Theme.Line, 1)
	c.Add(ui.Node{ID: ID, Role: ui.RoleDialog, Label: e.Title, Rect: card})
	p.firstControl = CloseID

	var buttons []ui.Button
	if e.Explanation {
		buttons = append(buttons, ui.Button{ID: c.On(ExplanationID, OpenDetails{}), Label: "Explanation", Kind: ui.Link})
	}
	buttons = append(buttons, closeButton(c))
	flow := textFlow{area: draw.Rect{X: card.X + k.padding, Y: card.Y, W: card.W - 2*k.padding, H: card.H}}
	flow.buttons = e.placeButtons(c, card, buttons)

	c.Add(ui.Node{ID: TextID, Role: ui.RoleText, Label: strings.TrimSpace(e.Verdict + " " + e.Reason), Rect: flow.area})
	size, runs := flow.fit(&e, k.largest)
	for _, run := range runs {
		c.List.Text(run.at, run.text, run.font, size, draw.Left, c.Theme.Text)
	}

	row := flow.buttons
	for _, b := range buttons {
		c.Button(widget.CutLeft(&row, c.ButtonWidth(b)), b)
		target := &c.Tree.Find(b.ID).Rect // on a phone, it grows towards the text
		target.H = max(target.H, c.ControlHeight())
	}
}

// placeButtons returns the visible rectangle of the buttons. A phone has them beside the first line only, because
// the reason needs the whole width.
func (e *Entry) placeButtons(c widget.Surface, card draw.Rect, buttons []ui.Button) draw.Rect {
	const compactHeight = 24
	var width float32
	for _, b := range buttons {
		width += c.ButtonWidth(b)
	}
	if e.Compact {
		return draw.Rect{X: card.X + card.W - width, Y: card.Y, W: width, H: compactHeight}
	}
	height := c.ControlHeight()
	return draw.Rect{X: card.X + card.W - width - widget.Gap, Y: card.Center().Y - height/2, W: width, H: height}
}

// textFlow breaks the text of an entry's card into lines that pass its buttons.
type textFlow struct{ area, buttons draw.Rect }

// textRun is a part of a line in one font.
type textRun struct {
	text string
	font draw.Font
	at   draw.Point // its left end, in the middle of the line
}

// fit returns the largest font size at which the text fits into the area, with the text's runs. On a phone, the reason
// begins a new line if that costs no size.
func (f *textFlow) fit(e *Entry, largest float32) (size float32, runs []textRun) {
	for size = largest; size >= leastEntryType; size-- {
		for _, newLine := range []bool{e.Compact, false} {
			if runs = f.place(e, size, newLine); runs != nil {
				return size, runs
			}
		}
	}
	runs, _ = f.wrap(e, leastEntryType, f.area.Y, false)
	return leastEntryType, runs
}

// place returns the runs of the text at a font size, or nil if it does not fit. The text is centred, and its place
// decides which lines pass the buttons, so place tries each number of lines.
func (f *textFlow) place(e *Entry, size float32, newLine bool) []textRun {
	step := text.LineHeight(size)
	for lines := 1; float32(lines)*step <= f.area.H; lines++ {
		top := f.area.Center().Y - float32(lines)*step/2
		if e.Compact { // the first line is beside the buttons
			top = max(min(top, f.buttons.Center().Y-step/2), f.area.Y)
		}
		if runs, used := f.wrap(e, size, top, newLine); used <= lines {
			return runs
		}
	}
	return nil
}

// wrap returns the runs of the text at a font size, and the number of their lines. The first line begins at top.
// With newLine, the reason begins a line.
func (f *textFlow) wrap(e *Entry, size, top float32, newLine bool) (runs []textRun, lines int) {
	step := text.LineHeight(size)
	at := draw.Point{X: f.area.X, Y: top + step/2}
	lines = 1
	for _, part := range []textRun{{text: e.Verdict, font: draw.SansBold}, {text: e.Reason, font: draw.Sans}} {
		startsRun := true
		for _, word := range strings.Fields(part.text) {
			width := text.Width(part.font, size, word)
			breaks := (newLine && startsRun) || at.X+width > f.lineEnd(at.Y, size)
			if breaks && at.X > f.area.X {
				at = draw.Point{X: f.area.X, Y: at.Y + step}
				lines++
				startsRun = true
			}
			if startsRun {
				runs = append(runs, textRun{text: word, font: part.font, at: at})
			} else {
				runs[len(runs)-1].text += " " + word
			}
			startsRun = false
			at.X += width + text.Advance(part.font, size, ' ')
		}
	}
	return runs, lines
}

// lineEnd returns the right end of a line whose middle is at y.
func (f *textFlow) lineEnd(y, size float32) float32 {
	passesButtons := y-size/2 < f.buttons.Y+f.buttons.H-size/4 && y+size/2 > f.buttons.Y
	if passesButtons {
		return f.buttons.X
	}
	return f.area.X + f.area.W
}
