package stage

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
)

// region is a rectangle with servers: an island, or the room of the whole cluster.
type region struct {
	servers serverSet
	slots   int       // the size of its formation; a figure's ring may have more slots than servers
	clients int       // the number of its clients; only an island has any
	rect    draw.Rect // the whole region

	// regionFitter.fit derives these fields from those above.
	headingRect draw.Rect // its heading, or empty
	serverArea  draw.Rect
	kind        formationKind
	cards       cardGrid

	mirrored bool // its clients are at the right of its servers
}

// formation returns the points of its slots in a unit square.
func (r *region) formation() []draw.Point { return formations[r.slots][r.kind] }

// mirror swaps the left and the right of a region that has been fitted.
func (r *region) mirror() {
	r.mirrored = true
	for _, part := range [...]*draw.Rect{&r.serverArea, &r.cards.rect} {
		part.X = 2*r.rect.Center().X - part.X - part.W
	}
}

// regionOf returns the position of the region that has all servers of a set, or noRegion.
func regionOf(regions []region, set serverSet) int {
	for i := range regions {
		if set.subsetOf(regions[i].servers) {
			return i
		}
	}
	return noRegion
}

// regionFitter divides the rectangle of a region among its heading at the top, its clients at the left, and its
// servers. The servers are as large as they can be while messages still have room between them.
type regionFitter struct {
	canvas.Style
	onIslands bool    // the regions are islands
	headings  bool    // an island has a heading, if it is high enough
	crowd     int     // the number of all servers, including the absent ones for which a figure has slots
	maxRadius float32 // of a server
}

// fit divides each region. It returns the largest radius, up to maxRadius, at which all servers have room.
func (f *regionFitter) fit(regions []region) float32 {
	indent := f.padding(&regions[0]) // the same on all islands, so that their headings and cards align
	for i := range regions {
		indent = min(indent, f.padding(&regions[i]))
	}

	// placeHeading resets a region's serverArea, placeCards narrows it, and chooseFormation fits the servers into the
	// rest. All regions use the smallest radius.
	radius := f.maxRadius
	for i := range regions {
		part := &regions[i]
		f.placeHeading(part, indent)
		f.placeCards(part)
		radius = min(radius, f.chooseFormation(part))
	}
	return radius
}

// padding returns the free space at the edges of a region.
func (f *regionFitter) padding(part *region) float32 {
	const largest, share = 14, 0.07
	return min(f.Pt(largest), part.rect.H*share, part.rect.W*share)
}

// placeHeading sets the rectangle of a region's heading, and leaves the rest to its servers. A low island has no
// heading. indent is the padding at the left and the right.
func (f *regionFitter) placeHeading(part *region, indent float32) {
	const heightForHeading, headingHeight = 56, 17
	pad := f.padding(part)
	part.serverArea = part.rect.Inset(pad)
	part.serverArea.X -= pad - indent
	part.serverArea.W += 2 * (pad - indent)

	part.headingRect = draw.Rect{}
	switch {
	case !f.onIslands: // only labels and buttons below the discs need room
		part.serverArea.Y -= pad / 2
		part.serverArea.H += pad / 4
	case part.rect.H >= f.Pt(heightForHeading) && f.headings:
		part.headingRect = draw.Rect{
			X: part.serverArea.X + 2,
			Y: part.rect.Y + pad/2,
			W: part.serverArea.W - 2,
			H: f.Pt(headingHeight-1) + pad/2,
		}
		part.serverArea.Y += f.Pt(headingHeight)
		part.serverArea.H -= f.Pt(headingHeight)
	}
}

// placeCards takes the room for the cards of a region's clients from the left of its servers.
func (f *regionFitter) placeCards(part *region) {
	const share, gapShare = 0.32, 0.08
	part.cards = cardGrid{score: 1} // a region without clients does not lower the score
	if part.clients == 0 {
		return
	}

	column := draw.Rect{X: part.serverArea.X, Y: part.serverArea.Y + 2, W: part.serverArea.W * share, H: part.serverArea.H - 2}
	part.cards = newCardGrid(f.Style, part.clients, column, asFewColumns)
	part.cards.rect.Y += (column.H - part.cards.rect.H) / 2
	plane.CutLeft(&part.serverArea, part.cards.rect.W+part.serverArea.W*gapShare)
}

// chooseFormation sets the formation of a region, and returns the radius at which its servers have room. A whole
// cluster stays on a ring as long as that is legible.
func (f *regionFitter) chooseFormation(part *region) float32 {
	const legibleRadius = 14
	const minGain = 1.1 // two rows replace the ring only if their servers are larger by this factor
	part.kind = asRing
	onRing := f.largestRadius(formations[part.slots][asRing], part.serverArea)
	// Two servers always try both formations, which are a row and a column for them.
	if !f.onIslands && part.slots != 2 && onRing >= f.Pt(legibleRadius) {
		return onRing
	}

	onRows := f.largestRadius(formations[part.slots][asRows], part.serverArea)
	if onRows > onRing*minGain {
		part.kind = asRows
		return onRows
	}
	return onRing
}

// largestRadius returns the largest radius of the servers, up to maxRadius, at which a formation in box leaves room for
// messages between neighbours.
func (f *regionFitter) largestRadius(formation []draw.Point, box draw.Rect) float32 {
	const bisections = 8
	fits := func(r float32) bool {
		return keepsDistance(formation, spanOf(len(formation), box, r), f.minDistance(r))
	}
	low := float32(1)
	high := max(min(f.maxRadius, box.W/2, box.H/2), 1)
	if fits(high) {
		return high
	}

	for range bisections {
		if r := (low + high) / 2; fits(r) {
			low = r
		} else {
			high = r
		}
	}
	return low
}

// minDistance returns the least distance between the middles of servers of radius r. Small and numerous servers
// are closer together, so that their names stay legible.
func (f *regionFitter) minDistance(r float32) float32 {
	const touching, maxGap = 2.1, 1.1 // in radii; discs at a distance of 2 would touch
	// The gap is maxGap for up to five servers, and shrinks with more. sizeFactor shrinks it further for a radius below
	// about 45 at scale 1.
	gapInRadii := min(5.5/float32(f.crowd), maxGap)
	sizeFactor := min(0.3+r/f.Pt(64), 1)
	return r * (touching + gapInRadii*sizeFactor)
}
