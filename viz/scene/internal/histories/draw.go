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

// historyPlot draws one frame of the view.
type historyPlot struct {
	plot.Plotter
	*History
	View   *cluster.View
	p      *plot.Plot
	top    float32   // of the first row, after scrolling
	pitch  float32   // the distance of two rows
	high   float32   // the height of a bar
	values draw.Rect // the row with the value of the key
	room   float32   // points of the width for each operation, at scale 1
}

// Below these values of historyPlot.room, the points have no numbers, there are no points, and bars
// merge.
const (
	roomNumbers = 22
	roomPoints  = 4
	roomBars    = 1
)

// tallestRow limits the distance between two rows, at scale 1.
const tallestRow = 150

// Draw draws the view, and describes its layout in p.
func Draw(cv *canvas.Canvas, v *cluster.View, area draw.Rect, in *History, p *plot.Plot) {
	const namesWidth, axisAndValues = 50, 64
	h := historyPlot{Plotter: plot.Plotter{Canvas: cv, Now: v.Now}, History: in, View: v, p: p}
	h.Tree.Add(ui.Node{ID: "stage", Role: ui.RoleGroup, Label: "Histories", Rect: area})
	h.List.Clip(area)
	defer h.List.Clip(draw.Rect{})
	f := h.finding()
	h.Heading(&area, "history/finding", f.title, f.detail, f.color)
	if in.Key == nil || len(in.Key.Calls) == 0 {
		*p = plot.Plot{Targets: p.Targets[:0]}
		return
	}

	in.lay()
	area.H = min(area.H, h.Pt(tallestRow*float32(len(in.owners))+axisAndValues))
	h.Begin(p, area, in.Window, h.Pt(namesWidth))
	h.findVisible()
	h.arrangeRows()
	h.names(area.X)
	h.Scrollbar(p, in.Top)
	if !h.values.Empty() {
		h.Text(draw.Point{X: area.X + 12, Y: h.values.Center().Y}, "value", draw.Sans, canvas.Small, draw.Left, h.Theme.Dim)
		h.List.Clip(h.values)
		h.valueRow()
	}

	h.List.Clip(p.Area)
	for row := range in.owners {
		h.List.Rect(draw.Rect{X: p.Area.X, Y: h.y(row) - 0.5, W: p.Area.W, H: 1}, 0, h.Theme.Line)
	}
	h.Playhead(p, false)
	h.thread()
	h.bars()
	h.points()
	h.list()
}

// findVisible lists the operations in the window, and sets the level of detail.
func (h *historyPlot) findVisible() {
	h.visible = h.visible[:0]
	for i := 0; i < len(h.calls) && h.calls[i].from <= h.Window.To; i++ {
		if h.calls[i].to >= h.Window.From {
			h.visible = append(h.visible, i)
		}
	}
	h.room = h.p.Area.W / h.Pt(float32(max(len(h.visible), 1)))
}

// arrangeRows sets the height of the rows, and gives a linearizable history the row of values below them.
func (h *historyPlot) arrangeRows() {
	const (
		heightForValues, valuesHeight = 100, 40
		minPitch                      = 24
		barShare, minBar, maxBar      = 0.38, 17, 32
	)
	a := &h.p.Area
	rows := float32(len(h.owners))
	var foot float32
	if h.Key.Linearizable == check.Yes && a.H > h.Pt(heightForValues) {
		foot = h.Pt(valuesHeight)
	}
	h.pitch = plane.Clamp((a.H-foot)/rows, h.Pt(minPitch), h.Pt(tallestRow))
	h.high = plane.Clamp(h.pitch*barShare, h.Pt(minBar), h.Pt(maxBar))
	if foot > 0 {
		a.H = min(a.H-foot, h.pitch*rows)
		h.values = draw.Rect{X: a.X, Y: a.Y + a.H, W: a.W, H: foot - h.Pt(10)}
	}

	h.p.Hidden = max(h.pitch*rows-a.H-0.5, 0)
	h.Top = plane.Clamp(h.Top, 0, h.p.Hidden)
	h.top = a.Y - h.Top
}

// y returns the middle of the bars in a row.
func (h *historyPlot) y(row int) float32 { return h.top + h.pitch*(float32(row)+0.52) }

// names writes the name of each client beside its first row.
func (h *historyPlot) names(left float32) {
	for row, id := range h.owners {
		if row == 0 || id != h.owners[row-1] {
			h.LaneName(h.p, left, h.y(row), h.pitch, thing.OfClient(id), h.Texts.Begin().Client(id).End(), "")
		}
	}
}
