package rows

import (
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

const cornerRadius = 6

// pen draws in a theme's colours. Coordinates are relative to the table's top left corner.
type pen struct {
	list  *draw.List
	theme *ui.Theme
}

func (p pen) colour(t tone) draw.Color {
	th := p.theme
	return [...]draw.Color{toneNeutral: th.Text, toneDim: th.Dim, toneMarked: th.Accent, toneAccepted: th.OK, toneRefused: th.Warning, toneHarm: th.Danger}[t]
}

// termColour returns the colour for term. A figure's light theme has a different background from [ui.Light], so its own
// Term method would pick the yellow meant for the dark theme.
func (p pen) termColour(term raft.Term) draw.Color {
	if p.theme.Name == ui.Light.Name && !p.theme.OneTermColor {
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

// writeLabel draws l, vertically centred on the given point.
func (p pen) writeLabel(at draw.Point, l label, size float32, align draw.Align, titleInk, detailInk draw.Color) {
	var offset float32
	if l.title != "" && l.detail != "" {
		offset = (size + 1) / 2
	}
	p.writeBold(at.X, at.Y-offset, l.title, size, align, titleInk)
	p.write(at.X, at.Y+offset, l.detail, align, detailInk)
}
