package stage

import "raftarium/viz/draw"

// deck is a grid of cards of clients.
type deck struct {
	rect       draw.Rect
	size, step draw.Point // of a card, and from one to the next
	n, shown   int        // the numbers of clients and of those with a card
	columns    int
	row        bool    // it is above the servers, and not beside them
	score      float32 // of the form of its cards
	buttons    float32 // the free height below each card
}

// cardForm is a size of cards, at scale 1.
type cardForm struct {
	least, most draw.Point
	gap         float32
	score       float32 // its value in the choice of a division: see arranger.score
}

// cardForms are the sizes of cards, from two lines of text down to a name.
var cardForms = [...]cardForm{
	{least: draw.Point{X: 104, Y: 40}, most: draw.Point{X: 128, Y: 50}, gap: 6, score: 1},
	{least: draw.Point{X: 112, Y: 24}, most: draw.Point{X: 128, Y: 34}, gap: 4, score: 0.92},
	{least: draw.Point{X: 56, Y: 22}, most: draw.Point{X: 72, Y: 42}, gap: 4, score: 0.86},
	{least: draw.Point{X: 34, Y: 19}, most: draw.Point{X: 38, Y: 24}, gap: 3, score: 0.72},
}

// overflowScore is the score of a deck in which some clients have no card.
const overflowScore = 0.5

// deal arranges n cards of the largest possible form in box: in few rows, or else in few columns. If
// some clients have no room, the last place has their number.
func (a *arranger) deal(n int, box draw.Rect, row bool) deck {
	const maxWidthShare, maxRowGaps = 0.74, 3
	if n == 0 {
		return deck{}
	}
	form, columns, rows := a.largestForm(n, box)
	d := deck{n: n, shown: n, row: row, score: form.score}
	switch {
	case columns*rows < n:
		d.shown = columns*rows - 1
		d.score = overflowScore
	case row:
		rows = (n + columns - 1) / columns
		columns = (n + rows - 1) / rows
	default:
		columns = (n + rows - 1) / rows
		rows = (n + columns - 1) / columns
	}
	d.columns = columns

	gap := a.Pt(form.gap)
	d.size.X = max(min(a.Pt(form.most.X), (box.W+gap)/float32(columns)-gap, box.W*maxWidthShare), a.Pt(form.least.X))
	d.size.Y = max(min(a.Pt(form.most.Y), (box.H+gap)/float32(rows)-gap), a.Pt(form.least.Y))
	d.step = draw.Point{X: d.size.X + gap, Y: d.size.Y + gap}
	if !row && rows > 1 { // a column spreads over its box
		d.step.Y = max(min((box.H-d.size.Y)/float32(rows-1), d.size.Y+maxRowGaps*gap), d.step.Y)
	}

	d.rect = draw.Rect{X: box.X, Y: box.Y, W: d.step.X*float32(columns) - gap, H: d.step.Y*float32(rows-1) + d.size.Y}
	if row {
		d.rect.X += (box.W - d.rect.W) / 2
	}
	return d
}

// largestForm returns the first form of which n cards fit into box, or else the last. It also returns the numbers
// of columns and rows that have room, at least one each.
func (a *arranger) largestForm(n int, box draw.Rect) (form *cardForm, columns, rows int) {
	for i := range cardForms {
		form = &cardForms[i]
		gap := a.Pt(form.gap)
		columns = int((box.W + gap) / (a.Pt(form.least.X) + gap))
		rows = int((box.H + gap) / (a.Pt(form.least.Y) + gap))
		if columns*rows >= n {
			break
		}
	}
	return form, max(columns, 1), max(rows, 1)
}

// card returns the rectangle of the i-th client. counted reports that it has no card of its own.
func (d *deck) card(i int) (r draw.Rect, counted bool) {
	place := min(i, d.shown)
	r = draw.Rect{
		X: d.rect.X + float32(place%d.columns)*d.step.X,
		Y: d.rect.Y + float32(place/d.columns)*d.step.Y,
		W: d.size.X,
		H: d.size.Y,
	}
	return r, i >= d.shown
}
