package histories

import (
	"sort"
	"strconv"

	"raftarium/netsim"
	"raftarium/netsim/cluster/chart"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/viewtext"
	"raftarium/viz/text"
)

// This file draws the linearization, which is an order of the operations that explains all results. Each operation
// has a point within its bar at which it takes effect. Its rank is its position in the order, from 1. A row at the
// bottom shows the value that the key has between the points of the writes. Throughout, i is an index into
// Key.Calls.

// visibleOrder returns the part of the linearization in the window, with one more operation on each side.
func (h *historyPlot) visibleOrder() []int {
	if h.widthPerOperation < minWidthForPoints {
		return nil
	}
	order := h.Key.Order
	countUpTo := func(at netsim.Time) int {
		return sort.Search(len(order), func(k int) bool { return h.Key.Calls[order[k]].Point > at })
	}
	first := max(countUpTo(h.Window.From)-1, 0)
	end := min(countUpTo(h.Window.To)+1, len(order))
	return order[first:end]
}

// point returns the place at which an operation takes effect, on the lower edge of its bar.
func (h *historyPlot) point(i int) draw.Point {
	return draw.Point{X: h.plot.Edge(h.Key.Calls[i].Point), Y: h.y(h.calls[i].row) + h.barHeight/2 + h.Pt(2)}
}

// drawLinesToValues draws a line from each point down to the value of the key.
func (h *historyPlot) drawLinesToValues() {
	color := h.Theme.Accent.Fade(min(0.15+h.widthPerOperation/100, 0.6)) // dense lines are fainter
	bottom := h.plot.Area.Y + h.plot.Area.H
	for _, i := range h.visibleOrder() {
		at := h.point(i)
		h.List.Rect(draw.Rect{X: at.X - 0.6, Y: at.Y, W: 1.2, H: max(bottom-at.Y, 0)}, 0, color)
	}
}

// drawPoints draws the points of the order, with their numbers if those have room.
func (h *historyPlot) drawPoints() {
	const rowHeightForNumbers = 30
	numbered := h.widthPerOperation >= minWidthForNumbers && h.rowHeight >= h.Pt(rowHeightForNumbers)
	ends := make([][2]float32, len(h.rowClients)) // by row: see drawNumberedPoint
	for _, i := range h.visibleOrder() {
		if !h.Window.Contains(h.Key.Calls[i].Point) {
			continue
		}
		if numbered {
			h.drawNumberedPoint(i, &ends[h.calls[i].row])
		} else {
			h.List.Circle(h.point(i), h.Pt(3), h.Theme.Accent, 0, 0)
		}
	}
}

// drawNumberedPoint draws the number of an operation in one of the two lines below its row, or a dot if neither has
// room. ends has the right edge of the last number in each line.
func (h *historyPlot) drawNumberedPoint(i int, ends *[2]float32) {
	const roomForSecondLine = 68 // the least gap between the bars of two rows, at scale 1
	rank := strconv.Itoa(h.Key.Calls[i].Rank)
	at := h.point(i)
	at.Y += h.Pt(3)
	r := h.TextRect(at, h.Width(rank, draw.SansBold, canvas.Small)+h.Pt(9), canvas.Small+1, draw.Center)

	// A number that would overlap the previous one moves to the second line, if the row is high enough.
	line := 0
	if r.X < ends[line] && h.rowHeight >= h.barHeight+h.Pt(roomForSecondLine) {
		line++
		r.Y = r.Y + r.H + 1
		at.Y = at.Y + r.H + 1
	}
	if r.X < ends[line] {
		h.List.Circle(h.point(i), h.Pt(3), h.Theme.Accent, h.Theme.Background, 1)
		return
	}

	ends[line] = r.X + r.W
	h.List.Rect(r, r.H/2, h.Theme.Accent)
	h.Text(at, rank, draw.SansBold, canvas.Small, draw.Center, h.Theme.OnAccent)
	h.plot.AddLine(h.subjectOf(i), at, at, r.H/2) // a line of length 0 is a round target for the pointer
}

// drawValueRow draws the value that the key has between the points of the writes.
func (h *historyPlot) drawValueRow() {
	if h.widthPerOperation < minWidthForPoints {
		h.Text(h.values.Center(), "Zoom in to see the order.", draw.Sans, canvas.Small, draw.Center, h.Theme.Dim)
		return
	}

	order := h.visibleOrder()
	// Each write ends one box and begins the next. The first box shows the value from before the first operation in
	// order, and starts at time 0, which drawValue clips to the plot. Rank 0 stands for the initial value.
	var from netsim.Time
	rank := 0 // of the operation after which the value holds
	if len(order) > 0 {
		rank = h.Key.Calls[order[0]].Rank - 1
	}
	for _, i := range order {
		if c := &h.Key.Calls[i]; c.Writes() {
			h.drawValue(rank, from, c.Point)
			from, rank = c.Point, c.Rank
		}
	}
	h.drawValue(rank, from, h.knownUntil())
}

// drawValue draws the value after the operation of a rank, between two times.
func (h *historyPlot) drawValue(rank int, from, to netsim.Time) {
	const widthForText = 22
	x := h.plot.Edge(from)
	box := draw.Rect{X: x + 1, Y: h.values.Y, W: h.plot.Edge(to) - x - 2, H: h.values.H}.Intersect(h.values)
	if !box.Empty() {
		h.List.Rect(box, min(4, box.W/2), h.Theme.Background.Mix(h.Theme.Accent, 0.18))
	}
	if box.W < h.Pt(widthForText) {
		return
	}

	// Cut the start of a long value, because an Append changes the end.
	whole := chart.Quote([]byte(h.Key.ValueAfter(rank)))
	shown := whole
	for n := len(whole) - len(text.Ellipsis) - 1; n > 0 && h.Width(shown, draw.Sans, canvas.Small) > box.W-4; n-- {
		shown = viewtext.Tail(whole, n)
	}
	h.Text(box.Center(), shown, draw.Sans, canvas.Small, draw.Center, h.Theme.Text)
}
