package scene

import "raftarium/viz/draw"

// Slice draws the line of a drag across the stage and marks the links that it would cut.
func (f *Frame) Slice(g *Geometry, line []draw.Point) {
	st := f.stage()
	if len(line) < 2 {
		return
	}
	st.List.Clip(g.Area)
	cuts := st.cutTable(st.View)
	for _, d := range g.CrossedLinks(line) {
		if cuts[d.From.Server][d.To.Server] != 0 {
			continue
		}
		a, b, _ := g.Lane(d.From, d.To)
		st.List.Line(st.theme.Danger.Fade(0.8), 2, a, b)
	}
	st.List.DashedLine(st.theme.Danger, 2.5, 5, 4, line...)
	st.List.Clip(draw.Rect{})
}

// Lasso draws the closed line of a drag and marks the servers inside it.
func (f *Frame) Lasso(g *Geometry, line []draw.Point) {
	st := f.stage()
	if len(line) < 2 {
		return
	}
	st.List.Clip(g.Area)
	for _, id := range g.Enclosed(line) {
		p, _ := g.ServerPos(id)
		st.List.Circle(p, g.Radius+max(g.Radius*0.3, 6), st.theme.Accent.Fade(0.12), st.theme.Accent, 2)
	}
	st.List.DashedLine(st.theme.Accent, 2, 5, 4, line...)
	st.List.DashedLine(st.theme.Accent.Fade(0.5), 1.25, 2, 4, line[len(line)-1], line[0])
	st.List.Clip(draw.Rect{})
}
