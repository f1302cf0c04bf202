package stage

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
)

// division is a way to divide a box among the sides. The first island takes a share of the top or the left, and
// the others share the rest in a grid.
type division struct {
	share   float32
	columns int // of the grid
	left    bool
}

// arrangeIslands divides box among the sides. It chooses the division with the largest servers and cards.
func (a *arranger) arrangeIslands(box draw.Rect, maxRadius float32) {
	const (
		maxColumns                    = 6
		minShare, maxShare, shareStep = 0.2, 0.81, 0.04
		wideBox                       = 1.5
	)
	var best division
	var bestScore float32
	for _, left := range [...]bool{false, true} {
		for columns := 1; columns <= min(len(a.sides)-1, maxColumns); columns++ {
			for share := float32(minShare); share < maxShare; share += shareStep {
				d := division{share: share, columns: columns, left: left}
				a.divide(box, d, maxRadius)
				if score := a.score(d); score > bestScore || best.columns == 0 {
					best, bestScore = d, score
				}
			}
		}
	}

	if a.hasTwinIslands() && a.in.Hidden.Logs() {
		best.share = 0.5
		best.left = best.left || box.W > wideBox*box.H
	}
	a.divide(box, best, maxRadius)
}

// hasTwinIslands reports whether there are two islands with equal numbers of servers and clients.
func (g *Geometry) hasTwinIslands() bool {
	return len(g.sides) == 2 && g.sides[0].servers == g.sides[1].servers && g.sides[0].clients == g.sides[1].clients
}

// divide sets the rectangles of the sides and the radius of the servers.
func (a *arranger) divide(box draw.Rect, d division, maxRadius float32) {
	gap := min(a.Pt(28), box.H*0.06)
	a.gap = gap
	first, rest := box, box
	if d.left {
		first.W = (box.W - gap) * d.share
		rest.X = box.X + first.W + gap
		rest.W = box.W - first.W - gap
	} else {
		first.H = (box.H - gap) * d.share
		rest.Y = box.Y + first.H + gap
		rest.H = box.H - first.H - gap
	}
	a.sides[0].rect = first

	others := a.sides[1:]
	rows := (len(others) + d.columns - 1) / d.columns
	gridGap := gap / 2
	w := (rest.W + gridGap) / float32(d.columns)
	h := (rest.H + gridGap) / float32(rows)
	for i := range others {
		others[i].rect = draw.Rect{
			X: rest.X + float32(i%d.columns)*w,
			Y: rest.Y + float32(i/d.columns)*h,
			W: max(w-gridGap, 0),
			H: max(h-gridGap, 0),
		}
	}
	a.Radius = a.furnish(maxRadius)
}

// score rates the result of a division by the size of its servers and cards. Among equals, an island's area
// follows its number of servers.
func (a *arranger) score(d division) float32 {
	const (
		sideBySide     = 0.85 // islands above each other are preferred
		islandOverhead = 0.3  // the room of an island's heading and padding, in servers
		unfairness     = 0.1
	)
	score := float32(1)
	if d.left {
		score = sideBySide
	}
	for i := range a.sides {
		score *= a.sides[i].deck.score
	}

	fairShare := (float32(a.sides[0].servers) + islandOverhead) / (float32(len(a.servers)) + islandOverhead*float32(len(a.sides)))
	off := d.share - fairShare
	if a.in.closeUp() { // a cue needs room in the larger one
		off *= 3
	}
	return score * a.Radius * (1 - unfairness*off*off)
}

// furnish divides the rectangle of each side among its heading, its clients and its servers. It
// returns the largest radius, up to maxRadius, at which all servers have room.
func (a *arranger) furnish(maxRadius float32) float32 {
	indent := a.padding(&a.sides[0]) // the same on all islands, so that their headings and cards align
	for i := range a.sides {
		indent = min(indent, a.padding(&a.sides[i]))
	}

	radius := maxRadius
	for i := range a.sides {
		d := &a.sides[i]
		a.placeHeading(d, indent)
		a.placeDeck(d)
		radius = min(radius, a.chooseFormation(d, maxRadius))
	}
	return radius
}

// padding returns the free ground at the edges of a side.
func (a *arranger) padding(d *side) float32 {
	const largest, share = 14, 0.07
	return min(a.Pt(largest), d.rect.H*share, d.rect.W*share)
}

// placeHeading sets the heading of a side, and leaves the rest to its servers. indent is the padding at the left
// and the right.
func (a *arranger) placeHeading(d *side, indent float32) {
	const heightForHeading, headingHeight = 56, 17
	pad := a.padding(d)
	d.ring = d.rect.Inset(pad)
	d.ring.X -= pad - indent
	d.ring.W += 2 * (pad - indent)
	d.head = draw.Rect{}
	switch {
	case !a.partitioned(): // only labels and buttons below the discs need room
		d.ring.Y -= pad / 2
		d.ring.H += pad / 4
	case d.rect.H >= a.Pt(heightForHeading) && !a.in.Hidden.Roles():
		d.head = draw.Rect{X: d.ring.X + 2, Y: d.rect.Y + pad/2, W: d.ring.W - 2, H: a.Pt(headingHeight-1) + pad/2}
		d.ring.Y += a.Pt(headingHeight)
		d.ring.H -= a.Pt(headingHeight)
	}
}

// placeDeck takes the room for the cards of a side's clients from the left of its servers.
func (a *arranger) placeDeck(d *side) {
	const share, gapShare = 0.32, 0.08
	d.deck = deck{score: 1}
	if d.clients == 0 {
		return
	}
	column := draw.Rect{X: d.ring.X, Y: d.ring.Y + 2, W: d.ring.W * share, H: d.ring.H - 2}
	d.deck = a.deal(d.clients, column, false)
	d.deck.rect.Y += (column.H - d.deck.rect.H) / 2
	plane.CutLeft(&d.ring, d.deck.rect.W+d.ring.W*gapShare)
}

// chooseFormation sets the formation of a side, and returns the radius at which its servers have room. A whole
// cluster stays on a ring as long as that is legible.
func (a *arranger) chooseFormation(d *side, maxRadius float32) float32 {
	const legibleRadius, minGain = 14, 1.1
	d.formation = asRing
	onRing := a.fit(formations[d.servers][asRing], d.ring, maxRadius)
	if !a.partitioned() && d.servers != 2 && onRing >= a.Pt(legibleRadius) {
		return onRing
	}
	inRows := a.fit(formations[d.servers][asRows], d.ring, maxRadius)
	if inRows > onRing*minGain {
		d.formation = asRows
		return inRows
	}
	return onRing
}
