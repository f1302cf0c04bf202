package scene

import (
	"slices"

	"raftarium/viz/draw"
)

// Glide moves servers and clients to their new places when the sides or the members
// change. It belongs to the caller, which passes it to each Stage in Options.
// The zero Glide is ready for use.
type Glide struct {
	// Instant omits the transitions, for reduced motion.
	Instant bool
	// KeepClientRoom leaves the room of the clients free while there are none, so that the ring stays still.
	KeepClientRoom bool

	from, shown Geometry // the places at the start of the transition, and in the last frame
	left        int      // ticks until the transition ends
	held        Thing
	at          draw.Point // of the held thing
}

// glideTicks is the duration of a transition, at 60 ticks per second.
const glideTicks = 26

// Tick advances the transition. It reports whether the picture changes.
func (gl *Glide) Tick() bool {
	moves := gl.left > 0
	gl.left = max(gl.left-1, 0)
	return moves
}

// Hold shows a server or a client at a point, during a drag. Hold of the zero Thing releases it.
func (gl *Glide) Hold(t Thing, at draw.Point) {
	if t != gl.held && t.Kind == Nothing {
		gl.begin()
	}
	gl.held, gl.at = t, at
}

func (gl *Glide) begin() {
	gl.from.copy(&gl.shown)
	gl.left = glideTicks
}

// copy takes the places of servers and clients from another geometry.
func (g *Geometry) copy(of *Geometry) {
	g.Area, g.Radius, g.wide = of.Area, of.Radius, of.wide
	g.servers, g.clients = append(g.servers[:0], of.servers...), append(g.clients[:0], of.clients...)
}

// move replaces the final places in g with the present ones. It returns the completed part of the
// transition, from 0 to 1, and whether all things are at their places.
func (gl *Glide) move(g *Geometry) (done float32, rests bool) {
	if gl == nil {
		return 1, true
	}
	if !slices.EqualFunc(g.servers, gl.shown.servers, func(a, b serverPlace) bool { return a.id == b.id && a.side == b.side }) ||
		!slices.EqualFunc(g.clients, gl.shown.clients, func(a, b clientPlace) bool { return a.side == b.side }) {
		gl.begin()
	}
	if g.wide != gl.shown.wide {
		gl.begin()
		gl.from.fitInto(g.Area)
	}
	if gl.Instant || len(gl.from.servers) == 0 || g.Area.W != gl.from.Area.W {
		gl.left = 0
	}
	done = 1 - float32(gl.left)/glideTicks
	done *= done * (3 - 2*done)
	if gl.left > 0 {
		g.Radius += (gl.from.Radius - g.Radius) * (1 - done)
	}
	for i := range g.servers {
		if s, old := &g.servers[i], gl.from.server(g.servers[i].id); gl.held == ThingServer(s.id) {
			s.at = around(gl.at, 2*g.Radius, g.Area).Center()
		} else if old != nil && gl.left > 0 {
			s.at = around(mix(old.at, s.at, done), 2*g.Radius, g.Area).Center()
		}
	}
	for i := range g.clients {
		if c, old := &g.clients[i], gl.from.client(g.clients[i].id); gl.held == ThingClient(c.id) {
			c.rect = centred(c.rect, gl.at, g.Area)
		} else if old != nil && gl.left > 0 {
			c.rect = centred(c.rect, mix(old.rect.Center(), c.rect.Center(), done), g.Area)
		}
	}
	gl.shown.copy(g)
	return done, gl.left == 0 && gl.held.Kind == Nothing
}

// formerSide returns the side of a server in the last frame, or 0.
func (gl *Glide) formerSide(p *serverPlace) int {
	if gl != nil {
		if old := gl.shown.server(p.id); old != nil {
			return old.side
		}
	}
	return 0
}

// uncover removes the texts from cmds that a later text overlaps, because moving things pass each other.
func uncover(cmds []draw.Cmd, rectOf func(*draw.Cmd) draw.Rect) {
	var later []draw.Rect
	for i := len(cmds) - 1; i >= 0; i-- {
		if cmds[i].Op != draw.OpText {
			continue
		}
		r := rectOf(&cmds[i])
		if slices.ContainsFunc(later, func(o draw.Rect) bool { return !r.Intersect(o).Empty() }) {
			cmds[i] = draw.Cmd{Op: draw.OpRect}
		} else {
			later = append(later, r)
		}
	}
}
