package scene

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// markedMost is the maximum number of cut links at which each has its full strength and its mark.
const markedMost = 16

// links draws the cut links that no island shows, and adds the nodes of the links between servers.
func (st *stage) links(g *Geometry, cuts *cutTable) {
	count := 0
	for i, s := range g.servers {
		for _, t := range g.servers[:i] {
			if s.side == t.side && cuts[s.id][t.id]|cuts[t.id][s.id] != 0 {
				count++
			}
		}
	}
	for _, s := range g.servers {
		for _, t := range g.servers {
			if s.id == t.id {
				continue
			}
			from, to := script.Endpoint{Server: s.id}, script.Endpoint{Server: t.id}
			there, back := cuts[s.id][t.id] != 0, cuts[t.id][s.id] != 0
			if there && s.side == t.side && (!back || s.id < t.id) {
				st.cutLink(g, from, to, back, markedMost/float32(max(count, markedMost)))
			}
			st.linkEnd(g, s, t, there, back)
		}
	}
	// A partition cuts many links that no client uses. So a client shows only the cut to the server of
	// its request, unless it is selected or under the pointer.
	for i, p := range g.clients {
		c := &st.View.Clients[i]
		for k := 0; k < len(g.servers) && p.to|p.from != 0; k++ {
			s := g.servers[k]
			if p.side != noSide && p.side != s.side || !st.picked(ThingClient(c.ID)) && (!c.Busy || c.Resting || c.Server != s.id) {
				continue
			}
			client, server := script.Endpoint{Client: c.ID}, script.Endpoint{Server: s.id}
			if back := p.from>>s.id&1 != 0; p.to>>s.id&1 != 0 {
				st.cutLink(g, client, server, back, 1)
			} else if back {
				st.cutLink(g, server, client, false, 1)
			}
		}
	}
}

// cutLink draws a red line with a bar in its middle, where messages are lost. If only one direction is
// cut, the line is an arrow that ends at the bar. The bar is not a cross, because a cross marks a
// lost message.
func (st *stage) cutLink(g *Geometry, from, to script.Endpoint, both bool, strength float32) {
	w, _ := g.path(from, to)
	red, size, end := st.theme.Danger, max(g.Radius*0.18, 4), w.length/2
	if both {
		end = w.length
	}
	var line [13]draw.Point
	for i := range line {
		line[i] = w.at(end * float32(i) / float32(len(line)-1))
	}
	st.List.DashedLine(red.Fade(max(strength, 0.25)), max(size/5, 1.25), size*0.6, size*0.6, line[:]...)
	if strength < 1 {
		return
	}
	mid := w.at(w.length / 2)
	st.List.Line(red, max(size*0.4, 2), shifted(mid, w.dir, 0, size), shifted(mid, w.dir, 0, -size))
	st.take(around(mid, 2*size, g.Area))
	if !both {
		st.arrow(w.at(end-size*1.1), w.dir, size*1.5, size*1.4, red)
	}
}

// linkEnd adds the node of the link from s to t, near s. A link that is selected or under the pointer
// is drawn.
func (st *stage) linkEnd(g *Geometry, s, t serverPlace, there, back bool) {
	me, value := ThingLink(script.Endpoint{Server: s.id}, script.Endpoint{Server: t.id}), "open"
	switch {
	case there && back:
		value = "cut"
	case there:
		value = "cut this way"
	case back:
		value = "cut the other way"
	}
	at := toward(s.at, t.at, min(g.Radius*1.42+4, distance(s.at, t.at)*0.45))
	st.addThing(me, ui.Node{
		ID: st.texts.begin().str("link/s").num(uint64(s.id)).str("/s").num(uint64(t.id)).end(), Role: ui.RoleImage,
		Label: st.texts.begin().str("Link from ").server(s.id).str(" to ").server(t.id).end(), Value: value,
		Rect: around(at, st.Options.hit(), g.Area), Selected: st.Options.Selected == me,
	})
	if st.picked(me) {
		draw.Arrow(st.List, toward(s.at, t.at, g.Radius+3), toward(t.at, s.at, g.Radius+3), 1.5, max(g.Radius*0.2, 6), st.theme.Dim)
	}
}

// cross draws the mark of a lost message or a cut link.
func (cv *canvas) cross(p draw.Point, r float32, c draw.Color) {
	draw.Cross(cv.List, p, r, max(r*0.42, 1.5), c)
}

// arrow draws a filled triangle that points along d, with its middle at p.
func (cv *canvas) arrow(p, d draw.Point, long, wide float32, c draw.Color) {
	n := draw.Point{X: -d.Y * wide / 2, Y: d.X * wide / 2}
	back := draw.Point{X: p.X - d.X*long/2, Y: p.Y - d.Y*long/2}
	cv.List.Polygon(c,
		draw.Point{X: p.X + d.X*long/2, Y: p.Y + d.Y*long/2},
		draw.Point{X: back.X + n.X, Y: back.Y + n.Y},
		draw.Point{X: back.X - n.X, Y: back.Y - n.Y})
}

// cutOf returns the cut of a directed link, or nil if the link is open.
func cutOf(v *cluster.View, from, to script.Endpoint) *cluster.CutView {
	for i := range v.Network.Cuts {
		if c := &v.Network.Cuts[i]; c.From == from && c.To == to {
			return c
		}
	}
	return nil
}

// Direction is a directed link.
type Direction struct{ From, To script.Endpoint }
