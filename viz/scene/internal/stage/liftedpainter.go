package stage

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
)

// liftedPainter draws the server or client that the user is dragging, or has just dropped. It comes last and isn't
// clipped, because a server may leave the stage. See also [RaiseLifted].
type liftedPainter struct {
	*canvas.Canvas
	view *cluster.View
	geo  *Geometry
	in   *In
}

// draw draws the lifted thing, if there is one.
func (lp *liftedPainter) draw(cards *cardPainter) {
	g := lp.geo
	if g.lifted.Kind == thing.Nothing {
		return
	}

	lp.List.Clip(draw.Rect{})
	for i := range g.clients {
		if c := &g.clients[i]; g.lifted == thing.OfClient(c.id) && !c.overflows {
			cards.drawCard(&lp.view.Clients[i], c)
		}
	}
	for i := range g.servers {
		if s := &g.servers[i]; g.lifted == thing.OfServer(s.id) {
			lp.drawServer(&lp.view.Servers[i], s.at)
		}
	}
}

// drawServer draws s on an opaque background, because a crashed or paused server's disc is translucent.
func (lp *liftedPainter) drawServer(s *cluster.ServerView, at draw.Point) {
	d := disc{Canvas: lp.Canvas, view: lp.view, in: lp.in, server: s, center: at, radius: discRadius(lp.geo.Radius, s)}
	if lp.in.Glide.currentDrag().isolates(lp.geo) {
		lp.drawOwnSide(script.SetOf(s.ID), at)
	}
	lp.List.Circle(at, d.radius, lp.Theme.Background, 0, 0)
	d.draw(lp.geo.Area)
}

// drawOwnSide previews the side that the server at the given point gets if it's dropped there.
func (lp *liftedPainter) drawOwnSide(side script.ServerSet, at draw.Point) {
	const isPreview = true
	g, disclosure := lp.geo, lp.in.disclosure()
	verdict := majorityOf(&lp.Texts, lp.view, side, isPreview)
	color, tint := disclosure.colors(lp.Theme, verdict.canCommit)
	ground := lp.Theme.Background.Mix(tint, tintOpacity)
	radius := g.outlineRadius()

	line := serverPlaces{{id: side.First(), home: at}}.outline(side, radius)
	lp.List.Circle(at, radius, ground, 0, 0)
	drawPartitionLine(lp.Canvas, 1, append(line[:], line[0])...)

	node := sideNode(&lp.Texts, g, side, noRegion)
	node.Value = disclosure.spoken(verdict)
	node.Rect = draw.SquareWithin(at, 2*radius, g.Area)
	lp.Tree.Add(node)

	if disclosure == disclosed {
		h := heading{lines: [2]string{verdict.heading}, size: discFontSize(lp.Style, g.Radius), color: color, patchColor: ground}
		h.rect = lp.placeHeading(h.measure(lp.Canvas), at, radius)
		g.headings = append(g.headings, h)
		drawHeadings(lp.Canvas, g.headings[len(g.headings)-1:])
	}
}

// placeHeading positions r above the circle around the given point, where a finger doesn't hide it. At the top of the
// window, it goes below.
func (lp *liftedPainter) placeHeading(r draw.Rect, at draw.Point, radius float32) draw.Rect {
	const gap = 4
	area := lp.geo.Area
	r.X = max(at.X-r.W/2, area.X)
	if at.X < area.X+area.W { // the stage's edge may be the window's
		r.X = min(r.X, area.X+area.W-r.W)
	}

	r.Y = at.Y - radius - gap - r.H
	if r.Y < 0 {
		r.Y = at.Y + radius + gap
	}
	return r
}

// RaiseLifted moves the lifted server or client to the end of list, so that it also covers the parts of the window that
// were drawn after the stage. list must be the one that Draw last used with mem, and must not be clipped at its end.
func RaiseLifted(list *draw.List, mem *Memory) {
	from, to := mem.liftedCmds[0], mem.liftedCmds[1]
	mem.liftedCmds = [2]int{}
	for i := from; i < to; i++ {
		list.Cmds = append(list.Cmds, list.Cmds[i])
		list.Cmds[i] = draw.Cmd{Op: draw.OpRect} // an empty rectangle draws nothing
	}
}
