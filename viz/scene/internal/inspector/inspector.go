// Package inspector draws the details panel for the selected server, client, message or link.
//
// [Draw] works in three steps:
//   - describe fills a table (rows.go) from the cluster.View. Each subject has its own file of plain functions, such as
//     server.go, which know nothing about sizes or the theme.
//   - A layout (layout.go) wraps and measures the rows.
//   - A painter (draw.go) draws the layout. Neither it nor the layout sees the View.
//
// To show another fact, call rows.add in the subject's file. Rows appear in the order they're added.
package inspector

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
)

// In holds the inspector's inputs, other than the view and canvas.
type In struct {
	// Top is the scroll offset in points. It's clamped to the content.
	Top float32
	// Event is the selected thing's latest event, or zero. For a message, it's the event in which it was lost.
	Event netsim.Record
}

// Memory holds buffers reused between frames, but no state. The zero value is ready to use.
type Memory struct {
	rows   []row
	layout layout
}

// Draw shows details of the selected thing, or of the cluster if nothing is selected. It returns the full content
// height.
func Draw(cv *canvas.Canvas, v *cluster.View, area draw.Rect, in In, mem *Memory) (height float32) {
	t := table{rows: mem.rows[:0], texts: &cv.Texts, entries: &cv.Entries}
	describe(&t, v, cv.Selected, &in.Event)
	mem.rows = t.rows

	mem.layout.measure(t.rows, &cv.Style, area)
	p := painter{Canvas: cv, layout: &mem.layout, area: area}
	p.draw(in.Top)
	return mem.layout.height
}

// describe adds the rows for the selected thing, always starting with a heading.
func describe(rows *table, v *cluster.View, sel thing.Thing, lastEvent *netsim.Record) {
	switch sel.Kind {
	case thing.Server, thing.Cell: // a log cell shows its server, because other panels describe its entry
		if s := v.Server(sel.Server); s != nil {
			describeServer(rows, v, s, lastEvent)
			return
		}
	case thing.Client, thing.Operation:
		if c := v.Client(sel.Client); c != nil {
			describeClient(rows, v, c, lastEvent)
			return
		}
	case thing.Message:
		if m := v.Message(sel.Message); m != nil {
			describeMessage(rows, v, m, lastEvent)
			return
		}
	case thing.Link:
		describeLink(rows, v, sel)
		return
	}
	describeCluster(rows, v)
}
