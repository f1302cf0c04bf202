package cards

import "raftarium/viz/draw"

// A server or client card floats next to its subject and points at it. It should cover neither the subject nor the
// logs, so we try all four sides within the cluster view before resorting to a larger area.

// Placement describes where a floating card can go.
type Placement struct {
	Subject draw.Rect // the server or the client
	// Stage, the cluster view, is the preferred area. Widest extends it with the parts of the window that a card may
	// cover if necessary.
	Stage, Widest draw.Rect
	// Rim is how far a card may overlap the subject's edge in order to stay within Stage.
	Rim float32
}

// subjectGap is the distance between a card and its subject, in points.
const subjectGap = 12

// Place returns the bounds for a card, or for a menu that replaces it. They're next to the subject, and within Stage if
// possible. If no side has enough space, Place minimises the overlap with the subject.
func (p Placement) Place(width, height float32) draw.Rect {
	width = min(width, p.Widest.W)
	var best draw.Rect
	minCovered := float32(-1) // area where best overlaps the subject; negative until best is set
	for _, area := range [...]draw.Rect{p.Stage, p.Widest} {
		fits := width <= area.W && height <= area.H

		// Skip Stage if it's too small, but always try Widest as a last resort.
		if !fits && area != p.Widest {
			continue
		}
		for _, r := range p.sides(width, height) {
			r = moveInto(r, area)
			// moveInto may have pushed the card over the subject. Coming closer than half the gap counts as covering.
			common := r.Intersect(p.Subject.Inset(-subjectGap / 2))
			covered := common.W * common.H
			if minCovered < 0 || covered < minCovered {
				best = r
				minCovered = covered
			}
		}
		if p.accepts(best) {
			break
		}
	}
	return best
}

// sides returns the candidate positions in order of preference: right, left, below, above. If the subject is below the
// entire available area, as a log row can be, only a card above it can point at it.
func (p Placement) sides(width, height float32) []draw.Rect {
	s := p.Subject
	x, y := s.Center().X-width/2, s.Center().Y-height/2
	above := draw.Rect{X: x, Y: s.Y - subjectGap - height, W: width, H: height}
	if s.Y >= p.Widest.Y+p.Widest.H {
		return []draw.Rect{above}
	}
	return []draw.Rect{
		{X: s.X + s.W + subjectGap, Y: y, W: width, H: height},
		{X: s.X - subjectGap - width, Y: y, W: width, H: height},
		{X: x, Y: s.Y + s.H + subjectGap, W: width, H: height},
		above,
	}
}

// moveInto shifts r into area by the shortest distance. If r is too big, its top left corner stays inside.
func moveInto(r, area draw.Rect) draw.Rect {
	r.X = max(min(r.X, area.X+area.W-r.W), area.X)
	r.Y = max(min(r.Y, area.Y+area.H-r.H), area.Y)
	return r
}

// accepts reports whether card's position is good enough: vertically within Stage, and covering no more than the
// subject's rim.
func (p Placement) accepts(card draw.Rect) bool {
	const rounding = 0.5
	withinView := !card.Empty() && card.Y >= p.Stage.Y-rounding && card.Y+card.H <= p.Stage.Y+p.Stage.H+rounding
	return withinView && card.Intersect(p.Subject.Inset(p.Rim)).Empty()
}

// widthBeside returns the width available within Stage on the subject's roomier side.
func (p Placement) widthBeside() float32 {
	s, stage := p.Subject, p.Stage
	return max(s.X-stage.X, stage.X+stage.W-s.X-s.W) - subjectGap
}
