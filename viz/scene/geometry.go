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

// Geometry contains the places of all things on a stage. Gestures use it to find their targets. It
// is a function of the view, the area and the options.
type Geometry struct {
	// Area is the whole stage. Center is the middle of the ring.
	Area       draw.Rect
	Center     draw.Point
	RX, RY     float32
	Radius     float32 // of a server's disc
	Cards      cardForm
	Foot       float32 // y of the text line at the foot of the stage
	servers    []serverPlace
	clients    []clientPlace
	ring       draw.Rect // the area of the servers
	lane       float32   // distance of a direction's lane from the link, to the right
	clear      float32   // distance of a server's middle from the ends of its links
	clientHead draw.Point
	overflow   int  // number of clients without room
	slide      bool // the stage is part of a slide
}

// cardForm is the form of the clients on the stage. It depends on the available room.
type cardForm uint8

// The forms of clients.
const (
	cards cardForm = iota // two lines each, in a column
	lines                 // one line each, in a column
	chips                 // small, in rows
)

type serverPlace struct {
	id   raft.ID
	at   draw.Point
	side int          // the number of its side of a partition, from 1; set by Stage
	band []draw.Point // the band between it and the main side, or nil; set by Stage
}

type clientPlace struct {
	id   kv.ClientID
	rect draw.Rect
}

// Direction is a directed link.
type Direction struct{ From, To script.Endpoint }

// lowStage is the height below which clients are smaller, so that the servers do not overlap.
const lowStage = 300

// arrange places the servers and clients of v on a stage.
func (g *Geometry) arrange(v *cluster.View, area draw.Rect, o *Options) {
	*g = Geometry{Area: area, servers: g.servers[:0], clients: g.clients[:0]}
	foot := o.pt(24)
	g.Foot = area.Y + area.H - foot/2
	ring := draw.Rect{X: area.X, Y: area.Y, W: area.W, H: max(area.H-foot, 0)}
	if len(v.Clients) > 0 {
		if o.Narrow {
			part := float32(0.4)
			if area.H < lowStage {
				part = 0.2 // the servers need the rest
			}
			h := g.arrangeChips(v, draw.Rect{X: area.X + 12, Y: area.Y + 8, W: area.W - 24, H: area.H * part}, o)
			ring.Y += h + 8
			ring.H = max(ring.H-h-8, 0)
		} else {
			w := g.arrangeColumn(v, ring, o)
			ring.X += w
			ring.W = max(ring.W-w, 0)
		}
	}
	g.ring = ring
	g.arrangeServers(v, ring, o)
}

// fullRadius is the radius of a server at the usual size. On a larger stage, servers and the texts
// beside them grow.
const fullRadius = 42

// grown returns the factor by which a server exceeds its usual size, at least 1.
func (o *Options) grown(radius float32) float32 { return max(radius/o.pt(fullRadius), 1) }

