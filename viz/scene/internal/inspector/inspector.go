// Package inspector describes the selected thing as a list of rows. Each kind of thing has a file that adds its
// rows, and draw.go draws them.
package inspector

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
)

// The inspector is the panel with the details of the selected server, client, message or link. It works in two
// steps. First describe collects rows of text in Memory.rows, with the helpers of rows.go. Then draw measures and
// draws them.

// In has all that the inspector reads beside the view and the canvas.
type In struct {
	// Top is the scroll position, in points. It is limited to the end of the content.
	Top float32
	// Event is the last event of the selected thing, or zero.
	Event netsim.Record
}

// Memory is reused by successive frames. The zero Memory is ready for use.
type Memory struct {
	rows []row
	cuts facts.CutTable // the cut links; describeServer fills it
}

// inspector describes one thing.
type inspector struct {
	*canvas.Canvas
	*Memory
	View *cluster.View
	in   In
}

// Draw describes the selected thing, or the cluster if nothing is selected. It returns the height of the whole
// content.
func Draw(cv *canvas.Canvas, v *cluster.View, area draw.Rect, in In, mem *Memory) (height float32) {
	ins := inspector{Canvas: cv, Memory: mem, View: v, in: in}
	ins.rows = ins.rows[:0]
	ins.describe()
	return ins.draw(area)
}

// describe adds the rows for the selected thing.
func (ins *inspector) describe() {
	v, sel := ins.View, ins.Selected
	switch sel.Kind {
	case thing.Server, thing.Cell: // a log cell shows its server, because other panels describe its entry
		if s := v.Server(sel.Server); s != nil {
			ins.describeServer(s)
			return
		}
	case thing.Client, thing.Operation:
		if c := v.Client(sel.Client); c != nil {
			ins.describeClient(c)
			return
		}
	case thing.Message:
		if m := v.Message(sel.Message); m != nil {
			ins.describeMessage(m)
			return
		}
	case thing.Link:
		ins.describeLink(sel)
		return
	}
	ins.describeCluster()
}
