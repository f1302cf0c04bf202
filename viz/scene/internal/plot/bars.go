package plot

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// Tracks packs time intervals into rows, called tracks, so that intervals in the same track don't overlap. Each element
// is the end time of a track's last interval.
type Tracks []netsim.Time

// Add assigns an interval to a track and returns the track's index. It picks the track that became free most recently,
// or adds one if none is free at from.
func (t *Tracks) Add(from, to netsim.Time) int {
	best := -1
	for i, end := range *t {
		if end > from {
			continue
		}
		if best < 0 || end > (*t)[best] {
			best = i
		}
	}
	if best < 0 {
		best = len(*t)
		*t = append(*t, 0)
	}
	(*t)[best] = to
	return best
}

// Bar describes how to draw one operation.
type Bar struct {
	draw.Rect
	About  story.Subject // the explanation to open on click
	Label  string
	Dashed bool // the operation has no result

	Fill, Line, Ink draw.Color // background, outline and label colours
}

// MinLabelledBar is the minimum unscaled width of a labelled bar. DrawBar accepts 2 less, to allow for the gap that it
// trims off.
const MinLabelledBar = 40

// DrawBar draws b, with its label if that fits, and adds it to p as a target. Its small sizes and paddings aren't
// scaled.
func (pl *Plotter) DrawBar(p *Plot, b *Bar) {
	const minOutlinedWidth, minOutlinedHeight = 9, 6
	r := b.Rect
	r.W = max(r.W-1.5, 1) // leave a gap before the next bar
	switch {
	case r.W < minOutlinedWidth || r.H < minOutlinedHeight:
		pl.List.Rect(r, 0, b.Line.Mix(b.Fill, 0.3))
	case b.Dashed:
		pl.List.DashedBox(r, 4, b.Fill, b.Line, 1.25, 5, 3)
	default:
		pl.List.Box(r, 4, b.Fill, b.Line, 1.25)
	}

	// The user can select the bar anywhere along its centre line.
	y := b.Center().Y
	inset := min(r.W, r.H) / 2
	p.AddLine(b.About, draw.Point{X: r.X + inset, Y: y}, draw.Point{X: r.X + r.W - inset, Y: y}, r.H/2-2)

	// Start the label in the visible part of the bar, and reserve its space so that other labels avoid it.
	r.W = r.Intersect(p.Area).W
	r.X = max(r.X, p.Area.X)
	if r.H < pl.Pt(canvas.Small) || r.W < pl.Pt(MinLabelledBar-2) {
		return
	}
	label := pl.Fit(b.Label, draw.Sans, canvas.Small, r.W-8)
	pl.Text(draw.Point{X: r.X + 5, Y: y}, label, draw.Sans, canvas.Small, draw.Left, b.Ink)
	r.W = pl.Width(label, draw.Sans, canvas.Small) + 8
	pl.Reserve(r)
}
