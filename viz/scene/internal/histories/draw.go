package histories

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/plot"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// The view has a row for each client, and more rows for a client whose operations overlap. Each operation on the
// key is a bar from its invocation to its return. If the history is linearizable, a numbered point on each bar
// shows when the operation takes effect, and a row at the bottom shows the key's value. If it is not, the
// operations that contradict each other are red.

// historyPlot draws one frame of the view.
type historyPlot struct {
	plot.Plotter
	*History
	View *cluster.View
	plot *plot.Plot // maps a time to x, and collects the elements that the user can select

	// widthPerOperation is the plot's width divided by the number of visible operations, at scale 1.
	// It selects the level of detail. findVisible sets it.
	widthPerOperation float32

	// arrangeRows sets these fields.
	rowsTop   float32 // the upper edge of the first row, after scrolling by History.Top
	rowHeight float32
	barHeight float32
	values    draw.Rect // the row with the value of the key; empty if there is none
}

// The least historyPlot.widthPerOperation for each level of detail.
const (
	minWidthForNumbers = 22 // the points of the order have numbers
	minWidthForPoints  = 4  // the points are drawn
	minWidthForBars    = 1  // each operation has its own bar
)

// tallestRow limits the distance between two rows, at scale 1.
const tallestRow = 150

// Draw draws the view, and describes its layout in p.
func Draw(cv *canvas.Canvas, v *cluster.View, area draw.Rect, in *History, p *plot.Plot) {
	const namesWidth, axisAndValues = 50, 64 // at scale 1: the room to the left of the rows, and above and below them
	h := historyPlot{Plotter: plot.Plotter{Canvas: cv, Now: v.Now}, History: in, View: v, plot: p}
	h.Tree.Add(ui.Node{ID: "stage", Role: ui.RoleGroup, Label: "Histories", Rect: area})
	h.List.Clip(area)
	defer h.List.Clip(draw.Rect{})
	f := h.finding()
	h.DrawHeading(&area, "history/finding", f.title, f.detail, f.color)
	// Key is nil while the checker works. Without operations there is only the heading, so clear the layout of the
	// last frame.
	if in.Key == nil || len(in.Key.Calls) == 0 {
		*p = plot.Plot{Targets: p.Targets[:0]}
		return
	}

	// Each step needs the one before it. assignRows fills calls and rowClients, Begin sets p.Area, and findVisible and
	// arrangeRows measure that area. arrangeRows also takes the row of values out of it.
	in.assignRows()
	area.H = min(area.H, h.Pt(tallestRow*float32(len(in.rowClients))+axisAndValues))
	h.Begin(p, area, in.Window, h.Pt(namesWidth))
	h.findVisible()
	h.arrangeRows()
	h.drawClientNames(area.X)
	h.DrawScrollbar(p, in.Top)
	if !h.values.Empty() {
		h.Text(draw.Point{X: area.X + 12, Y: h.values.Center().Y}, "value", draw.Sans, canvas.Small, draw.Left, h.Theme.Dim)
		h.List.Clip(h.values)
		h.drawValueRow()
	}

	h.List.Clip(p.Area)
	for row := range in.rowClients {
		h.List.Rect(draw.Rect{X: p.Area.X, Y: h.y(row) - 0.5, W: p.Area.W, H: 1}, 0, h.Theme.Line)
	}

	// From back to front, so that the bars cover the lines and the points cover the bars.
	h.DrawPlayhead(p)
	h.drawLinesToValues()
	h.drawBars()
	h.drawPoints()
	h.addNodes()
}

// findVisible lists the operations in the window, and sets the level of detail.
func (h *historyPlot) findVisible() {
	// The calls are in the order of their invocation, so the loop can stop at the first one after the window. visible
	// is sorted too, and drawBars searches it.
	h.visible = h.visible[:0]
	for i := 0; i < len(h.calls) && h.calls[i].from <= h.Window.To; i++ {
		if h.calls[i].to >= h.Window.From {
			h.visible = append(h.visible, i)
		}
	}
	h.widthPerOperation = h.plot.Area.W / h.Pt(float32(max(len(h.visible), 1)))
}

// arrangeRows sets the height of the rows, and gives a linearizable history the row of values below them. Its constant
// lengths are at scale 1, which means that Pt applies the user's text size.
func (h *historyPlot) arrangeRows() {
	const (
		heightForValues = 100 // a lower plot has no row of values
		valuesHeight    = 40
		minRowHeight    = 24
		barShare        = 0.38 // of the height of its row
		minBar, maxBar  = 17, 32
	)
	a := &h.plot.Area
	rows := float32(len(h.rowClients))
	var foot float32 // the room for the row of values and its margin, or 0
	if h.Key.Linearizable == check.Yes && a.H > h.Pt(heightForValues) {
		foot = h.Pt(valuesHeight)
	}

	h.rowHeight = plane.Clamp((a.H-foot)/rows, h.Pt(minRowHeight), h.Pt(tallestRow))
	h.barHeight = plane.Clamp(h.rowHeight*barShare, h.Pt(minBar), h.Pt(maxBar))
	if foot > 0 {
		a.H = min(a.H-foot, h.rowHeight*rows)
		h.values = draw.Rect{X: a.X, Y: a.Y + a.H, W: a.W, H: foot - h.Pt(10)}
	}

	// Hidden is the height of the rows that have no room, and so the largest scroll position. An excess of up to half
	// a point does not count. The caller keeps the corrected Top for the next frame.
	h.plot.Hidden = max(h.rowHeight*rows-a.H-0.5, 0)
	h.Top = plane.Clamp(h.Top, 0, h.plot.Hidden)
	h.rowsTop = a.Y - h.Top
}

// y returns the middle of the bars in a row, which is slightly below the middle of the row.
func (h *historyPlot) y(row int) float32 { return h.rowsTop + h.rowHeight*(float32(row)+0.52) }

// drawClientNames writes the name of each client beside its first row.
func (h *historyPlot) drawClientNames(left float32) {
	for row, id := range h.rowClients {
		if row == 0 || id != h.rowClients[row-1] {
			h.DrawLaneName(h.plot, left, h.y(row), h.rowHeight, thing.OfClient(id), h.Texts.Begin().Client(id).End(), "")
		}
	}
}
