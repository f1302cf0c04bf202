package plot

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// Tracks assigns intervals of time to rows, called tracks, so that the intervals in one track do not overlap. Each
// element is the end of the last interval in one track.
type Tracks []netsim.Time

// Add returns the index of the track for an interval. Of the tracks that are free at from, it takes the one whose
// last interval ended latest. If none is free, it adds a track.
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

// Bar is the bar of an operation.
type Bar struct {
	draw.Rect
	About  story.Subject // the explanation that a press on the bar opens
	Label  string
	Dashed bool // the operation has no result

	Fill, Line, Ink draw.Color // of the inside, the outline and the label
}

// MinLabelledBar is the least width of a bar with a label, at scale 1. DrawBar accepts 2 less, because it has
// narrowed the bar for a gap.
const MinLabelledBar = 40

// DrawBar draws the bar of an operation, with its label if that has room. It also adds the bar to p, so that the user
// can select it. Its small sizes and paddings are not scaled.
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

	// The user can select the bar anywhere along its middle line.
	y := b.Center().Y
	inset := min(r.W, r.H) / 2
	p.AddLine(b.About, draw.Point{X: r.X + inset, Y: y}, draw.Point{X: r.X + r.W - inset, Y: y}, r.H/2-2)

	// The label begins in the visible part of the bar. It reserves its place against other labels.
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
