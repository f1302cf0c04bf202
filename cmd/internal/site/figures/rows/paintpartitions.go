package rows

import (
	"raftarium/viz/draw"
)

// drawWall draws a partition line below row i.
func drawWall(p pen, l *Layout, i int) {
	y := l.rows[i].wall
	from := min(l.nameX-l.gutter+4, l.nameX)
	p.list.DashedLine(p.theme.Danger, 1.5, 6, 4, draw.Point{X: from, Y: y}, draw.Point{X: l.right, Y: y})
}

// drawSides draws a bracket for each side of a partition whose sides overlap in row bridge.
func drawSides(p pen, l *Layout, bridge int) {
	const tick, step = 5, 7
	if bridge == 0 {
		return
	}
	for i, ends := range [][2]int{{0, bridge}, {bridge, len(l.rows) - 1}} {
		x := l.right - l.sidesWidth + 2*tick + step*float32(i)
		top := l.rows[ends[0]].cells
		bottom := l.rows[ends[1]].cells + l.cellHeight
		corners := []draw.Point{{X: x - tick, Y: top}, {X: x, Y: top}, {X: x, Y: bottom}, {X: x - tick, Y: bottom}}
		p.list.Line(p.theme.Danger, 1.5, corners...)
		if !l.narrow {
			p.write(x+tick+2, (top+bottom)/2, "side "+number(i+1), draw.Left, p.theme.Danger)
		}
	}
}

func drawMinorityBackgrounds(p pen, l *Layout, minorities []minority) {
	const margin, amber, opacity = 2, 0xf2b84b, 0.16
	for _, m := range minorities {
		top := l.rows[m.first].top - margin
		bottom := l.rows[m.last].note - margin
		ground := draw.Rect{X: l.nameX - margin, Y: top, W: min(l.right+margin, l.Width) - l.nameX + margin, H: bottom - top}
		p.list.Rect(ground, cornerRadius, draw.RGB(amber).Fade(opacity))
	}
}

func drawMinorityHeadings(p pen, l *Layout, minorities []minority) {
	for _, m := range minorities {
		p.writeBold(l.nameX+2, l.rows[m.first].top+lineHeight/2, m.heading, smallText, draw.Left, p.theme.Warning)
	}
}
