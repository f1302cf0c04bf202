// Package bugreport has the dialogs of the seeded bugs: the list of their reports, and the form in which
// the user names the bug.
//
// A seeded bug is a Raft with one rule secretly switched off. Its report describes the symptom, as a user
// of the service would. No text of this package may reveal the missing rule, until the user gives up.
package bugreport

import (
	"slices"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// Text returns the report of a bug as one paragraph. It returns "" if the code has no such bug.
func Text(code *cluster.Code, name string) string {
	b, ok := code.Bug(name)
	if !ok {
		return ""
	}
	return paragraph(b.Noticed) // Noticed is the text of the report
}

// paragraph joins the lines of a text, so that a dialog can wrap it anew.
func paragraph(text string) string { return strings.Join(strings.Fields(text), " ") }

// The measures of both dialogs, in points.
const (
	dialogWidth   = 680
	scrollbarRoom = 18
	windowMargins = 40 // above and below a dialog together
)

// textWidth returns the width of the texts in the list of a dialog.
func textWidth(d *widget.Dialog) float32 {
	return d.Width(dialogWidth) - widget.DialogPadding - scrollbarRoom
}

// ListIn has all that the list may read.
type ListIn struct {
	Bugs    []cluster.Bug
	Current string // the name of the bug of the open run, or ""
}

// DrawList draws the dialog that lists the seeded bugs with their reports.
func DrawList(c widget.Surface, d *widget.Dialog, in ListIn) {
	// Each height must match drawBug: the name, the report and the buttons.
	const spacing = 22 // in points: the 6 that drawBug leaves above the buttons, and 16 below them
	list := in.ordered()
	heights := make([]float32, len(list))
	for i, b := range list {
		heights[i] = c.RowHeight() + c.ParagraphHeight(textWidth(d), paragraph(b.Noticed), draw.Sans, ui.SizeBody) + c.ControlHeight() + spacing
	}

	help := listHelp
	if in.Current != "" {
		help = openBugHelp
	}
	r := c.Dialog(d.Window, "dialog", "Find the bug", dialogWidth, d.Window.H-windowMargins)
	h := c.Paragraph(r, help, draw.Sans, ui.SizeBody, c.Theme.Dim)
	c.Add(ui.Node{ID: "bugs/help", Role: ui.RoleStatus, Label: help, Rect: draw.Rect{X: r.X, Y: r.Y, W: r.W, H: h}})
	widget.CutTop(&r, h+8)
	d.List(c, r, "bugs", "Seeded bugs", heights, func(i int, r draw.Rect) { drawBug(c, r, list[i], list[i].Name == in.Current) })
}

// ordered returns all bugs. The bug of the open run comes first.
func (in ListIn) ordered() []*cluster.Bug {
	list := make([]*cluster.Bug, 0, len(in.Bugs))
	for i := range in.Bugs {
		if b := &in.Bugs[i]; b.Name == in.Current {
			list = slices.Insert(list, 0, b)
		} else {
			list = append(list, b)
		}
	}
	return list
}

// The texts of the list of bugs.
const (
	listHelp = "Each is a whole Raft and service with one rule off, and has the report of a user. " +
		"Open one, and find the property that is violated first, the first wrong event, and the missing rule."
	openBugHelp = "This run has the bug that is first in the list. Inspect servers, messages and log entries: " +
		"each says the number of its last event."
)

// drawBug draws the name of a bug, its report and its buttons. The bug of the open run (current) also has
// the button Answer.
func drawBug(c widget.Surface, r draw.Rect, b *cluster.Bug, current bool) {
	ink := c.Theme.Text
	if current {
		ink = c.Theme.Warning
	}
	c.Label(draw.Point{X: r.X, Y: r.Y + c.RowHeight()/2}, "name/"+b.Name, b.Name, draw.SansBold, ui.SizeBody, draw.Left, ink, false)

	y := r.Y + c.RowHeight()
	text := paragraph(b.Noticed)
	h := c.Paragraph(draw.Rect{X: r.X, Y: y, W: r.W - 8}, text, draw.Sans, ui.SizeBody, c.Theme.Text)
	c.Add(ui.Node{ID: "noticed/" + b.Name, Role: ui.RoleText, Label: text, Rect: draw.Rect{X: r.X, Y: y, W: r.W, H: h}})
	y += h + 6

	button := ui.Button{ID: c.On("bug/"+b.Name, Open{b.Name}), Label: "Look for it", Icon: draw.IconPlay}
	if current {
		answer := ui.Button{ID: c.On("answer/open", OpenAnswer{}), Label: "Answer", Kind: ui.Primary}
		w := c.ButtonWidth(answer)
		c.Button(draw.Rect{X: r.X, Y: y, W: w, H: c.ControlHeight()}, answer)
		r.X += w + 8 // the second button follows Answer after a gap
		button.Label = "From the start"
		button.Icon = draw.IconRestart
	}
	c.Button(draw.Rect{X: r.X, Y: y, W: c.ButtonWidth(button), H: c.ControlHeight()}, button)
}
