package pair

import (
	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/ui"
)

// table draws the first event that differs and the differences into r. It returns the bottom of its content.
func (d *pairPlot) table(r draw.Rect) (bottom float32) {
	const (
		padding, gap = 14, 24
		wideTable    = 640 // its two parts have room side by side
		firstShare   = 0.3
	)
	ground := draw.Rect{X: r.X, Y: r.Y, W: r.W + 1, H: max(d.clip.Y+d.clip.H-r.Y, 0) + 1}
	d.List.Box(ground, 0, d.Theme.Panel, d.Theme.Line, 1)
	r.X += padding
	r.Y += 12
	r.W -= 2 * padding

	if r.W < d.Pt(wideTable) {
		d.parting(&r)
		d.differences(&r)
		return r.Y
	}
	first := r
	first.W = r.W * firstShare
	r.X = r.X + first.W + gap
	r.W = r.W - first.W - gap
	d.parting(&first)
	d.differences(&r)
	return max(r.Y, first.Y)
}

// sentence writes a text at the top of r, and moves r below it.
func (d *pairPlot) sentence(r *draw.Rect, id, s string, font draw.Font, c draw.Color) {
	r.H = d.Wrapped(*r, s, font, canvas.Body, 3, c) + 6
	d.Tree.Add(ui.Node{ID: id, Role: ui.RoleText, Label: s, Rect: r.Intersect(d.clip)})
	r.Y += r.H
}

// parting describes the event with which each future continues after the last common one. It moves r below that.
func (d *pairPlot) parting(r *draw.Rect) {
	d.sentence(r, "pair/first", "First event that differs", draw.SansBold, d.Theme.Text)
	switch {
	case d.in.First != [2]chart.Happening{}:
	case d.in.Searching:
		d.sentence(r, "pair/same", "Searching…", draw.Sans, d.Theme.Dim)
	default:
		d.sentence(r, "pair/same", "There is none so far.", draw.Sans, d.Theme.Dim)
	}
	order := [2]int{0, 1}
	if d.isLater(0) {
		order = [2]int{1, 0}
	}
	for _, side := range order {
		if d.in.First[side].Event != 0 {
			d.firstEvent(r, side)
		}
	}
	r.Y += 10
}

// isLater reports whether the first event of a side follows that of the other. At one instant, an action is first.
func (d *pairPlot) isLater(side int) bool {
	own, other := d.in.First[side], d.in.First[1-side]
	switch {
	case other.Event == 0:
		return false
	case other.At == own.At:
		return other.Action && !own.Action
	}
	return other.At < own.At
}

// firstEvent writes the first event of a side, and moves r below it. The later event may also happen in the other
// future, so it is not presented as the difference.
func (d *pairPlot) firstEvent(r *draw.Rect, side int) {
	h := d.in.First[side]
	t := d.Texts.Begin()
	color := d.Theme.Text
	if d.isLater(side) {
		t.Str("Not here. Next: ")
		color = d.Theme.Dim
	}
	line := t.Clock(h.At).Str(" · ").Str(h.Text).End()

	maxLines := max(int(4/d.Pt(1)), 2) // large text has fewer
	d.badge(side, draw.Point{X: r.X, Y: r.Y + d.Pt(8)})
	r.H = d.Wrapped(draw.Rect{X: r.X + d.Pt(badgeRoom), Y: r.Y, W: r.W - d.Pt(badgeRoom)}, line, draw.Sans, canvas.Small, maxLines, color) + 8
	d.node(side, story.Subject{Event: h.Event}, ui.Node{ID: "first", Label: "Future " + pairLetters[side], Value: line, Rect: *r})
	r.Y += r.H
}
