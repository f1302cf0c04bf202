package rows

import (
	"raftarium/cmd/internal/article"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

const cornerRadius = 6

// painter draws one table. Its coordinates are those of the layout, from the table's top left corner.
type painter struct {
	*Layout
	table *Table
	list  *draw.List
	theme *ui.Theme
}

// Draw paints a table of the layout, with its top left corner at a point.
func (l *Layout) Draw(list *draw.List, theme *ui.Theme, t *Table, at draw.Point) {
	first := len(list.Cmds)
	p := painter{Layout: l, table: t, list: list, theme: theme}

	p.minorityGrounds()
	p.headings()
	p.sides()
	p.lists()
	p.stores()
	p.columnMarks()
	for i := range t.rows {
		switch r := &t.rows[i]; {
		case r.isClient():
			p.client(i)
		case !r.absent:
			p.server(i)
		}
		p.wall(i)
	}
	p.minorityHeadings()
	p.tallies()
	p.arrows()
	p.groups()
	p.slides()
	p.marks()
	p.corners()
	p.notes()
	p.drawFoot()

	move(list, first, at)
}

// move shifts the commands of a list, from the one at first on.
func move(list *draw.List, first int, by draw.Point) {
	for i := first; i < len(list.Cmds); i++ {
		c := &list.Cmds[i]
		c.Rect.X += by.X
		c.Rect.Y += by.Y
		c.Center.X += by.X
		c.Center.Y += by.Y
		points := list.Points(c)
		for k := range points {
			points[k].X += by.X
			points[k].Y += by.Y
		}
	}
}

func (p *painter) colour(t tone) draw.Color {
	th := p.theme
	return [...]draw.Color{neutral: th.Text, quiet: th.Dim, marked: th.Accent, agreeing: th.OK, refusing: th.Warning, harmful: th.Danger}[t]
}

// termColour returns the colour of a term. The theme of a figure has another background than [ui.Light], so by itself it
// would choose the yellow for dark rooms.
func (p *painter) termColour(term raft.Term) draw.Color {
	if p.theme.Name == ui.Light.Name {
		return ui.Light.Term(term)
	}
	return p.theme.Term(term)
}

func (p *painter) write(x, y float32, s string, align draw.Align, ink draw.Color) {
	if s != "" {
		p.list.Text(draw.Point{X: x, Y: y}, s, draw.Sans, smallText, align, ink)
	}
}

func (p *painter) writeBold(x, y float32, s string, size float32, align draw.Align, ink draw.Color) {
	if s != "" {
		p.list.Text(draw.Point{X: x, Y: y}, s, draw.SansBold, size, align, ink)
	}
}

// writeLabel writes the lines of a label around the height of a point.
func (p *painter) writeLabel(at draw.Point, l label, size float32, align draw.Align, titleInk, detailInk draw.Color) {
	var offset float32
	if l.title != "" && l.detail != "" {
		offset = (size + 1) / 2
	}
	p.writeBold(at.X, at.Y-offset, l.title, size, align, titleInk)
	p.write(at.X, at.Y+offset, l.detail, align, detailInk)
}

// middle returns the height of the middle of a row.
func (p *painter) middle(row int) float32 {
	return p.rows[row].cells + p.heightOf(&p.table.rows[row])/2
}

func (p *painter) headings() {
	th := p.theme
	y := p.headingY - lineHeight/2
	if p.options.besideRing() {
		p.writeBold(p.nameX+2, y, "logs", smallText, draw.Left, th.Dim)
	}
	for i, index := range p.indexes {
		p.write(index.x+index.w/2, y-index.rise, index.text, draw.Center, th.Dim)
		if p.slots[i].last <= p.table.committed {
			draw.Check(p.list, draw.Point{X: index.end() + 8, Y: y - index.rise}, 5, th.OK)
		}
	}

	for i, c := range p.table.columns {
		x := p.fields[i].x + p.fields[i].w/2
		p.write(x, y-lineHeight+1, c.heading.title, draw.Center, th.Dim)
		p.write(x, y, c.heading.detail, draw.Center, th.Dim)
	}
}

// disc returns the middle and the radius of the shape of a server.
func (p *painter) disc(row int) (draw.Point, float32) {
	radius := min(p.cellHeight/2, p.nameWidth*0.39, 17)
	return draw.Point{X: p.nameX + radius + 2, Y: p.middle(row)}, radius
}

func (p *painter) server(i int) {
	r := &p.table.rows[i]
	p.name(i)
	p.logOf(i)
	for k, field := range r.fields {
		size := p.text
		if part := p.table.columns[k].part; part == article.PartValue && boldWidth(field.title, size+2) < p.fields[k].w-4 {
			size += 2
		}
		detailInk := p.theme.Dim
		if field.title != "" {
			detailInk = p.theme.Text
		}
		p.writeLabel(p.rect(i, p.fields[k]).Center(), field, size, draw.Center, p.theme.Text, detailInk)
	}
	p.state(i)
}

// name draws a server as a small disc, with the shapes that the ring has for its role.
func (p *painter) name(i int) {
	th := p.theme
	r := &p.table.rows[i]
	at, radius := p.disc(i)
	colour := p.termColour(r.term)
	ink := th.Text
	switch {
	case !r.up:
		p.list.Circle(at, radius, th.Raised, th.Line, 1)
		ink = th.Dim
	case r.role == raft.Leader:
		p.list.Circle(at, radius, colour, 0, 0)
		ink = th.OnTerm
	case r.role == raft.Candidate:
		p.list.DashedCircle(at, radius-1, th.Panel.Mix(colour, 0.2), colour, 2, 4, 3)
	default:
		p.list.Circle(at, radius-1, th.Panel, colour, 2)
	}
	p.writeBold(at.X, at.Y, nameOf(r.node), p.text, draw.Center, ink)

	corner := draw.Point{X: at.X + radius*0.8, Y: at.Y - radius*0.72}
	if !r.up {
		p.list.Circle(corner, 7, th.Panel, 0, 0)
		draw.Cross(p.list, corner, 3.5, 2, th.Text)
	} else if r.role == raft.Leader {
		p.list.Circle(corner, 7, th.Panel, 0, 0)
		draw.Star(p.list, corner, 6, th.Text)
	}
}

func (p *painter) state(i int) {
	r := &p.table.rows[i]
	ink := p.colour(p.stateTone(i))
	if !p.stacked {
		p.writeLabel(draw.Point{X: p.stateX, Y: p.middle(i)}, r.state, p.text, draw.Left, ink, p.theme.Dim)
		return
	}
	x := p.nameX + p.nameWidth
	y := p.rows[i].state + lineHeight/2 - 1
	p.writeBold(x, y, r.state.title, smallText, draw.Left, ink)
	p.write(x+boldWidth(r.state.title, smallText)+6, y, r.state.detail, draw.Left, p.theme.Dim)
}

// stateTone returns the tone of a row's state. A mark on the row's name colours it, unless it is a reply.
func (p *painter) stateTone(i int) tone {
	t := p.table.rows[i].tone
	for _, m := range p.table.marks {
		isReply := t == agreeing || t == refusing
		if m.kind == nameMark && m.row == i && (!isReply || m.tone == harmful) {
			t = m.tone
		}
	}
	return t
}

// card returns the shape of a client.
func (p *painter) card(i int) draw.Rect {
	return draw.Rect{X: p.nameX + 2, Y: p.rows[i].cells, W: p.right - p.nameX - 4, H: p.heightOf(&p.table.rows[i])}
}

// client draws a client as a card with a person, its request and its state.
func (p *painter) client(i int) {
	th := p.theme
	r := &p.table.rows[i]
	card := p.card(i)
	y := card.Center().Y
	p.list.Box(card, cornerRadius, th.Panel, th.Down, 1)

	head := draw.Point{X: card.X + 13, Y: y - 4}
	p.list.Circle(head, 3.5, th.Dim, 0, 0)
	p.list.Rect(draw.Rect{X: head.X - 6, Y: y + 1, W: 12, H: 7}, 3.5, th.Dim)

	x := card.X + 25
	name := p.clientName(r)
	p.writeBold(x, y, name, p.text, draw.Left, th.Text)
	x += boldWidth(name, p.text) + p.padding*0.6

	if r.request != "" {
		p.list.Text(draw.Point{X: x, Y: y}, r.request, draw.Sans, p.text, draw.Left, th.Text)
	}
	p.writeBold(card.X+card.W-8, y, r.state.title, p.text, draw.Right, p.colour(p.stateTone(i)))
}

// sides draws the two sides of a partition that have a server in common, as brackets that overlap in its row.
func (p *painter) sides() {
	const tick, step = 5, 7
	bridge := p.table.bridge
	if bridge == 0 {
		return
	}
	for i, ends := range [][2]int{{0, bridge}, {bridge, len(p.rows) - 1}} {
		x := p.right - p.sidesWidth + 2*tick + step*float32(i)
		top := p.rows[ends[0]].cells
		bottom := p.rows[ends[1]].cells + p.cellHeight
		corners := []draw.Point{{X: x - tick, Y: top}, {X: x, Y: top}, {X: x, Y: bottom}, {X: x - tick, Y: bottom}}
		p.list.Line(p.theme.Danger, 1.5, corners...)
		if !p.narrow {
			p.write(x+tick+2, (top+bottom)/2, "side "+number(i+1), draw.Left, p.theme.Danger)
		}
	}
}

// wall draws the line below a row that no message crosses.
func (p *painter) wall(i int) {
	if !p.table.rows[i].wall {
		return
	}
	y := p.rows[i].wall
	from := min(p.nameX-p.gutter+4, p.nameX)
	p.list.DashedLine(p.theme.Danger, 1.5, 6, 4, draw.Point{X: from, Y: y}, draw.Point{X: p.right, Y: y})
}
