package bugreport

import (
	"fmt"
	"slices"
	"strconv"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// Case is one of the guided cases, which the list offers above the seeded bugs.
type Case struct {
	Title  string
	Solved bool
	Open   widget.Intent
}

const casesHelp = "Read a user's report, watch five steps, and find the one that Raft forbids. The cases go from easy to hard."

// caseRows returns a heading and a grid of buttons, for a list of the given width.
func caseRows(c widget.Surface, width float32, cases []Case) []widget.Row {
	const minButtonWidth, gapBelow = 145, 10
	columns := max(int(width/c.Size(minButtonWidth)), 1)
	buttonWidth := (width+widget.Gap)/float32(columns) - widget.Gap

	solved := 0
	for _, k := range cases {
		if k.Solved {
			solved++
		}
	}
	rows := []widget.Row{headingRow(c, width, "cases", fmt.Sprintf("Cases: %d of %d solved", solved, len(cases)), casesHelp)}

	for buttons := range slices.Chunk(caseButtons(c, cases), columns) {
		rows = append(rows, widget.Row{Height: c.ControlHeight() + widget.Gap, Draw: func(r draw.Rect) {
			r.H = c.ControlHeight()
			for _, b := range buttons {
				c.Button(widget.CutLeftWithGap(&r, buttonWidth), b)
			}
		}})
	}
	rows[len(rows)-1].Height += gapBelow
	return rows
}

// caseButtons returns a button for each case. It ticks the solved cases, and highlights the first of the others.
func caseButtons(c widget.Surface, cases []Case) (buttons []ui.Button) {
	next := slices.IndexFunc(cases, func(k Case) bool { return !k.Solved })
	for i, k := range cases {
		number := strconv.Itoa(i + 1)
		b := ui.Button{ID: c.On("case/"+number, k.Open), Label: number + ". " + k.Title}
		if k.Solved {
			b.Value = "solved"
			b.Icon = draw.IconCheck
			b.IconAfter = true
			b.IconEnd = true
		}
		if i == next {
			b.Kind = ui.Primary
		}
		buttons = append(buttons, b)
	}
	return buttons
}
