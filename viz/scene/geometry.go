package scene

import (
	"math"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// Geometry contains the places of all things on a stage. Gestures use it to find their targets.
type Geometry struct {
	Area    draw.Rect
	Radius  float32 // of a server's disc
	servers []serverPlace
	clients []clientPlace
	sides   []side // one, unless the network is partitioned
	shared  deck   // the clients that belong to no island
	wide    bool   // the stage has the room of the hidden logs
}

type serverPlace struct {
	id   raft.ID
	at   draw.Point
	home draw.Point // its resting place, which differs from at during a glide or a drag
	side int        // its position in Geometry.sides

	buttons draw.Rect // see Options.ButtonRoom
}

type clientPlace struct {
	id       kv.ClientID
	rect     draw.Rect
	side     int    // its position in Geometry.sides, or noSide
	to, from uint32 // the sets of servers to and from which its links are cut
	cutOff   bool   // it reaches no server
	counted  bool   // it has no room, and rect is that of the count of such clients
}

// noSide is the side of a client that reaches several sides or none, or of any client without a partition.
const noSide = -1

// ServerPos returns the middle of a server.
func (g *Geometry) ServerPos(id raft.ID) (p draw.Point, ok bool) {
	if s := g.server(id); s != nil {
		return s.at, true
	}
	return draw.Point{}, false
}

// server returns the place of a server, or nil.
func (g *Geometry) server(id raft.ID) *serverPlace {
	// IDs usually run from 1 without a gap, so the index is usually known.
	if i := int(id) - 1; i >= 0 && i < len(g.servers) && g.servers[i].id == id {
		return &g.servers[i]
	}
	for i := range g.servers {
		if g.servers[i].id == id {
			return &g.servers[i]
		}
	}
	return nil
}

// client returns the place of a client, or nil.
func (g *Geometry) client(id kv.ClientID) *clientPlace {
	if i := int(id) - 1; i >= 0 && i < len(g.clients) && g.clients[i].id == id {
		return &g.clients[i]
	}
	for i := range g.clients {
		if g.clients[i].id == id {
			return &g.clients[i]
		}
	}
	return nil
}

// port returns the middle of a server or the port of a client's card, the distance from there at
// which links begin, and the side.
func (g *Geometry) port(e script.Endpoint) (p draw.Point, clear float32, side int, ok bool) {
	if e.Server != raft.None {
		if s := g.server(e.Server); s != nil {
			return s.at, g.Radius, s.side, true
		}
	} else if c := g.client(e.Client); c != nil {
		if r := c.rect; c.side == noSide && g.shared.row {
			return draw.Point{X: r.X + r.W/2, Y: r.Y + r.H + g.Radius*0.15}, 0, c.side, true
		}
		if c.side != noSide && g.sides[c.side].mirrored {
			return draw.Point{X: c.rect.X - g.Radius*0.2, Y: c.rect.Center().Y}, 0, c.side, true
		}
		return draw.Point{X: c.rect.X + c.rect.W + g.Radius*0.2, Y: c.rect.Center().Y}, 0, c.side, true
	}
	return p, 0, noSide, false
}

// besideCards moves a bead of radius r out of the cards in a column of clients, to their right.
func (g *Geometry) besideCards(p draw.Point, r float32) draw.Point {
	for i := range g.clients {
		c := &g.clients[i]
		inRow := c.side == noSide && g.shared.row
		if right := c.rect.X + c.rect.W; !inRow && p.X > right-r && c.rect.Inset(-r).Contains(p) {
			p.X = right + r
		}
	}
	return p
}

// path is the way of the messages from one endpoint to another. It runs slightly to the right of the
// link, so that the two directions are side by side, and bends around other servers.
type path struct {
	start, dir draw.Point
	length     float32
	blocked    bool // it ends at the shore of the sender's island
	bends      [3]bend
}

// bend is a detour around a server. from, at and to are distances along the path.
type bend struct{ from, at, to, right float32 }

// bentMost is the maximum number of servers at which paths bend. More servers leave no room for it.
const bentMost = 9

// path returns the path between two endpoints. ok is false if one of them is not on the stage.
func (g *Geometry) path(from, to script.Endpoint) (w path, ok bool) {
	a, clearA, sideA, okA := g.port(from)
	b, clearB, sideB, okB := g.port(to)
	if !okA || !okB {
		return w, false
	}
	w.dir, w.length = direction(a, b), max(distance(a, b)-clearA-clearB, 1)
	w.start = shifted(a, w.dir, clearA, min(clearA+clearB, g.Radius)*0.14)
	if w.blocked = sideA != sideB && sideA != noSide && sideB != noSide; w.blocked {
		w.length = min(max(exit(w.start, w.dir, g.sides[sideA].rect.Inset(g.Radius*0.17)), g.Radius*0.2), w.length)
	}
	for i, n := 0, 0; i < len(g.servers) && len(g.servers) <= bentMost && n < len(w.bends); i++ {
		s, clear := &g.servers[i], g.Radius*1.3
		x, y := s.at.X-w.start.X, s.at.Y-w.start.Y
		along, right := x*w.dir.X+y*w.dir.Y, y*w.dir.X-x*w.dir.Y
		if s.id == from.Server || s.id == to.Server || along <= 0 || along >= w.length || max(right, -right) >= clear {
			continue
		}
		if right < 0 == g.Area.Inset(g.Radius*0.2).Contains(shifted(s.at, w.dir, 0, float32(math.Copysign(float64(clear), float64(-right))))) {
			right += clear
		} else {
			right -= clear
		}
		w.bends[n] = bend{max(along-2*clear, 0), along, min(along+2*clear, w.length), right}
		n++
	}
	return w, true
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
	return shifted(w.start, w.dir, s, right)
}

// travelled returns the part of the path that a message has covered, from 0 to 1. A lost message stays
// at the place of its loss.
func (w *path) travelled(m *cluster.MessageView, now netsim.Time) float32 {
	if m.Lost {
		now = m.LostAt
	}
	if m.Due <= m.Sent || w.blocked && m.Why == "cut" { // also if the cut began during the flight
		return 1
	}
	t := float32(float64(now-m.Sent) / float64(m.Due-m.Sent))
	if w.blocked { // a cut link loses a message after half of its delay
		t *= 2
	}
	return min(max(t, 0), 1)
}

// nearest returns the distance from p to the middle of the nearest server.
func (g *Geometry) nearest(p draw.Point) float32 {
	least := float32(math.MaxFloat32)
	for i := range g.servers {
		x, y := g.servers[i].at.X-p.X, g.servers[i].at.Y-p.Y
		least = min(least, x*x+y*y)
	}
	return float32(math.Sqrt(float64(least)))
}

// covers reports whether r overlaps the disc of a server other than but.
func (g *Geometry) covers(r draw.Rect, but raft.ID) bool {
	for _, s := range g.servers {
		x, y := max(r.X-s.at.X, s.at.X-r.X-r.W, 0), max(r.Y-s.at.Y, s.at.Y-r.Y-r.H, 0)
		if s.id != but && x*x+y*y < g.Radius*g.Radius {
			return true
		}
	}
	return false
}

// CrossedLinks returns the links between servers of one side that a line crosses, in order of servers.
func (g *Geometry) CrossedLinks(line []draw.Point) (links [][2]raft.ID) {
	for i, s := range g.servers {
		for _, t := range g.servers[i+1:] {
			for k := 1; k < len(line) && s.side == t.side; k++ {
				if cross(s.at, t.at, line[k-1], line[k]) {
					links = append(links, [2]raft.ID{s.id, t.id})
					break
				}
			}
		}
	}
	return links
}

// Enclosed returns the servers whose middles are inside a closed line.
func (g *Geometry) Enclosed(polygon []draw.Point) []raft.ID {
	var out []raft.ID
	for _, s := range g.servers {
		if within(s.at, polygon) {
			out = append(out, s.id)
		}
	}
	return out
}

// Sides returns the servers and then the clients of each island, or nil without a partition.
func (g *Geometry) Sides() [][]script.Endpoint {
	if len(g.sides) < 2 {
		return nil
	}
	sides := make([][]script.Endpoint, len(g.sides))
	for _, s := range g.servers {
		sides[s.side] = append(sides[s.side], script.Endpoint{Server: s.id})
	}
	for _, c := range g.clients {
		if c.side != noSide {
			sides[c.side] = append(sides[c.side], script.Endpoint{Client: c.id})
		}
	}
	return sides
}

// SideAt returns the position in Sides of the island at a point, or -1.
func (g *Geometry) SideAt(p draw.Point) int {
	for i := range g.sides {
		if len(g.sides) > 1 && g.sides[i].rect.Contains(p) {
			return i
		}
	}
	return noSide
}