// arrangeServers places the servers on an ellipse, clockwise, with the first at the top. It chooses
// the radius of a server so that neighbours do not touch.
func (g *Geometry) arrangeServers(v *cluster.View, ring draw.Rect, o *Options) {
	n := len(v.Servers)
	if n == 0 {
		return
	}
	// A phone has little height. Its ring is flatter and its servers are closer together, so that
	// their names are legible.
	flat, apart, part := float32(1.65), float32(3.2), float32(0.1)
	if o.Narrow {
		flat, apart, part = 1.8, 2.8, 0.13
	}
	// An odd ring has no server at its bottom, so it can be larger.
	lowest := float32(1)
	if !o.Narrow && n > 1 {
		lowest = 0.5
		for i := range v.Servers {
			lowest = max(lowest, polar(draw.Point{}, 1, float64(o.turn(v.Servers[i].ID, float32(i)/float32(n)))).Y)
		}
	}
	least := float32(8)
	if n <= 9 {
		least = 9.5 // room for a name of 12 points
	}
	r := min(max(o.pt(fullRadius), 0.08*ring.H+o.pt(4)), o.pt(72), part*ring.H+o.pt(4), 0.12*ring.W+o.pt(4))
	// The halo of a server extends beyond its disc, and its label is above or below it. Both depend
	// on the radius, so a few iterations are necessary.
	for range 4 {
		k := o.grown(r)
		above := r + max(0.32*r, 5) + o.pt(19)*k
		below := above + o.pt(4)
		if o.Narrow && len(g.clients) > 0 { // the label of the top server is below it
			above = r + o.pt(22)
		}
		side := max(r+o.pt(20), o.pt(66)*k)
		switch {
		case r < o.pt(roomForRole): // the label is outside the ring, and is short
			above, side = r+o.pt(22), r+o.pt(30)
			below = above
		case r < o.pt(roomForTerm):
			side = r + o.pt(26)
		}
		g.RY = max((ring.H-above-below)/(1+lowest), 1)
		g.RX = min(max((ring.W-2*side)/2, 1), g.RY*flat*(1+lowest)/2)
		g.Center = draw.Point{X: ring.X + ring.W/2, Y: ring.Y + above + g.RY}
		if n == 1 {
			break
		}
		r = min(r, g.chord(n)/apart)
		if o.Narrow && n%2 == 0 { // the label of the top server is above the bottom server
			r = min(r, g.RY-o.pt(17))
		}
		r = max(r, least)
	}
	g.Radius = r
	g.lane = max(min(r*0.18, 7*o.grown(r)), 2)
	g.clear = r + max(r*0.16, 3)
	if n == 1 {
		g.RX, g.RY = 0, 0
		g.Center = draw.Point{X: ring.X + ring.W/2, Y: ring.Y + ring.H/2}
	}
	for i := range v.Servers {
		g.servers = append(g.servers, serverPlace{id: v.Servers[i].ID, at: g.onRing(o.turn(v.Servers[i].ID, float32(i)/float32(n)), 1)})
	}
}

// chord returns the minimum distance between neighbours among n servers.
func (g *Geometry) chord(n int) float32 {
	least := float32(math.MaxFloat32)
	p := g.onRing(0, 1)
	for i := 1; i <= n; i++ {
		q := g.onRing(float32(i)/float32(n), 1)
		least = min(least, distance(p, q))
		p = q
	}
	return least
}

// onRing returns the point at a fraction of the ring, clockwise from 12 o'clock. scale enlarges the
// ring.
func (g *Geometry) onRing(turn, scale float32) draw.Point {
	sin, cos := math.Sincos(2 * math.Pi * float64(turn))
	return draw.Point{X: g.Center.X + g.RX*scale*float32(sin), Y: g.Center.Y - g.RY*scale*float32(cos)}
}

// arrangeColumn places the clients in a column at the left and returns its width.
func (g *Geometry) arrangeColumn(v *cluster.View, area draw.Rect, o *Options) float32 {
	x, w := area.X+o.pt(20), min(o.pt(158), area.W*0.3)
	head := o.pt(34)
	n := len(v.Clients)
	room := area.H - head - o.pt(8)
	high, gap := o.pt(44), o.pt(8)
	switch {
	case float32(n)*(high+gap) <= room:
		g.Cards = cards
	case float32(n)*(high+o.pt(5)) <= room:
		g.Cards, gap = cards, o.pt(5)
	case float32(n)*(o.pt(24)+o.pt(5)) <= room:
		g.Cards = lines
		gap = o.pt(5)
		high = min(o.pt(36), room/float32(n)-gap)
	default:
		g.clientHead = draw.Point{X: x, Y: area.Y + head - o.pt(16)}
		g.arrangeGrid(v, draw.Rect{X: x, Y: area.Y + head, W: w, H: room}, o.pt(34), o.pt(24), o.pt(4))
		return w + o.pt(20)
	}
	// The column is slightly above the middle, where the eye starts to read.
	y := area.Y + head + max(room-float32(n)*(high+gap), 0)*0.3
	g.clientHead = draw.Point{X: x, Y: y - o.pt(16)}
	for i := range v.Clients {
		g.clients = append(g.clients, clientPlace{v.Clients[i].ID, draw.Rect{X: x, Y: y, W: w, H: high}})
		y += high + gap
	}
	return w + o.pt(20)
}

