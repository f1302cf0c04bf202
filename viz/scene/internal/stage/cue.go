package stage

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// Cue is the highlighted button with which a learner performs the next action of a lesson.
type Cue struct {
	ID, Label string // there is no button if ID is ""
	// Beside is the server or the client at which the button points. Otherwise it stands amid the servers.
	Beside thing.Thing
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

// The directions in which a cue tries its places, from a thing and from the middle of the servers.
var (
	besideThing = []draw.Point{{Y: 1}, {X: 1}, {X: -1}, {Y: -1}}
	amidServers = []draw.Point{{}, {Y: 1}, {Y: -1}, {X: 1}, {X: -1}}
)

// placeCue finds the place of the cue. It takes the first one that covers nothing, or else the one that
// covers the least. Like a tag, it does not depend on messages.
func (st *stage) placeCue(g *Geometry, tags []tag) (best cuePlace) {
	const large = 16 // the font size that it tries first
	cue := &st.in.Cue
	if cue.ID == "" {
		return best
	}
	target := g.boundsOf(cue.Beside)
	ways := besideThing
	points := !target.Empty()
	if !points {
		target = plane.Around(g.middle(), 2*g.Radius, g.Area)
		ways = amidServers
	}

	var leastCovered float32
	for _, size := range [...]float32{large, canvas.Body} {
		pill := draw.Rect{W: st.Width(cue.Label, draw.SansBold, size) + st.Pt(2*cuePadding*size), H: max(st.Pt(cueHeight*size), st.Hit())}
		gap := st.Pt(cueTip*size) + st.subjectGap(g.Radius)
		for _, way := range ways {
			at := target.Center()
			at.X += way.X * ((target.W+pill.W)/2 + gap)
			at.Y += way.Y * ((target.H+pill.H)/2 + gap)
			place := cuePlace{rect: plane.Centred(pill, at, g.Area), size: size, target: target.Center()}
			if points {
				place.towards = draw.Point{X: -way.X, Y: -way.Y}
			} else {
				place.rect = st.clearOfRestart(g, tags, place.rect)
			}
			if covered := st.coveredBy(g, place.rect); best.rect.Empty() || covered < leastCovered {
				best, leastCovered = place, covered
			}
		}
	}
	st.Take(best.rect)
	return best
}

// clearOfRestart moves a rectangle up or down, out of the hit area of a button Restart, if the area has room.
func (st *stage) clearOfRestart(g *Geometry, tags []tag, r draw.Rect) draw.Rect {
	for i := range tags {
		if !tags[i].button {
			continue
		}
		hit, ok := st.restartArea(g, i, tags[i].rect)
		if !ok || !plane.Overlap(hit, r) {
			continue
		}

		moved := r
		moved.Y = hit.Y + hit.H + st.Pt(1)
		if r.Center().Y < hit.Center().Y {
			moved.Y = hit.Y - r.H - st.Pt(1)
		}
		if plane.Inside(moved, g.Area) {
			r = moved
		}
	}
	return r
}

// subjectGap returns the distance between a disc of radius r and the ring of the subject.
func (st *stage) subjectGap(r float32) float32 { return max(r*0.14, st.Pt(4)) }

// coveredBy returns the area of the servers, cards and texts below a rectangle, in square points.
func (st *stage) coveredBy(g *Geometry, r draw.Rect) (area float32) {
	add := func(other draw.Rect) {
		if common := r.Intersect(other); !common.Empty() {
			area += common.W * common.H
		}
	}
	for _, taken := range st.Taken() {
		add(taken)
	}
	if g.covers(r.Inset(-st.Pt(2)), 0) {
		for _, s := range g.servers {
			add(plane.Around(s.at, 2*g.Radius, g.Area))
		}
	}
	return area
}

// drawCue draws the cue, and adds its node.
func (st *stage) drawCue(p cuePlace) {
	cue := &st.in.Cue
	th := st.Theme
	r := p.rect
	if cue.ID == "" {
		return
	}
	fill := th.Accent
	if st.in.HoverID == cue.ID {
		fill = fill.Mix(th.Text, 0.15)
	}
	st.List.Rect(r, r.H/2, fill)
	if cue.Focused {
		st.List.Box(r.Inset(-4), r.H/2+4, 0, th.Text, 2)
	}
	if p.towards != (draw.Point{}) {
		tip := st.Pt(cueTip * p.size)
		at := plane.Shifted(r.Center(), p.towards, r.W/2, 0)
		if p.towards.Y != 0 {
			at = plane.Shifted(r.Center(), p.towards, r.H/2, 0)
			at.X = min(max(p.target.X, r.X+r.H/2), r.X+r.W-r.H/2)
		}
		st.Triangle(at, p.towards, 2*tip, 3.6*tip, fill)
	}
	st.Text(r.Center(), st.Fit(cue.Label, draw.SansBold, p.size, r.W), draw.SansBold, p.size, draw.Center, th.OnAccent)
	st.Tree.Add(ui.Node{ID: cue.ID, Role: ui.RoleButton, Label: cue.Label, Rect: r, Focusable: true})
}
