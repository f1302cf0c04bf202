package stage

import (
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// A cue is the button with which a learner performs the next action of a lesson, such as crashing a server. It
// stands on the stage, next to the server or client that the action concerns, and points at it with a small tip. A
// cue that concerns no such thing stands in the middle of the servers, and has no tip.

// Cue is the highlighted button with which a learner performs the next action of a lesson.
type Cue struct {
	ID, Label string // there is no button if ID is ""
	// Beside is the server or the client at which the button points. Otherwise it stands amid the servers.
	Beside thing.Thing
	// Focused adds the ring of the keyboard's focus.
	Focused bool
}

// The measures of a cue, in multiples of its font size.
const (
	cueHeight  = 2.6
	cuePadding = 1.1
	cueTip     = 0.5 // the gap that the tip bridges
)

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

// placeCue finds the place of the cue, and reserves it. It takes the first place that covers nothing, or else the one
// that covers the least. It avoids the servers, and the rectangles that are reserved so far. So call it after the cards
// and texts have reserved theirs, and before the messages do, because the button must stand still.
//
// tags has the tag of each server, which is a remark at its disc or its button Restart.
func (st *stage) placeCue(g *Geometry, tags []tag) (best cuePlace) {
	const large = 16 // the font size that it tries first
	cue := &st.in.Cue
	if cue.ID == "" {
		return best
	}

	target := g.boundsOf(cue.Beside)
	directions := besideThing
	hasTip := !target.Empty()
	if !hasTip {
		target = plane.SquareWithin(g.middle(), 2*g.Radius, g.Area)
		directions = amidServers
	}

	var leastCovered float32
	for _, size := range [...]float32{large, canvas.Body} {
		button := draw.Rect{
			W: st.Width(cue.Label, draw.SansBold, size) + st.Pt(2*cuePadding*size),
			H: max(st.Pt(cueHeight*size), st.MinHitSize()),
		}
		gap := st.Pt(cueTip*size) + st.subjectGap(g.Radius)
		for _, direction := range directions {
			at := target.Center()
			at.X += direction.X * ((target.W+button.W)/2 + gap)
			at.Y += direction.Y * ((target.H+button.H)/2 + gap)

			place := cuePlace{rect: plane.CentredWithin(button, at, g.Area), size: size, target: target.Center()}
			if hasTip {
				place.towards = draw.Point{X: -direction.X, Y: -direction.Y}
			} else {
				place.rect = st.clearOfRestart(g, tags, place.rect)
			}
			if covered := st.coveredArea(g, place.rect); best.rect.Empty() || covered < leastCovered {
				best, leastCovered = place, covered
			}
		}
	}
	st.Reserve(best.rect)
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

// subjectGap returns the distance between a server's disc of radius r and the ring that marks it as the subject of
// the caption.
func (st *stage) subjectGap(r float32) float32 { return max(r*0.14, st.Pt(4)) }

// coveredArea returns the area of the servers, cards and texts below a rectangle, in square points.
func (st *stage) coveredArea(g *Geometry, r draw.Rect) (area float32) {
	add := func(other draw.Rect) {
		if common := r.Intersect(other); !common.Empty() {
			area += common.W * common.H
		}
	}

	for _, taken := range st.Reserved() {
		add(taken)
	}
	if g.coversServer(r.Inset(-st.Pt(2)), raft.None) {
		for _, s := range g.servers {
			add(plane.SquareWithin(s.at, 2*g.Radius, g.Area))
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
		// A tip at the top or the bottom slides towards the target, but stays off the round ends of the button.
		if p.towards.Y != 0 {
			at = plane.Shifted(r.Center(), p.towards, r.H/2, 0)
			at.X = min(max(p.target.X, r.X+r.H/2), r.X+r.W-r.H/2)
		}
		st.DrawTriangle(at, p.towards, 2*tip, 3.6*tip, fill)
	}

	st.Text(r.Center(), st.Fit(cue.Label, draw.SansBold, p.size, r.W), draw.SansBold, p.size, draw.Center, th.OnAccent)
	st.Tree.Add(ui.Node{ID: cue.ID, Role: ui.RoleButton, Label: cue.Label, Rect: r, Focusable: true})
}
