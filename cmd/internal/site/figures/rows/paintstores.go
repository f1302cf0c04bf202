package rows

import (
	"raftarium/viz/draw"
)

// storePainter draws each server's disk and memory as boxes around their columns.
type storePainter struct {
	pen
	layout *Layout
}

const (
	diskHeading    = "on disk"
	memoryHeading  = "in memory"
	storeIconWidth = 20
)

func (p *storePainter) stores(rows []row) {
	if !p.layout.options.Disk {
		return
	}
	const belowTop = 10
	y := p.layout.headingY - headingHeight(&p.layout.style, &p.layout.horizontal, p.layout.columns) + storePadding + belowTop
	heading := func(s span, words string, icon func(draw.Point)) {
		x := s.x + (s.w-p.layout.storeHeadingWidth(words))/2
		icon(draw.Point{X: x + 7, Y: y})
		p.writeBold(x+storeIconWidth, y, words, p.layout.text, draw.Left, p.theme.Text)
	}

	memory := p.layout.memory
	heading(p.layout.disk, diskHeading, p.diskIcon)
	if memory.w > 0 {
		heading(memory, memoryHeading, p.memoryIcon)
	}
	for i := range rows {
		if r := &rows[i]; r.isClient() || r.absent {
			continue
		}
		p.disk(p.layout.storeBox(i, p.layout.disk), rows[i].disk)
		if memory.w > 0 {
			p.memory(p.layout.storeBox(i, memory), rows[i].up)
		}
	}
}

func (p *storePainter) disk(box draw.Rect, state diskState) {
	th := p.theme
	at := box.Center()
	if state == diskFailed {
		const words = "disk failed"
		p.list.DashedBox(box, cornerRadius, th.Panel.Mix(th.Danger, 0.08), th.Danger, 1.5, 5, 4)
		draw.Cross(p.list, draw.Point{X: at.X - boldWidth(words, p.layout.text)/2 - 4, Y: at.Y}, 5, 2.5, th.Danger)
		p.writeBold(at.X+8, at.Y, words, p.layout.text, draw.Center, th.Danger)
		return
	}

	p.list.Box(box, cornerRadius, th.Raised.Mix(th.Line, 0.6), th.Dim, 1.25)
	if state == diskReplaced {
		p.writeBold(at.X, at.Y, "new, empty disk", p.layout.text, draw.Center, th.Warning)
	}
}

func (p *storePainter) memory(box draw.Rect, up bool) {
	th := p.theme
	if up {
		p.list.Box(box, cornerRadius, th.Panel, th.Down, 1)
		return
	}
	p.list.DashedBox(box, cornerRadius, 0, th.Down, 1, 2, 3)
	words := "lost in the crash"
	if regularWidth(words)+p.layout.padding > box.W {
		words = "lost"
	}
	p.write(box.Center().X, box.Center().Y, words, draw.Center, th.Dim)
}

// diskIcon draws a stack of platters.
func (p *storePainter) diskIcon(at draw.Point) {
	for _, y := range []float32{-7, -2, 3} {
		p.list.Rect(draw.Rect{X: at.X - 7, Y: at.Y + y, W: 14, H: 4}, 2, p.theme.Dim)
	}
}

// memoryIcon draws a chip.
func (p *storePainter) memoryIcon(at draw.Point) {
	for _, x := range []float32{-3.5, 0, 3.5} {
		p.list.Line(p.theme.Dim, 1.25, draw.Point{X: at.X + x, Y: at.Y - 7}, draw.Point{X: at.X + x, Y: at.Y + 7})
	}
	p.list.Box(draw.Rect{X: at.X - 6.5, Y: at.Y - 4, W: 13, H: 8}, 1.5, p.theme.Panel, p.theme.Dim, 1.5)
}
