package scene

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// links draws the links between servers and marks the cut ones. It draws no link between two sides
// of a partition.
func (st *stage) links(g *Geometry, cuts *cutTable) {
	th, v := st.theme, st.View
	// The more links there are, the fainter each is, so that they stay in the background.
	usual := th.Line.Mix(th.Dim, 0.3).Fade(9 / float32(max(len(v.Servers), 9)))
	for i := range v.Servers {
		for j := i + 1; j < len(v.Servers); j++ {
			s, t := &v.Servers[i], &v.Servers[j]
			a, b := script.Endpoint{Server: s.ID}, script.Endpoint{Server: t.ID}
			p, q, ok := g.Line(a, b)
			if !ok || g.servers[i].side != g.servers[j].side {
				continue
			}
			there, back := cuts[s.ID][t.ID] != 0, cuts[t.ID][s.ID] != 0
			switch {
			case there && back:
				st.List.DashedLine(th.Danger.Fade(faintDanger), 1.25, 3, 5, p, q)
				st.cutMark(mix(p, q, 0.5), direction(p, q), max(g.Radius*0.2, 4))
			case !s.Up || !t.Up:
				st.List.DashedLine(th.Line, 1.25, 2, 5, p, q)
			case len(v.Servers) <= bridgedMost && st.bridge(g, p, q):
				st.List.Line(th.Dim, 1.25, p, q)
			default:
				st.List.Line(usual, 1.25, p, q)
			}
			if there != back {
				if back {
					a, b = b, a
				}
				st.oneWay(g, a, b)
			}
		}
	}
	st.linkEnds(g, cuts)
}

// bridgedMost is the maximum number of servers at which an open link interrupts a band. More links
// would hide the band.
const bridgedMost = 7

// oneWay marks a link on which only the direction from a to b is cut: a red lane in that direction
// that ends at a bar.
func (st *stage) oneWay(g *Geometry, a, b script.Endpoint) {
	p, q, _ := g.Lane(a, b)
	m := mix(p, q, 0.34) // before the place where messages are lost
	st.List.DashedLine(st.theme.Danger, 1.5, 4, 4, p, m)
	d := direction(p, q)
	st.arrow(mix(p, q, 0.18), d, max(g.Radius*0.28, 6), max(g.Radius*0.24, 5), st.theme.Danger)
	st.cutMark(m, d, max(g.Radius*0.2, 4))
	st.keep(p, m)
}

// cutMark draws a bar across a cut link and keeps texts away from it. It is not a cross, because a
// cross marks a lost message.
func (st *stage) cutMark(p, d draw.Point, r float32) {
	st.List.Line(st.theme.Danger, max(r*0.5, 2), draw.Point{X: p.X - d.Y*r, Y: p.Y + d.X*r}, draw.Point{X: p.X + d.Y*r, Y: p.Y - d.X*r})
	st.take(draw.Rect{X: p.X - r, Y: p.Y - r, W: 2 * r, H: 2 * r})
}

// linkEnds adds a node for each end of each link. A click on it cuts one direction.
func (st *stage) linkEnds(g *Geometry, cuts *cutTable) {
	v := st.View
	side := st.Options.hit()
	for i := range v.Servers {
		for j := range v.Servers {
			if i == j {
				continue
			}
			from, to := v.Servers[i].ID, v.Servers[j].ID
			p, q, ok := g.Line(script.Endpoint{Server: from}, script.Endpoint{Server: to})
			if !ok {
				continue
			}
			// The node has some distance from the server, so that neighbouring links do not overlap
			// there. It never passes the middle.
			at := toward(p, q, min(side*0.6, distance(p, q)*0.3))
			value := "open"
			switch there, back := cuts[from][to] != 0, cuts[to][from] != 0; {
			case there && back:
				value = "cut"
			case there:
				value = "cut this way"
			case back:
				value = "cut the other way"
			}
			st.addThing(ThingLink(script.Endpoint{Server: from}, script.Endpoint{Server: to}), ui.Node{
				ID: st.texts.begin().str("link/s").num(uint64(from)).str("/s").num(uint64(to)).end(), Role: ui.RoleImage,
				Label: st.texts.begin().str("Link from ").server(from).str(" to ").server(to).end(), Value: value,
				Rect: around(at, side, g.Area), Selected: st.Options.Selected.isLink(from, to),
			})
			if st.Options.Hover.isLink(from, to) {
				c := st.theme.Accent
				if value == "cut" || value == "cut this way" {
					c = st.theme.OK
				}
				st.List.Circle(at, 6, c.Fade(0.25), c, 1.5)
			}
		}
	}
}

func (t Thing) isLink(a, b raft.ID) bool {
	return t.Kind == Link && t.From.Server == a && t.To.Server == b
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
