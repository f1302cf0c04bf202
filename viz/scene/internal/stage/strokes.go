package stage

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
)

// A label of a message must not be struck through by a line. Lines and outlines do not reserve their room on the
// canvas, as texts do, because their bounding rectangles would be far too large. Instead, this file searches the
// draw list for a stroke that passes through a label.

// struckThrough reports whether a line or an outline that the stage has drawn so far passes through r: the line of
// a partition, the edge of an island, a trail, a cross or a ring.
func (st *stage) struckThrough(r draw.Rect) bool {
	cmds := st.List.Cmds[st.firstCmd:] // the earlier commands belong to other parts of the window
	for i := range cmds {
		cmd := &cmds[i]
		// Width is that of the stroke, and 0 for a shape without one. A negative inset makes r larger.
		if cmd.Width > 0 && st.strokeMeets(cmd, r.Inset(-cmd.Width/2)) {
			return true
		}
	}
	return false
}

// strokeMeets reports whether the middle of a command's stroke has a point in r. The whole inside of a circle
// counts as its stroke.
func (st *stage) strokeMeets(cmd *draw.Cmd, r draw.Rect) bool {
	switch cmd.Op {
	case draw.OpLine:
		points := st.List.Points(cmd)
		for i := 1; i < len(points); i++ {
			if plane.SegmentMeets(points[i-1], points[i], r) {
				return true
			}
		}
	case draw.OpRect:
		cornerDepth := cmd.Radius * 0.3 // by which a round corner lies inside the rectangle
		return plane.Overlap(r, cmd.Rect) && !plane.Inside(r, cmd.Rect.Inset(cornerDepth))
	case draw.OpCircle:
		nearest := draw.Point{X: plane.Clamp(cmd.Center.X, r.X, r.X+r.W), Y: plane.Clamp(cmd.Center.Y, r.Y, r.Y+r.H)}
		return plane.Distance(nearest, cmd.Center) < cmd.Radius
	}
	return false
}
