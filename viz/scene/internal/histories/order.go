package histories

import (
	"sort"
	"strconv"

	"raftarium/netsim"
	"raftarium/netsim/cluster/chart"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/words"
	"raftarium/viz/text"
)

// This file draws the linearization: a numbered point for each operation, and the values between the points.

// ordered returns the part of the linearization in the window, with one more operation on each side.
func (h *historyPlot) ordered() []int {
	if h.room < roomPoints {
		return nil
	}
	order := h.Key.Order
	count := func(at netsim.Time) int {
		return sort.Search(len(order), func(k int) bool { return h.Key.Calls[order[k]].Point > at })
	}
	return order[max(count(h.Window.From)-1, 0):min(count(h.Window.To)+1, len(order))]
}

// point returns the place at which an operation takes effect, on the lower edge of its bar.
func (h *historyPlot) point(i int) draw.Point {
	return draw.Point{X: h.p.Edge(h.Key.Calls[i].Point), Y: h.y(h.calls[i].row) + h.high/2 + h.Pt(2)}
}

// thread draws a line from each point down to the value of the key.
func (h *historyPlot) thread() {
	for _, i := range h.ordered() {
		at := h.point(i)
		h.List.Rect(draw.Rect{X: at.X - 0.6, Y: at.Y, W: 1.2, H: max(h.p.Area.Y+h.p.Area.H-at.Y, 0)}, 0, h.Theme.Accent.Fade(min(0.15+h.room/100, 0.6)))
	}
}

// points draws the points of the order, with their numbers if those have room.
func (h *historyPlot) points() {
	const pitchForNumbers = 30
	numbered := h.room >= roomNumbers && h.pitch >= h.Pt(pitchForNumbers)
	ends := make([][2]float32, len(h.owners))
	for _, i := range h.ordered() {
		switch {
		case !h.Window.Contains(h.Key.Calls[i].Point):
		case numbered:
			h.numberedPoint(i, &ends[h.calls[i].row])
		default:
			h.List.Circle(h.point(i), h.Pt(3), h.Theme.Accent, 0, 0)
		}
	}
}

// numberedPoint draws the number of an operation in one of the two lines below its row, or a dot if neither has
// room. ends has the right edge of the last number in each line.
func (h *historyPlot) numberedPoint(i int, ends *[2]float32) {
	const roomForSecondLine = 68
	rank := strconv.Itoa(h.Key.Calls[i].Rank)
	at := h.point(i)
	at.Y += h.Pt(3)
	r := h.TextRect(at, h.Width(rank, draw.SansBold, canvas.Small)+h.Pt(9), canvas.Small+1, draw.Center)
	line := 0
	if r.X < ends[line] && h.pitch >= h.high+h.Pt(roomForSecondLine) {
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
	h.p.AddLine(h.about(i), at, at, r.H/2)
}

// valueRow draws the value that the key has between the points of the writes.
func (h *historyPlot) valueRow() {
	if h.room < roomPoints {
		h.Text(h.values.Center(), "Zoom in to see the order.", draw.Sans, canvas.Small, draw.Center, h.Theme.Dim)
		return
	}
	order := h.ordered()
	var from netsim.Time
	rank := 0 // of the operation after which the value holds
	if len(order) > 0 {
		rank = h.Key.Calls[order[0]].Rank - 1
	}
	for _, i := range order {
		if c := &h.Key.Calls[i]; c.Writes() {
			h.value(rank, from, c.Point)
			from, rank = c.Point, c.Rank
		}
	}
	h.value(rank, from, h.known())
}

// value draws the value after the operation of a rank, between two times.
func (h *historyPlot) value(rank int, from, to netsim.Time) {
	const widthForText = 22
	x := h.p.Edge(from)
	box := draw.Rect{X: x + 1, Y: h.values.Y, W: h.p.Edge(to) - x - 2, H: h.values.H}.Intersect(h.values)
	if !box.Empty() {
		h.List.Rect(box, min(4, box.W/2), h.Theme.Background.Mix(h.Theme.Accent, 0.18))
	}
	if box.W < h.Pt(widthForText) {
		return
	}
	whole := chart.Quote([]byte(h.Key.ValueAfter(rank)))
	shown := whole
	for n := len(whole) - len(text.Ellipsis) - 1; n > 0 && h.Width(shown, draw.Sans, canvas.Small) > box.W-4; n-- {
		shown = words.Tail(whole, n)
	}
	h.Text(box.Center(), shown, draw.Sans, canvas.Small, draw.Center, h.Theme.Text)
}
