package stage

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// The stage does not draw working links, because they would clutter it. It draws a cut link as a red dashed line,
// unless the link crosses the line of a partition, which already shows the cut. Each link between servers also has
// an invisible node near its sender, so that the user can select it.
//
// A side is a part of a partitioned network, and an island is the rectangle to which the servers of a side move.
// stage.arrange has filled st.mem.cuts with the cut links of this frame.

// maxMarkedCuts is the number of cut links up to which each has its full opacity and its bar. With more cuts, the
// lines get fainter and lose their bars.
const maxMarkedCuts = 16

// drawLinks draws the cut links that no island shows, and adds the nodes of the links between servers.
func (st *stage) drawLinks(g *Geometry) {
	opacity := maxMarkedCuts / float32(max(st.countCutLinks(g), maxMarkedCuts))
	for _, s := range g.servers {
		for _, t := range g.servers {
			if s.id == t.id {
				continue
			}
			cutThere := st.mem.cuts.Cut(s.id, t.id)
			cutBack := st.mem.cuts.Cut(t.id, s.id)
			// The loops visit each pair twice. A link that is cut both ways is drawn once, from the lower ID.
			drawnFromOtherEnd := cutBack && s.id > t.id
			if cutThere && s.sharesSide(t) && !drawnFromOtherEnd {
				st.drawCutLink(g, script.Endpoint{Server: s.id}, script.Endpoint{Server: t.id}, cutBack, opacity)
			}

			st.addLinkNode(g, s, t, cutThere, cutBack)
		}
	}

	for i := range g.clients { // in the same order as st.View.Clients
		st.drawClientLinks(g, &st.View.Clients[i], &g.clients[i])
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

// drawClientLinks draws the cut links of a client. A partition cuts many links that no client uses. So a client
// shows only the cut to the server of its request, unless it is selected or under the pointer.
func (st *stage) drawClientLinks(g *Geometry, c *cluster.ClientView, p *clientPlace) {
	if p.cutTo == 0 && p.cutFrom == 0 {
		return
	}
	for _, s := range g.servers {
		onOtherIsland := p.side != noSide && p.side != s.side
		inUse := c.Busy && !c.Resting && c.Server == s.id // a resting client waits before a retry
		matters := inUse || st.IsSelectedOrHovered(thing.OfClient(c.ID))
		if onOtherIsland || !matters {
			continue
		}

		const fullOpacity = 1
		cutToServer, cutToClient := p.cutTo.has(s.id), p.cutFrom.has(s.id)
		client, server := script.Endpoint{Client: c.ID}, script.Endpoint{Server: s.id}
		switch {
		case cutToServer:
			st.drawCutLink(g, client, server, cutToClient, fullOpacity)
		case cutToClient:
			st.drawCutLink(g, server, client, cutToServer, fullOpacity)
		}
	}
}

// drawCutLink draws a red line with a bar in its middle, where messages are lost. If only one direction is
// cut, the line is an arrow that ends at the bar. The bar is not a cross, because a cross marks a
// lost message.
func (st *stage) drawCutLink(g *Geometry, from, to script.Endpoint, bothWays bool, opacity float32) {
	route, _ := g.path(from, to)
	red := st.Theme.Danger
	size := max(g.Radius*0.18, 4) // half the length of the bar; the dashes and the arrowhead grow with it
	end := route.length / 2
	if bothWays {
		end = route.length
	}

	var line [13]draw.Point // enough points for a bend to look round
	for i := range line {
		line[i] = route.at(end * float32(i) / float32(len(line)-1))
	}
	st.List.DashedLine(red.Fade(max(opacity, 0.25)), max(size/5, 1.25), size*0.6, size*0.6, line[:]...)
	if opacity < 1 { // there are more than maxMarkedCuts cuts
		return
	}

	mid := route.at(route.length / 2)
	st.List.Line(red, max(size*0.4, 2), plane.Shifted(mid, route.dir, 0, size), plane.Shifted(mid, route.dir, 0, -size))
	st.Reserve(plane.SquareWithin(mid, 2*size, g.Area))
	if !bothWays {
		st.DrawTriangle(route.at(end-size*1.1), route.dir, size*1.5, size*1.4, red)
	}
}

// addLinkNode adds the node of the link from s to t, near s. A link that is selected or under the pointer
// is drawn.
func (st *stage) addLinkNode(g *Geometry, s, t serverPlace, cutThere, cutBack bool) {
	me := thing.OfLink(script.Endpoint{Server: s.id}, script.Endpoint{Server: t.id})
	value := "open"
	switch {
	case cutThere && cutBack:
		value = "cut"
	case cutThere:
		value = "cut this way"
	case cutBack:
		value = "cut the other way"
	}

	// The node lies just outside the disc of s, but before the middle of the link, since the other half has the node of
	// the opposite direction.
	at := plane.Toward(s.at, t.at, min(g.Radius*1.42+4, plane.Distance(s.at, t.at)*0.45))
	st.AddThing(me, ui.Node{
		ID: st.Texts.Begin().Str("link/s").Num(uint64(s.id)).Str("/s").Num(uint64(t.id)).End(), Role: ui.RoleImage,
		Label: st.Texts.Begin().Str("Link from ").Server(s.id).Str(" to ").Server(t.id).End(), Value: value,
		Rect: plane.SquareWithin(at, st.MinHitSize(), g.Area), Selected: st.Selected == me,
	})

	if st.IsSelectedOrHovered(me) {
		from, to := g.linkEnds(s.at, t.at)
		draw.Arrow(st.List, from, to, 1.5, max(g.Radius*0.2, 6), st.Theme.Dim)
	}
}

// linkEnds returns the ends of a straight link between the middles of two servers, clear of their discs.
func (g *Geometry) linkEnds(a, b draw.Point) (from, to draw.Point) {
	return plane.Toward(a, b, g.Radius+3), plane.Toward(b, a, g.Radius+3)
}
