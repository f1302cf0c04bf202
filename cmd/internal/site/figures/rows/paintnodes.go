package rows

import (
	"raftarium/cmd/internal/article"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// nodePainter draws the servers and the clients, without their logs.
type nodePainter struct {
	pen
	layout *Layout
}

// name draws a server as a small disc, styled by role as on the ring.
func (p *nodePainter) name(i int, r *row) {
	th := p.theme
	at, radius := p.layout.disc(i)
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
	p.writeBold(at.X, at.Y, nameOf(r.node), p.layout.text, draw.Center, ink)

	corner := draw.Point{X: at.X + radius*0.8, Y: at.Y - radius*0.72}
	if !r.up {
		p.list.Circle(corner, 7, th.Panel, 0, 0)
		draw.Cross(p.list, corner, 3.5, 2, th.Text)
	} else if r.role == raft.Leader {
		p.list.Circle(corner, 7, th.Panel, 0, 0)
		draw.Star(p.list, corner, 6, th.Text)
	}
}

// fields draws a server's text in the columns to the right of its log.
func (p *nodePainter) fields(i int, r *row) {
	for k, field := range r.fields {
		size := p.layout.text
		if part := p.layout.columns[k].part; part == article.PartValue && boldWidth(field.title, size+2) < p.layout.fields[k].w-4 {
			size += 2
		}
		detailInk := p.theme.Dim
		if field.title != "" {
			detailInk = p.theme.Text
		}
		p.writeLabel(p.layout.rect(i, p.layout.fields[k]).Center(), field, size, draw.Center, p.theme.Text, detailInk)
	}
}

func (p *nodePainter) state(i int, r *row, t tone) {
	ink := p.colour(t)
	if !p.layout.stacked {
		p.writeLabel(draw.Point{X: p.layout.stateX, Y: p.layout.centreY(i)}, r.state, p.layout.text, draw.Left, ink, p.theme.Dim)
		return
	}
	x := p.layout.nameX + p.layout.nameWidth
	y := p.layout.rows[i].state + lineHeight/2 - 1
	p.writeBold(x, y, r.state.title, smallText, draw.Left, ink)
	p.write(x+boldWidth(r.state.title, smallText)+6, y, r.state.detail, draw.Left, p.theme.Dim)
}

// client draws a client's card, with a person icon, its request and its state.
func (p *nodePainter) client(i int, r *row, t tone) {
	th := p.theme
	card := p.layout.card(i)
	y := card.Center().Y
	p.list.Box(card, cornerRadius, th.Panel, th.Down, 1)

	head := draw.Point{X: card.X + 13, Y: y - 4}
	p.list.Circle(head, 3.5, th.Dim, 0, 0)
	p.list.Rect(draw.Rect{X: head.X - 6, Y: y + 1, W: 12, H: 7}, 3.5, th.Dim)

	x := card.X + 25
	name := p.layout.clientName(r)
	p.writeBold(x, y, name, p.layout.text, draw.Left, th.Text)
	x += boldWidth(name, p.layout.text) + p.layout.padding*0.6

	if r.request != "" {
		p.list.Text(draw.Point{X: x, Y: y}, r.request, draw.Sans, p.layout.text, draw.Left, th.Text)
	}
	p.writeBold(card.X+card.W-8, y, r.state.title, p.layout.text, draw.Right, p.colour(t))
}
