package figures

import (
	"raftarium/viz/draw"
	"raftarium/viz/picture"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// part is one view in a picture, such as the ring or the logs.
type part struct {
	maxWidth, height float32
	draw             func(scene.Frame, draw.Rect)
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
	target := f.sceneFrame(contents, theme, narrow, &p.List)
	for _, part := range parts {
		part.draw(target, part.area)
	}
	return p
}

// measure adds the room that the logs of a frame need to the figure's series.
func (f *figure) measure(contents frame) {
	for _, narrow := range []bool{false, true} {
		parts, _ := f.arrange(&contents, narrow)
		for _, part := range parts {
			if part.isLogs {
				measureLogs(f.sceneFrame(contents, ui.Light, narrow, new(draw.List)), part.area)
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
		draw:     func(target scene.Frame, area draw.Rect) { drawCluster(target, area, contents) },
	}
}

// tables returns all parts but the ring, from the top.
func (f *figure) tables(contents *frame, narrow bool) (parts []part) {
	if f.rowLayouts != nil {
		parts = append(parts, f.rowsPart(contents, narrow))
	} else if f.view.Logs {
		parts = append(parts, part{maxWidth: wideFigure, height: f.logsHeight(narrow), draw: drawLogs, isLogs: true})
	}
	if f.view.Service {
		parts = append(parts, part{maxWidth: widestTable, height: f.serviceHeight(narrow, contents.view.Active), draw: drawService})
	}
	if f.view.Time {
		parts = append(parts, part{maxWidth: wideFigure, height: f.timeline.height(f.isLow(narrow)), draw: f.timeline.draw})
	}
	if f.operations != nil {
		parts = append(parts, f.operations.part(contents.notes))
	}
	return parts
}

// sceneFrame returns the input with which the parts draw the contents into a list.
func (f *figure) sceneFrame(contents frame, theme ui.Theme, narrow bool, list *draw.List) scene.Frame {
	theme.Background = theme.Panel
	if !f.violations {
		contents.view.Verdict.Violations = nil
	}

	target := scene.Frame{View: &contents.view, List: list, Tree: new(ui.Tree), Options: f.sceneOptions(&theme, narrow)}
	target.Options.Subject = contents.subject
	target.Options.Causes = contents.wrong
	target.Options.Labels = !contents.marksMessages() // other labels would distract from those of the marked ones
	if f.inBook {
		scene.Mark(&target, contents.marked)
	} else if f.isLow(narrow) { // there is no room for the count of an entry's copies
		target.Options.Subject.Voters = 0
	}
	return target
}

func drawCluster(frame scene.Frame, area draw.Rect, contents *frame) {
	const maxLabels = 6 // of messages in a narrow cluster, where more would cover each other
	if area.W <= halfCluster && len(frame.View.InFlight) > maxLabels {
		frame.Options.Labels = false
	}
	ring := frame.Stage(area)
	drawRingNotes(frame, ring, area, contents.notes)
}

func drawLogs(frame scene.Frame, area draw.Rect) {
	area = fitLogs(&frame, area)
	frame.Logs(area, scene.LogScroll{Follow: true})
}

func measureLogs(frame scene.Frame, area draw.Rect) {
	area = fitLogs(&frame, area)
	frame.AddToSeries(area)
}

// fitLogs gives the cells of narrow logs all the room, including a part of the table's own margin.
func fitLogs(frame *scene.Frame, area draw.Rect) draw.Rect {
	const spareMargin = 5
	frame.Options.Narrow = area.W < widestTable
	if frame.Options.Narrow {
		area.X -= spareMargin
		area.W += 2 * spareMargin
	}
	return area
}

func drawService(frame scene.Frame, area draw.Rect) { frame.Service(area, 0) }
