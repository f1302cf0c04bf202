package rows

import (
	"slices"

	"raftarium/cmd/internal/article"
	"raftarium/viz/draw"
)

// This file draws the two stores of a server, its disk and its memory, as boxes around their columns.

const (
	diskHeading    = "on disk"
	memoryHeading  = "in memory"
	storeIconWidth = 20
)

func (st *style) storeHeadingWidth(words string) float32 {
	return storeIconWidth + boldWidth(words, st.text)
}

// diskSpan returns the range of x of the disks.
func (p *painter) diskSpan() span {
	end := p.log.end() + storePadding
	for i, c := range p.table.columns {
		if c.part == article.PartDisk {
			end = p.fields[i].end()
		}
	}
	from := p.log.x - storePadding
	return span{from, end - from}
}

// memorySpan returns the range of x of the memories, which is empty if no column is in memory.
func (p *painter) memorySpan() span {
	first := slices.IndexFunc(p.table.columns, func(c column) bool { return c.isInMemory() })
	if first < 0 {
		return span{}
	}
	from := p.fields[first].x
	last := first
	for last+1 < len(p.fields) && p.table.columns[last+1].isInMemory() { // lists of voters may follow
		last++
	}
	return span{from, p.fields[last].end() - from}
}

// storeBox returns the box of a disk or a memory in a row.
func (p *painter) storeBox(row int, s span) draw.Rect {
	place := &p.rows[row]
	box := draw.Rect{X: s.x, Y: place.cells, W: s.w, H: p.cellHeight}
	if p.log.w > 0 {
		box.Y -= storePadding
		box.H += 2 * storePadding
	}
	return box
}

func (p *painter) stores() {
	if !p.options.Disk {
		return
	}
	const belowTop = 10
	y := p.headingY - p.headingHeight(&p.horizontal, p.table.columns) + storePadding + belowTop
	heading := func(s span, words string, icon func(draw.Point)) {
		x := s.x + (s.w-p.storeHeadingWidth(words))/2
		icon(draw.Point{X: x + 7, Y: y})
		p.writeBold(x+storeIconWidth, y, words, p.text, draw.Left, p.theme.Text)
	}

	memory := p.memorySpan()
	heading(p.diskSpan(), diskHeading, p.diskIcon)
	if memory.w > 0 {
		heading(memory, memoryHeading, p.memoryIcon)
	}
	for i := range p.table.rows {
		if r := &p.table.rows[i]; r.isClient() || r.absent {
			continue
		}
		p.disk(i)
		if memory.w > 0 {
			p.memory(i, p.storeBox(i, memory))
		}
	}
}

func (p *painter) disk(i int) {
	th := p.theme
	box := p.storeBox(i, p.diskSpan())
	at := box.Center()
	if p.table.rows[i].disk == diskFailed {
		const words = "disk failed"
		p.list.DashedBox(box, cornerRadius, th.Panel.Mix(th.Danger, 0.08), th.Danger, 1.5, 5, 4)
		draw.Cross(p.list, draw.Point{X: at.X - boldWidth(words, p.text)/2 - 4, Y: at.Y}, 5, 2.5, th.Danger)
		p.writeBold(at.X+8, at.Y, words, p.text, draw.Center, th.Danger)
		return
	}

	p.list.Box(box, cornerRadius, th.Raised.Mix(th.Line, 0.6), th.Dim, 1.25)
	if p.table.rows[i].disk == diskReplaced {
		p.writeBold(at.X, at.Y, "new, empty disk", p.text, draw.Center, th.Warning)
	}
}

func (p *painter) memory(i int, box draw.Rect) {
	th := p.theme
	if p.table.rows[i].up {
		p.list.Box(box, cornerRadius, th.Panel, th.Down, 1)
		return
	}
	p.list.DashedBox(box, cornerRadius, 0, th.Down, 1, 2, 3)
	words := "lost in the crash"
	if regularWidth(words)+p.padding > box.W {
		words = "lost"
	}
	p.write(box.Center().X, box.Center().Y, words, draw.Center, th.Dim)
}

// diskIcon draws a stack of platters.
func (p *painter) diskIcon(at draw.Point) {
	for _, y := range []float32{-7, -2, 3} {
		p.list.Rect(draw.Rect{X: at.X - 7, Y: at.Y + y, W: 14, H: 4}, 2, p.theme.Dim)
	}
}

// memoryIcon draws a chip.
func (p *painter) memoryIcon(at draw.Point) {
	for _, x := range []float32{-3.5, 0, 3.5} {
		p.list.Line(p.theme.Dim, 1.25, draw.Point{X: at.X + x, Y: at.Y - 7}, draw.Point{X: at.X + x, Y: at.Y + 7})
	}
	p.list.Box(draw.Rect{X: at.X - 6.5, Y: at.Y - 4, W: 13, H: 8}, 1.5, p.theme.Panel, p.theme.Dim, 1.5)
}
