package cards

import "raftarium/viz/draw"

// The card of a server or a client floats beside its subject, and points at it. It should hide neither the
// subject nor the logs below the stage. So it tries the four sides of the subject within the stage first,
// and only then within the larger area.

// Room describes the places that a card may take.
type Room struct {
	Subject draw.Rect // the server or the client
	// Stage is the preferred area. Widest contains it, and also has the parts of the window that a card
	// may cover if the stage has no room.
	Stage, Widest draw.Rect
	// Rim is the width of the subject's edge that a card may cover in order to stay on the stage.
	Rim float32
}

// subjectGap is the distance between a card and its subject, in points.
const subjectGap = 12

// Place returns the rectangle of a card, or of a menu that replaces it. It is beside the subject, and
// within the stage if possible. If no side has room, it covers as little of the subject as it can.
func (room Room) Place(width, height float32) draw.Rect {
	width = min(width, room.Widest.W)
	var best draw.Rect
	leastCovered := float32(-1) // the area of the subject that best covers; negative while there is no best
	for _, area := range [...]draw.Rect{room.Stage, room.Widest} {
		fits := width <= area.W && height <= area.H

		// Skip a stage that is too small. Widest is the last resort, so it is tried in any case.
		if !fits && area != room.Widest {
			continue
		}
		for _, r := range room.sides(width, height) {
			r = moveInto(r, area)
			// moveInto may have pushed the card over the subject. Coming closer than half the gap counts as covering.
			common := r.Intersect(room.Subject.Inset(-subjectGap / 2))
			covered := common.W * common.H
			if leastCovered < 0 || covered < leastCovered {
				best = r
				leastCovered = covered
			}
		}
		if room.accepts(best) {
			break
		}
	}
	return best
}

// sides returns the possible places of a card, in the order of preference: right of the subject, left of
// it, below it and above it. If the subject lies below the whole room, as a row of the logs may, only the
// place above it can point at it.
func (room Room) sides(width, height float32) []draw.Rect {
	s := room.Subject
	x, y := s.Center().X-width/2, s.Center().Y-height/2
	above := draw.Rect{X: x, Y: s.Y - subjectGap - height, W: width, H: height}
	if s.Y >= room.Widest.Y+room.Widest.H {
		return []draw.Rect{above}
	}
	return []draw.Rect{
		{X: s.X + s.W + subjectGap, Y: y, W: width, H: height},
		{X: s.X - subjectGap - width, Y: y, W: width, H: height},
		{X: x, Y: s.Y + s.H + subjectGap, W: width, H: height},
		above,
	}
}

// moveInto moves r into an area by the shortest way. If it is too large, its top left corner is inside.
func moveInto(r, area draw.Rect) draw.Rect {
	r.X = max(min(r.X, area.X+area.W-r.W), area.X)
	r.Y = max(min(r.Y, area.Y+area.H-r.H), area.Y)
	return r
}

// accepts reports whether a place is good enough: the card stays between the top and the bottom of the
// stage, and covers at most the rim of its subject.
func (room Room) accepts(card draw.Rect) bool {
	const rounding = 0.5
	onStage := !card.Empty() && card.Y >= room.Stage.Y-rounding && card.Y+card.H <= room.Stage.Y+room.Stage.H+rounding
	return onStage && card.Intersect(room.Subject.Inset(room.Rim)).Empty()
}

// widthBeside returns the width of the stage on the larger side of the subject.
func (room Room) widthBeside() float32 {
	s, stage := room.Subject, room.Stage
	return max(s.X-stage.X, stage.X+stage.W-s.X-s.W) - subjectGap
}
