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
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/plot"
)

// This file draws each operation as a bar from its invocation to its return. Throughout, i is the index of an
// operation in Key.Calls. If the history is not linearizable, Key.Proof lists the operations whose results
// contradict each other. Those are red, and all others are faint.
//
// h.calls[i] has the interval and the row of the same operation. An operation without a result ends after the end of
// any run, so its bar stops at knownUntil, the end of the history. plot.X converts a time to x. plot.Edge does the
// same but stays near the plot, so it suits the ends of long shapes.

// barRect returns the rectangle of an operation's bar.
func (h *historyPlot) barRect(i int) draw.Rect {
	c := &h.calls[i]
	x := h.plot.Edge(c.from)
	return draw.Rect{X: x, Y: h.y(c.row) - h.barHeight/2, W: h.plot.Edge(min(c.to, h.knownUntil())) - x, H: h.barHeight}
}

// subjectOf identifies an operation for the explanation that a press on it opens.
func (h *historyPlot) subjectOf(i int) story.Subject {
	// Seq is 0 if the client has not sent a request for the operation. Such an operation gets the number 1.
	return story.Subject{Client: h.Key.Calls[i].Client(), Seq: max(h.Key.Seq(i), 1)}
}

// label returns an operation with its result.
func (h *historyPlot) label(i int) string {
	o := h.Key.Operation(i)
	outcome := facts.Outcome(h.View, o.Client, h.Key.Seq(i))
	t := h.Texts.Begin()
	switch {
	case o.Op.Kind == kv.Get && !o.Pending:
		return t.Str("get → ").Str(chart.Quote([]byte(o.ResultTail))).Str(outcome).End()
	case o.Op.Kind == kv.CompareAndSwap && !o.Pending:
		return t.ShortOp(&o.Op).Str(" ").Str(cluster.SwapResult(o.Swapped)).End()
	}
	return t.ShortOp(&o.Op).Str(outcome).End()
}

// drawBars draws the operations, and those of the proof above the others.
func (h *historyPlot) drawBars() {
	if h.widthPerOperation < minWidthForBars {
		h.drawMergedBars()
	} else {
		for _, i := range h.visible {
			if !slices.Contains(h.Key.Proof, i) {
				h.drawBar(i)
			}
		}
	}

	h.drawPrecedence()
	for _, i := range h.Key.Proof {
		if _, shown := slices.BinarySearch(h.visible, i); shown {
			h.drawBar(i)
		}
	}
}

// drawMergedBars replaces bars that would be too thin to see with a bar chart. It divides each row into columns,
// and the height of a column shows how many operations begin in it.
func (h *historyPlot) drawMergedBars() {
	const (
		minWidth      = 6    // of a column, in points
		maxRectangles = 1500 // in all rows together, which limits the cost of a frame
	)
	columns := max(min(int(h.plot.Area.W/minWidth), maxRectangles/len(h.rowClients)), 1)
	// The columns begin at multiples of their width, so an operation stays in its column while the window moves. The
	// added nanosecond keeps the width above 0. first is the number of the column in which the window begins.
	width := h.Window.Length()/netsim.Time(columns) + 1 // of a column, as a length of time
	first := h.Window.From / width
	perRow := columns + 1 // the window begins within a column

	counts := make([]int, perRow*len(h.rowClients))
	for _, i := range h.visible {
		// An operation that began before the window counts in the first column.
		column := int(max(h.calls[i].from/width-first, 0))
		counts[h.calls[i].row*perRow+column]++
	}

	highest := slices.Max(counts)
	for k, n := range counts {
		if n == 0 {
			continue
		}
		at := (first + netsim.Time(k%perRow)) * width
		x := h.plot.X(at)
		height := h.barHeight * float32(n) / float32(highest)
		h.List.Rect(draw.Rect{X: x, Y: h.y(k/perRow) - height/2, W: h.plot.X(at+width) - x - 1, H: height}, 0, h.Theme.Down)
	}
}

