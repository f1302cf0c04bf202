// Package plot has the parts that the views of a whole run share: a window of time, its axis, labels, tips and
// the bars of operations.
package plot

import (
	"math"

	"raftarium/netsim"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
)

// A Plot connects the drawing of a view with the user's input. The view fills it while it draws. Afterwards the
// caller asks it for the time at a position (TimeAt), and for the element under the pointer (Pick).

// HallType is the scale of text (canvas.Style.Type) for a projector in a lecture hall. At this scale, all text in
// the views of a whole run has at least 20 points.
const HallType = 1.7

// Plot describes the layout of a view of a whole run. Reuse it for the next frame.
type Plot struct {
	Window
	Area draw.Rect // the window reaches from its left edge to its right edge
	// Hidden is the height of the contents that have no room, in points. So it is the largest scroll position.
	Hidden float32
	// Coarse reports that the window is too long to show each message. The view sets it and Hidden after Plotter.Begin,
	// which resets both.
	Coarse  bool
	Targets []Target
}

// Target is an element of a plot that the user can select, which opens its explanation. A target with an ID is
// selected through its node in the tree. One without an ID is a line that Pick finds.
type Target struct {
	// About names the explanation.
	About story.Subject
	// ID is that of its node, if it has one.
	ID string
	// Side is 0 or 1 in the view of two futures, and says to which future the element belongs.
	Side int

	a, b   draw.Point // the element is a line between these
	radius float32    // half of its width; a negative radius makes Pick prefer other elements nearby
}

// X returns the position of a time. It may be far outside the area.
func (p *Plot) X(at netsim.Time) float32 {
	return p.Area.X + p.Area.W*float32(float64(at-p.From)/float64(max(p.Length(), 1)))
}

// Overhang is the distance by which shapes may reach beyond the area, so that its edge cuts them off.
const Overhang = 8

// Edge is like X, but returns a position at most Overhang outside the area. Use it for the ends of long shapes.
func (p *Plot) Edge(at netsim.Time) float32 {
	return plane.Clamp(p.X(at), p.Area.X-Overhang, p.Area.X+p.Area.W+Overhang)
}

// TimeAt returns the time at x.
func (p *Plot) TimeAt(x float32) netsim.Time {
	return p.From + netsim.Time(float64((x-p.Area.X)/max(p.Area.W, 1))*float64(p.Length()))
}

// Pick returns the About of the element nearest to a point, if that is closer than reach. Otherwise it returns the
// zero Subject.
func (p *Plot) Pick(at draw.Point, reach float32) (about story.Subject) {
	const maxReach = 48 // Pick skips an element that is further to the left or right, whatever reach is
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

// distance returns the distance from a point to the edge of the element.
func (t *Target) distance(p draw.Point) float32 {
	dx := t.b.X - t.a.X
	dy := t.b.Y - t.a.Y
	// along is the share of the way from a to b at which the line is nearest to p.
	along := plane.Clamp(((p.X-t.a.X)*dx+(p.Y-t.a.Y)*dy)/max(dx*dx+dy*dy, 1e-6), 0, 1)
	return float32(math.Hypot(float64(t.a.X+along*dx-p.X), float64(t.a.Y+along*dy-p.Y))) - t.radius
}

// AddLine adds an element that Pick can find: a line from a to b, whose half width is radius. a must not be to the
// right of b. For a round element, pass its centre as both a and b.
func (p *Plot) AddLine(about story.Subject, a, b draw.Point, radius float32) {
	p.Targets = append(p.Targets, Target{About: about, a: a, b: b, radius: radius})
}
