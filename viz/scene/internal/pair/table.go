package pair

import (
	"raftarium/netsim/cluster/chart"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/ui"
)

// This file draws the panel beside or below the two futures. Its first part names the first event that differs in
// each future, and its second part is the table of differences.go. The methods that take a pointer to a rectangle
// draw at its top, and then move it down, like a cursor.
//
// A side is 0 for future A or 1 for future B. d.in.First has the first event that differs, for each side. Its Event is
// 0 if that future has none.

// drawTable draws the first event that differs and the differences into r. It returns the bottom of its content.
func (d *pairPlot) drawTable(r draw.Rect) (bottom float32) {
	const (
		padding    = 14
		gap        = 24  // between the two parts
		wideTable  = 640 // its two parts have room side by side
		firstShare = 0.3 // of the width, for the first part
	)
	background := draw.Rect{X: r.X, Y: r.Y, W: r.W + 1, H: max(d.clip.Y+d.clip.H-r.Y, 0) + 1}
	d.List.Box(background, 0, d.Theme.Panel, d.Theme.Line, 1)
	r.X += padding
	r.Y += 12
	r.W -= 2 * padding

	if r.W < d.Pt(wideTable) {
		d.drawFirstEvents(&r)
		d.drawDifferences(&r)
		return r.Y
	}

	first := r
	first.W = r.W * firstShare
	r.X = r.X + first.W + gap
	r.W = r.W - first.W - gap
	d.drawFirstEvents(&first)
	d.drawDifferences(&r)
	return max(r.Y, first.Y)
}

// drawSentence writes a text at the top of r, and moves r below it.
func (d *pairPlot) drawSentence(r *draw.Rect, id, s string, font draw.Font, c draw.Color) {
	r.H = d.DrawWrapped(*r, s, font, canvas.Body, 3, c) + 6
	d.Tree.Add(ui.Node{ID: id, Role: ui.RoleText, Label: s, Rect: r.Intersect(d.clip)})
	r.Y += r.H
}

// drawFirstEvents describes the event with which each future continues after the last common one. It moves r below that.
func (d *pairPlot) drawFirstEvents(r *draw.Rect) {
	d.drawSentence(r, "pair/first", "First event that differs", draw.SansBold, d.Theme.Text)
	if d.in.First == [2]chart.Happening{} {
		status := "There is none so far."
		if d.in.Searching {
			status = "Searching…"
		}
		d.drawSentence(r, "pair/same", status, draw.Sans, d.Theme.Dim)
	}

	order := [2]int{0, 1} // of the sides, the earlier event first
	if d.isLater(0) {
		order = [2]int{1, 0}
	}
	for _, side := range order {
		if d.in.First[side].Event != 0 {
			d.drawFirstEvent(r, side)
		}
	}
	r.Y += 10
}

// isLater reports whether the first event of a side follows that of the other. At one instant, an action of the user or
// the scenario precedes any other event.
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

// drawFirstEvent writes the first event of a side, and moves r below it. The later event may also happen in the other
// future, so it is not presented as the difference.
func (d *pairPlot) drawFirstEvent(r *draw.Rect, side int) {
	h := d.in.First[side]
	t := d.Texts.Begin()
	color := d.Theme.Text
	if d.isLater(side) {
		t.Str(pairLetters[side]).Str(" lacks that event, and continues at ")
		color = d.Theme.Dim
	}
	line := t.Clock(h.At).Str(" · ").Str(h.Text).End()

	maxLines := max(int(4/d.Pt(1)), 2) // 4 at scale 1, and fewer for larger text
	d.drawBadge(side, draw.Point{X: r.X, Y: r.Y + d.Pt(8)})
	afterBadge := draw.Rect{X: r.X + d.Pt(badgeRoom), Y: r.Y, W: r.W - d.Pt(badgeRoom)}
	r.H = d.DrawWrapped(afterBadge, line, draw.Sans, canvas.Small, maxLines, color) + 8
	node := ui.Node{ID: "first", Label: "Future " + pairLetters[side], Value: line, Rect: *r}
	d.addNode(side, story.Subject{Event: h.Event}, node)
	r.Y += r.H
}
