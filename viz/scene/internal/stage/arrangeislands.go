package stage

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
)

// In a partition, each side of the network gets an island: a rectangle with a heading, its clients' cards at the
// left, and its servers. No formula gives the best rectangles for every window and every partition. So this file
// tries many ways to divide the stage, scores each by the size of its servers and cards, and takes the best.
//
// A side is a group of servers that the partition separates from the others. Without islands, a.sides has one side with
// all servers, and a.partitioned reports false. arrangeWithinSides and the methods after it serve that case too.

// division is a way to divide a box among the sides. The first island takes a share of the top or the left, and
// the others share the rest in a grid.
type division struct {
	share   float32 // the first island's part of the height or the width, from 0 to 1
	columns int     // the number of columns of the grid
	left    bool    // the first island is at the left of the others, and not above them
}

// arrangeIslands divides box among the sides. It chooses the division with the largest servers and cards.
func (a *arranger) arrangeIslands(box draw.Rect, maxRadius float32) {
	const (
		maxColumns                    = 6
		minShare, maxShare, shareStep = 0.2, 0.81, 0.04
		wideBox                       = 1.5 // the ratio of width to height from which two equal islands are side by side
	)

	// divide writes its result into a.sides and a.Radius, where score reads it. So each try overwrites the last one,
	// and the best division must be applied again at the end. best.columns is 0 only before the first try.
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

	// Two equal islands get equal room while they have the whole window.
	if a.hasTwoEqualIslands() && a.in.Hidden.Logs() {
		best.share = 0.5
		best.left = best.left || box.W > wideBox*box.H
	}
	a.divide(box, best, maxRadius)
}

// hasTwoEqualIslands reports whether there are two islands with equal numbers of servers and clients.
func (g *Geometry) hasTwoEqualIslands() bool {
	return len(g.sides) == 2 && g.sides[0].servers == g.sides[1].servers && g.sides[0].clients == g.sides[1].clients
}

// divide sets the rectangles of the sides and the radius of the servers.
func (a *arranger) divide(box draw.Rect, d division, maxRadius float32) {
	const largestGap, gapShare = 28, 0.06
	gap := min(a.Pt(largestGap), box.H*gapShare)
	a.islandGap = gap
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
	gridGap := gap / 2 // drawPartitionLines and linesAround rely on this ratio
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
	a.Radius = a.arrangeWithinSides(maxRadius)
}

// score rates the result of a division by the size of its servers and cards. Call divide with d first. Higher is
// better. Among similar results, it prefers the one in which the first island's share is closest to its share of the
// servers.
func (a *arranger) score(d division) float32 {
	const (
		sideBySide     = 0.85 // islands above each other are preferred
		islandOverhead = 0.3  // the room of an island's heading and padding, in servers
		unfairness     = 0.1  // the weight of a share that does not match the number of servers
	)
	score := float32(1)
	if d.left {
		score = sideBySide
	}
	for i := range a.sides {
		score *= a.sides[i].cards.score
	}

	firstWeight := float32(a.sides[0].servers) + islandOverhead
	fairShare := firstWeight / (float32(len(a.servers)) + islandOverhead*float32(len(a.sides)))
	deviation := d.share - fairShare
	if a.in.isCloseUp() { // a lesson's button needs room in the larger island
		deviation *= 3
	}
	return score * a.Radius * (1 - unfairness*deviation*deviation)
}

// arrangeWithinSides divides the rectangle of each side among its heading, its clients and its servers. It
// returns the largest radius, up to maxRadius, at which all servers have room.
func (a *arranger) arrangeWithinSides(maxRadius float32) float32 {
	indent := a.padding(&a.sides[0]) // the same on all islands, so that their headings and cards align
	for i := range a.sides {
		indent = min(indent, a.padding(&a.sides[i]))
	}

	// placeHeading resets a side's serverArea, placeCards narrows it, and chooseFormation fits the servers into the
	// rest. All sides use the smallest radius.
	radius := maxRadius
	for i := range a.sides {
		s := &a.sides[i]
		a.placeHeading(s, indent)
		a.placeCards(s)
		radius = min(radius, a.chooseFormation(s, maxRadius))
	}
	return radius
}

// padding returns the free space at the edges of a side.
func (a *arranger) padding(s *side) float32 {
	const largest, share = 14, 0.07
	return min(a.Pt(largest), s.rect.H*share, s.rect.W*share)
}

// placeHeading sets the rectangle of a side's heading, and leaves the rest to its servers. A low island has no
// heading. indent is the padding at the left and the right.
func (a *arranger) placeHeading(s *side, indent float32) {
	const heightForHeading, headingHeight = 56, 17
	pad := a.padding(s)
	s.serverArea = s.rect.Inset(pad)
	s.serverArea.X -= pad - indent
	s.serverArea.W += 2 * (pad - indent)

	s.headingRect = draw.Rect{}
	switch {
	case !a.partitioned(): // only labels and buttons below the discs need room
		s.serverArea.Y -= pad / 2
		s.serverArea.H += pad / 4
	case s.rect.H >= a.Pt(heightForHeading) && !a.in.Hidden.Roles():
		s.headingRect = draw.Rect{
			X: s.serverArea.X + 2,
			Y: s.rect.Y + pad/2,
			W: s.serverArea.W - 2,
			H: a.Pt(headingHeight-1) + pad/2,
		}
		s.serverArea.Y += a.Pt(headingHeight)
		s.serverArea.H -= a.Pt(headingHeight)
	}
}

// placeCards takes the room for the cards of a side's clients from the left of its servers.
func (a *arranger) placeCards(s *side) {
	const share, gapShare = 0.32, 0.08
	s.cards = cardGrid{score: 1} // a side without clients does not lower the score
	if s.clients == 0 {
		return
	}

	column := draw.Rect{X: s.serverArea.X, Y: s.serverArea.Y + 2, W: s.serverArea.W * share, H: s.serverArea.H - 2}
	s.cards = a.arrangeCards(s.clients, column, inColumns)
	s.cards.rect.Y += (column.H - s.cards.rect.H) / 2
	plane.CutLeft(&s.serverArea, s.cards.rect.W+s.serverArea.W*gapShare)
}

// chooseFormation sets the formation of a side, and returns the radius at which its servers have room. A whole
// cluster stays on a ring as long as that is legible.
func (a *arranger) chooseFormation(s *side, maxRadius float32) float32 {
	const legibleRadius = 14
	const minGain = 1.1 // two rows replace the ring only if their servers are larger by this factor
	s.formation = asRing
	onRing := a.largestRadius(formations[s.servers][asRing], s.serverArea, maxRadius)
	// Two servers always try both formations, which are a row and a column for them.
	if !a.partitioned() && s.servers != 2 && onRing >= a.Pt(legibleRadius) {
		return onRing
	}

	onRows := a.largestRadius(formations[s.servers][asRows], s.serverArea, maxRadius)
	if onRows > onRing*minGain {
		s.formation = asRows
		return onRows
	}
	return onRing
}
