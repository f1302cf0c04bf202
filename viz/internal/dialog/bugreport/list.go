// Package bugreport implements the dialogs for seeded bugs: the list of bug reports, and the form where the user
// identifies a bug. See [DrawList] and [Answer].
//
// A seeded bug is a Raft with one rule secretly switched off. Its report describes the symptom as a user of the service
// would. Nothing in this package may reveal the missing rule until the user gives up.
package bugreport

import (
	"slices"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// Text returns the named bug's report as a single paragraph, or "" if code has no such bug.
func Text(code *cluster.Code, name string) string {
	b, ok := code.Bug(name)
	if !ok {
		return ""
	}
	return unwrap(b.Noticed) // Noticed is the text of the report
}

// unwrap joins text into one line, so that a dialog can rewrap it.
func unwrap(text string) string { return strings.Join(strings.Fields(text), " ") }

// Dimensions shared by both dialogs, in points.
const (
	dialogWidth     = 680
	scrollbarGutter = 18
	windowMargins   = 40 // top and bottom combined
)

// textWidth returns the width available for text in a dialog's list.
func textWidth(d *widget.Dialog) float32 {
	return d.Width(dialogWidth) - widget.DialogPadding - scrollbarGutter
}

// ListIn holds the inputs to [DrawList].
type ListIn struct {
	Bugs    []cluster.Bug
	Current string // name of the current run's bug, or ""
}

// DrawList draws the dialog that lists the seeded bugs with their reports.
func DrawList(c widget.Surface, d *widget.Dialog, in ListIn) {
	// Each height must match drawBug: the name, the report and the buttons.
	const spacing = 22 // in points: the 6 that drawBug leaves above the buttons, and 16 below them
	list := in.ordered()
	heights := make([]float32, len(list))
	for i, b := range list {
		heights[i] = c.RowHeight() + c.ParagraphHeight(textWidth(d), unwrap(b.Noticed), draw.Sans, ui.SizeBody) + c.ControlHeight() + spacing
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

// ordered returns all the bugs, with the current run's bug first.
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

// Help text for the bug list.
const (
	listHelp = "Each bug switches off one rule of Raft or of the service, and comes with a user's report. " +
		"Open one, and find the first violated property, the first wrong event, and the missing rule."
	openBugHelp = "The first bug report below belongs to this run. To find the wrong event, inspect a server, message or log entry: " +
		"each shows the number of its last event."
)

// drawBug draws a bug's name, report and buttons. The current run's bug also gets an Answer button.
func drawBug(c widget.Surface, r draw.Rect, b *cluster.Bug, current bool) {
	ink := c.Theme.Text
	if current {
		ink = c.Theme.Warning
	}
	c.Label(draw.Point{X: r.X, Y: r.Y + c.RowHeight()/2}, "name/"+b.Name, b.Name, draw.SansBold, ui.SizeBody, draw.Left, ink, false)

	y := r.Y + c.RowHeight()
	text := unwrap(b.Noticed)
	h := c.Paragraph(draw.Rect{X: r.X, Y: y, W: r.W - 8}, text, draw.Sans, ui.SizeBody, c.Theme.Text)
	c.Add(ui.Node{ID: "noticed/" + b.Name, Role: ui.RoleText, Label: text, Rect: draw.Rect{X: r.X, Y: y, W: r.W, H: h}})
	y += h + 6

	button := ui.Button{ID: c.On("bug/"+b.Name, Open{b.Name}), Label: "Look for it", Icon: draw.IconPlay}
	if current {
		answer := ui.Button{ID: c.On("answer/open", OpenAnswer{}), Label: "Answer", Kind: ui.Primary}
		w := c.ButtonWidth(answer)
		c.Button(draw.Rect{X: r.X, Y: y, W: w, H: c.ControlHeight()}, answer)
		r.X += w + 8 // move past the Answer button
		button.Label = "From the start"
		button.Icon = draw.IconRestart
	}
	c.Button(draw.Rect{X: r.X, Y: y, W: c.ButtonWidth(button), H: c.ControlHeight()}, button)
}
