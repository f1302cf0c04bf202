package eventlog

import (
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// DrawFilter draws the dialog with the choices of kind, server and client.
func (p *Panel) DrawFilter(c widget.Surface, d *widget.Dialog, v *cluster.View) {
	now := p.filter
	w, h := min(560, d.Window.W-16)-46, c.ControlHeight()
	type chip struct {
		at draw.Rect
		ui.Button
	}
	var chips []chip
	var x, y float32
	const indent, gap = 60, 6
	group := ""
	add := func(of, label string, f Filter) {
		id := c.On(strings.ToLower("filter/"+of+"/"+label), func() { p.SetFilter(f) })
		b := ui.Button{ID: id, Label: label, Value: of, Selected: f == now, Centered: true}
		bw := max(c.ButtonWidth(b), h)
		switch {
		case group == "":
			x = indent
		case of != group:
			x, y = indent, y+h+3*gap
		case x+bw > w:
			x, y = indent, y+h+gap
		}
		chips = append(chips, chip{draw.Rect{X: x, Y: y, W: bw, H: h}, b})
		x, group = x+bw+gap, of
	}
	for i := range noteKinds {
		add("Kind", noteKinds[i].name, Filter{i, now.server, now.client})
	}
	add("Server", "All", Filter{now.kind, raft.None, now.client})
	for i := range v.Servers {
		id := v.Servers[i].ID
		add("Server", names.Server(id), Filter{now.kind, id, now.client})
	}
	add("Client", "All", Filter{now.kind, now.server, 0})
	for i := range v.Clients {
		id := v.Clients[i].ID
		add("Client", names.Client(id), Filter{now.kind, now.server, id})
	}
	in := c.Dialog(d.Window, "dialog", "Filter the events", 560, y+3*h+56)
	foot := widget.CutBottom(&in, h)
	d.Content(c, in, y+h, func(top float32) {
		for i, b := range chips {
			b.at.X = b.at.X + in.X
			b.at.Y = b.at.Y + top
			if i == 0 || b.Value != chips[i-1].Value {
				c.Text(draw.Point{X: in.X, Y: b.at.Y + h/2}, b.Value, draw.Sans, ui.SizeBody, draw.Left, 0, c.Theme.Dim)
			}
			c.Button(b.at, b.Button)
		}
	})
	c.SubmitButton(foot, "Done")
}
