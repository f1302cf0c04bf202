package figures

import (
	"fmt"

	"raftarium/cmd/internal/article"
	"raftarium/cmd/internal/site/figures/rows"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/text"
)

// A frame holds the data for one point in time. Each part paints its share onto a canvas to produce the image.

// part is one view in a figure, such as the ring of servers or the logs.
type part struct {
	maxWidth, height float32
	paint            func(canvas scene.Frame, area draw.Rect)
	isLogs           bool // the visualizer's log view, which films must measure before drawing
}

type placedPart struct {
	part
	area draw.Rect
}

func (p part) centredIn(area draw.Rect) placedPart {
	width := min(area.W, p.maxWidth)
	return placedPart{p, draw.Rect{X: area.X + (area.W-width)/2, Y: area.Y + (area.H-p.height)/2, W: width, H: p.height}}
}

func drawCluster(canvas scene.Frame, area draw.Rect, contents *frame) {
	const maxLabels = 6 // any more message labels would overlap in a narrow cluster view
	if area.W <= halfCluster && len(canvas.View.InFlight) > maxLabels {
		canvas.Options.Labels = false
	}
	ring := canvas.Stage(area)
	drawRingNotes(canvas, ring, area, contents.notes)
}

func drawLogs(canvas scene.Frame, area draw.Rect) {
	area = fitLogs(&canvas, area)
	canvas.Logs(area, scene.LogScroll{Follow: true})
}

// fitLogs switches to the narrow style if area requires it, and then widens area to reclaim some of the table's margin.
func fitLogs(canvas *scene.Frame, area draw.Rect) draw.Rect {
	const spareMargin = 5
	canvas.Options.Narrow = area.W < widestTable
	if canvas.Options.Narrow {
		area.X -= spareMargin
		area.W += 2 * spareMargin
	}
	return area
}

func drawService(canvas scene.Frame, area draw.Rect) { canvas.Service(area, 0) }

// drawRingNotes draws the marks' labels next to their servers and clients on the ring.
func drawRingNotes(frame scene.Frame, g *scene.Geometry, area draw.Rect, notes []article.Mark) {
	theme := frame.Options.Theme
	for _, m := range notes {
		colour := theme.Accent
		if m.Wrong {
			colour = theme.Danger
		}
		for _, n := range m.Nodes {
			if target, isShown := boundsOnRing(frame, g, n); isShown {
				box, tip := placeNote(m.Label, target, area)
				rows.DrawNote(frame.List, theme, m.Label, box, tip, colour)
			}
		}
	}
}

// boundsOnRing returns the bounds of a server's disc or a client's card, which frame has already drawn.
func boundsOnRing(frame scene.Frame, g *scene.Geometry, n article.Node) (bounds draw.Rect, isShown bool) {
	if !n.IsClient {
		at, isShown := g.ServerPos(rows.Endpoint(n).Server)
		return draw.Rect{X: at.X - g.Radius, Y: at.Y - g.Radius, W: 2 * g.Radius, H: 2 * g.Radius}, isShown
	}
	for _, node := range frame.Tree.Nodes {
		if node.ID == fmt.Sprint("client/", n.ID) {
			return node.Rect, true
		}
	}
	return draw.Rect{}, false
}

// placeNote returns the bounds of a label and the tip of its pointer. The label goes above target, or below it if it
// would stick out of area.
func placeNote(label string, target, area draw.Rect) (box draw.Rect, tip draw.Point) {
	const height, distance = 18, 9
	box = draw.Rect{Y: target.Y - distance - height, W: rows.NoteWidth(label), H: height}
	tip = draw.Point{X: target.Center().X, Y: target.Y - distance/2}
	if box.Y < area.Y {
		box.Y = target.Y + target.H + distance
		tip.Y = target.Y + target.H + distance/2
	}
	box.X = max(min(tip.X-box.W/2, area.X+area.W-box.W), area.X)
	return box, tip
}

// span is a horizontal range.
type span struct{ left, right float32 }

// spanOf returns the horizontal extent of a text, rectangle or circle command. Lines can be ignored, because on the
// ring they run between those shapes.
func spanOf(c draw.Cmd) (s span, isKnown bool) {
	switch c.Op {
	case draw.OpText:
		width := text.Width(c.Font, c.Size, c.Text)
		left := c.Center.X - width*map[draw.Align]float32{draw.Center: 0.5, draw.Right: 1}[c.Align]
		return span{left, left + width}, true
	case draw.OpRect:
		return span{c.Rect.X, c.Rect.X + c.Rect.W}, true
	case draw.OpCircle:
		return span{c.Center.X - c.Radius, c.Center.X + c.Radius}, true
	}
	return span{}, false
}
