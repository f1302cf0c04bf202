package stage

import (
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// region is a rectangle that holds servers: an island, or the whole cluster.
type region struct {
	servers script.ServerSet
	slots   int       // the size of its formation; a figure's ring may have more slots than servers
	clients int       // client count; only islands have any
	rect    draw.Rect // the whole region

	// regionFitter.fit derives these fields from those above.
	headingRect draw.Rect // its heading, or empty
	serverArea  draw.Rect
	kind        formationKind
	cards       cardGrid

	mirrored bool // clients are to the right of the servers
}

// formation returns r's slot positions in a unit square.
func (r *region) formation() []draw.Point { return formations[r.slots][r.kind] }

// mirror flips a fitted region horizontally.
func (r *region) mirror() {
	r.mirrored = true
	for _, part := range [...]*draw.Rect{&r.serverArea, &r.cards.rect} {
		part.X = 2*r.rect.Center().X - part.X - part.W
	}
}

// regionOf returns the index of the region that contains all of set, or noRegion.
func regionOf(regions []region, set script.ServerSet) int {
	for i := range regions {
		if set.SubsetOf(regions[i].servers) {
			return i
		}
	}
	return noRegion
}

// regionFitter divides a region among its heading at the top, its clients on the left, and its servers. It makes the
// servers as large as possible while leaving space for messages between them.
type regionFitter struct {
	canvas.Style
	onIslands   bool    // the regions are islands
	headings    bool    // islands get a heading if they're tall enough
	serverCount int     // includes absent servers that a figure keeps slots for
	maxRadius   float32 // upper limit on the server radius
}

// fit lays out each region. It returns the largest radius, up to maxRadius, at which all the servers fit.
func (f *regionFitter) fit(regions []region) float32 {
	indent := f.padding(&regions[0]) // the same on all islands, so that their headings and cards align
	for i := range regions {
		indent = min(indent, f.padding(&regions[i]))
	}

	// placeHeading resets a region's serverArea, placeCards narrows it, and chooseFormation fits the servers into the
	// rest. All regions use the smallest radius.
	radius := f.maxRadius
	for i := range regions {
		reg := &regions[i]
		f.placeHeading(reg, indent)
		f.placeCards(reg)
		radius = min(radius, f.chooseFormation(reg))
	}
	return radius
}

// padding returns the free space at the edges of a region.
func (f *regionFitter) padding(reg *region) float32 {
	const largest, share = 14, 0.07
	return min(f.Pt(largest), reg.rect.H*share, reg.rect.W*share)
}

// placeHeading positions a region's heading and leaves the rest for its servers. Short islands get no heading. indent
// is the left and right padding.
func (f *regionFitter) placeHeading(reg *region, indent float32) {
	const heightForHeading, headingHeight = 56, 17
	pad := f.padding(reg)
	reg.serverArea = reg.rect.Inset(pad)
	reg.serverArea.X -= pad - indent
	reg.serverArea.W += 2 * (pad - indent)

	reg.headingRect = draw.Rect{}
	switch {
	case !f.onIslands: // only labels and buttons below the discs need space
		reg.serverArea.Y -= pad / 2
		reg.serverArea.H += pad / 4
	case reg.rect.H >= f.Pt(heightForHeading) && f.headings:
		reg.headingRect = draw.Rect{
			X: reg.serverArea.X + 2,
			Y: reg.rect.Y + pad/2,
			W: reg.serverArea.W - 2,
			H: f.Pt(headingHeight-1) + pad/2,
		}
		reg.serverArea.Y += f.Pt(headingHeight)
		reg.serverArea.H -= f.Pt(headingHeight)
	}
}

// placeCards carves space for a region's client cards from the left of its server area.
func (f *regionFitter) placeCards(reg *region) {
	const share, gapShare = 0.32, 0.08
	reg.cards = cardGrid{score: 1} // a region without clients does not lower the score
	if reg.clients == 0 {
		return
	}

	column := draw.Rect{X: reg.serverArea.X, Y: reg.serverArea.Y + 2, W: reg.serverArea.W * share, H: reg.serverArea.H - 2}
	reg.cards = newCardGrid(f.Style, reg.clients, column, asFewColumns)
	reg.cards.rect.Y += (column.H - reg.cards.rect.H) / 2
	draw.CutLeft(&reg.serverArea, reg.cards.rect.W+reg.serverArea.W*gapShare)
}

// chooseFormation picks a region's formation, and returns the radius at which its servers fit. An unpartitioned cluster
// stays on a ring as long as that's legible.
func (f *regionFitter) chooseFormation(reg *region) float32 {
	const legibleRadius = 14
	const minGain = 1.1 // two rows replace the ring only if their servers are larger by this factor
	reg.kind = asRing
	onRing := f.largestRadius(formations[reg.slots][asRing], reg.serverArea)
	// With two servers, always try both formations: a row and a column.
	if !f.onIslands && reg.slots != 2 && onRing >= f.Pt(legibleRadius) {
		return onRing
	}

	onRows := f.largestRadius(formations[reg.slots][asRows], reg.serverArea)
	if onRows > onRing*minGain {
		reg.kind = asRows
		return onRows
	}
	return onRing
}

// largestRadius returns the largest server radius, up to maxRadius, at which formation fits in box with space for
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

// minDistance returns the minimum distance between the centres of servers of radius r. Small or numerous servers are
// packed more tightly, to keep their names legible.
func (f *regionFitter) minDistance(r float32) float32 {
	const touching, maxGap = 2.1, 1.1 // in radii; discs at a distance of 2 would touch
	// The gap is maxGap for up to five servers, and shrinks with more. sizeFactor shrinks it further for an unscaled
	// radius below about 45.
	gapInRadii := min(5.5/float32(f.serverCount), maxGap)
	sizeFactor := min(0.3+r/f.Pt(64), 1)
	return r * (touching + gapInRadii*sizeFactor)
}
