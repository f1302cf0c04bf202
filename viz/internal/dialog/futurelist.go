package dialog

import (
	"strconv"
	"strings"

	"raftarium/netsim/cluster/travel"
	"raftarium/viz/draw"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// futuresHelp explains futures, the branches of a run's history. The user sees one at a time.
const futuresHelp = "An action in the past starts a new future and keeps the old one."

// Future list dimensions, in points.
const (
	futuresWidth    = 560
	futuresRowGap   = 10
	differencesGap  = 4  // below the button
	forkLabelIndent = 11 // aligns the lower lines with the button label above
)

// futureRow holds the texts for one future in the list.
type futureRow struct {
	future *travel.Future
	number string
	title  string
	// differences lists every action in which the future differs from the current one, or is "". The title gives at most
	// the first, which need not be the cause of a different outcome.
	differences string
}

func newFutureRow(run *travel.Run, f *travel.Future, number int) futureRow {
	title, differences := run.Contrast(f, run.Current())
	row := futureRow{future: f, number: strconv.Itoa(number), title: title}
	if len(differences) > 0 {
		row.differences = "Compared with the current future: " + strings.Join(differences, "; ") + "."
	}
	return row
}

// differencesHeight returns the height of the differences in a row of the given width.
func (row *futureRow) differencesHeight(c widget.Surface, width float32) float32 {
	if row.differences == "" {
		return 0
	}
	return differencesGap + c.ParagraphHeight(width-2*forkLabelIndent, row.differences, draw.Sans, ui.SizeSmall)
}

// DrawFutures lists a run's futures, with buttons to switch to, rename and delete each one.
func DrawFutures(c widget.Surface, d *widget.Dialog, run *travel.Run) {
	width := d.Width(futuresWidth) - widget.DialogPadding
	var rows []widget.Row
	for i, f := range run.Futures() {
		row := newFutureRow(run, f, i+1)
		height := 2*c.ControlHeight() + row.differencesHeight(c, width) + futuresRowGap
		rows = append(rows, widget.Row{Height: height, Draw: func(r draw.Rect) { row.draw(c, r, run, width) }})
	}
	heights, total := widget.Heights(rows)

	helpHeight := c.ParagraphHeight(width, futuresHelp, draw.Sans, ui.SizeBody)
	r := c.Dialog(d.Window, "dialog", "Futures", futuresWidth, helpHeight+total+widget.DialogChrome)
	c.Paragraph(widget.CutTop(&r, helpHeight+widget.ParagraphGap), futuresHelp, draw.Sans, ui.SizeBody, c.Theme.Dim)
	d.List(c, r, "futures", "Futures", heights, func(i int, r draw.Rect) { rows[i].Draw(r) })
}

// draw draws a button with the future's title, and its differences below that. The last line shows when it diverges from
// the current future, followed by the Rename and Delete buttons. width is the one that the row was measured with.
func (row *futureRow) draw(c widget.Surface, r draw.Rect, run *travel.Run, width float32) {
	f := row.future
	number, name := row.number, row.title
	current := f == run.Current()
	forkLabel := "current"
	if !current {
		forkLabel = "from " + names.Clock(run.ForkPoint(f, run.Current()).At.Duration())
	}
	// A button's Value is only for screen readers.
	switchTo := widget.Closing{Intent: widget.SwitchFuture{Future: f}}
	enter := ui.Button{ID: c.On("switch/"+number, switchTo), Label: number + "  " + name, Value: forkLabel, Selected: current}
	c.Button(widget.CutTop(&r, c.ControlHeight()), enter)

	if row.differences != "" {
		box := widget.CutTop(&r, row.differencesHeight(c, width))
		widget.CutTop(&box, differencesGap)
		box.X += forkLabelIndent
		box.W = width - 2*forkLabelIndent
		c.Paragraph(box, row.differences, draw.Sans, ui.SizeSmall, c.Theme.Dim)
		c.Add(ui.Node{ID: "differences/" + number, Role: ui.RoleText, Label: row.differences, Rect: box})
	}

	r.H = c.ControlHeight()
	isOnly := len(run.Futures()) == 1
	for _, b := range [...]ui.Button{
		{ID: c.On("delete/"+number, DeleteFuture{f}), Label: "Delete", Value: name, Kind: ui.Link, Disabled: isOnly},
		{ID: c.On("rename/"+number, RenameFuture{f}), Label: "Rename", Value: name, Kind: ui.Link},
	} {
		c.Button(widget.CutRight(&r, c.ButtonWidth(b)), b)
	}
	at := draw.Point{X: r.X + forkLabelIndent, Y: r.Y + r.H/2}
	widget.DrawSentence(c.Context, at, forkLabel, draw.Sans, ui.SizeSmall, draw.Left, r.W-forkLabelIndent, c.Theme.Dim)
}
