package turns

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Panel has the scroll position of the list of moves. The list scrolls to each new entry, and then stays where the user
// scrolls it.
type Panel struct {
	top      float32      // the scroll position, in points
	overflow float32      // the largest scroll position; 0 if the whole list fits
	listed   listContents // of the last layout; the list scrolls to its newest entry when they change
}

// listContents has enough of the list to notice a change: its length, its newest entry and its room.
type listContents struct {
	entries int
	newest  entry
	height  float32
}

// Draw draws all but the heading, the cluster and the logs. a is the result of [In.Divide] for the same in, and g
// has the places of the servers.
func (p *Panel) Draw(s widget.Surface, a *Areas, g *scene.Geometry, in *In) {
	c := in.canvas(s)
	l := a.layout
	if l.table != nil {
		l.table.draw(c, a.Logs)
	}
	l.notice.draw(c, a.noticeArea)

	// The moves come before the bar, because the bar takes those that have no place at a server or client.
	moves := offer{moves: in.Offered, labels: labels{serverIsolated: hasIsolatedServer(in.View)}}
	var unplaced []button
	if l.tray != nil {
		l.tray.draw(c, a.trayArea, moves)
	} else {
		unplaced = drawBelowServers(c, a.Stage, g, moves)
	}
	l.bar.draw(c, a.Bar, unplaced)

	var x *exchange
	if pause := in.pause(); pause != nil && g != nil {
		x = pause.exchange()
	}
	switch {
	case x == nil:
	case !c.narrow:
		x.drawInCluster(c, g, in.View)
	case x.size(c).Y <= a.List.H: // a phone has no room in the cluster, so the exchange replaces the list
		x.drawCentred(c, a.List)
		return
	}
	p.drawList(c, a.List, l.list)
}

// drawList draws the list at its scroll position.
func (p *Panel) drawList(c *canvas, r draw.Rect, l *list) {
	r = l.drawHeading(c, r)
	if len(l.entries) == 0 || r.H < lineHeight(c) {
		p.overflow = 0
		return
	}

	// Scroll to the newest entry if the list has changed since the last layout.
	heights := entryHeights(c, l.entries, r.W)
	p.overflow = offsetShowing(heights, r.H)
	_, end := l.newest()
	now := listContents{entries: len(l.entries), newest: l.entries[end-1], height: r.H}
	if now != p.listed {
		p.listed = now
		p.top = offsetShowing(heights[:end], r.H)
	}
	p.top = min(max(p.top, 0), p.overflow)

	c.Add(ui.Node{ID: "task/list", Role: ui.RoleGroup, Label: "Played moves", Rect: r})
	defer c.Unclip(c.Clip(r))
	names := nameWidth(c, l.entries, r.W)
	for i, height := range heights {
		row := draw.Rect{X: r.X, Y: r.Y + sum(heights[:i]) - p.top, W: r.W - scrollBar, H: height}
		if row.Intersect(r).H > tolerance {
			l.entries[i].draw(c, row, names)
		}
	}

	if p.overflow > 0 { // draw the scroll bar
		total := p.overflow + r.H
		thumb := draw.Rect{X: r.X + r.W - 6, Y: r.Y + r.H*p.top/total, W: 4, H: r.H * r.H / total}
		c.List.Rect(thumb, 2, c.Theme.Dim.Fade(0.6))
	}
}

// Scroll implements [widget.Scroller] for the list of moves. The next Draw limits the position to the list.
func (p *Panel) Scroll(by draw.Point) { p.top += by.Y }

// Fits implements [widget.Fitter].
func (p *Panel) Fits() bool { return p.overflow == 0 }

// offsetShowing returns the least scroll position at which some room shows the end of entries with these heights.
// It is the start of an entry, so that the list shows no half of one, unless the last one is higher than the room.
func offsetShowing(heights []float32, room float32) float32 {
	for i := range heights {
		if sum(heights[i:]) <= room+tolerance {
			return sum(heights[:i])
		}
	}
	return sum(heights) - room
}
