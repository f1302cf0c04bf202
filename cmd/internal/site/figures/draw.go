package figures

import (
	"raftarium/viz/draw"
	"raftarium/viz/picture"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// A frame has the contents of one instant. Its parts paint them on a canvas, and the result is a picture.

// part is one view in a picture, such as the ring or the logs.
type part struct {
	maxWidth, height float32
	paint            func(canvas scene.Frame, area draw.Rect)
	isLogs           bool // the visualizer's logs, which a film must measure before it draws them
}

// placedPart is a part with its area in the picture.
type placedPart struct {
	part
	area draw.Rect
}

func (p part) centredIn(room draw.Rect) placedPart {
	width := min(room.W, p.maxWidth)
	return placedPart{p, draw.Rect{X: room.X + (room.W-width)/2, Y: room.Y + (room.H-p.height)/2, W: width, H: p.height}}
}

// picture draws one frame, for a phone if narrow is set.
func (f *figure) picture(contents frame, theme ui.Theme, narrow bool) *picture.Picture {
	parts, size := f.arrange(&contents, narrow)
	p := &picture.Picture{Width: size.X, Height: size.Y, Background: theme.Panel}
	canvas := f.canvas(contents, theme, narrow, &p.List)
	for _, part := range parts {
		part.paint(canvas, part.area)
	}
	return p
}

// addToSeries makes room for the logs of a frame in the layout that all frames share, at both widths.
func (f *figure) addToSeries(contents frame) {
	for _, narrow := range []bool{false, true} {
		parts, _ := f.arrange(&contents, narrow)
		for _, part := range parts {
			if part.isLogs {
				canvas := f.canvas(contents, ui.Light, narrow, new(draw.List))
				area := fitLogs(&canvas, part.area)
				canvas.AddToSeries(area)
			}
		}
	}
}

// arrange returns the parts of a picture with their areas, and its size. They stand below each other, except that a wide
// picture has the first table beside the ring:
//
//	wide:  ring  logs      narrow:  ring
//	        service                 logs
//	                                service
func (f *figure) arrange(contents *frame, narrow bool) (placed []placedPart, size draw.Point) {
	var width, margin float32 = wideFigure, wideMargin
	if narrow {
		width, margin = narrowFigure, narrowMargin
	}
	width += f.excessOfRows(narrow)
	row := draw.Rect{X: margin, Y: margin, W: width - 2*margin}

	tables := f.tables(contents, narrow)
	if f.view.Cluster {
		ring := f.ring(contents, narrow)
		row.H = ring.height
		ringRoom := row
		if !narrow && len(tables) > 0 {
			row.H = max(ring.height, tables[0].height)
			ringRoom = draw.Rect{X: row.X, Y: row.Y, W: f.clusterWidth(), H: row.H}
			taken := ringRoom.W + margin
			placed = append(placed, tables[0].centredIn(draw.Rect{X: row.X + taken, Y: row.Y, W: row.W - taken, H: row.H}))
			tables = tables[1:]
		}
		placed = append(placed, ring.centredIn(ringRoom))
		row.Y += row.H + margin
	}

	for _, table := range tables {
		row.H = table.height
		placed = append(placed, table.centredIn(row))
		row.Y += row.H + margin
	}
	return placed, draw.Point{X: width, Y: row.Y}
}

func (f *figure) ring(contents *frame, narrow bool) part {
	return part{
		maxWidth: wideFigure,
		height:   f.clusterHeight(f.isLow(narrow)) + f.roomBelowClients(narrow),
		paint:    func(canvas scene.Frame, area draw.Rect) { drawCluster(canvas, area, contents) },
	}
}

// tables returns all parts but the ring, from the top.
func (f *figure) tables(contents *frame, narrow bool) (parts []part) {
	if f.logLayout(narrow).rows != nil {
		parts = append(parts, f.rowsPart(contents, narrow))
	} else if f.view.Logs {
		parts = append(parts, part{maxWidth: wideFigure, height: f.logsHeight(narrow), paint: drawLogs, isLogs: true})
	}
	if f.view.Service {
		parts = append(parts, part{maxWidth: widestTable, height: f.serviceHeight(narrow, contents.view.Active), paint: drawService})
	}
	if f.view.Time {
		parts = append(parts, part{maxWidth: wideFigure, height: f.timeline.height(f.isLow(narrow)), paint: f.timeline.draw})
	}
	if f.operations != nil {
		parts = append(parts, f.operations.part(contents.notes))
	}
	return parts
}

func drawCluster(canvas scene.Frame, area draw.Rect, contents *frame) {
	const maxLabels = 6 // of messages in a narrow cluster, where more would cover each other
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

// fitLogs gives the cells of narrow logs all the room, including a part of the table's own margin.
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
