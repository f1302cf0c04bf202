package turns

import (
	"slices"
	"strconv"

	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// exchange is a request that the deciding server refuses on real Raft, with its reply in the shown run. The pause shows
// it as a short dialogue, such as "S2: Vote for me in term 3?" and "S1: No, your log is behind". In the run without the
// rule, the reply is "Yes".
type exchange struct {
	asker, decider raft.ID
	request, reply string
}

// An exchange's unscaled font size and line height.
const exchangeFontSize, exchangeLine = 12.5, 17

// lines returns the request and reply, each prefixed with its speaker's name.
func (x *exchange) lines() (request, reply string) {
	return words.Name(x.asker) + ": " + x.request, words.Name(x.decider) + ": " + x.reply
}

func (x *exchange) size(c *canvas) draw.Point {
	const maxGrowth = 1.5 // of a translation, so that the box still finds a place between the servers
	widthOf := func(request, reply string) float32 {
		return max(c.Width(draw.Sans, exchangeFontSize, request), c.Width(draw.SansBold, exchangeFontSize, reply))
	}
	request, reply := x.lines()
	width := min(widthOf(c.Translations.Lookup(request), c.Translations.Lookup(reply)), maxGrowth*widthOf(request, reply))
	return draw.Point{X: width + c.Size(12), Y: 2*c.Size(exchangeLine) + c.Size(4)}
}

func (x *exchange) drawCentred(c *canvas, area draw.Rect) {
	size := x.size(c)
	x.drawBox(c, widget.MiddleRow(area, size.Y, (area.W-size.X)/2))
}

// drawInCluster draws an arrow between the two servers, and the box near its middle if there is space.
func (x *exchange) drawInCluster(c *canvas, g *scene.Geometry, v *cluster.View) {
	asker, _ := g.ServerPos(x.asker)
	decider, _ := g.ServerPos(x.decider)
	share := (ringRadius(g) + 4) / draw.Distance(decider, asker) // the arrow ends outside the rings
	draw.Arrow(c.List, draw.Mix(decider, asker, share), draw.Mix(asker, decider, share), 2, 10, c.Theme.Accent)
	if r, ok := findFreeRect(g.Area, occupiedRects(c, g, v), x.size(c), draw.Mix(decider, asker, 0.5)); ok {
		x.drawBox(c, r)
	}
}

func (x *exchange) drawBox(c *canvas, r draw.Rect) {
	request, reply := x.lines()
	line := c.Size(exchangeLine)
	c.Add(ui.Node{ID: "moment/exchange", Role: ui.RoleText, Label: request, Value: reply, Rect: r})
	c.List.Box(r, 6, c.Theme.Panel, c.Theme.Accent, 1.5)
	at := draw.Point{X: r.X + c.Size(6), Y: r.Center().Y - line/2}
	width := r.W - c.Size(12)
	widget.DrawSentence(&c.Context, at, request, draw.Sans, exchangeFontSize, draw.Left, width, c.Theme.Text)
	at.Y += line
	widget.DrawSentence(&c.Context, at, reply, draw.SansBold, exchangeFontSize, draw.Left, width, c.Theme.Text)
}

// ringRadius returns a server's radius, including its highlight rings, in points.
func ringRadius(g *scene.Geometry) float32 { return g.Radius + max(g.Radius*0.2, 5) }

// occupiedRects returns the bounds of the cluster view's headings, servers and clients, which must already be drawn.
func occupiedRects(c *canvas, g *scene.Geometry, v *cluster.View) []draw.Rect {
	taken := g.Headings()
	for i := range v.Servers {
		at, _ := g.ServerPos(v.Servers[i].ID)
		disc := draw.Square(at, ringRadius(g))
		disc.H += c.Size(8) // for the label below the server
		taken = append(taken, disc)
	}
	for i := range v.Clients {
		if n := c.Tree.Find("client/" + strconv.Itoa(int(v.Clients[i].ID))); n != nil {
			taken = append(taken, n.Rect)
		}
	}
	return taken
}

// findFreeRect returns the rectangle of the given size that lies within area, overlaps nothing in taken, and is closest
// to target.
func findFreeRect(area draw.Rect, taken []draw.Rect, size, target draw.Point) (best draw.Rect, found bool) {
	// Search a grid with this spacing, in points.
	const step = 5
	for y := area.Y; y+size.Y <= area.Y+area.H; y += step {
		for x := area.X + 2; x+size.X <= area.X+area.W; x += step {
			r := draw.Rect{X: x, Y: y, W: size.X, H: size.Y}
			nearer := !found || draw.Distance(r.Center(), target) < draw.Distance(best.Center(), target)
			if nearer && !slices.ContainsFunc(taken, func(t draw.Rect) bool { return draw.Overlap(t, r) }) {
				best = r
				found = true
			}
		}
	}
	return best, found
}
