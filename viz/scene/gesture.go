package scene

import (
	"slices"

	"raftarium/raft"
	"raftarium/viz/draw"
)

// Slice draws the line of a drag across the stage, and all working links. Those that it would cut are red.
func (f *Frame) Slice(g *Geometry, line []draw.Point) {
	st := f.stage()
	cuts, crossed := st.cutTable(st.View), g.CrossedLinks(line)
	st.List.Clip(g.Area)
	for i, s := range g.servers {
		for _, t := range g.servers[i+1:] {
			if cuts[s.id][t.id] != 0 && cuts[t.id][s.id] != 0 {
				continue
			}
			color, width := st.theme.Dim.Fade(min(3/float32(len(g.servers)), 0.6)), float32(1.25)
			if slices.Contains(crossed, [2]raft.ID{s.id, t.id}) {
				color, width = st.theme.Danger.Fade(0.8), 2
			}
			st.List.Line(color, width, toward(s.at, t.at, g.Radius+3), toward(t.at, s.at, g.Radius+3))
		}
	}
	st.List.DashedLine(st.theme.Danger, 2.5, 6, 5, line...)
	st.List.Clip(draw.Rect{})
}

// Lasso draws the closed line of a drag, which may be empty. It marks the servers inside it and the
// chosen ones.
func (f *Frame) Lasso(g *Geometry, line []draw.Point, chosen []raft.ID) {
	red := f.canvas().theme.Danger
	f.List.Clip(g.Area)
	for _, s := range g.servers {
		if within(s.at, line) || slices.Contains(chosen, s.id) {
			f.List.DashedCircle(s.at, g.Radius+max(g.Radius*0.12, 4), 0, red, 2, 5, 4)
		}
	}
	if len(line) > 1 {
		f.List.DashedLine(red, 2.5, 6, 5, line...)
		f.List.DashedLine(red.Fade(0.5), 1.5, 3, 5, line[len(line)-1], line[0])
	}
	f.List.Clip(draw.Rect{})
}
