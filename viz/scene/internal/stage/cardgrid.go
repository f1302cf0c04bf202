package stage

import (
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// cardGrid lays out the cards for one island's clients, or for the shared clients. As clients are added, the cards
// shrink in steps, from two lines of text down to just a name. If even the smallest cards don't fit, the last cell
// shows an overflow count, such as "+12".
type cardGrid struct {
	rect         draw.Rect
	size         draw.Point // card width and height
	step         draw.Point // the distance from one card to the next
	clients      int        // the number of clients
	shown        int        // the number of clients that have a card
	columns      int
	aboveServers bool    // above the servers rather than beside them
	score        float32 // the chosen cardSize.score, or overflowScore
	buttonSpace  float32 // the free height below each card
}

// cardSize is a range of unscaled card sizes.
type cardSize struct {
	minSize, maxSize draw.Point // width and height
	gap              float32
	score            float32 // 1 for the largest cards; island layout prefers high scores
}

// cardSizes runs from largest (two lines of text) to smallest (just a name).
var cardSizes = [...]cardSize{
	{minSize: draw.Point{X: 104, Y: 40}, maxSize: draw.Point{X: 128, Y: 50}, gap: 6, score: 1},
	{minSize: draw.Point{X: 112, Y: 24}, maxSize: draw.Point{X: 128, Y: 34}, gap: 4, score: 0.92},
	{minSize: draw.Point{X: 56, Y: 22}, maxSize: draw.Point{X: 72, Y: 42}, gap: 4, score: 0.86},
	{minSize: draw.Point{X: 34, Y: 19}, maxSize: draw.Point{X: 38, Y: 24}, gap: 3, score: 0.72},
}

// overflowScore is the score of a grid in which some clients have no card.
const overflowScore = 0.5

// cardDirection says which way a grid grows first.
type cardDirection uint8

const (
	asFewColumns cardDirection = iota // grow downwards
	asFewRows                         // grow sideways
)

// newCardGrid arranges n cards of the largest possible size in box.
func newCardGrid(style canvas.Style, n int, box draw.Rect, direction cardDirection) cardGrid {
	// A card takes at most maxWidthShare of box's width. The vertical gap between cards may stretch to maxRowGaps times
	// its normal size.
	const maxWidthShare, maxRowGaps = 0.74, 3
	if n == 0 {
		return cardGrid{}
	}

	horizontal := direction == asFewRows
	size, columns, rows := largestCardSize(style, n, box)
	grid := cardGrid{clients: n, shown: n, aboveServers: horizontal, score: size.score}
	switch {
	case columns*rows < n:
		grid.shown = columns*rows - 1 // the last cell shows the overflow count
		grid.score = overflowScore
	case horizontal: // take as few rows as possible, and fill them evenly
		rows = (n + columns - 1) / columns
		columns = (n + rows - 1) / rows
	default: // the same for the columns
		columns = (n + rows - 1) / rows
		rows = (n + columns - 1) / columns
	}
	grid.columns = columns

	gap := style.Pt(size.gap)
	grid.size.X = max(min(style.Pt(size.maxSize.X), (box.W+gap)/float32(columns)-gap, box.W*maxWidthShare), style.Pt(size.minSize.X))
	grid.size.Y = max(min(style.Pt(size.maxSize.Y), (box.H+gap)/float32(rows)-gap), style.Pt(size.minSize.Y))
	grid.step = draw.Point{X: grid.size.X + gap, Y: grid.size.Y + gap}
	if !horizontal && rows > 1 { // spread a column over the box's height
		grid.step.Y = max(min((box.H-grid.size.Y)/float32(rows-1), grid.size.Y+maxRowGaps*gap), grid.step.Y)
	}

	grid.rect = box
	grid.rect.W = grid.step.X*float32(columns) - gap
	grid.rect.H = grid.step.Y*float32(rows-1) + grid.size.Y
	if horizontal {
		grid.rect.X += (box.W - grid.rect.W) / 2
	}
	return grid
}

// largestCardSize returns the largest size at which n cards fit in box, falling back to the smallest. It also returns
// how many columns and rows fit, at least one of each.
func largestCardSize(style canvas.Style, n int, box draw.Rect) (size *cardSize, columns, rows int) {
	for i := range cardSizes {
		size = &cardSizes[i]
		gap := style.Pt(size.gap)
		columns = int((box.W + gap) / (style.Pt(size.minSize.X) + gap))
		rows = int((box.H + gap) / (style.Pt(size.minSize.Y) + gap))
		if columns*rows >= n {
			break
		}
	}
	return size, max(columns, 1), max(rows, 1)
}

// card returns the bounds of client i's card. If the client has no card of its own, overflows is true and r is the
// overflow count's cell.
func (grid *cardGrid) card(i int) (r draw.Rect, overflows bool) {
	place := min(i, grid.shown)
	r = draw.Rect{
		X: grid.rect.X + float32(place%grid.columns)*grid.step.X,
		Y: grid.rect.Y + float32(place/grid.columns)*grid.step.Y,
		W: grid.size.X,
		H: grid.size.Y,
	}
	return r, i >= grid.shown
}

// spread centres the cards vertically, leaving space for buttons below each. It does nothing unless the cards form a
// single column and box is tall enough.
func (grid *cardGrid) spread(style canvas.Style, box draw.Rect, buttonSpace float32) {
	step := grid.size.Y + buttonSpace + style.Pt(12)
	if grid.aboveServers || grid.columns != 1 || step*float32(grid.clients) > box.H {
		return
	}

	grid.step.Y = step
	grid.rect.Y = box.Y + (box.H-step*float32(grid.clients)+buttonSpace)/2
	grid.buttonSpace = buttonSpace
}
