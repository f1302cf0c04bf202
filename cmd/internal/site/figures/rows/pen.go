package rows

import (
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

const cornerRadius = 6

// pen writes and draws in the colours of a theme. Its coordinates begin at the top left corner of a table.
type pen struct {
	list  *draw.List
	theme *ui.Theme
}

func (p pen) colour(t tone) draw.Color {
	th := p.theme
	return [...]draw.Color{neutral: th.Text, quiet: th.Dim, marked: th.Accent, agreeing: th.OK, refusing: th.Warning, harmful: th.Danger}[t]
}

// termColour returns the colour of a term. The theme of a figure has another background than [ui.Light], so by itself it
// would choose the yellow for dark rooms.
func (p pen) termColour(term raft.Term) draw.Color {
	if p.theme.Name == ui.Light.Name {
		return ui.Light.Term(term)
	}
	return p.theme.Term(term)
}

func (p pen) write(x, y float32, s string, align draw.Align, ink draw.Color) {
	if s != "" {
		p.list.Text(draw.Point{X: x, Y: y}, s, draw.Sans, smallText, align, ink)
	}
}

func (p pen) writeBold(x, y float32, s string, size float32, align draw.Align, ink draw.Color) {
	if s != "" {
		p.list.Text(draw.Point{X: x, Y: y}, s, draw.SansBold, size, align, ink)
	}
}

// writeLabel writes the lines of a label around the height of a point.
func (p pen) writeLabel(at draw.Point, l label, size float32, align draw.Align, titleInk, detailInk draw.Color) {
	var offset float32
	if l.title != "" && l.detail != "" {
		offset = (size + 1) / 2
	}
	p.writeBold(at.X, at.Y-offset, l.title, size, align, titleInk)
	p.write(at.X, at.Y+offset, l.detail, align, detailInk)
}
