package exam

import (
	"strconv"

	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// page collects the rows of a dialog, and then draws it.
type page struct {
	c                widget.Surface
	dialog           *widget.Dialog
	width, textWidth float32
	rows             []widget.Row
}

func newPage(c widget.Surface, d *widget.Dialog) *page {
	width := min(520, d.Window.W-16)
	return &page{c: c, dialog: d, width: width, textWidth: width - 46}
}

func (p *page) add(height float32, draw func(r draw.Rect)) {
	p.rows = append(p.rows, widget.Row{Height: height, Draw: draw})
}

func (p *page) addText(id, text string, font draw.Font, color draw.Color) {
	const size = ui.SizeBody + 1
	p.add(p.c.ParagraphHeight(p.textWidth, text, font, size)+6, func(r draw.Rect) {
		r.W = p.textWidth
		p.c.Paragraph(r, text, font, size, color)
		p.c.Add(ui.Node{ID: id, Role: ui.RoleText, Label: text, Rect: r})
	})
}

// addDecision adds the decision of an answer with its reason.
func (p *page) addDecision(a *cluster.Answer) {
	p.addText("outlook/answer", a.String(), draw.Sans, p.c.Theme.Text)
}

// addVotes adds a row for each vote of an answer.
func (p *page) addVotes(a *cluster.Answer) {
	for _, v := range a.Votes {
		color := p.c.Theme.Warning
		if v.Granted {
			color = p.c.Theme.OK
		}
		p.addText("outlook/vote/"+strconv.Itoa(int(v.Server)), v.String(), draw.Sans, color)
	}
}

// draw draws the dialog with rows that scroll, and buttons from the right.
func (p *page) draw(title string, buttons ...ui.Button) {
	c := p.c
	heights, total := widget.Heights(p.rows)
	in := c.Dialog(p.dialog.Window, "dialog", title, p.width, total+c.ControlHeight()+100)
	foot := widget.CutBottom(&in, c.ControlHeight())
	widget.CutBottom(&in, 6)
	p.dialog.List(c, in, "dialog/rows", title, heights, func(i int, r draw.Rect) { p.rows[i].Draw(r) })
	for _, b := range buttons {
		b.Centered = true
		c.Button(widget.CutRight(&foot, max(c.ButtonWidth(b), 88)), b)
		widget.CutRight(&foot, widget.Gap)
	}
}
