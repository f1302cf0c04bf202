// Package bugreport implements the dialogs of "Find the bug": the list of cases and seeded bugs, and the form where
// the user identifies a seeded bug. See [DrawList] and [Answer].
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
	CourseCases []Case // a teacher's own
	Cases       []Case
	Bugs        []cluster.Bug
	Current     string // name of the current run's bug, or ""
}

// DrawList draws the dialog that lists the cases, and below them the seeded bugs with their reports. If the current run
// has a seeded bug, the bugs come first, starting with that one.
func DrawList(c widget.Surface, d *widget.Dialog, in ListIn) {
	width := textWidth(d)
	var rows []widget.Row
	if len(in.Bugs) > 0 {
		rows = append(rows, headingRow(c, width, "bugs", "Exercise 10: seeded bugs", bugsHelp))
	}
	for i := range in.Bugs {
		b := &in.Bugs[i]
		isCurrent := b.Name == in.Current
		row := widget.Row{Height: bugHeight(c, width, b), Draw: func(r draw.Rect) { drawBug(c, r, b, isCurrent) }}
		if isCurrent {
			rows = slices.Insert(rows, 1, row)
		} else {
			rows = append(rows, row)
		}
	}
	cases := caseRows(c, width, in.CourseCases, in.Cases)
	if in.Current == "" {
		rows = append(cases, rows...)
	} else {
		rows = append(rows, cases...)
	}

	r := c.Dialog(d.Window, "dialog", "Find the bug", dialogWidth, d.Window.H-windowMargins)
	heights, _ := widget.Heights(rows)
	d.List(c, r, "bugs", "Cases and seeded bugs", heights, func(i int, r draw.Rect) { rows[i].Draw(r) })
}

// openPrefix and a bug's name make up the node ID of the button that opens the bug.
const openPrefix = "bug/"

// ListIntent returns the intent of a bug's button, even if it's scrolled out of view, or nil if id is no such button.
func ListIntent(bugs []cluster.Bug, id string) widget.Intent {
	for i := range bugs {
		if id == openPrefix+bugs[i].Name {
			return Open{bugs[i].Name}
		}
	}
	return nil
}

const bugsHelp = "These come without steps. Open one, and search its run for the first violated property, the first wrong event, " +
	"and the missing rule."

// headingRow returns a section's heading with its help text. Their node IDs start with id.
func headingRow(c widget.Surface, width float32, id, heading, help string) widget.Row {
	const gapBelow = 8
	helpHeight := c.ParagraphHeight(width, help, draw.Sans, ui.SizeBody)
	return widget.Row{Height: c.RowHeight() + helpHeight + gapBelow, Draw: func(r draw.Rect) {
		c.Label(draw.Point{X: r.X, Y: r.Y + c.RowHeight()/2}, id+"/heading", heading, draw.SansBold, ui.SizeBody, draw.Left, c.Theme.Text)
		text := draw.Rect{X: r.X, Y: r.Y + c.RowHeight(), W: width, H: helpHeight}
		c.Paragraph(text, help, draw.Sans, ui.SizeBody, c.Theme.Dim)
		c.Add(ui.Node{ID: id + "/help", Role: ui.RoleText, Label: help, Rect: text})
	}}
}

// bugHeight returns the height that drawBug needs for the name, the report and the buttons.
func bugHeight(c widget.Surface, width float32, b *cluster.Bug) float32 {
	const spacing = 22 // in points: the 6 that drawBug leaves above the buttons, and 16 below them
	return c.RowHeight() + c.ParagraphHeight(width, unwrap(b.Noticed), draw.Sans, ui.SizeBody) + c.ControlHeight() + spacing
}

// drawBug draws a bug's name, report and buttons. The current run's bug also gets an Answer button.
func drawBug(c widget.Surface, r draw.Rect, b *cluster.Bug, current bool) {
	ink := c.Theme.Text
	if current {
		ink = c.Theme.Warning
	}
	c.Label(draw.Point{X: r.X, Y: r.Y + c.RowHeight()/2}, "name/"+b.Name, b.Name, draw.SansBold, ui.SizeBody, draw.Left, ink)

	y := r.Y + c.RowHeight()
	text := unwrap(b.Noticed)
	h := c.Paragraph(draw.Rect{X: r.X, Y: y, W: r.W - 8}, text, draw.Sans, ui.SizeBody, c.Theme.Text)
	c.Add(ui.Node{ID: "noticed/" + b.Name, Role: ui.RoleText, Label: text, Rect: draw.Rect{X: r.X, Y: y, W: r.W, H: h}})
	y += h + 6

	button := ui.Button{ID: c.On(openPrefix+b.Name, Open{b.Name}), Label: "Look for it", Icon: draw.IconPlay}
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
