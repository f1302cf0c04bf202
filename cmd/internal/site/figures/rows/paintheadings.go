package rows

import (
	"raftarium/raft"
	"raftarium/viz/draw"
)

// drawHeadings draws the column headings, with a tick at each index up to committed.
func drawHeadings(p pen, l *Layout, committed raft.Index) {
	th := p.theme
	y := l.headingY - lineHeight/2
	if l.options.besideRing() {
		p.writeBold(l.nameX+2, y, "logs", smallText, draw.Left, th.Dim)
	}
	for i, index := range l.indexes {
		p.write(index.x+index.w/2, y-index.rise, index.text, draw.Center, th.Dim)
		if l.slots[i].last <= committed {
			draw.Check(p.list, draw.Point{X: index.end() + 8, Y: y - index.rise}, 5, th.OK)
		}
	}

	for i, c := range l.columns {
		x := l.fields[i].x + l.fields[i].w/2
		p.write(x, y-lineHeight+1, c.heading.title, draw.Center, th.Dim)
		p.write(x, y, c.heading.detail, draw.Center, th.Dim)
	}
}
