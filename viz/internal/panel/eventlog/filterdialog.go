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

// The dialog of the filter has three groups of buttons: the kind of event, the server and the client. Each
// button replaces one of these three parts of the filter, and takes effect at once.

// The measures of the dialog, in points.
const (
	filterWidth   = 560
	filterPadding = 46 // the part of that width that the buttons do not get
	filterChrome  = 56 // the height that the dialog needs beside its rows
	titleWidth    = 60 // of the column with the titles of the groups
	choiceGap     = 6
)

// choice is a button of the dialog. Its Value is the title of its group.
type choice struct {
	ui.Button
	at draw.Rect // relative to the top left corner of the contents
}

// DrawFilter draws the dialog with the choices of kind, server and client.
func (p *Panel) DrawFilter(c widget.Surface, d *widget.Dialog, v *cluster.View) {
	choices := p.filterChoices(c, v)
	lastRow := placeChoices(c, choices, d.Width(filterWidth)-filterPadding)
	rowHeight := c.ControlHeight()

	// lastRow is the top of the last row of choices. Below it, the dialog needs that row and the button Done. The
	// third rowHeight and filterChrome are for the rest, such as the title and the margins.
	r := c.Dialog(d.Window, "dialog", "Filter the events", filterWidth, lastRow+3*rowHeight+filterChrome)
	foot := widget.CutBottom(&r, rowHeight)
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
	c.SubmitButton(foot, "Done")
}

// filterChoices returns the buttons of the dialog, without their places.
func (p *Panel) filterChoices(c widget.Surface, v *cluster.View) (choices []choice) {
	now := p.filter
	add := func(group, label string, f Filter) {
		id := c.On(strings.ToLower("filter/"+group+"/"+label), func() { p.SetFilter(f) })
		choices = append(choices, choice{Button: ui.Button{ID: id, Label: label, Value: group, Selected: f == now, Centered: true}})
	}

	for i := range noteKinds {
		add("Kind", noteKinds[i].name, Filter{kind: i, server: now.server, client: now.client})
	}
	add("Server", "All", Filter{kind: now.kind, server: raft.None, client: now.client})
	for _, s := range v.Servers {
		add("Server", words.Name(s.ID), Filter{kind: now.kind, server: s.ID, client: now.client})
	}
	add("Client", "All", Filter{kind: now.kind, server: now.server})
	for _, client := range v.Clients {
		add("Client", words.Client(client.ID), Filter{kind: now.kind, server: now.server, client: client.ID})
	}
	return choices
}

// placeChoices wraps the buttons into rows of a width, and returns the top of the last row. Each group
// begins a new row.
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
