package stage

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/canvas"
)

// The user can cut links with two gestures. A slice is a line across the links to cut, and a lasso is a loop around the
// servers to separate. This file draws their previews over the stage while the user drags.

// DrawSlice draws a drag across the stage, along with all working links. Links that it would cut are red.
func DrawSlice(cv *canvas.Canvas, v *cluster.View, g *Geometry, line []draw.Point) {
	var cuts facts.CutTable
	cuts.Fill(v)
	crossed := g.CrossedLinks(line)
	faint := cv.Theme.Dim.Fade(min(3/float32(len(g.servers)), 0.6)) // the more links there are, the fainter they are

	cv.List.Clip(g.Area)
	for i, s := range g.servers {
		for _, other := range g.servers[i+1:] {
			if cuts.CutBothWays(s.id, other.id) {
				continue
			}
			from, to := g.linkEnds(s.at, other.at)
			// CrossedLinks also lists each pair in the order of g.servers.
			if slices.Contains(crossed, [2]raft.ID{s.id, other.id}) {
				cv.List.Line(cv.Theme.Danger.Fade(0.8), 2, from, to)
			} else {
				cv.List.Line(faint, 1.25, from, to)
			}
		}
	}

	cv.List.DashedLine(cv.Theme.Danger, 2.5, 6, 5, line...)
	cv.List.Clip(draw.Rect{})
}

// DrawLasso draws a drag as a loop, closed by a fainter line, and puts a red ring around each enclosed or chosen
// server. line may be empty.
func DrawLasso(cv *canvas.Canvas, g *Geometry, line []draw.Point, chosen []raft.ID) {
	red := cv.Theme.Danger
	cv.List.Clip(g.Area)
	for _, s := range g.servers {
		if draw.InPolygon(s.at, line) || slices.Contains(chosen, s.id) {
			cv.List.DashedCircle(s.at, g.Radius+max(g.Radius*0.12, 4), 0, red, 2, 5, 4)
		}
	}

	if len(line) > 1 {
		cv.List.DashedLine(red, 2.5, 6, 5, line...)
		cv.List.DashedLine(red.Fade(0.5), 1.5, 3, 5, line[len(line)-1], line[0])
	}
	cv.List.Clip(draw.Rect{})
}
