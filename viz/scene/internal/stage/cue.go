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

// placedCue is a cue with its place. The zero value draws nothing.
type placedCue struct {
	cue     *Cue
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
func placeCue(cv *canvas.Canvas, g *Geometry, cue *Cue, tags []tag) (best placedCue) {
	const large = 16 // the font size that it tries first
	if cue.ID == "" {
		return best
	}

	target := g.boundsOf(cue.Beside)
	directions := besideThing
	hasTip := !target.Empty()
	if !hasTip {
		target = plane.SquareWithin(g.servers.middle(), 2*g.Radius, g.Area)
		directions = amidServers
	}

	var leastCovered float32
	for _, size := range [...]float32{large, canvas.Body} {
		button := draw.Rect{
			W: cv.Width(cue.Label, draw.SansBold, size) + cv.Pt(2*cuePadding*size),
			H: max(cv.Pt(cueHeight*size), cv.MinHitSize()),
		}
		gap := cv.Pt(cueTip*size) + subjectGap(cv.Style, g.Radius)
		for _, direction := range directions {
			at := target.Center()
			at.X += direction.X * ((target.W+button.W)/2 + gap)
			at.Y += direction.Y * ((target.H+button.H)/2 + gap)

			place := placedCue{cue: cue, rect: plane.CentredWithin(button, at, g.Area), size: size, target: target.Center()}
			if hasTip {
				place.towards = draw.Point{X: -direction.X, Y: -direction.Y}
			} else {
				place.rect = clearOfRestart(cv, g.Area, tags, place.rect)
			}
			if covered := coveredArea(cv, g, place.rect); best.rect.Empty() || covered < leastCovered {
				best, leastCovered = place, covered
			}
		}
	}
	cv.Reserve(best.rect)
	return best
}

// clearOfRestart moves a rectangle up or down, out of the hit area of a button Restart, if the area has room.
func clearOfRestart(cv *canvas.Canvas, area draw.Rect, tags []tag, r draw.Rect) draw.Rect {
	for _, t := range tags {
		if t.kind != restartButton || !plane.Overlap(t.hit, r) {
			continue
		}

		moved := r
		moved.Y = t.hit.Y + t.hit.H + cv.Pt(1)
		if r.Center().Y < t.hit.Center().Y {
			moved.Y = t.hit.Y - r.H - cv.Pt(1)
		}
		if plane.Inside(moved, area) {
			r = moved
		}
	}
	return r
}

// coveredArea returns the area of the servers, cards and texts below a rectangle, in square points.
func coveredArea(cv *canvas.Canvas, g *Geometry, r draw.Rect) (area float32) {
	add := func(other draw.Rect) {
		if common := r.Intersect(other); !common.Empty() {
			area += common.W * common.H
		}
	}

	for _, taken := range cv.Reserved() {
		add(taken)
	}
	if g.coversServer(r.Inset(-cv.Pt(2)), raft.None) {
		for _, s := range g.servers {
			add(plane.SquareWithin(s.at, 2*g.Radius, g.Area))
		}
	}
	return area
}

// draw draws the cue, and adds its node. hoverID is the ID of the node under the pointer.
func (p placedCue) draw(cv *canvas.Canvas, hoverID string) {
	if p.cue == nil {
		return
	}
	cue, r := p.cue, p.rect
	th := cv.Theme

	fill := th.Accent
	if hoverID == cue.ID {
		fill = fill.Mix(th.Text, 0.15)
	}
	cv.List.Rect(r, r.H/2, fill)
	if cue.Focused {
		cv.List.Box(r.Inset(-4), r.H/2+4, 0, th.Text, 2)
	}

	if p.towards != (draw.Point{}) {
		tip := cv.Pt(cueTip * p.size)
		at := plane.Shifted(r.Center(), p.towards, r.W/2, 0)
		// A tip at the top or the bottom slides towards the target, but stays off the round ends of the button.
		if p.towards.Y != 0 {
			at = plane.Shifted(r.Center(), p.towards, r.H/2, 0)
			at.X = min(max(p.target.X, r.X+r.H/2), r.X+r.W-r.H/2)
		}
		cv.DrawTriangle(at, p.towards, 2*tip, 3.6*tip, fill)
	}

	cv.Text(r.Center(), cv.Fit(cue.Label, draw.SansBold, p.size, r.W), draw.SansBold, p.size, draw.Center, th.OnAccent)
	cv.Tree.Add(ui.Node{ID: cue.ID, Role: ui.RoleButton, Label: cue.Label, Rect: r, Focusable: true})
}
