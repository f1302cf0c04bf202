package dialog

import (
	"slices"
	"strconv"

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
	forkLabelIndent = 11 // aligns the second line with the button label above
)

// DrawFutures lists a run's futures, with buttons to switch to, rename and delete each one.
func DrawFutures(c widget.Surface, d *widget.Dialog, run *travel.Run) {
	count := len(run.Futures())
	rowHeight := 2*c.ControlHeight() + futuresRowGap
	helpHeight := c.ParagraphHeight(d.Width(futuresWidth)-widget.DialogPadding, futuresHelp, draw.Sans, ui.SizeBody)
	r := c.Dialog(d.Window, "dialog", "Futures", futuresWidth, helpHeight+rowHeight*float32(count)+widget.DialogChrome)

	c.Paragraph(widget.CutTop(&r, helpHeight+widget.ParagraphGap), futuresHelp, draw.Sans, ui.SizeBody, c.Theme.Dim)
	heights := slices.Repeat([]float32{rowHeight}, count)
	d.List(c, r, "futures", "Futures", heights, func(i int, r draw.Rect) { drawFuture(c, r, run, i) })
}

// drawFuture draws the row for future i. The first line is a button with its name. The second shows when it diverges
// from the current future, followed by the Rename and Delete buttons.
func drawFuture(c widget.Surface, r draw.Rect, run *travel.Run, i int) {
	f, number := run.Futures()[i], strconv.Itoa(i+1)
	name, current := run.Name(f), f == run.Current()
	forkLabel := "current"
	if !current {
		forkLabel = "from " + names.Clock(run.Parting(f, run.Current()).At.Duration())
	}
	// A button's Value is only for screen readers.
	switchTo := widget.Closing{Intent: widget.SwitchFuture{Future: f}}
	enter := ui.Button{ID: c.On("switch/"+number, switchTo), Label: number + "  " + name, Value: forkLabel, Selected: current}
	c.Button(widget.CutTop(&r, c.ControlHeight()), enter)

	r.H = c.ControlHeight()
	isOnly := len(run.Futures()) == 1
	for _, b := range [...]ui.Button{
		{ID: c.On("delete/"+number, DeleteFuture{f}), Label: "Delete", Value: name, Kind: ui.Link, Disabled: isOnly},
		{ID: c.On("rename/"+number, RenameFuture{f}), Label: "Rename", Value: name, Kind: ui.Link},
	} {
		c.Button(widget.CutRight(&r, c.ButtonWidth(b)), b)
	}
	at := draw.Point{X: r.X + forkLabelIndent, Y: r.Y + r.H/2}
	c.Text(at, forkLabel, draw.Sans, ui.SizeSmall, draw.Left, r.W-forkLabelIndent, c.Theme.Dim)
}
