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

// caseRows returns the course's cases and then the built-in ones, for a list of the given width. Only the first
// unsolved case is highlighted.
func caseRows(c widget.Surface, width float32, course, builtIn []Case) []widget.Row {
	isUnsolved := func(k Case) bool { return !k.Solved }
	next := slices.IndexFunc(slices.Concat(course, builtIn), isUnsolved)
	return append(courseSection.rows(c, width, course, next), builtInSection.rows(c, width, builtIn, next-len(course))...)
}

// caseSection is a part of the list that has a heading and a button for each case.
type caseSection struct {
	id             string // "case" gives the node IDs "cases/heading" and "case/1"
	title, help    string
	minButtonWidth float32 // in points
}

var (
	builtInSection = caseSection{
		id:             "case",
		title:          "Cases",
		help:           "Read a user's report, watch five steps, and find the one that Raft forbids. The cases go from easy to hard.",
		minButtonWidth: 145,
	}
	courseSection = caseSection{
		id:             "course-case",
		title:          "Your course's cases",
		help:           "Your teacher wrote these. Find the first step that Raft forbids.",
		minButtonWidth: 290, // a teacher's titles may be longer than ours
	}
)

// rows returns a heading and a grid of buttons, or nil if there are no cases. It highlights the case with the index
// next, if there is one.
func (s caseSection) rows(c widget.Surface, width float32, cases []Case, next int) []widget.Row {
	if len(cases) == 0 {
		return nil
	}
	const gapBelow = 10
	columns := max(int(width/c.Size(s.minButtonWidth)), 1)
	buttonWidth := (width+widget.Gap)/float32(columns) - widget.Gap

	solved := 0
	for _, k := range cases {
		if k.Solved {
			solved++
		}
	}
	heading := fmt.Sprintf("%s: %d of %d solved", s.title, solved, len(cases))
	rows := []widget.Row{headingRow(c, width, s.id+"s", heading, s.help)}

	for buttons := range slices.Chunk(s.buttons(c, cases, next), columns) {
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

// buttons returns a button for each case. It ticks the solved cases, and highlights the one with the index next.
func (s caseSection) buttons(c widget.Surface, cases []Case, next int) (buttons []ui.Button) {
	for i, k := range cases {
		number := strconv.Itoa(i + 1)
		b := ui.Button{ID: c.On(s.id+"/"+number, k.Open), Label: number + ". " + k.Title}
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
