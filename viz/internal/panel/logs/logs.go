// Package logs is the panel below the stage that shows the log of each server.
package logs

import (
	"cmp"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// The logs scroll sideways through the entries, and up and down through the servers. They are in one of
// three modes: they follow the newest entries, they keep the selected entry in view, or they stay where the
// user has scrolled them. Scrolling to the end makes them follow again. So does a new entry after an action
// of the user, because the user will want to see that entry.

// Panel has the scroll position of the logs.
type Panel struct {
	at   scene.LogScroll   // the scroll position and the mode
	rows widget.RowCounter // converts scrolled distances to whole rows or indices
	// awaitsEntry means that the user has acted, and that the next new entry brings the ends of the logs into view.
	awaitsEntry bool
	entries     raft.Index // the sum of the lengths of the logs in the last layout

	// Draw sets these fields, and the gestures read them, because input refers to the picture on the screen.
	grid    scene.LogGrid
	servers int
}

// In has all that the panel may read beside the frame.
type In struct {
	Whole    bool // narrow the cells, so that short logs show from index 1
	Lesson   bool // a lesson is running, so the logs show more detail: see scene.Options.Lesson
	Progress bool // show the leader's matchIndex and nextIndex
	Sessions bool // show the session tables
}

// Draw draws the logs in r.
func (p *Panel) Draw(f *scene.Frame, r draw.Rect, in In) {
	p.followNewEntries(f.View)
	frame := *f // a copy, because the other panels share the options of f
	frame.Options.Whole = frame.Options.Whole || frame.Options.LogsFirst || in.Whole
	frame.Options.Progress = frame.Options.Progress || in.Progress
	frame.Options.Sessions = in.Sessions
	frame.Options.Lesson = in.Lesson
	p.grid = frame.Logs(r, p.at)
	p.servers = len(f.View.Servers)

	// The layout has limited the scroll position to the logs. First is the position of the left edge, in indices, and
	// FirstRow is the row at the top. Logs that are scrolled to their end follow again.
	p.at.First = p.grid.First
	p.at.FirstRow = min(max(p.at.FirstRow, 0), p.servers-p.grid.Rows)
	p.at.Follow = p.at.Follow || p.at.First >= p.grid.MaxFirst()
}

// followNewEntries follows the logs again if they have grown after an action.
func (p *Panel) followNewEntries(v *cluster.View) {
	var entries raft.Index
	for i := range v.Servers {
		entries += v.Servers[i].Raft.Last()
	}
	if p.awaitsEntry && entries > p.entries {
		p.Follow()
	}
	p.entries = entries
}

// Grid returns the geometry of the last layout.
func (p *Panel) Grid() scene.LogGrid { return p.grid }

// Position returns the scroll position.
func (p *Panel) Position() scene.LogScroll { return p.at }

// Follow keeps the newest entries in view, until the user scrolls.
func (p *Panel) Follow() {
	p.stopAutoScroll()
	p.at.Follow = true
}

// AwaitEntries calls Follow as soon as a log grows, unless the user scrolls or selects an entry first. The
// shell calls it after an action. If the action adds no entry, the logs stay where they are.
func (p *Panel) AwaitEntries() { p.awaitsEntry = true }

// KeepSelected keeps the selected entry in view, until the user scrolls or adds entries.
func (p *Panel) KeepSelected() {
	p.awaitsEntry = false
	p.at.KeepSelected = true
}

// stopAutoScroll ends all movements that the panel makes by itself.
func (p *Panel) stopAutoScroll() {
	p.awaitsEntry = false
	p.at.Follow = false
	p.at.KeepSelected = false
}

// Move scrolls the logs by a number of indices.
func (p *Panel) Move(by int) {
	p.stopAutoScroll()
	p.at.First += float32(by) // the layout limits it to the logs
}

// scrollColumn is the distance that scrolls the logs by one index, in points.
const scrollColumn = 20

// Scroll implements [widget.Scroller]. A vertical movement scrolls through the servers if not all of them
// fit. Any other movement scrolls through the entries.
func (p *Panel) Scroll(by draw.Point) {
	if by.X == 0 && p.grid.Rows < p.servers {
		p.at.KeepSelected = false
		p.at.FirstRow += p.rows.Add(by.Y, widget.ScrollRow)
		return
	}
	p.Move(p.rows.Add(cmp.Or(by.X, by.Y), scrollColumn))
}

// Fits implements [widget.Fitter].
func (p *Panel) Fits() bool { return p.grid.Rows >= p.servers }

// Grab lets a drag move the logs in both directions.
func (p *Panel) Grab(_ widget.Input, n *ui.Node) widget.Gesture {
	if widget.IsControl(n) {
		return widget.Gesture{}
	}
	first, firstRow := p.grid.First, p.at.FirstRow
	return widget.Gesture{Move: func(in widget.Input) widget.Intent {
		p.stopAutoScroll()
		// Pitch is the width of one index, in points.
		p.at.First = first - (in.Pointer.X-in.Start.X)/max(p.grid.Pitch, 1)
		p.at.FirstRow = firstRow + int((in.Start.Y-in.Pointer.Y)/widget.ScrollRow)
		return nil
	}}
}
