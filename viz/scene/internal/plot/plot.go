// Package plot provides the parts that the whole-run views share: the time window and its axis, labels, tooltips and
// operation bars.
//
// A view draws with a [Plotter], filling in a [Plot] as it goes. The caller then uses the Plot to handle input, by
// looking up the time ([Plot.TimeAt]) or element ([Plot.Pick]) under the pointer.
package plot

import (
	"math"

	"raftarium/netsim"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
)

// LectureHallScale is the text scale (canvas.Style.Type) for a lecture hall projector. It makes all text in the
// whole-run views at least 20 points.
const LectureHallScale = 1.7

// Plot holds the layout of a whole-run view. Reuse it between frames.
type Plot struct {
	Window
	Scale Scale
	Area  draw.Rect // the window spans its full width
	// Hidden is the height in points by which the content overflows, and so the maximum scroll offset.
	Hidden float32
	// Coarse means that the window is too long to show individual messages. Set it and Hidden after Plotter.Begin,
	// which resets both.
	Coarse  bool
	Targets []Target
}

// Target is a plot element that opens an explanation when selected. A target with an ID is selected through its tree
// node. One without an ID is a line segment, found by Pick.
type Target struct {
	// About identifies the explanation to open.
	About story.Subject
	// ID is the target's node ID, if any.
	ID string
	// Side says which future, 0 or 1, the element belongs to in the Two futures view.
	Side int

	a, b   draw.Point // the segment's endpoints
	radius float32    // half the line width; if negative, Pick prefers other elements nearby
}

// X converts a time to an x coordinate, which may be far outside the area.
func (p *Plot) X(at netsim.Time) float32 {
	shown := p.Scale.positions(p.Window)
	return p.Area.X + p.Area.W*float32(float64(p.Scale.position(at)-shown.From)/float64(max(shown.Length(), 1)))
}

// Overhang is how far shapes may extend past the area, so that their ends are clipped off.
const Overhang = 8

// Edge is like X, but clamps the result to within Overhang of the area. Use it for the ends of long shapes.
func (p *Plot) Edge(at netsim.Time) float32 {
	return draw.Clamp(p.X(at), p.Area.X-Overhang, p.Area.X+p.Area.W+Overhang)
}

// TimeAt returns the time at x.
func (p *Plot) TimeAt(x float32) netsim.Time {
	shown := p.Scale.positions(p.Window)
	return p.Scale.time(shown.From + netsim.Time(float64((x-p.Area.X)/max(p.Area.W, 1))*float64(shown.Length())))
}

// Pick returns the subject of the element nearest to the given point, or the zero Subject if none is within reach.
func (p *Plot) Pick(at draw.Point, reach float32) (about story.Subject) {
	const maxReach = 48 // horizontal limit, regardless of reach
	for i := range p.Targets {
		t := &p.Targets[i]
		farAway := at.X < t.a.X-maxReach || at.X > t.b.X+maxReach
		if t.ID != "" || farAway {
			continue
		}
		if d := t.distance(at); d < reach {
			reach = d
			about = t.About
		}
	}
	return about
}

// distance returns the distance from p to the target's edge.
func (t *Target) distance(p draw.Point) float32 {
	dx := t.b.X - t.a.X
	dy := t.b.Y - t.a.Y
	// Project p onto the segment, as a fraction of the way from a to b.
	along := draw.Clamp(((p.X-t.a.X)*dx+(p.Y-t.a.Y)*dy)/max(dx*dx+dy*dy, 1e-6), 0, 1)
	return float32(math.Hypot(float64(t.a.X+along*dx-p.X), float64(t.a.Y+along*dy-p.Y))) - t.radius
}

// AddLine adds a target for Pick: a segment from a to b, with half-width radius. a must not be to the right of b. For a
// round element, pass its centre as both a and b.
func (p *Plot) AddLine(about story.Subject, a, b draw.Point, radius float32) {
	p.Targets = append(p.Targets, Target{About: about, a: a, b: b, radius: radius})
}