// arrangeChips places the clients in rows at the top and returns their height.
func (g *Geometry) arrangeChips(v *cluster.View, area draw.Rect, o *Options) float32 {
	n := len(v.Clients)
	gap := o.pt(6)
	perRow := min(n, max(int((area.W+gap)/(o.pt(50)+gap)), 1))
	if n > perRow { // two equal rows instead of a full row and a single chip
		perRow = (n + (n+perRow-1)/perRow - 1) / ((n + perRow - 1) / perRow)
	}
	w := min((area.W+gap)/float32(perRow)-gap, o.pt(120))
	high := o.pt(40)
	if rows := (n + perRow - 1) / perRow; float32(rows)*(high+gap) > area.H {
		return g.arrangeGrid(v, area, o.pt(34), o.pt(24), o.pt(4))
	}
	g.Cards = chips
	x0 := area.X + (area.W-float32(perRow)*(w+gap)+gap)/2
	for i := range v.Clients {
		g.clients = append(g.clients, clientPlace{v.Clients[i].ID, draw.Rect{
			X: x0 + float32(i%perRow)*(w+gap), Y: area.Y + float32(i/perRow)*(high+gap), W: w, H: high,
		}})
	}
	return float32((n+perRow-1)/perRow) * (high + gap)
}

// arrangeGrid places as many small chips as have room, and counts the others.
func (g *Geometry) arrangeGrid(v *cluster.View, area draw.Rect, w, h, gap float32) float32 {
	g.Cards = chips
	perRow := max(int((area.W+gap)/(w+gap)), 1)
	rows := max(int((area.H+gap)/(h+gap)), 1)
	n := min(len(v.Clients), perRow*rows)
	if n < len(v.Clients) {
		n-- // leave room for the number of the others
		g.overflow = len(v.Clients) - n
	}
	for i := range n {
		g.clients = append(g.clients, clientPlace{v.Clients[i].ID, draw.Rect{
			X: area.X + float32(i%perRow)*(w+gap), Y: area.Y + float32(i/perRow)*(h+gap), W: w, H: h,
		}})
	}
	return float32((n+perRow-1)/perRow) * (h + gap)
}

// ServerPos returns the middle of a server.
func (g *Geometry) ServerPos(id raft.ID) (p draw.Point, ok bool) {
	if s := g.place(id); s != nil {
		return s.at, true
	}
	return draw.Point{}, false
}

