package library

import (
	"cmp"
	"strconv"
	"strings"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The library fills the window. Below a bar with the search field, one list scrolls. It has the path (the
// introduction, the puzzles and the course), and then the tiles of all other scenarios. While the search
// field has a text, the list has only the results.
//
// All lengths are in points. widget.CutTop and its siblings remove a strip from a rectangle, and return the strip.
// c.On binds the effect of a press to the ID of a node, and returns that ID.

// In has all that the page may read beside the library.
type In struct {
	Progress *Progress
	RunName  string // of the open run
	Open     string // the name of its scenario, if the library has it
	Earlier  []EarlierRun
	// Field is the search field, with its ID, text, caret and error. Without an ID, it is closed.
	Field   ui.TextField
	Narrow  bool // the layout of a phone
	HasBugs bool // the program has seeded bugs
	// HasOther reports whether there is a second library: the built-in one beside a teacher's, or the reverse.
	HasOther bool
}

// EarlierRun is a run with actions of the user that another run has replaced.
type EarlierRun struct {
	widget.Item
	About string // its description for screen readers
}

// page has the values of one layout.
type page struct {
	In
	c       widget.Surface
	library *Library
	window  draw.Rect
}

// Draw fills the window with the path through the lessons, and the tiles of the other scenarios.
func (l *Library) Draw(c widget.Surface, d *widget.Dialog, in In) {
	const barHeight, leftMargin, rightMargin = 56, 16, 20
	p := &page{In: in, c: c, library: l, window: d.Window}
	r := d.Window
	c.Add(ui.Node{ID: "dialog", Role: ui.RoleDialog, Label: "Library", Rect: r})
	p.drawTop(widget.CutTop(&r, barHeight))
	widget.CutLeft(&r, leftMargin)
	width := r.W - rightMargin

	topics := l.Search(in.Field.Text)
	var rows []widget.Row
	if strings.TrimSpace(in.Field.Text) == "" {
		rows = p.pathRows(width)
	}
	for i := range topics {
		rows = append(rows, p.topicRows(i, &topics[i], width)...)
	}

	heights, _ := widget.Heights(rows)

	// Each layout requests the missing pictures anew. d.List draws only the visible rows, so theirs come first.
	l.pictures.wanted = nil
	d.List(c, r, "scenarios", "Scenarios", heights, func(i int, r draw.Rect) {
		r.W = width
		rows[i].Draw(r)
	})

	// The visible tiles have just requested their pictures. Request the others after them, so that they are
	// ready when the user scrolls.
	for _, t := range topics {
		for i := range t.Scenarios {
			l.pictures.view(&t.Scenarios[i])
		}
	}
}

// otherButtons returns the buttons that start a run outside the path, or return to an earlier one.
func (p *page) otherButtons() []ui.Button {
	list := []ui.Button{{ID: p.c.On("library/free", FreePlay{}), Label: "Free play"}}
	if p.HasBugs {
		list = append(list, ui.Button{ID: p.c.On("library/bugs", widget.Command("bugs")), Label: "Find the bug"})
	}
	list = append(list,
		ui.Button{ID: p.c.On("library/practice", Practice{}), Label: "Practice", Value: "exam questions about logs and histories"},
		ui.Button{ID: p.c.On("library/file", widget.Closing{Intent: widget.Command("open")}), Label: "Open a file"})
	if p.HasOther {
		label := "Your course"
		if p.library.Custom {
			label = "Built-in lessons and puzzles"
		}
		list = append(list, p.c.Link("library/other", widget.Item{Label: label, Intent: ShowOther{}}))
	}
	for i, run := range p.Earlier {
		list = append(list, ui.Button{ID: p.c.On("earlier/"+strconv.Itoa(i), run.Intent), Label: run.Label, Value: run.About, Kind: ui.Link})
	}
	return list
}

// buttonRows wraps buttons into rows of a width.
func (p *page) buttonRows(list []ui.Button, width float32) (rows []widget.Row) {
	c := p.c
	for len(list) > 0 {
		n := 1 // the number of buttons in this row
		used := c.ButtonWidth(list[0])
		for ; n < len(list) && used+widget.Gap+c.ButtonWidth(list[n]) <= width; n++ {
			used += widget.Gap + c.ButtonWidth(list[n])
		}
		line := list[:n]
		list = list[n:]
		rows = append(rows, widget.Row{Height: c.ControlHeight() + widget.Gap, Draw: func(r draw.Rect) {
			r.H -= widget.Gap
			for _, b := range line {
				c.ButtonInRow(&r, b)
			}
		}})
	}
	return rows
}

// drawTop draws the search field, the link to the manual and the way back.
func (p *page) drawTop(r draw.Rect) {
	c := p.c
	c.List.Rect(r, 0, c.Theme.Panel)
	c.List.Rect(widget.CutBottom(&r, 1), 0, c.Theme.Line)
	// The controls stand in one centred row, with margins of 16 points at the left and 12 at the right.
	r = draw.Rect{X: r.X + 16, Y: r.Center().Y - c.ControlHeight()/2, W: r.W - 28, H: c.ControlHeight()}

	// The buttons at the right take their room first, but are drawn last, so that they follow the search field
	// in the order of the keyboard's focus.
	back := ui.Button{ID: "dialog/close", Label: "Back to " + p.RunName, Icon: draw.IconCross, IconOnly: p.Narrow}
	closeAt := widget.CutRight(&r, min(c.ButtonWidth(back), r.W/3))
	titleWidth := float32(96)
	if p.Narrow {
		titleWidth = 72
	}
	c.Text(draw.Point{X: widget.CutLeft(&r, titleWidth).X, Y: r.Center().Y}, "Library", draw.SansBold, ui.SizeTitle+1, draw.Left, 0, c.Theme.Text)
	manual := ui.Button{ID: c.On("library/manual", widget.OpenManual{Page: "index.html"}), Label: "Manual", Kind: ui.Link}
	widget.CutRight(&r, widget.Gap)
	manualAt := widget.CutRight(&r, c.ButtonWidth(manual))
	r.W = min(r.W-8, 420) // the search field gets the rest, up to this width, with a gap before Manual

	const label = "Search scenarios"
	if p.Field.ID != "" {
		c.Focus = cmp.Or(c.Focus, p.Field.ID) // the field takes the focus only if no node has it
		p.Field.Label = label
		p.Field.Placeholder = label
		c.TextField(r, p.Field)
	} else { // the search begins as a button, because a field would open the keyboard of a phone at once
		b := ui.Button{ID: c.On("library/search", Search{}), Label: label}
		if !c.Touch {
			b.Key = "/"
		}
		c.Button(r, b)
	}
	c.Button(manualAt, manual)
	c.Button(closeAt, back)
}
