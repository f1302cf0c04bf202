package stage

import (
	"slices"

	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// Cue is the highlighted button that performs a lesson's next action, such as crashing a server.
type Cue struct {
	ID, Label string // there is no button if ID is ""
	// Beside is the server or client that the button sits next to and points at with a small tip. Without one, the
	// button goes in the middle of the servers and has no tip.
	Beside thing.Thing
	// Focused draws the keyboard focus ring.
	Focused bool
}

// Cue metrics, as multiples of its font size.
const (
	cueHeight  = 2.6
	cuePadding = 1.1
	cueTip     = 0.5 // the gap that the tip bridges
)

// placedCue is a positioned cue. The zero value draws nothing.
type placedCue struct {
	cue     *Cue
	rect    draw.Rect
	size    float32    // unscaled font size
	towards draw.Point // the direction of its tip, or zero
	target  draw.Point // the centre of what it points at
}

// The directions that placeCue tries, from a thing or from the middle of the servers.
var (
	besideThing = []draw.Point{{Y: 1}, {X: 1}, {X: -1}, {Y: -1}}
	amidServers = []draw.Point{{}, {Y: 1}, {Y: -1}, {X: 1}, {X: -1}}
	// The diagonals go so far that the button ends up in a corner of the area.
	amidServersOrInCorners = slices.Concat(amidServers, []draw.Point{{X: 99, Y: 99}, {X: -99, Y: 99}, {X: 99, Y: -99}, {X: -99, Y: -99}})
)

// placeCue positions the cue and reserves its space. It picks the first position that covers no servers or reserved
// rectangles or, failing that, the one that covers the least. Call it after cards and text have reserved their space
// but before messages do, so that the button doesn't move around.
func placeCue(cv *canvas.Canvas, g *Geometry, cue *Cue, tags []tag) (best placedCue) {
	if cue.ID == "" {
		return best
	}

	if !g.boundsOf(cue.Beside).Empty() {
		best = leastCoveringCue(cv, g, cue, tags, besideThing)
	} else {
		best = leastCoveringCue(cv, g, cue, tags, amidServers)
		if g.coversServer(best.rect, raft.None) { // as in a phone's small ring
			best = leastCoveringCue(cv, g, cue, tags, amidServersOrInCorners)
		}
	}
	cv.Reserve(best.rect)
	return best
}

// leastCoveringCue tries the cue in each direction and font size, and returns the first place that covers the least.
func leastCoveringCue(cv *canvas.Canvas, g *Geometry, cue *Cue, tags []tag, directions []draw.Point) (best placedCue) {
	const large = 16 // preferred font size
	target := g.boundsOf(cue.Beside)
	hasTip := !target.Empty()
	if !hasTip {
		target = draw.SquareWithin(g.servers.centroid(), 2*g.Radius, g.Area)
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

			place := placedCue{cue: cue, rect: draw.CentredWithin(button, at, g.Area), size: size, target: target.Center()}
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
	return best
}

// clearOfRestart moves r up or down to avoid the Restart buttons' hit areas, provided that it stays inside area.
func clearOfRestart(cv *canvas.Canvas, area draw.Rect, tags []tag, r draw.Rect) draw.Rect {
	for _, t := range tags {
		if t.kind != restartButton || !draw.Overlap(t.hit, r) {
			continue
		}

		moved := r
		moved.Y = t.hit.Y + t.hit.H + cv.Pt(1)
		if r.Center().Y < t.hit.Center().Y {
			moved.Y = t.hit.Y - r.H - cv.Pt(1)
		}
		if draw.Inside(moved, area) {
			r = moved
		}
	}
	return r
}

// coveredArea returns how much of the servers, cards and text r covers, in square points.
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
			add(draw.SquareWithin(s.at, 2*g.Radius, g.Area))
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
		at := draw.Shifted(r.Center(), p.towards, r.W/2, 0)
		// A tip at the top or the bottom slides towards the target, but stays off the round ends of the button.
		if p.towards.Y != 0 {
			at = draw.Shifted(r.Center(), p.towards, r.H/2, 0)
			at.X = min(max(p.target.X, r.X+r.H/2), r.X+r.W-r.H/2)
		}
		cv.DrawTriangle(at, p.towards, 2*tip, 3.6*tip, fill)
	}

	cv.Text(r.Center(), cv.Fit(cue.Label, draw.SansBold, p.size, r.W), draw.SansBold, p.size, draw.Center, th.OnAccent)
	cv.Tree.Add(ui.Node{ID: cue.ID, Role: ui.RoleButton, Label: cue.Label, Rect: r, Focusable: true})
}
