package pair

import (
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/plot"
	"raftarium/viz/ui"
)

// surface is what the two sides and the table draw on in one frame. Lengths go through Pt, which applies the user's text
// size, except for small paddings.
type surface struct {
	plot.Plotter
	in   *Futures
	plot *plot.Plot // receives the selectable elements and the scroll range
	clip draw.Rect  // the visible area of the whole view
}

// addNode adds n to the tree for one side, clipped to the view. Clicking it switches to that future and opens the
// explanation for about.
func (d *surface) addNode(side int, about story.Subject, n ui.Node) {
	n.Rect = n.Rect.Intersect(d.clip)
	if !n.Rect.Empty() {
		n.ID = "pair/" + pairLetters[side] + "/" + n.ID
		n.Role = ui.RoleImage
		n.Focusable = true
		d.plot.Targets = append(d.plot.Targets, plot.Target{About: about, ID: n.ID, Side: side})
		d.Tree.Add(n)
	}
}

// drawBadge draws a side's letter in a circle, with its left edge at the given point. The current future's circle is
// filled.
func (d *surface) drawBadge(side int, at draw.Point) {
	fill := draw.Color(0)
	ink := d.Theme.Accent
	r := d.Pt(8.5)
	if side == d.in.Current {
		fill, ink = d.Theme.Accent, d.Theme.OnAccent
	}
	at.X += r
	d.List.Circle(at, r, fill, d.Theme.Accent, 1.25)
	d.Text(at, pairLetters[side], draw.SansBold, canvas.Small, draw.Center, ink)
}

// addVisible adds a node to the tree, clipped to the view.
func (d *surface) addVisible(id string, role ui.Role, label string, r draw.Rect) {
	if visible := r.Intersect(d.clip); !visible.Empty() {
		d.Tree.Add(ui.Node{ID: id, Role: role, Label: label, Rect: visible})
	}
}

// addText adds a node that screen readers and scripts can read even if it has scrolled out of view.
func (d *surface) addText(id, s string, r draw.Rect) {
	d.Tree.Add(ui.Node{ID: id, Role: ui.RoleText, Label: s, Rect: r.Intersect(d.clip)})
}
