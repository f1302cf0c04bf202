package bugreport

import (
	"strconv"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// form collects the answer dialog's rows, from top to bottom. In its methods, left is a row's left margin in points.
type form struct {
	c     widget.Surface
	width float32
	rows  []widget.Row
}

// Row dimensions, in points.
const (
	indent       = 11 // the same as from a button's edge to its label
	buttonGap    = 4
	paragraphGap = 10
)

// textStyle is a paragraph's appearance.
type textStyle struct {
	font draw.Font
	size float32
	ink  draw.Color
}

func (f *form) add(left, height float32, paint func(draw.Rect)) {
	f.rows = append(f.rows, widget.Row{Height: height, Draw: func(r draw.Rect) {
		r.X += left
		r.W = f.width - left
		paint(r)
	}})
}

func (f *form) addParagraph(left float32, n ui.Node, style textStyle) {
	height := f.c.ParagraphHeight(f.width-left, n.Label, style.font, style.size)
	f.add(left, height+paragraphGap, func(r draw.Rect) {
		f.c.Paragraph(r, n.Label, style.font, style.size, style.ink)
		n.Rect = r
		f.c.Add(n)
	})
}

// statusNode returns a node for the next row, which screen readers announce.
func (f *form) statusNode(text string) ui.Node {
	return ui.Node{ID: "told/" + strconv.Itoa(len(f.rows)), Role: ui.RoleStatus, Label: text}
}

func (f *form) addHeading(text string) {
	f.addParagraph(0, f.statusNode(text), textStyle{draw.SansBold, ui.SizeTitle, f.c.Theme.Text})
}

// addText adds a paragraph, unless text is empty.
func (f *form) addText(left float32, text string, ink draw.Color) {
	if text != "" {
		f.addParagraph(left, f.statusNode(text), textStyle{draw.Sans, ui.SizeBody, ink})
	}
}

func (f *form) addReport(text string) {
	f.addParagraph(0, ui.Node{ID: "noticed/answer", Role: ui.RoleText, Label: text}, textStyle{draw.Sans, ui.SizeBody, f.c.Theme.Text})
}

// buttonHeight returns the height of a row from addButton.
func (f *form) buttonHeight() float32 { return f.c.ControlHeight() + buttonGap }

func (f *form) addButton(left float32, b ui.Button) {
	f.add(left, f.buttonHeight(), func(r draw.Rect) {
		r.H -= buttonGap
		f.c.Button(r, b)
	})
}

// addChoice adds a tall button that shows b.Name above b.Value.
func (f *form) addChoice(left float32, b ui.Button) {
	const padding = 6
	c := f.c
	width := f.width - left - 2*indent
	height := c.ParagraphHeight(width, b.Name, draw.SansBold, ui.SizeBody) + c.ParagraphHeight(width, b.Value, draw.Sans, ui.SizeBody)
	f.add(left, height+2*padding+buttonGap, func(r draw.Rect) {
		r.H -= buttonGap
		c.Button(r, b)
		text := draw.Rect{X: r.X + indent, Y: r.Y + padding, W: width}
		text.Y += c.Paragraph(text, b.Name, draw.SansBold, ui.SizeBody, c.Theme.Text)
		c.Paragraph(text, b.Value, draw.Sans, ui.SizeBody, c.Theme.Text)
	})
}
