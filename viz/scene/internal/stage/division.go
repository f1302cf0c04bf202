package stage

import "raftarium/viz/draw"

// No formula gives the best island layout for every window and partition, so this file tries many ways to divide the
// stage and picks the one with the largest servers and cards.

// division is one way to divide a box among the islands. The first island takes a strip at the top or left, and the
// others share the rest in a grid.
type division struct {
	share   float32 // the first island's fraction of the height or width
	columns int     // columns in the grid
	left    bool    // the first island is to the left of the others rather than above them
}

// arrangeIslands divides box among the islands, using the best-scoring division. It returns the server radius and the
// gap after the first island.
func arrangeIslands(islands []region, box draw.Rect, fitter *regionFitter, in *In) (radius, gap float32) {
	const (
		maxColumns                    = 6
		minShare, maxShare, shareStep = 0.2, 0.81, 0.04
		wideBox                       = 1.5 // aspect ratio above which two equal islands go side by side
		largestGap, gapShare          = 28, 0.06
	)
	gap = min(fitter.Pt(largestGap), box.H*gapShare)

	// Each attempt overwrites the islands, so the best division must be reapplied at the end. best.columns is 0 only
	// before the first attempt.
	var best division
	var bestScore float32
	for _, left := range [...]bool{false, true} {
		for columns := 1; columns <= min(len(islands)-1, maxColumns); columns++ {
			for share := float32(minShare); share < maxShare; share += shareStep {
				d := division{share: share, columns: columns, left: left}
				d.apply(islands, box, gap)
				score := d.score(islands, fitter.fit(islands), in.isCloseUp())
				if score > bestScore || best.columns == 0 {
					best, bestScore = d, score
				}
			}
		}
	}

	// Two equal islands get equal space when they have the whole window.
	twoEqual := len(islands) == 2 && islands[0].slots == islands[1].slots && islands[0].clients == islands[1].clients
	if twoEqual && in.Hidden.Logs() {
		best.share = 0.5
		best.left = best.left || box.W > wideBox*box.H
	}
	best.apply(islands, box, gap)
	return fitter.fit(islands), gap
}

// apply sets the islands' rectangles. gap is the distance between the first island and the others.
func (d division) apply(islands []region, box draw.Rect, gap float32) {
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
	islands[0].rect = first

	others := islands[1:]
	rows := (len(others) + d.columns - 1) / d.columns
	gridGap := gap / 2 // islandPainter.drawLines and linesAround rely on this ratio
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
}

// score rates a division's fitted islands by the size of their servers and cards. Higher is better. Among similar
// results, it favours giving the first island space in proportion to its number of servers.
func (d division) score(islands []region, radius float32, closeUp bool) float32 {
	const (
		sideBySide     = 0.85 // a penalty, because stacked islands are preferred
		islandOverhead = 0.3  // an island's heading and padding, measured in servers
		unfairness     = 0.1  // weight of the penalty for a disproportionate share
	)
	score := float32(1)
	if d.left {
		score = sideBySide
	}
	servers := 0
	for i := range islands {
		servers += islands[i].slots
		score *= islands[i].cards.score
	}

	firstWeight := float32(islands[0].slots) + islandOverhead
	fairShare := firstWeight / (float32(servers) + islandOverhead*float32(len(islands)))
	deviation := d.share - fairShare
	if closeUp { // a lesson's button needs space in the larger island
		deviation *= 3
	}
	return score * radius * (1 - unfairness*deviation*deviation)
}