// place returns the place of a server, or nil.
func (g *Geometry) place(id raft.ID) *serverPlace {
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

// ClientRect returns the rectangle of a client's card.
func (g *Geometry) ClientRect(id kv.ClientID) (r draw.Rect, ok bool) {
	if i := int(id) - 1; i >= 0 && i < len(g.clients) && g.clients[i].id == id {
		return g.clients[i].rect, true
	}
	for i := range g.clients {
		if g.clients[i].id == id {
			return g.clients[i].rect, true
		}
	}
	return draw.Rect{}, false
}

// end returns the point at which a link from e towards q begins.
func (g *Geometry) end(e script.Endpoint, q draw.Point) (draw.Point, bool) {
	if e.Server != raft.None {
		p, ok := g.ServerPos(e.Server)
		return toward(p, q, g.clear), ok
	}
	r, ok := g.ClientRect(e.Client)
	if !ok {
		return draw.Point{}, false
	}
	if g.Cards == chips {
		return draw.Point{X: r.X + r.W/2, Y: r.Y + r.H + 2}, true
	}
	return draw.Point{X: r.X + r.W + 2, Y: r.Y + r.H/2}, true
}

// middle returns the target point of links to e.
func (g *Geometry) middle(e script.Endpoint) (draw.Point, bool) {
	if e.Server != raft.None {
		return g.ServerPos(e.Server)
	}
	return g.end(e, draw.Point{})
}

// Line returns the link between two endpoints, from edge to edge. ok is false if one of them is not
// on the stage.
func (g *Geometry) Line(from, to script.Endpoint) (a, b draw.Point, ok bool) {
	p, ok1 := g.middle(from)
	q, ok2 := g.middle(to)
	if !ok1 || !ok2 {
		return a, b, false
	}
	a, _ = g.end(from, q)
	b, _ = g.end(to, p)
	return a, b, true
}

// Lane returns the line of the messages from one endpoint to another. It is the link, moved
// slightly to the right of their direction, so that the two directions are side by side.
func (g *Geometry) Lane(from, to script.Endpoint) (a, b draw.Point, ok bool) {
	a, b, ok = g.Line(from, to)
	if !ok {
		return a, b, false
	}
	d := direction(a, b)
	side := draw.Point{X: -d.Y * g.lane, Y: d.X * g.lane}
	return draw.Point{X: a.X + side.X, Y: a.Y + side.Y}, draw.Point{X: b.X + side.X, Y: b.Y + side.Y}, true
}

// MessagePos returns the position of a message at a time and its direction, as a unit vector. A
// lost message stays at the place of its loss.
func (g *Geometry) MessagePos(m *cluster.MessageView, now netsim.Time) (p, d draw.Point, ok bool) {
	a, b, ok := g.Lane(m.From, m.To)
	if !ok {
		return p, d, false
	}
	if m.Lost {
		now = m.LostAt
	}
	t := float32(1)
	if m.Due > m.Sent {
		t = min(max(float32(float64(now-m.Sent)/float64(m.Due-m.Sent)), 0), 1)
	}
	// A cut link loses a message after half of its delay. That half of the path ends in the band.
	if stop, ok := crossing(a, b, g.bandBetween(m.From, m.To)); ok {
		t = stop*min(2*t, 1) + (1-stop)*max(2*t-1, 0)
		if m.Lost && m.Why == "cut" { // also if the cut began during the flight
			t = stop
		}
	}
	return mix(a, b, t), direction(a, b), true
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

// clearOf moves a point of a path out of a server's disc, to the distance r from the server's
// middle. d is the direction of the path. The point moves backward if the path leads to the server,
// and forward if it comes from there.
func (g *Geometry) clearOf(p, d draw.Point, r float32) draw.Point {
	for i := range g.servers {
		v := draw.Point{X: p.X - g.servers[i].at.X, Y: p.Y - g.servers[i].at.Y}
		off := v.X*v.X + v.Y*v.Y
		if off >= r*r {
			continue
		}
		along := v.X*d.X + v.Y*d.Y
		far := float32(math.Sqrt(float64(along*along - off + r*r)))
		if along <= 0 {
			far = -far
		}
		return draw.Point{X: p.X + d.X*(far-along), Y: p.Y + d.Y*(far-along)}
	}
	return p
}

// CrossedLinks returns the directed links between servers whose lanes a line crosses, in order of
// servers.
func (g *Geometry) CrossedLinks(line []draw.Point) []Direction {
	var out []Direction
	for _, s := range g.servers {
		for _, t := range g.servers {
			if s.id == t.id {
				continue
			}
			d := Direction{script.Endpoint{Server: s.id}, script.Endpoint{Server: t.id}}
			a, b, _ := g.Lane(d.From, d.To)
			for i := 1; i < len(line); i++ {
				if cross(a, b, line[i-1], line[i]) {
					out = append(out, d)
					break
				}
			}
		}
	}
	return out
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
