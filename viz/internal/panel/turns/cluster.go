package turns

import (
	"slices"
	"strconv"

	"raftarium/internal/words"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// A replay of a won puzzle waits at the moment in which the missing rule makes a difference. The picture of
// the cluster then marks the server that applies the rule, the deciding server, and hides all messages.

// DrawCluster draws the cluster with drawScene, which returns the places of the servers, or nil. At the
// moment of a rule, it marks the deciding server.
func (in *In) DrawCluster(c widget.Surface, f scene.Frame, drawScene func(*scene.Frame) *scene.Geometry) {
	if !in.AtMoment {
		drawScene(&f)
		return
	}
	withoutMessages := *f.View // other messages would distract from the decision
	withoutMessages.InFlight = nil
	withoutMessages.Lost = nil
	f.View = &withoutMessages
	scene.Mark(&f, []scene.Thing{scene.ThingServer(in.Moment.Server)})
	if g := drawScene(&f); g != nil {
		in.addDecider(c, g)
	}
}

// ringRadius returns the radius of a server with the rings that mark it, in points.
func ringRadius(g *scene.Geometry) float32 { return g.Radius + max(g.Radius*0.2, 5) }

// addDecider tells screen readers which server decides.
func (in *In) addDecider(c widget.Surface, g *scene.Geometry) {
	if at, ok := g.ServerPos(in.Moment.Server); ok {
		c.Add(ui.Node{ID: "moment/server", Role: ui.RoleText, Label: words.Name(in.Moment.Server) + " decides", Rect: plane.Square(at, ringRadius(g))})
	}
}

// freePlace returns the rectangle of a size in the cluster's area that is nearest to a point, and covers no
// server, client or heading.
func (in *In) freePlace(c widget.Surface, g *scene.Geometry, size, near draw.Point) (best draw.Rect, found bool) {
	taken := g.Headings()
	for i := range in.View.Servers {
		at, _ := g.ServerPos(in.View.Servers[i].ID)
		disc := plane.Square(at, ringRadius(g))
		disc.H += c.Size(8) // for the label below the server
		taken = append(taken, disc)
	}
	for i := range in.View.Clients {
		if n := c.Tree.Find("client/" + strconv.Itoa(int(in.View.Clients[i].ID))); n != nil {
			taken = append(taken, n.Rect)
		}
	}

	// Try all places on a grid of this pitch, in points.
	const step = 5
	for y := g.Area.Y; y+size.Y <= g.Area.Y+g.Area.H; y += step {
		for x := g.Area.X + 2; x+size.X <= g.Area.X+g.Area.W; x += step {
			r := draw.Rect{X: x, Y: y, W: size.X, H: size.Y}
			nearer := !found || plane.Distance(r.Center(), near) < plane.Distance(best.Center(), near)
			if nearer && !slices.ContainsFunc(taken, func(t draw.Rect) bool { return plane.Overlap(t, r) }) {
				best = r
				found = true
			}
		}
	}
	return best, found
}
