package stage

import (
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// Each client has a card, and the cards of one island, or of the shared clients,
// form a grid. With more clients, the cards get
// smaller in a few steps, from two lines of text down to a name. If even the smallest cards have no room, the last
// place of the grid shows the number of the remaining clients, such as "+12".

// cardGrid is a grid of cards of clients.
type cardGrid struct {
	rect         draw.Rect
	size         draw.Point // the width and the height of a card
	step         draw.Point // the distance from one card to the next
	clients      int        // the number of clients
	shown        int        // the number of clients that have a card
	columns      int
	aboveServers bool    // the grid is above the servers, and not beside them
	score        float32 // cardSize.score of its cards, or overflowScore
	buttonRoom   float32 // the free height below each card
}

// cardSize is a range of sizes of cards, at scale 1.
type cardSize struct {
	least, most draw.Point // X is the width, and Y the height
	gap         float32
	score       float32 // up to 1 for the largest cards; the layout of the islands prefers high scores
}

// cardSizes are the sizes of cards, from two lines of text down to a name.
var cardSizes = [...]cardSize{
	{least: draw.Point{X: 104, Y: 40}, most: draw.Point{X: 128, Y: 50}, gap: 6, score: 1},
	{least: draw.Point{X: 112, Y: 24}, most: draw.Point{X: 128, Y: 34}, gap: 4, score: 0.92},
	{least: draw.Point{X: 56, Y: 22}, most: draw.Point{X: 72, Y: 42}, gap: 4, score: 0.86},
	{least: draw.Point{X: 34, Y: 19}, most: draw.Point{X: 38, Y: 24}, gap: 3, score: 0.72},
}

// overflowScore is the score of a grid in which some clients have no card.
const overflowScore = 0.5

// cardDirection is the direction in which a grid of cards extends first.
type cardDirection uint8

const (
	asFewColumns cardDirection = iota // the grid has as few columns as possible
	asFewRows                         // the grid has as few rows as possible
)

// newCardGrid arranges n cards of the largest possible size in box.
func newCardGrid(style canvas.Style, n int, box draw.Rect, direction cardDirection) cardGrid {
	// A card takes at most maxWidthShare of the width of box. The space between two cards of a column may grow to
	// maxRowGaps usual gaps.
	const maxWidthShare, maxRowGaps = 0.74, 3
	if n == 0 {
		return cardGrid{}
	}

	horizontal := direction == asFewRows
	size, columns, rows := largestCardSize(style, n, box)
	grid := cardGrid{clients: n, shown: n, aboveServers: horizontal, score: size.score}
	switch {
	case columns*rows < n:
		grid.shown = columns*rows - 1 // the last place has the number of the remaining clients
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
	grid.size.X = max(min(style.Pt(size.most.X), (box.W+gap)/float32(columns)-gap, box.W*maxWidthShare), style.Pt(size.least.X))
	grid.size.Y = max(min(style.Pt(size.most.Y), (box.H+gap)/float32(rows)-gap), style.Pt(size.least.Y))
	grid.step = draw.Point{X: grid.size.X + gap, Y: grid.size.Y + gap}
	if !horizontal && rows > 1 { // a column spreads over its box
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

// largestCardSize returns the first of cardSizes at which n cards fit into box, or else the last. It also returns the
// numbers of columns and rows that have room, at least one each.
func largestCardSize(style canvas.Style, n int, box draw.Rect) (size *cardSize, columns, rows int) {
	for i := range cardSizes {
		size = &cardSizes[i]
		gap := style.Pt(size.gap)
		columns = int((box.W + gap) / (style.Pt(size.least.X) + gap))
		rows = int((box.H + gap) / (style.Pt(size.least.Y) + gap))
		if columns*rows >= n {
			break
		}
	}
	return size, max(columns, 1), max(rows, 1)
}

// card returns the rectangle of the i-th client. If the client has no card of its own, overflows is true, and r is
// the place that shows the number of such clients.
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

// spread centres the column of clients vertically, with room for buttons below each card. It does nothing
// unless the cards form a single column, and box is high enough.
func (grid *cardGrid) spread(style canvas.Style, box draw.Rect, buttonRoom float32) {
	step := grid.size.Y + buttonRoom + style.Pt(12)
	if grid.aboveServers || grid.columns != 1 || step*float32(grid.clients) > box.H {
		return
	}

	grid.step.Y = step
	grid.rect.Y = box.Y + (box.H-step*float32(grid.clients)+buttonRoom)/2
	grid.buttonRoom = buttonRoom
}
