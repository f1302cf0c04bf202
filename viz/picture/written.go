package picture

import (
	"raftarium/internal/teach/history"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// History draws a hand-written history and whether it's linearizable: the verdict at the top, then a diagram of the
// operations, then the explanation. The height is fitted to the content.
func History(a *history.Answer, theme *ui.Theme) *Picture {
	const margin = 28
	const size = slideFontSize + 2 // font size
	const maxValues = 12           // limit on the values listed in the explanation
	p := &Picture{Width: Width, Background: theme.Background}
	diagram := scene.WrittenHistory{Answer: a}
	options := scene.Options{Theme: theme, Type: size / 13.0} // scale normal 13-point text to size
	f := scene.Frame{View: new(cluster.View), List: &p.List, Tree: new(ui.Tree), Options: options}

	// r.Y moves down past each part.
	r := draw.Rect{X: margin, Y: margin, W: Width - 2*margin}
	r.Y += text.Paragraph(&p.List, r, a.Verdict(), draw.SansBold, size*1.5, diagram.VerdictColor(theme)) + size

	// Written draws the diagram but does not return its height, so WrittenHeight measures it.
	f.Written(r, diagram)
	r.Y += f.WrittenHeight(r.W, diagram) + size
	for _, line := range a.Explanation(maxValues) {
		r.Y += text.Paragraph(&p.List, r, line, draw.Sans, size, theme.Text) + size/4
	}
	p.Height = float32(int(r.Y) + margin)
	return p
}
