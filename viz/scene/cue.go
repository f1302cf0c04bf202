package scene

import (
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// Cue is the highlighted button with which a learner performs the next action of a lesson.
type Cue struct {
	ID, Label string // there is no button if ID is ""
	// Beside is the server or the client at which the button points. Otherwise it stands amid the servers.
	Beside Thing
	// Focused adds the ring of the keyboard's focus.
	Focused bool
}

// The measures of a cue, in its font size.
const (
	cueHeight  = 2.6
	cuePadding = 1.1
	cueTip     = 0.5
)

// cuePlace is the place of a cue.
type cuePlace struct {
	rect    draw.Rect
	size    float32    // the font size, at scale 1
	towards draw.Point // the direction of its tip, or zero
	target  draw.Point // the middle of the thing at which it points
}

// placeCue finds the place of the cue. It takes the first one that covers nothing, or else the one that
// covers the least. Like a tag, it does not depend on messages.
func (st *stage) placeCue(g *Geometry) (best cuePlace) {
	cue := &st.Options.Cue
	if cue.ID == "" {
		return best
	}
	thing, ways := g.boundsOf(cue.Beside), []draw.Point{{Y: 1}, {X: 1}, {X: -1}, {Y: -1}}
	if thing.Empty() {
		ways = []draw.Point{{}, {Y: 1}, {Y: -1}, {X: 1}, {X: -1}}
		thing = around(g.middle(), 2*g.Radius, g.Area)
	}
	var leastCovered float32
	for _, size := range [...]float32{16, 13} {
		pill := draw.Rect{W: st.width(cue.Label, draw.SansBold, size) + st.pt(2*cuePadding*size), H: max(st.pt(cueHeight*size), st.Options.hit())}
		gap := st.pt(cueTip*size) + max(g.Radius*0.14, st.pt(4)) // clear of the subject's ring
		for _, way := range ways {
			at := thing.Center()
			at.X += way.X * ((thing.W+pill.W)/2 + gap)
			at.Y += way.Y * ((thing.H+pill.H)/2 + gap)
			place := cuePlace{rect: centred(pill, at, g.Area), size: size, target: thing.Center()}
			if !g.boundsOf(cue.Beside).Empty() {
				place.towards = draw.Point{X: -way.X, Y: -way.Y}
			}
			if covered := st.coveredBy(g, place.rect); best.rect.Empty() || covered < leastCovered {
				best, leastCovered = place, covered
			}
		}
	}
	st.take(best.rect)
	return best
}

// boundsOf returns the rectangle of a server or a client, or an empty one.
func (g *Geometry) boundsOf(t Thing) draw.Rect {
	if s := g.server(t.Server); t.Kind == Server && s != nil {
		return around(s.at, 2*g.Radius, g.Area)
	}
	if c := g.client(t.Client); t.Kind == Client && c != nil {
		return c.rect
	}
	return draw.Rect{}
}

// middle returns the mean position of the servers.
func (g *Geometry) middle() (p draw.Point) {
	for _, s := range g.servers {
		p.X += s.at.X / float32(len(g.servers))
		p.Y += s.at.Y / float32(len(g.servers))
	}
	return p
}

// coveredBy returns the area of the servers, cards and texts below a rectangle, in square points.
func (st *stage) coveredBy(g *Geometry, r draw.Rect) (area float32) {
	add := func(other draw.Rect) {
		if common := r.Intersect(other); !common.Empty() {
			area += common.W * common.H
		}
	}
	for _, taken := range st.taken {
		add(taken)
	}
	if g.covers(r.Inset(-st.pt(2)), 0) {
		for _, s := range g.servers {
			add(around(s.at, 2*g.Radius, g.Area))
		}
	}
	return area
}

// drawCue draws the cue, and adds its node.
func (st *stage) drawCue(p cuePlace) {
	cue, th, r := &st.Options.Cue, st.theme, p.rect
	if cue.ID == "" {
		return
	}
	fill := th.Accent
	if st.Options.HoverID == cue.ID {
		fill = fill.Mix(th.Text, 0.15)
	}
	st.List.Rect(r, r.H/2, fill)
	if cue.Focused {
		st.List.Box(r.Inset(-4), r.H/2+4, 0, th.Text, 2)
	}
	if p.towards != (draw.Point{}) {
		tip := st.pt(cueTip * p.size)
		at := shifted(r.Center(), p.towards, r.W/2, 0)
		if p.towards.Y != 0 {
			at = shifted(r.Center(), p.towards, r.H/2, 0)
			at.X = min(max(p.target.X, r.X+r.H/2), r.X+r.W-r.H/2)
		}
		st.arrow(at, p.towards, 2*tip, 3.6*tip, fill)
	}
	st.text(r.Center(), st.fit(cue.Label, draw.SansBold, p.size, r.W), draw.SansBold, p.size, draw.Center, th.OnAccent)
	st.Tree.Add(ui.Node{ID: cue.ID, Role: ui.RoleButton, Label: cue.Label, Rect: r, Focusable: true})
}
