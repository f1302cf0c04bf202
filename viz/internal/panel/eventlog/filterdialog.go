package eventlog

import (
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The filter dialog has three groups of buttons: event kind, server and client. Each button immediately updates that
// part of the filter.

// Dialog dimensions, in points.
const (
	filterWidth   = 560
	filterPadding = 46 // total horizontal padding
	filterChrome  = 56 // height needed in addition to the rows
	titleWidth    = 60 // the column of group titles
	choiceGap     = 6
)

// choice is a filter button. Its Value holds its group's title.
type choice struct {
	ui.Button
	at draw.Rect // relative to the top left corner of the contents
}

// DrawFilter draws the filter dialog.
func (p *Panel) DrawFilter(c widget.Surface, d *widget.Dialog, v *cluster.View) {
	choices := p.filterChoices(c, v)
	lastRow := placeChoices(c, choices, d.Width(filterWidth)-filterPadding)
	rowHeight := c.ControlHeight()

	// lastRow is the top of the last row of choices. Add one rowHeight for that row, one for the Done button, and a
	// third, with filterChrome, for the title and margins.
	r := c.Dialog(d.Window, "dialog", "Filter the events", filterWidth, lastRow+3*rowHeight+filterChrome)
	footer := widget.CutBottom(&r, rowHeight)
	d.Content(c, r, lastRow+rowHeight, func(top float32) {
		for i, b := range choices {
			b.at.X += r.X
			b.at.Y += top
			if beginsGroup(choices, i) {
				c.Text(draw.Point{X: r.X, Y: b.at.Y + rowHeight/2}, b.Value, draw.Sans, ui.SizeBody, draw.Left, 0, c.Theme.Dim)
			}
			c.Button(b.at, b.Button)
		}
	})
	c.SubmitButton(footer, "Done")
}

// filterChoices returns the dialog's buttons, not yet positioned.
func (p *Panel) filterChoices(c widget.Surface, v *cluster.View) (choices []choice) {
	current := p.filter
	add := func(group, label string, f Filter) {
		id := c.On(strings.ToLower("filter/"+group+"/"+label), func() { p.SetFilter(f) })
		choices = append(choices, choice{Button: ui.Button{ID: id, Label: label, Value: group, Selected: f == current, Centered: true}})
	}

	for i := range noteKinds {
		add("Kind", noteKinds[i].name, Filter{kind: i, server: current.server, client: current.client})
	}
	add("Server", "All", Filter{kind: current.kind, server: raft.None, client: current.client})
	for _, s := range v.Servers {
		add("Server", words.Name(s.ID), Filter{kind: current.kind, server: s.ID, client: current.client})
	}
	add("Client", "All", Filter{kind: current.kind, server: current.server})
	for _, client := range v.Clients {
		add("Client", words.Client(client.ID), Filter{kind: current.kind, server: current.server, client: client.ID})
	}
	return choices
}

// placeChoices wraps the buttons into rows of the given width, and returns the top of the last row. Each group begins a
// new row.
func placeChoices(c widget.Surface, choices []choice, width float32) (lastRow float32) {
	next := draw.Rect{X: titleWidth, H: c.ControlHeight()}
	for i := range choices {
		next.W = max(c.ButtonWidth(choices[i].Button), next.H)
		if i > 0 && beginsGroup(choices, i) {
			next.X = titleWidth
			next.Y = next.Y + next.H + 3*choiceGap
		} else if i > 0 && next.X+next.W > width {
			next.X = titleWidth
			next.Y = next.Y + next.H + choiceGap
		}
		choices[i].at = next
		next.X = next.X + next.W + choiceGap
	}
	return next.Y
}

func beginsGroup(choices []choice, i int) bool {
	return i == 0 || choices[i].Value != choices[i-1].Value
}
