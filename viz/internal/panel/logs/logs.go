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

// Panel has the scroll position of the logs.
type Panel struct {
	at   scene.LogScroll
	rows widget.RowCounter
	// awaiting means that the user has acted, and that the next new entry brings the ends of the logs into view.
	awaiting bool
	entries  raft.Index // the sum of the lengths of the logs in the last layout

	// Input refers to the last layout.
	grid    scene.LogGrid
	servers int
}

// In has all that the panel may read beside the frame.
type In struct {
	Whole    bool // narrow the cells, so that short logs show from index 1
	Lesson   bool // the run pauses at stops
	Progress bool // show the leader's matchIndex and nextIndex
	Sessions bool // show the session tables
}

// Draw draws the logs in r.
func (p *Panel) Draw(f *scene.Frame, r draw.Rect, in In) {
	p.noticeEntries(f.View)
	own := *f
	own.Options.Whole = own.Options.Whole || own.Options.LogsFirst || in.Whole
	own.Options.Progress = own.Options.Progress || in.Progress
	own.Options.Sessions = in.Sessions
	own.Options.Lesson = in.Lesson
	p.grid = own.Logs(r, p.at)
	p.servers = len(f.View.Servers)
	p.at.First = p.grid.First
	p.at.FirstRow = min(max(p.at.FirstRow, 0), p.servers-p.grid.Rows)
	p.at.Follow = p.at.Follow || p.at.First >= p.grid.MaxFirst()
}

// noticeEntries follows the logs again if they have grown after an action.
func (p *Panel) noticeEntries(v *cluster.View) {
	var entries raft.Index
	for i := range v.Servers {
		entries += v.Servers[i].Raft.Last()
	}
	if p.awaiting && entries > p.entries {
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
	p.release()
	p.at.Follow = true
}

// AwaitEntries calls Follow as soon as a log grows, unless the user scrolls or selects an entry before. An
// action that adds no entry so leaves the logs where they are.
func (p *Panel) AwaitEntries() { p.awaiting = true }

// KeepSelected keeps the selected entry in view, until the user scrolls or adds entries.
func (p *Panel) KeepSelected() {
	p.awaiting = false
	p.at.KeepSelected = true
}

// release ends all movements that the panel makes by itself.
func (p *Panel) release() {
	p.awaiting = false
	p.at.Follow = false
	p.at.KeepSelected = false
}

// Move scrolls the logs by a number of indices.
func (p *Panel) Move(by int) {
	p.release()
	p.at.First += float32(by) // the layout limits it to the logs
}

// scrollColumn is the distance that scrolls the logs by one index, in points.
const scrollColumn = 20

// Scroll moves through the servers if not all have room, and otherwise through the entries.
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
		p.release()
		p.at.First = first - (in.Pointer.X-in.Start.X)/max(p.grid.Pitch, 1)
		p.at.FirstRow = firstRow + int((in.Start.Y-in.Pointer.Y)/widget.ScrollRow)
		return nil
	}}
}
