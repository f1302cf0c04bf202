package stage

import (
	"math"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
)

// path is the way of the messages from one endpoint to another. It runs slightly to the right of the
// link, so that the two directions are side by side, and bends around other servers.
type path struct {
	start, dir draw.Point
	length     float32
	blocked    bool // it ends at the line of a partition
	bends      [3]bend
}

// bend is a detour around a server. from, at and to are distances along the path.
type bend struct{ from, at, to, right float32 }

// maxServersForBends is the maximum number of servers at which paths bend. More servers leave no room for it.
const maxServersForBends = 9

// port is the place at which the links of a server or a client begin.
type port struct {
	at        draw.Point // the middle of a server, or a point beside a card
	clearance float32    // the distance from there at which links begin
	side      int
}

// port returns the port of an endpoint. ok is false if that is not on the stage.
func (g *Geometry) port(e script.Endpoint) (p port, ok bool) {
	if e.Server != raft.None {
		s := g.server(e.Server)
		if s == nil {
			return port{}, false
		}
		return port{at: s.at, clearance: g.Radius, side: s.side}, true
	}
	c := g.client(e.Client)
	if c == nil {
		return port{}, false
	}
	p.side = c.side
	switch r := c.rect; {
	case g.inRow(c):
		p.at = draw.Point{X: r.X + r.W/2, Y: r.Y + r.H + g.Radius*0.15}
	case c.side != noSide && g.sides[c.side].mirrored:
		p.at = draw.Point{X: r.X - g.Radius*0.2, Y: r.Center().Y}
	default:
		p.at = draw.Point{X: r.X + r.W + g.Radius*0.2, Y: r.Center().Y}
	}
	return p, true
}

// path returns the path between two endpoints. ok is false if one of them is not on the stage.
func (g *Geometry) path(from, to script.Endpoint) (w path, ok bool) {
	const laneOffset, minBlocked = 0.14, 0.2 // in radii
	a, okA := g.port(from)
	b, okB := g.port(to)
	if !okA || !okB {
		return w, false
	}
	w.dir = plane.Direction(a.at, b.at)
	w.length = max(plane.Distance(a.at, b.at)-a.clearance-b.clearance, 1)
	w.start = plane.Shifted(a.at, w.dir, a.clearance, min(a.clearance+b.clearance, g.Radius)*laneOffset)

	w.blocked = a.side != b.side && a.side != noSide && b.side != noSide
	if w.blocked {
		toLine := plane.Exit(w.start, w.dir, g.linesAround(a.side, b.side))
		w.length = plane.Clamp(toLine, g.Radius*minBlocked, w.length)
	}
	if len(g.servers) <= maxServersForBends {
		g.bend(&w, from.Server, to.Server, g.groundOf(a.side, b.side))
	}
	if toLine, crosses := g.crossing(&w, from.Server, to.Server); crosses {
		w.blocked = true
		w.length = toLine
	}
	return w, true
}

// linesAround returns the rectangle at whose edges the paths from one island to another end. The lines of the
// partition run there.
func (g *Geometry) linesAround(from, to int) draw.Rect {
	if from == 0 || to == 0 {
		return g.sides[from].rect.Inset(-g.gap / 2)
	}
	return g.sides[from].rect.Inset(-g.gap / 4)
}

// groundOf returns the area in which a path between two sides should stay: the sender's island, or else the stage.
func (g *Geometry) groundOf(from, to int) draw.Rect {
	if g.partitioned() && from != noSide && to != noSide {
		return g.sides[from].rect
	}
	return g.Area
}

// bend lets a path pass around the servers between its ends.
func (g *Geometry) bend(w *path, from, to raft.ID, ground draw.Rect) {
	clearance := g.Radius * 1.3
	n := 0
	for i := range g.servers {
		s := &g.servers[i]
		x := s.at.X - w.start.X
		y := s.at.Y - w.start.Y
		along := x*w.dir.X + y*w.dir.Y
		right := y*w.dir.X - x*w.dir.Y
		inTheWay := along > 0 && along < w.length && max(right, -right) < clearance
		if !inTheWay || s.id == from || s.id == to {
			continue
		}

		// The path takes the shorter way around the server, unless only the other one stays on its ground.
		way := float32(math.Copysign(float64(clearance), float64(-right)))
		shorterLeaves := !ground.Inset(g.Radius * 0.2).Contains(plane.Shifted(s.at, w.dir, 0, way))
		longerStays := ground.Contains(plane.Shifted(s.at, w.dir, 0, -way))
		if shorterLeaves && longerStays {
			way = -way
		}
		right += way
		w.bends[n] = bend{from: max(along-2*clearance, 0), at: along, to: min(along+2*clearance, w.length), right: right}
		n++
		if n == len(w.bends) {
			return
		}
	}
}

// at returns the point at a distance along the path.
func (w *path) at(s float32) draw.Point {
	var right float32
	for _, b := range w.bends {
		if s > b.from && s < b.to {
			x := max((b.at-s)/(b.at-b.from), (s-b.at)/(b.to-b.at))
			right += b.right * (1 - x*x) * (1 - x*x)
		}
	}
	return plane.Shifted(w.start, w.dir, s, right)
}

// travelled returns the part of the path that a message has covered, from 0 to 1. A lost message stays
// at the place of its loss.
func (w *path) travelled(m *cluster.MessageView, now netsim.Time) float32 {
	if m.Lost {
		now = m.LostAt
	}
	endsAtLine := w.blocked && m.Why == "cut" // also if the cut began during the flight
	if m.Due <= m.Sent || endsAtLine {
		return 1
	}
	t := float32(float64(now-m.Sent) / float64(m.Due-m.Sent))
	if w.blocked { // a cut link loses a message after half of its delay
		t *= 2
	}
	return min(max(t, 0), 1)
}

// besideCards moves a bead of radius r out of the cards in a column of clients, to their right.
func (g *Geometry) besideCards(p draw.Point, r float32) draw.Point {
	for i := range g.clients {
		c := &g.clients[i]
		if right := c.rect.X + c.rect.W; !g.inRow(c) && p.X > right-r && c.rect.Inset(-r).Contains(p) {
			p.X = right + r
		}
	}
	return p
}
