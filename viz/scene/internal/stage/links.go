package stage

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// maxMarkedCuts is the maximum number of cut links at which each has its full strength and its mark.
const maxMarkedCuts = 16

// links draws the cut links that no island shows, and adds the nodes of the links between servers.
func (st *stage) links(g *Geometry) {
	strength := maxMarkedCuts / float32(max(st.countCutLinks(g), maxMarkedCuts))
	for _, s := range g.servers {
		for _, t := range g.servers {
			if s.id == t.id {
				continue
			}
			there := st.mem.cuts.Cut(s.id, t.id)
			back := st.mem.cuts.Cut(t.id, s.id)
			drawnFromOtherEnd := back && s.id > t.id
			if there && s.sharesSide(t) && !drawnFromOtherEnd {
				st.cutLink(g, script.Endpoint{Server: s.id}, script.Endpoint{Server: t.id}, back, strength)
			}
			st.linkEnd(g, s, t, there, back)
		}
	}
	for i := range g.clients {
		st.clientLinks(g, &st.View.Clients[i], &g.clients[i])
	}
}

// countCutLinks returns the number of links within the sides that are cut in at least one direction.
func (st *stage) countCutLinks(g *Geometry) (n int) {
	for i, s := range g.servers {
		for _, t := range g.servers[:i] {
			if s.sharesSide(t) && st.mem.cuts.CutEitherWay(s.id, t.id) {
				n++
			}
		}
	}
	return n
}

// clientLinks draws the cut links of a client. A partition cuts many links that no client uses. So a client
// shows only the cut to the server of its request, unless it is selected or under the pointer.
func (st *stage) clientLinks(g *Geometry, c *cluster.ClientView, p *clientPlace) {
	if p.to == 0 && p.from == 0 {
		return
	}
	for _, s := range g.servers {
		onOtherIsland := p.side != noSide && p.side != s.side
		inUse := c.Busy && !c.Resting && c.Server == s.id
		matters := inUse || st.Picked(thing.OfClient(c.ID))
		if onOtherIsland || !matters {
			continue
		}
		client, server := script.Endpoint{Client: c.ID}, script.Endpoint{Server: s.id}
		switch {
		case p.to.has(s.id):
			st.cutLink(g, client, server, p.from.has(s.id), 1)
		case p.from.has(s.id):
			st.cutLink(g, server, client, false, 1)
		}
	}
}

// cutLink draws a red line with a bar in its middle, where messages are lost. If only one direction is
// cut, the line is an arrow that ends at the bar. The bar is not a cross, because a cross marks a
// lost message.
func (st *stage) cutLink(g *Geometry, from, to script.Endpoint, both bool, strength float32) {
	w, _ := g.path(from, to)
	red := st.Theme.Danger
	size := max(g.Radius*0.18, 4)
	end := w.length / 2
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
	st.List.Line(red, max(size*0.4, 2), plane.Shifted(mid, w.dir, 0, size), plane.Shifted(mid, w.dir, 0, -size))
	st.Take(plane.Around(mid, 2*size, g.Area))
	if !both {
		st.Triangle(w.at(end-size*1.1), w.dir, size*1.5, size*1.4, red)
	}
}

// linkEnd adds the node of the link from s to t, near s. A link that is selected or under the pointer
// is drawn.
func (st *stage) linkEnd(g *Geometry, s, t serverPlace, there, back bool) {
	me := thing.OfLink(script.Endpoint{Server: s.id}, script.Endpoint{Server: t.id})
	value := "open"
	switch {
	case there && back:
		value = "cut"
	case there:
		value = "cut this way"
	case back:
		value = "cut the other way"
	}
	at := plane.Toward(s.at, t.at, min(g.Radius*1.42+4, plane.Distance(s.at, t.at)*0.45))
	st.AddThing(me, ui.Node{
		ID: st.Texts.Begin().Str("link/s").Num(uint64(s.id)).Str("/s").Num(uint64(t.id)).End(), Role: ui.RoleImage,
		Label: st.Texts.Begin().Str("Link from ").Server(s.id).Str(" to ").Server(t.id).End(), Value: value,
		Rect: plane.Around(at, st.Hit(), g.Area), Selected: st.Selected == me,
	})
	if st.Picked(me) {
		from, to := g.linkEnds(s.at, t.at)
		draw.Arrow(st.List, from, to, 1.5, max(g.Radius*0.2, 6), st.Theme.Dim)
	}
}

// linkEnds returns the ends of a straight link between the middles of two servers, clear of their discs.
func (g *Geometry) linkEnds(a, b draw.Point) (from, to draw.Point) {
	return plane.Toward(a, b, g.Radius+3), plane.Toward(b, a, g.Radius+3)
}
