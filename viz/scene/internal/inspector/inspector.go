// Package inspector describes the selected thing as a list of rows. It draws the panel with the details of a
// server, a client, a message or a link, in three steps:
//
//  1. describe fills a table (rows.go) from the view. Each subject has a file of plain functions for this, such as
//     server.go. They know nothing about sizes or the theme.
//  2. A layout (layout.go) wraps and measures the rows.
//  3. A painter (draw.go) draws the layout. Neither of the two sees the view.
//
// To show another fact, call rows.add in the file for its subject. Rows appear in the order of these calls.
package inspector

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
)

// In has all that the inspector reads beside the view and the canvas.
type In struct {
	// Top is the scroll position, in points. It is limited to the end of the content.
	Top float32
	// Event is the last event of the selected thing, or zero. For a message, it is the event of its loss.
	Event netsim.Record
}

// Memory has storage that successive frames reuse, but no state. The zero Memory is ready for use.
type Memory struct {
	rows   []row
	layout layout
}

// Draw describes the selected thing, or the cluster if nothing is selected. It returns the height of the whole
// content.
func Draw(cv *canvas.Canvas, v *cluster.View, area draw.Rect, in In, mem *Memory) (height float32) {
	t := table{rows: mem.rows[:0], texts: &cv.Texts, entries: &cv.Entries}
	describe(&t, v, cv.Selected, &in.Event)
	mem.rows = t.rows

	mem.layout.measure(t.rows, &cv.Style, area)
	p := painter{Canvas: cv, layout: &mem.layout, area: area}
	p.draw(in.Top)
	return mem.layout.height
}

// describe adds the rows for the selected thing. They begin with a heading.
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
