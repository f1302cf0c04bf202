package picture

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/history"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// History draws a written history with its answer. The height follows the contents.
func History(a *history.Answer, theme *ui.Theme) *Picture {
	const margin, size, mostValues = 28, slideText + 2, 12
	p, in := &Picture{Width: Width, Background: theme.Background}, scene.WrittenHistory{Answer: a}
	f := scene.Frame{View: new(cluster.View), List: &p.List, Tree: new(ui.Tree), Options: scene.Options{Theme: theme, Type: size / 13.0}}
	r := draw.Rect{X: margin, Y: margin, W: Width - 2*margin}
	r.Y += text.Paragraph(&p.List, r, a.Verdict(), draw.SansBold, size*1.5, in.VerdictColor(theme)) + size
	f.Written(r, in)
	r.Y += f.WrittenHeight(r.W, in) + size
	for _, line := range a.Explanation(mostValues) {
		r.Y += text.Paragraph(&p.List, r, line, draw.Sans, size, theme.Text) + size/4
	}
	p.Height = float32(int(r.Y) + margin)
	return p
}