// drawBar draws the bar of an operation, with its label if that has room. A read is hollow, and a write is filled.
func (h *historyPlot) drawBar(i int) {
	inProof := slices.Contains(h.Key.Proof, i)
	th := h.Theme
	o := h.Key.Operation(i)
	b := plot.Bar{
		Rect:   h.barRect(i),
		About:  h.subjectOf(i),
		Dashed: o.Pending,
		Fill:   th.Raised.Mix(th.Dim, 0.18),
		Line:   th.Dim,
		Ink:    th.Text,
	}

	ofOtherClient := h.Client != 0 && h.Client != o.Client
	faint := h.Key.Proof != nil || ofOtherClient
	switch {
	case inProof:
		b.Fill = th.Background.Mix(th.Danger, 0.2)
		b.Line = th.Danger
	case faint:
		b.Fill = th.Raised
		b.Line = th.Down
		b.Ink = th.Dim
	case !h.Key.Calls[i].Writes():
		b.Fill = th.Background
	}

	if b.About == h.Hover || b.About == h.Open { // the pointer is on it, or its explanation is open
		b.Line = th.Text
	}

	// An operation of the proof always has a label. Any other has one if the plot has few operations or its own bar is
	// wide. A label that is too long may move above its bar, but not that of a faint bar.
	const labelRoom = 30 // the least gap between the bars of two rows for such a label, at scale 1
	roomy := h.widthPerOperation >= minWidthForNumbers
	if inProof || roomy || b.W >= h.Pt(plot.MinLabelledBar) {
		b.Label = h.label(i)
		hasRoomAbove := roomy && !faint && h.rowHeight >= h.barHeight+h.Pt(labelRoom)
		if inProof || hasRoomAbove {
			h.moveLabelAbove(&b)
		}
	}
	h.DrawBar(h.plot, &b)
}

// moveLabelAbove writes a label that is too long for its bar above it, if that place is free.
func (h *historyPlot) moveLabelAbove(b *plot.Bar) {
	visible := b.Intersect(h.plot.Area)
	if h.Width(b.Label, draw.Sans, canvas.Small)+10 <= visible.W {
		return
	}
	if h.DrawLabel(h.plot, draw.Point{X: visible.Center().X, Y: b.Y - h.Pt(9)}, b.Label, draw.Sans, b.Ink) {
		b.Label = "" // so that DrawBar does not write it again
	}
}

// drawPrecedence draws a dashed line from each operation of the proof to the next, if the first returned before
// the second began. Every linearization must keep that order.
func (h *historyPlot) drawPrecedence() {
	const shortestNamedGap = 100 * time.Microsecond
	for k := 1; k < len(h.Key.Proof); k++ {
		first, second := h.Key.Proof[k-1], h.Key.Proof[k]
		if !h.Key.Calls[first].Precedes(&h.Key.Calls[second]) {
			continue
		}
		a, b := h.calls[first], h.calls[second]
		from := draw.Point{X: h.plot.Edge(a.to), Y: h.y(a.row)}
		to := draw.Point{X: h.plot.Edge(b.from), Y: h.y(b.row)}
		h.List.DashedLine(h.Theme.Danger, 1.5, 4, 4, from, draw.Point{X: from.X, Y: to.Y}, to)

		inWindow := b.from >= h.Window.From && a.to <= h.Window.To
		if inWindow && b.from.Sub(a.to) >= shortestNamedGap {
			label := h.Texts.Begin().Str("begins ").Duration(shownGap(a.to, b.from)).Str(" later").End()
			below := draw.Point{X: (from.X + to.X) / 2, Y: to.Y + h.barHeight/2 + h.Pt(9)}
			h.DrawLabel(h.plot, below, label, draw.Sans, h.Theme.Danger)
		}
	}
}

// shownGap returns the time between two instants, for a label. From 10 ms on, it first truncates both to whole
// milliseconds, so that the gap equals the difference of the times that the user reads in the heading.
func shownGap(from, to netsim.Time) time.Duration {
	if gap := to.Sub(from); gap < 10*time.Millisecond {
		return gap
	}
	return to.Duration().Truncate(time.Millisecond) - from.Duration().Truncate(time.Millisecond)
}
