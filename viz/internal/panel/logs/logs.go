// Package logs implements the panel that shows each server's log. Package scene does the drawing, and [Panel] handles
// scrolling: horizontally through the entries, and vertically through the servers.
//
// The panel follows the newest entries, keeps the selected entry in view, or stays where the user scrolled it. It
// resumes following when the user scrolls to the end, or when a new entry appears after an action, since they'll want
// to see it. A violation also takes over from the user's position, once, to show its index.
//
// While it follows, package scene may fold the middle of long logs. Scroll positions count as if all folds were open.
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

// Panel holds the logs' scroll state.
type Panel struct {
	scroll scene.LogScroll   // position and mode
	rows   widget.RowCounter // converts scroll distances to whole rows or columns
	// awaitsEntry is set after a user action, so that the next new entry resumes following.
	awaitsEntry  bool
	totalEntries raft.Index    // sum of the logs' last indexes at the last layout pass
	subject      scene.Subject // as of the last layout pass

	// Draw saves these for the gestures, because input refers to what's currently on screen.
	grid    scene.LogGrid
	servers int
}

// In holds the inputs to [Panel.Draw], other than the frame.
type In struct {
	FromFirstIndex bool // narrow the cells, so that short logs show from index 1
	Lesson         bool // a lesson is running, so the logs show more detail: see scene.Options.Lesson
	Progress       bool // show the leader's matchIndex and nextIndex
	Sessions       bool // show the session tables
}

// Draw draws the logs in r.
func (p *Panel) Draw(f *scene.Frame, r draw.Rect, in In) {
	p.followNewEntries(f.View)
	p.followViolation(f.Options.Subject)
	frame := *f // copied, because other panels share f's options
	frame.Options.Whole = frame.Options.Whole || frame.Options.LogsFirst || in.FromFirstIndex
	frame.Options.Progress = frame.Options.Progress || in.Progress
	frame.Options.Sessions = in.Sessions
	frame.Options.Lesson = in.Lesson
	p.grid = frame.Logs(r, p.scroll)
	p.servers = len(f.View.Servers)

	// Store the clamped scroll position. First is the left edge, in log indexes, and FirstRow is the top row. Scrolling
	// to the end resumes following, unless that would jump back to a violation's index.
	p.scroll.First = p.grid.First
	p.scroll.FirstRow = min(max(p.scroll.FirstRow, 0), p.servers-p.grid.Rows)
	if p.scroll.First >= p.grid.MaxFirst() && !p.subject.Violated {
		p.scroll.Follow = true
	}
}

// followNewEntries resumes following if the logs have grown since an action.
func (p *Panel) followNewEntries(v *cluster.View) {
	var entries raft.Index
	for i := range v.Servers {
		entries += v.Servers[i].Raft.Last()
	}
	if p.awaitsEntry && entries > p.totalEntries {
		p.Follow()
	}
	p.totalEntries = entries
}

// followViolation resumes following when a violation becomes the subject, so that the logs scroll to its index.
func (p *Panel) followViolation(subject scene.Subject) {
	if subject.Violated && subject != p.subject {
		p.Follow()
	}
	p.subject = subject
}

// Grid returns the geometry from the last layout pass.
func (p *Panel) Grid() scene.LogGrid { return p.grid }

// Position returns the scroll position.
func (p *Panel) Position() scene.LogScroll { return p.scroll }

// Follow keeps the newest entries in view, until the user scrolls.
func (p *Panel) Follow() {
	p.stopAutoScroll()
	p.scroll.Follow = true
}

// AwaitEntries calls Follow as soon as a log grows, unless the user scrolls or selects an entry first. The
// shell calls it after an action. If the action adds no entry, the logs stay where they are.
func (p *Panel) AwaitEntries() { p.awaitsEntry = true }

// KeepSelected keeps the selected entry in view, until the user scrolls or adds entries.
func (p *Panel) KeepSelected() {
	p.awaitsEntry = false
	p.scroll.KeepSelected = true
}

func (p *Panel) stopAutoScroll() {
	p.awaitsEntry = false
	p.scroll.Follow = false
	p.scroll.KeepSelected = false
}

// Move scrolls the logs by the given number of entries.
func (p *Panel) Move(by int) {
	p.stopAutoScroll()
	p.scroll.First += float32(by) // clamped by Draw
}

// scrollColumn is the scroll distance for one entry, in points.
const scrollColumn = 20

// Scroll implements [widget.Scroller]. Vertical movement scrolls through the servers if they don't all fit. Anything
// else scrolls through the entries.
func (p *Panel) Scroll(by draw.Point) {
	if by.X == 0 && p.grid.Rows < p.servers {
		p.scroll.KeepSelected = false
		p.scroll.FirstRow += p.rows.Add(by.Y, widget.ScrollRow)
		return
	}
	p.Move(p.rows.Add(cmp.Or(by.X, by.Y), scrollColumn))
}

// Fits implements [widget.Fitter].
func (p *Panel) Fits() bool { return p.grid.Rows >= p.servers }

// Grab implements [widget.Grabber]. Dragging pans the logs along both axes.
func (p *Panel) Grab(_ widget.Input, n *ui.Node) widget.Gesture {
	if widget.IsControl(n) {
		return widget.Gesture{}
	}
	first, firstRow := p.grid.First, p.scroll.FirstRow
	return widget.Gesture{Move: func(in widget.Input) widget.Intent {
		p.stopAutoScroll()
		// Pitch is the width of one column, in points.
		p.scroll.First = first - (in.Pointer.X-in.Start.X)/max(p.grid.Pitch, 1)
		p.scroll.FirstRow = firstRow + int((in.Start.Y-in.Pointer.Y)/widget.ScrollRow)
		return nil
	}}
}
