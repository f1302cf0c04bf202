package rows

import (
	"raftarium/viz/draw"
)

// cellPainter draws entries and snapshots in boxes chosen by the caller.
type cellPainter struct {
	pen
	style *style
}

// cell draws an entry. It is solid if its server knows that it is committed, and paler if its server is down.
func (p *cellPainter) cell(c cell, box draw.Rect, up bool) {
	th := p.theme
	colour := p.termColour(c.term)
	radius := min(cornerRadius, box.W/5)
	ink := th.Text
	if !up && !p.style.options.Disk {
		ink = th.Dim.Mix(th.Text, 0.4)
	}

	switch {
	case c.unsaved:
		p.list.DashedBox(box.Inset(1), radius, th.Panel, th.Warning, 1.25, 1.5, 3)
		ink = th.Warning
	case p.style.options.Disk: // looks the same after a crash; the border separates it from the grey disk
		p.list.Box(box, radius, th.Panel.Mix(colour, 0.34), th.Panel, 1.5)
	case p.style.options.Plain && up:
		p.list.Rect(box, radius, th.Panel.Mix(colour, 0.34))
	case p.style.options.Plain:
		p.list.Rect(box, radius, th.Panel.Mix(colour, 0.12))
	case c.skipped:
		p.list.Box(box.Inset(1), radius, th.Panel.Mix(colour, 0.3), colour, 1.75)
	case c.committed:
		p.list.Rect(box, radius, colour)
		ink = th.OnTerm
	case up:
		p.list.DashedBox(box.Inset(1), radius, th.Panel.Mix(colour, 0.12), colour, 1.75, 4, 3)
	default:
		p.list.DashedBox(box.Inset(1), radius, th.Panel, th.Panel.Mix(colour, 0.65), 1.75, 4, 3)
	}
	p.cellText(c, box, ink)
}

// cellText draws c's label in the largest font that fits, splitting the title if none does.
func (p *cellPainter) cellText(c cell, box draw.Rect, ink draw.Color) {
	const padding, plainText = 4, 16
	size := p.style.text
	if p.style.options.Plain {
		size = max(min(plainText, box.W*0.7), smallText)
	}
	for size > smallText && boldWidth(c.label.title, size) > box.W-2*padding {
		size--
	}

	at := box.Center()
	if boldWidth(c.label.title, size) > box.W-padding && c.splitTitle.title != "" {
		p.write(at.X, at.Y-lineHeight/2, c.splitTitle.title, draw.Center, ink)
		p.writeBold(at.X, at.Y+lineHeight/2, c.splitTitle.detail, size, draw.Center, ink)
		return
	}
	p.writeLabel(at, c.label, size, draw.Center, ink, ink)
}

// struckCell draws an overwritten entry.
func (p *cellPainter) struckCell(c cell, box draw.Rect) {
	th := p.theme
	p.list.Box(box.Inset(0.5), min(cornerRadius, box.W/5), th.Panel.Mix(p.termColour(c.term), 0.28), th.Danger, 1.5)
	p.list.Line(th.Danger.Fade(0.45), 1, draw.Point{X: box.X + 3, Y: box.Y + box.H - 3}, draw.Point{X: box.X + box.W - 3, Y: box.Y + 3})
	p.cellText(c, box, th.Text)
}

// corner draws the red overwrite marker, with a thin gap so that it stands out on an orange cell.
func (p *cellPainter) corner(box draw.Rect) {
	size := p.style.text - 4.5
	tip := draw.Point{X: box.X + box.W, Y: box.Y + box.H}
	top := draw.Point{X: tip.X, Y: tip.Y - size}
	left := draw.Point{X: tip.X - size, Y: tip.Y}
	p.list.Line(p.theme.Panel, 1.5, top, left)
	p.list.Polygon(p.theme.Danger, top, tip, left)
}

func (p *cellPainter) stubBox(box draw.Rect) {
	p.list.Rect(box, 3, p.theme.Line.Mix(p.theme.Down, 0.3))
	p.write(box.Center().X, box.Center().Y-3, "…", draw.Center, p.theme.Text)
}

func (p *cellPainter) snapshotBox(s *snapshot, box draw.Rect) {
	th := p.theme
	p.list.Box(box.Inset(0.75), cornerRadius, th.Panel.Mix(p.termColour(s.term), 0.22), th.Text, 1.5)

	at := box.Center()
	at.Y -= snapshotLine * (p.style.snapshotLines() - 1) / 2
	p.write(at.X, at.Y, s.heading(), draw.Center, th.Text)
	p.writeBold(at.X, at.Y+snapshotLine, s.values, p.style.text, draw.Center, th.Text)
	p.write(at.X, at.Y+2*snapshotLine, s.sessions, draw.Center, th.Text)
}
