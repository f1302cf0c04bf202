package stage

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
)

// struckThrough reports whether a line or an outline that the stage has drawn so far passes through r: the cut, the
// edge of an island, a trail, a cross or a ring. It reads the draw list, so that no shape has to reserve its room.
func (st *stage) struckThrough(r draw.Rect) bool {
	cmds := st.List.Cmds[st.firstCmd:]
	for i := range cmds {
		c := &cmds[i]
		if c.Width > 0 && st.strokeMeets(c, r.Inset(-c.Width/2)) {
			return true
		}
	}
	return false
}

// strokeMeets reports whether the middle of a command's stroke has a point in r.
func (st *stage) strokeMeets(c *draw.Cmd, r draw.Rect) bool {
	switch c.Op {
	case draw.OpLine:
		points := st.List.Points(c)
		for i := 1; i < len(points); i++ {
			if plane.Meets(points[i-1], points[i], r) {
				return true
			}
		}
	case draw.OpRect:
		cornerDepth := c.Radius * 0.3 // by which a round corner lies inside the rectangle
		return plane.Overlap(r, c.Rect) && !plane.Inside(r, c.Rect.Inset(cornerDepth))
	case draw.OpCircle:
		nearest := draw.Point{X: plane.Clamp(c.Center.X, r.X, r.X+r.W), Y: plane.Clamp(c.Center.Y, r.Y, r.Y+r.H)}
		return plane.Distance(nearest, c.Center) < c.Radius
	}
	return false
}
