package turns

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Panel holds the move list's scroll position. The list scrolls to each new entry, and otherwise stays where the user
// puts it.
type Panel struct {
	widget.ScrollPosition
	overflow    float32         // maximum ScrollY; 0 if the whole list fits
	fingerprint listFingerprint // from the last layout pass; a change scrolls to the newest entry
}

// listFingerprint captures just enough of the list to detect a change.
type listFingerprint struct {
	entries int
	newest  entry
	height  float32

	translatedHeight float32 // of all entries; it changes as their translations arrive
}

// Draw draws everything except the heading, cluster and logs. The areas must come from calling [In.Divide] on the same
// inputs, and g holds the servers' positions.
func (p *Panel) Draw(s widget.Surface, a *Areas, g *scene.Geometry, in *In) {
	c := in.canvas(s)
	l := a.layout
	if l.table != nil {
		l.table.draw(c, a.Logs)
	}
	l.notice.draw(c, a.noticeArea)

	// Draw the moves first, because the bar takes any that can't be placed at a server or client.
	moves := availableMoves{moves: in.Offered, labels: labels{serverIsolated: hasIsolatedServer(in.View)}}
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
	case x.size(c).Y <= a.List.H: // a phone's cluster view is too small, so show the exchange instead of the list
		x.drawCentred(c, a.List)
		return
	}
	p.drawList(c, a.List, l.list)
}

func (p *Panel) drawList(c *canvas, r draw.Rect, l *list) {
	r = l.drawHeading(c, r)
	if len(l.entries) == 0 || r.H < lineHeight(c) {
		p.overflow = 0
		return
	}

	// Scroll to the newest entry if the list has changed since the last layout.
	from, end := l.newest()
	c = c.fitted(r.H, listFontSize, func(c *canvas) float32 { return sum(entryHeights(c, l.entries, r.W)[from:end]) })
	heights := entryHeights(c, l.entries, r.W)
	p.overflow = offsetShowing(heights, r.H)
	now := listFingerprint{entries: len(l.entries), newest: l.entries[end-1], height: r.H}
	if c.Translations != nil {
		now.translatedHeight = sum(heights)
	}
	if now != p.fingerprint {
		p.fingerprint = now
		p.ScrollY = offsetShowing(heights[:end], r.H)
	}
	p.ClampScroll(p.overflow)

	c.Add(ui.Node{ID: "task/list", Role: ui.RoleGroup, Label: "Played moves", Rect: r})
	defer c.Unclip(c.Clip(r))
	names := nameWidth(c, l.entries, r.W)
	for i, height := range heights {
		row := draw.Rect{X: r.X, Y: r.Y + sum(heights[:i]) - p.ScrollY, W: r.W - scrollbarGutter, H: height}
		if row.Intersect(r).H > tolerance {
			l.entries[i].draw(c, row, names)
		}
	}

	if p.overflow > 0 { // draw the scroll bar
		total := p.overflow + r.H
		thumb := draw.Rect{X: r.X + r.W - 6, Y: r.Y + r.H*p.ScrollY/total, W: 4, H: r.H * r.H / total}
		c.List.Rect(thumb, 2, c.Theme.Dim.Fade(0.6))
	}
}

// Fits implements [widget.Fitter].
func (p *Panel) Fits() bool { return p.overflow == 0 }

// offsetShowing returns the smallest scroll offset that brings the end of the last entry into view. It snaps to the
// start of an entry so that none is cut off, unless the last entry is taller than viewHeight.
func offsetShowing(heights []float32, viewHeight float32) float32 {
	for i := range heights {
		if sum(heights[i:]) <= viewHeight+tolerance {
			return sum(heights[:i])
		}
	}
	return sum(heights) - viewHeight
}
