// Package turns is the screen of a task in turns: its goal, the buttons of its moves, and the list of the
// played ones. It leaves two areas to the cluster and the logs.
package turns

import (
	"raftarium/netsim/cluster/lecture"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Panel has the scroll position of the list of moves, and the room that the buttons have needed.
type Panel struct {
	top    float32
	listed listed // the contents to whose end the list has scrolled
	room   buttonRoom
}

// In has all that the panel may read.
type In struct {
	*lecture.Attempt
	Text    string   // the task's note
	Effects []string // of the finished turns
	Servers int
	Grid    scene.Grid

	Hints     []string // those that are shown
	FreshHint bool     // no move has followed the last one
	HintDue   bool     // there is a further one

	Shortest bool   // no win is shorter than the solution
	Source   string // the place of the flaw's rule in the paper, or ""
	Toast    string // it replaces the second line of the heading, unless it is ""

	// Onward leads past the task, Lesson to the lesson of a puzzle, and Share copies its address. Exit
	// leaves the lesson or the presentation. Each has no button without an intent.
	Onward, Lesson, Share, Exit widget.Item
	First                       bool // no stop precedes the task

	Narrow    bool // the layout of a phone
	Hall      bool // the text is for a lecture hall
	LogsFirst bool
	Scale     float32
}

// Areas has the parts of the screen.
type Areas struct {
	Heading, Stage, Logs, List, Bar draw.Rect
	// ButtonRoom is the value for scene.Options. If it is 0, the moves are in the tray.
	ButtonRoom float32

	tray draw.Rect
}

// margin returns the distance of the contents from the sides of the window.
func (in *In) margin() float32 {
	if in.Narrow {
		return 8
	}
	return 24
}

// scaled sets the size of the type, and returns the function that restores it.
func (in *In) scaled(c widget.Surface) (restore func()) {
	usual := c.Type
	switch {
	case in.Narrow:
		c.Type = 1
	case in.Hall: // its scale is large already
		c.Type = in.Scale
	default:
		c.Type = in.Scale * 15 / ui.SizeBody
	}
	return func() { c.Type = usual }
}

// Divide divides the window below its top bar.
func (p *Panel) Divide(c widget.Surface, r draw.Rect, in *In) (a Areas) {
	defer in.scaled(c)()
	p.room.resetFor(in.Task, r, c.Touch)
	a.Bar = widget.CutBottom(&r, in.barHeight(c))
	a.Heading = widget.CutTop(&r, min(in.headingHeight(c, r.W), r.H/2))
	if r.W < r.H || (in.Narrow && r.W < 1.5*r.H) {
		p.divideUpright(c, r, in, &a)
	} else {
		p.divideWide(c, r, in, &a)
	}
	return a
}

// divideUpright stacks the cluster, the logs, the list and the tray.
func (p *Panel) divideUpright(c widget.Surface, r draw.Rect, in *In, a *Areas) {
	a.tray = widget.CutBottom(&r, p.room.trayHeight(c, in, r.W-2*in.margin()))
	a.List = widget.CutBottom(&r, max(r.H*0.17, 3.3*lineHeight(c)))
	a.Logs = widget.CutBottom(&r, min(in.logsHeight(26, 28), r.H*0.48))
	a.Stage = r
	a.tray = widget.MiddleRow(a.tray, a.tray.H, in.margin())
	a.List = widget.MiddleRow(a.List, a.List.H, in.margin())
}

// divideWide puts the cluster at the left of the logs and the list.
func (p *Panel) divideWide(c widget.Surface, r draw.Rect, in *In, a *Areas) {
	const leastLogsWidth = 480 // at scale 1
	share := min(max(1-leastLogsWidth*in.Scale/r.W, 0.5), 0.58)
	if in.LogsFirst {
		share = 0.5
	}
	a.ButtonRoom = p.room.belowServers(c, in, draw.Point{X: r.W * share, Y: r.H})
	if a.ButtonRoom == 0 {
		a.tray = widget.CutBottom(&r, p.room.trayHeight(c, in, r.W-2*in.margin()))
		a.tray = widget.MiddleRow(a.tray, a.tray.H, in.margin())
	}
	a.Stage = widget.CutLeft(&r, float32(int(r.W*share)))
	widget.CutLeft(&a.Stage, 8)
	widget.CutLeft(&r, 8)
	widget.CutRight(&r, 8)
	a.Logs = widget.CutTop(&r, min(in.logsHeight(64, 60), r.H*0.6))
	a.List = widget.MiddleRow(r, r.H-8, 10)
}

// logsHeight returns the height of logs with a heading and rows of these heights, at scale 1.
func (in *In) logsHeight(heading, row float32) float32 {
	return in.Scale * (heading + row*float32(in.Servers))
}

// Draw draws all but the heading, the cluster and the logs. g has the places of the servers.
func (p *Panel) Draw(c widget.Surface, a *Areas, g *scene.Geometry, in *In) {
	defer in.scaled(c)()
	var unplaced []ui.Button
	if a.ButtonRoom > 0 {
		unplaced = in.drawBelowServers(c, a.Stage, g)
	} else {
		in.drawTray(c, a.tray)
	}
	in.drawBar(c, a.Bar, unplaced)
	p.drawList(c, a.List, in)
}

// Scroll implements [widget.Scroller] for the list of moves.
func (p *Panel) Scroll(by draw.Point) { p.top += by.Y }
