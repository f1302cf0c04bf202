package histories

import (
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/internal/known"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/plot"
)

func (h *historyPlot) rect(i int) draw.Rect {
	c := &h.calls[i]
	x := h.p.Edge(c.from)
	return draw.Rect{X: x, Y: h.y(c.row) - h.high/2, W: h.p.Edge(min(c.to, h.known())) - x, H: h.high}
}

func (h *historyPlot) about(i int) story.Subject {
	return story.Subject{Client: h.Key.Calls[i].Client(), Seq: max(h.Key.Seq(i), 1)}
}

// label returns an operation with its result.
func (h *historyPlot) label(i int) string {
	o := h.Key.Operation(i)
	outcome := known.Outcome(h.View, o.Client, h.Key.Seq(i))
	t := h.Texts.Begin()
	switch {
	case o.Op.Kind == kv.Get && !o.Pending:
		return t.Str("get → ").Str(chart.Quote([]byte(o.ResultTail))).Str(outcome).End()
	case o.Op.Kind == kv.CompareAndSwap && !o.Pending:
		return t.ShortOp(&o.Op).Str(" ").Str(cluster.SwapResult(o.Swapped)).End()
	}
	return t.ShortOp(&o.Op).Str(outcome).End()
}

// bars draws the operations, and those of the proof above the others.
func (h *historyPlot) bars() {
	if h.room < roomBars {
		h.mergedBars()
	}
	for _, i := range h.visible {
		if h.room >= roomBars && !slices.Contains(h.Key.Proof, i) {
			h.bar(i, false)
		}
	}
	h.precedence()
	for _, i := range h.Key.Proof {
		if _, shown := slices.BinarySearch(h.visible, i); shown {
			h.bar(i, true)
		}
	}
}

// mergedBars draws the number of operations that begin in each column of a row.
func (h *historyPlot) mergedBars() {
	const minWidth, maxRectangles = 6, 1500
	columns := max(min(int(h.p.Area.W/minWidth), maxRectangles/len(h.owners)), 1)
	width := h.Window.Length()/netsim.Time(columns) + 1
	first := h.Window.From / width
	perRow := columns + 1 // the window begins within a column

	counts := make([]int, perRow*len(h.owners))
	for _, i := range h.visible {
		column := int(max(h.calls[i].from/width-first, 0))
		counts[h.calls[i].row*perRow+column]++
	}
	highest := slices.Max(counts)
	for k, n := range counts {
		if n == 0 {
			continue
		}
		at := (first + netsim.Time(k%perRow)) * width
		x := h.p.X(at)
		height := h.high * float32(n) / float32(highest)
		h.List.Rect(draw.Rect{X: x, Y: h.y(k/perRow) - height/2, W: h.p.X(at+width) - x - 1, H: height}, 0, h.Theme.Down)
	}
}

// bar draws an operation. proves means that it is part of the contradiction.
func (h *historyPlot) bar(i int, proves bool) {
	th := h.Theme
	o := h.Key.Operation(i)
	b := plot.Bar{Rect: h.rect(i), About: h.about(i), Open: o.Pending, Fill: th.Raised.Mix(th.Dim, 0.18), Line: th.Dim, Ink: th.Text}
	ofOtherClient := h.Client != 0 && h.Client != o.Client
	faint := h.Key.Proof != nil || ofOtherClient
	switch {
	case proves:
		b.Fill = th.Background.Mix(th.Danger, 0.2)
		b.Line = th.Danger
	case faint:
		b.Fill = th.Raised
		b.Line = th.Down
		b.Ink = th.Dim
	case !h.Key.Calls[i].Writes():
		b.Fill = th.Background
	}
	if b.About == h.Hover || b.About == h.Open {
		b.Line = th.Text
	}

	const labelRoom = 30 // between two rows
	roomy := h.room >= roomNumbers
	if proves || roomy || b.W >= h.Pt(plot.MinLabelledBar) {
		b.Label = h.label(i)
		hasRoomAbove := roomy && !faint && h.pitch >= h.high+h.Pt(labelRoom)
		if proves || hasRoomAbove {
			h.moveLabelAbove(&b)
		}
	}
	h.DrawBar(h.p, &b)
}

// moveLabelAbove writes a label that is too long for its bar above it, if that place is free.
func (h *historyPlot) moveLabelAbove(b *plot.Bar) {
	visible := b.Intersect(h.p.Area)
	if h.Width(b.Label, draw.Sans, canvas.Small)+10 <= visible.W {
		return
	}
	if h.Label(h.p, draw.Point{X: visible.Center().X, Y: b.Y - h.Pt(9)}, b.Label, draw.Sans, b.Ink) {
		b.Label = ""
	}
}

// precedence joins each operation of the proof with the next, if it returned before that one began.
func (h *historyPlot) precedence() {
	const shortestNamedGap = 100 * time.Microsecond
	for k := 1; k < len(h.Key.Proof); k++ {
		first, second := h.Key.Proof[k-1], h.Key.Proof[k]
		if !h.Key.Calls[first].Precedes(&h.Key.Calls[second]) {
			continue
		}
		a, b := h.calls[first], h.calls[second]
		from := draw.Point{X: h.p.Edge(a.to), Y: h.y(a.row)}
		to := draw.Point{X: h.p.Edge(b.from), Y: h.y(b.row)}
		h.List.DashedLine(h.Theme.Danger, 1.5, 4, 4, from, draw.Point{X: from.X, Y: to.Y}, to)

		inWindow := b.from >= h.Window.From && a.to <= h.Window.To
		if inWindow && b.from.Sub(a.to) >= shortestNamedGap {
			label := h.Texts.Begin().Str("begins ").Duration(shownGap(a.to, b.from)).Str(" later").End()
			h.Label(h.p, draw.Point{X: (from.X + to.X) / 2, Y: to.Y + h.high/2 + h.Pt(9)}, label, draw.Sans, h.Theme.Danger)
		}
	}
}

// shownGap returns the time between two instants. A gap that is written in whole milliseconds agrees with the
// times in the heading.
func shownGap(from, to netsim.Time) time.Duration {
	if gap := to.Sub(from); gap < 10*time.Millisecond {
		return gap
	}
	return to.Duration().Truncate(time.Millisecond) - from.Duration().Truncate(time.Millisecond)
}
